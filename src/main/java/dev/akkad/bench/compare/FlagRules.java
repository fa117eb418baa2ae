package dev.akkad.bench.compare;

import static dev.akkad.bench.compare.Row.Group.CLIENTS;
import static dev.akkad.bench.compare.Row.Group.FEATURES;
import static dev.akkad.bench.compare.Row.Group.LARGE;
import static dev.akkad.bench.compare.Row.Group.NUMBERED;
import static dev.akkad.bench.compare.Row.Group.OVERVIEW;
import static dev.akkad.bench.compare.Row.Group.STORAGE;

import dev.akkad.bench.LoadSettings;
import dev.akkad.bench.MixLoad;
import dev.akkad.bench.compare.probe.Disk;
import dev.akkad.bench.compare.trial.Options;
import dev.akkad.tools.parser.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Checks the flags before anything runs. A flag that would be ignored is an error: a long run would measure something
 * else than was asked for.
 */
final class FlagRules {
    private static final double SECONDS_MAX = 86_400;

    /** Below the default of {@code --max-request-bytes}. */
    private static final int VALUE_BYTES_MAX = 1_500_000;

    /** The large store is filled in eighths, and a reopened one in tenths. */
    private static final int STORED_KEYS_MIN = 16;

    private static final int SCALE_KEYS_MIN = 100;
    private static final String AGES = "age old-age young-age";
    private static final String LENGTHS = "idle-seconds steady-seconds apiserver-seconds young-seconds";
    private static final String OPTIONAL = "members servers rounds seconds warmup-seconds compact-seconds rate keys"
            + " stored-keys short-seconds large-gib";
    private static final Pattern GO_ROW =
            Pattern.compile("(put|range|srange|txn|watch|watchkeys)\\d+|young|warm|warm-single");

    private final Rows rows;
    private final Options options;
    private final Values flags;
    private final boolean storage;

    FlagRules(Rows rows, Options options) {
        this.rows = rows;
        this.options = options;
        this.flags = options.flags();
        this.storage = rows.has(STORAGE, LARGE, FEATURES);
    }

    void check() {
        checkLoad();
        refuseIgnored();
        checkValues();
        if (storage) {
            checkStorageSizes();
        }
        if (flags.isGiven("chart")) {
            expect(isWritable(flags.path("chart")), "chart", flags.text("chart"), "a file that can be written");
        }
    }

    private void checkLoad() {
        expect(flags.text("load").matches("akkad|go"), "load", flags.text("load"), "akkad or go");
        if (storage && flags.isGiven("load") && !options.goLoad()) {
            throw new IllegalArgumentException("--load: akkad (expected with storage rows: go)");
        }
        for (String row : rows.of(NUMBERED, OVERVIEW).names()) {
            if (options.goLoad() && !GO_ROW.matcher(row).matches()) {
                throw new IllegalArgumentException("--rows: " + row + " (expected with --load go: put, range, srange,"
                        + " txn, watch or watchkeys and a number; or young, warm, warm-single)");
            }
        }
    }

    private void refuseIgnored() {
        boolean numbered = rows.has(NUMBERED);
        allow(
                "kubernetes",
                rows.hasAny("kubernetes", "kubernetes-old", "distance"),
                "the rows kubernetes, kubernetes-old and distance");
        allow("crowd", rows.hasAny("crowd", "sessions"), "the rows crowd and sessions");
        allow("baseline", rows.hasAny("audit", "tenants"), "the rows audit and tenants");
        allow("until-snapshot", rows.hasAny("backup"), "the row backup");
        allow("short-seconds large-gib", storage, "storage rows");
        allow("stored-keys", storage || rows.hasAny("million", "ten-million"), "storage rows");
        allow("compact-seconds", storage || options.goLoad(), "--load go");
        allow("compact-seconds", storage || numbered, "rows with a number");
        allow("spread together keep", numbered, "rows with a number");
        allow("members", !rows.has(OVERVIEW), "rows with a number");
        allow(AGES + " " + LENGTHS + " apiserver-rate objects", rows.has(OVERVIEW, CLIENTS), "rows of the overview");
        allow("rate", !numbered, "rows of the overview");
        allow("warmup-seconds rate", !rows.of(CLIENTS).equals(rows), "other rows than " + Rows.ALL.of(CLIENTS));
        for (String flag : OPTIONAL.split(" ", -1)) {
            allow(flag, !rows.of(FEATURES).equals(rows) || rows.take(flag), "other rows than " + rows);
        }
        for (String flag : List.of("members", "servers")) {
            allow(flag, !storage || rows.has(STORAGE) || rows.take(flag), "rows that also run etcd");
        }
    }

    private void checkValues() {
        for (String size : flags.text("members").split(",", -1)) {
            expect(size.matches("[1-9]"), "members", size, "1 to 9");
        }
        LoadSettings.atLeast("--crowd", flags.count("crowd"), 1);
        LoadSettings.atLeast("--rounds", flags.count("rounds"), 1);
        LoadSettings.atLeast("--stored-keys", flags.count("stored-keys"), storage ? STORED_KEYS_MIN : SCALE_KEYS_MIN);
        LoadSettings.checkRate("--rate", flags.fraction("rate"));
        LoadSettings.checkRate("--apiserver-rate", flags.fraction("apiserver-rate"));
        MixLoad.checkObjects(flags.count("objects"));
        var unused = options.space();
        checkSeconds(AGES + " compact-seconds", 0);
        if (rows.has(OVERVIEW, CLIENTS)) {
            LoadSettings.atLeast("--value-size", flags.count("value-size"), 0);
        }
        // The load of a numbered row has wider limits, which it checks itself.
        if (!rows.has(NUMBERED)) {
            checkSeconds("warmup-seconds", 0);
            checkSeconds(LENGTHS + " seconds short-seconds", 0.1);
        }
    }

    private void checkStorageSizes() {
        int size = options.largeValue();
        expect(size >= 1 && size <= VALUE_BYTES_MAX, "value-size", size, "1 to " + VALUE_BYTES_MAX);
        double keys = flags.fraction("large-gib") * Disk.GIB / size;
        expect(
                !rows.has(LARGE) || (keys >= STORED_KEYS_MIN && keys <= Integer.MAX_VALUE),
                "large-gib",
                flags.fraction("large-gib"),
                "the size of " + STORED_KEYS_MIN + " to " + Integer.MAX_VALUE + " values");
    }

    /** Tries it, and leaves everything as it was, so that a run without results keeps the previous chart. */
    private static boolean isWritable(Path file) {
        try {
            if (Files.exists(file)) {
                Files.write(file, new byte[0], StandardOpenOption.APPEND);
            } else {
                Files.delete(Files.createFile(file));
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private void allow(String names, boolean allowed, String onlyFor) {
        for (String name : names.split(" ", -1)) {
            if (!allowed && flags.isGiven(name)) {
                throw new IllegalArgumentException("--" + name + " is only for " + onlyFor);
            }
        }
    }

    private void checkSeconds(String names, double least) {
        for (String name : names.split(" ", -1)) {
            double value = flags.fraction(name);
            expect(value >= least && value <= SECONDS_MAX, name, value, least + " to 86400");
        }
    }

    private static void expect(boolean valid, String flag, Object value, String expected) {
        if (!valid) {
            throw new IllegalArgumentException("--" + flag + ": " + value + " (expected: " + expected + ")");
        }
    }
}
