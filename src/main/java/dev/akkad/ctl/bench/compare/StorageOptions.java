package dev.akkad.ctl.bench.compare;

import dev.akkad.ctl.bench.KeySpace;
import dev.akkad.ctl.bench.LoadSettings;
import dev.akkad.ctl.cli.Flag;
import dev.akkad.ctl.cli.Values;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * The sizes and durations of the storage rows. Times are seconds.
 *
 * @param space the keys that the loads write and read
 * @param smallValue bytes of a value in fixed-rate, reopen and the first run of sustained
 * @param largeValue in the second run of sustained, if it differs, and in the large rows
 * @param starts how often a start is measured
 * @param largeBytes the values of the large store
 */
record StorageOptions(
        Set<StorageRow> rows,
        KeySpace space,
        int smallValue,
        int largeValue,
        double warmupSeconds,
        double sustainedSeconds,
        double shortSeconds,
        double compactSeconds,
        double rate,
        int starts,
        int storedKeys,
        long largeBytes) {
    static final long GIB = 1L << 30;
    /** Below the default of {@code --max-request-bytes}. */
    private static final int VALUE_BYTES_MAX = 1_500_000;
    /** The large store is filled in eighths, and a reopened one in tenths. */
    private static final int STORED_KEYS_MIN = 16;

    static final List<Flag> FLAGS = List.of(
            Flag.fraction("short-seconds", "20", "length of one measurement of fixed-rate and of the large rows"),
            Flag.integer(
                    "stored-keys",
                    1_000_000,
                    "keys of reopen, restore, follow-delete and million;"
                            + " of ten-million ten times as many unless given"),
            Flag.fraction("large-gib", "32", "GiB of values in the large rows; large-catch-up takes three eighths"));

    static StorageOptions of(Set<StorageRow> rows, Values flags) {
        OverviewOptions.refuse(flags, List.of("spread", "together", "h2load", "keep"), "rows with a number");
        OverviewOptions.refuse(
                flags,
                OverviewOptions.FLAGS.stream()
                        .map(Flag::name)
                        .filter(name -> !name.equals("rate"))
                        .toList(),
                "rows of the overview");
        FeatureOptions.refuseUnused(rows, flags);
        if (Collections.disjoint(rows, StorageRow.STORAGE)) {
            OverviewOptions.refuse(
                    flags, FeatureOptions.unused(rows, List.of("members", "servers")), "rows that also run etcd");
        }
        LoadSettings.atLeast("--rounds", flags.count("rounds"), 1);
        LoadSettings.atLeast("--stored-keys", flags.count("stored-keys"), STORED_KEYS_MIN);
        int largeValue = valueSize(flags, 20_000);
        return new StorageOptions(
                rows,
                new KeySpace(flags.count("keys"), flags.count("key-size")),
                valueSize(flags, 2_000),
                largeValue,
                OverviewOptions.seconds(flags, "warmup-seconds", 0),
                flags.isGiven("seconds") ? OverviewOptions.length(flags, "seconds") : 120,
                OverviewOptions.length(flags, "short-seconds"),
                flags.isGiven("compact-seconds") ? OverviewOptions.seconds(flags, "compact-seconds", 0) : 5,
                flags.isGiven("rate") ? LoadSettings.checkRate("--rate", flags.fraction("rate")) : 5_000,
                flags.isGiven("rounds") ? flags.count("rounds") : 3,
                flags.count("stored-keys"),
                Collections.disjoint(rows, StorageRow.LARGE) ? 0 : largeBytes(flags.fraction("large-gib"), largeValue));
    }

    private static int valueSize(Values flags, int usual) {
        int size = flags.isGiven("value-size") ? flags.count("value-size") : usual;
        if (size < 1 || size > VALUE_BYTES_MAX) {
            throw new IllegalArgumentException("--value-size: " + size + " (expected: 1 to " + VALUE_BYTES_MAX + ")");
        }
        return size;
    }

    private static long largeBytes(double gib, int valueSize) {
        double keys = gib * GIB / valueSize;
        if (!(keys >= STORED_KEYS_MIN && keys <= Integer.MAX_VALUE)) {
            throw new IllegalArgumentException("--large-gib: " + gib + " (expected: the size of " + STORED_KEYS_MIN
                    + " to " + Integer.MAX_VALUE + " values)");
        }
        return (long) (gib * GIB);
    }

    boolean wants(StorageRow row) {
        return rows.contains(row);
    }
}
