package dev.akkad.ctl.bench.compare;

import dev.akkad.ctl.cli.Flag;
import dev.akkad.ctl.cli.Values;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The settings of {@link FeatureRows}. Each row has sizes of its own, which a flag overrides.
 *
 * @param storage has checked the flags' values
 * @param servers those that are compared
 * @param etcd the other side of the follow rows; null without them
 * @param baseline another build of akkad, for audit
 */
record FeatureOptions(
        StorageOptions storage,
        Values flags,
        List<Integer> givenSizes,
        List<Product> servers,
        Product akkad,
        @Nullable Product etcd,
        @Nullable Product baseline) {
    static final List<Flag> FLAGS = List.of(
            Flag.text("baseline", "", "in audit, another akkad program to measure in turn, such as an earlier build"),
            Flag.bool("until-snapshot", "in backup, prolong each round until the backup has stored another snapshot"));

    /** The flags of storage rows that not all of these rows take. */
    private static final List<String> OPTIONAL = List.of(
            "members",
            "servers",
            "rounds",
            "seconds",
            "warmup-seconds",
            "compact-seconds",
            "rate",
            "keys",
            "stored-keys",
            "short-seconds",
            "large-gib");

    private static List<String> takenBy(StorageRow row) {
        return switch (row) {
            case BACKUP -> List.of("servers", "rounds", "seconds", "warmup-seconds", "compact-seconds", "rate", "keys");
            case RESTORE -> List.of("servers", "rounds", "stored-keys");
            case FOLLOW, FOLLOW_INTO_ETCD -> List.of("members", "seconds", "keys");
            case FOLLOW_DELETE -> List.of("members", "servers", "stored-keys");
            case AUDIT -> List.of("servers", "rounds", "seconds", "warmup-seconds", "compact-seconds", "keys");
            case FLOOD -> List.of("servers", "rounds", "seconds", "warmup-seconds", "rate", "keys");
            default -> List.of();
        };
    }

    static boolean takes(Set<StorageRow> rows, String flag) {
        return rows.stream().anyMatch(row -> takenBy(row).contains(flag));
    }

    /** Those of the flags that none of these rows takes. */
    static List<String> unused(Set<StorageRow> rows, List<String> flags) {
        return flags.stream().filter(flag -> !takes(rows, flag)).toList();
    }

    /** Refuses {@link #FLAGS}, each of which belongs to one row, without that row. */
    static void refuseOwnFlags(Set<StorageRow> rows, Values flags) {
        if (!rows.contains(StorageRow.AUDIT)) {
            OverviewOptions.refuse(flags, List.of("baseline"), "the row audit");
        }
        if (!rows.contains(StorageRow.BACKUP)) {
            OverviewOptions.refuse(flags, List.of("until-snapshot"), "the row backup");
        }
    }

    static void refuseUnused(Set<StorageRow> rows, Values flags) {
        if (StorageRow.FEATURES.containsAll(rows)) {
            OverviewOptions.refuse(flags, unused(rows, OPTIONAL), "other rows than " + StorageRow.names(rows));
        }
    }

    double seconds(double usual) {
        return flags.isGiven("seconds") ? storage.sustainedSeconds() : usual;
    }

    int rounds(int usual) {
        return flags.isGiven("rounds") ? storage.starts() : usual;
    }

    double rate(double usual) {
        return flags.isGiven("rate") ? storage.rate() : usual;
    }

    int keys(int usual) {
        return flags.isGiven("keys") ? keys() : usual;
    }

    int keys() {
        return storage.space().keys();
    }

    /** For rows that count calls, not bytes: the flag's own default, not that of the storage rows. */
    int shortValue() {
        return flags.count("value-size");
    }

    boolean untilSnapshot() {
        return flags.isSet("until-snapshot");
    }

    List<Integer> sizes(int usual) {
        return flags.isGiven("members") ? givenSizes : List.of(usual);
    }
}
