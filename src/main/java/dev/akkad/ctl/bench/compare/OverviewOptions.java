package dev.akkad.ctl.bench.compare;

import dev.akkad.ctl.bench.KeySpace;
import dev.akkad.ctl.bench.LoadSettings;
import dev.akkad.ctl.bench.MixLoad;
import dev.akkad.ctl.cli.Flag;
import dev.akkad.ctl.cli.Values;
import java.util.List;
import java.util.OptionalDouble;

/** The ages, durations and sizes of the overview. Times are seconds; an age counts from a cluster's start. */
record OverviewOptions(
        int rounds,
        KeySpace space,
        int valueLength,
        double age,
        double oldAge,
        double youngAge,
        double idleSeconds,
        double steadySeconds,
        double mixSeconds,
        double youngSeconds,
        OptionalDouble seconds,
        double warmupSeconds,
        double rate,
        double mixRate,
        int objects) {
    private static final double WARM_SECONDS = 2;
    private static final double WARMUP_SECONDS = 30;
    private static final double SECONDS_MAX = 86_400;

    static final List<Flag> FLAGS = List.of(
            Flag.fraction(
                    "age",
                    "120",
                    "seconds after the start from which idle and steady are measured; of rest after burst"),
            Flag.fraction("old-age", "600", "the same for idle-old; seconds of load before kubernetes-old"),
            Flag.fraction("young-age", "10", "the same for young"),
            Flag.fraction("idle-seconds", "10", "length of one measurement of idle and idle-old"),
            Flag.fraction("steady-seconds", "15", "the same for steady"),
            Flag.fraction("apiserver-seconds", "8", "the same for apiserver"),
            Flag.fraction("young-seconds", "5", "the same for young and lists"),
            Flag.fraction(
                    "rate",
                    "20",
                    "puts a second of steady; of fixed-rate, 5000 unless given; of backup 2000;"
                            + " calls a second of the steady client of flood, 500"),
            Flag.fraction("apiserver-rate", "200", "operations a second of apiserver"),
            Flag.integer("objects", MixLoad.OBJECTS, "objects of apiserver"));

    static OverviewOptions of(Values flags) {
        refuse(flags, List.of("spread", "together", "h2load", "keep", "compact-seconds"), "rows with a number");
        LoadSettings.atLeast("--rounds", flags.count("rounds"), 1);
        LoadSettings.atLeast("--value-size", flags.count("value-size"), 0);
        return new OverviewOptions(
                flags.count("rounds"),
                new KeySpace(flags.count("keys"), flags.count("key-size")),
                flags.count("value-size"),
                seconds(flags, "age", 0),
                seconds(flags, "old-age", 0),
                seconds(flags, "young-age", 0),
                length(flags, "idle-seconds"),
                length(flags, "steady-seconds"),
                length(flags, "apiserver-seconds"),
                length(flags, "young-seconds"),
                flags.isGiven("seconds") ? OptionalDouble.of(length(flags, "seconds")) : OptionalDouble.empty(),
                flags.isGiven("warmup-seconds") ? seconds(flags, "warmup-seconds", 0) : WARMUP_SECONDS,
                LoadSettings.checkRate("--rate", flags.fraction("rate")),
                LoadSettings.checkRate("--apiserver-rate", flags.fraction("apiserver-rate")),
                MixLoad.checkObjects(flags.count("objects")));
    }

    double warmSeconds() {
        return seconds.orElse(WARM_SECONDS);
    }

    /** A flag that would be ignored is an error: a long run would measure something else than was asked for. */
    static void refuse(Values flags, List<String> names, String onlyFor) {
        for (String name : names) {
            if (flags.isGiven(name)) {
                throw new IllegalArgumentException("--" + name + " is only for " + onlyFor);
            }
        }
    }

    static double length(Values flags, String name) {
        return seconds(flags, name, 0.1);
    }

    static double seconds(Values flags, String name, double least) {
        double value = flags.fraction(name);
        if (!(value >= least && value <= SECONDS_MAX)) {
            throw new IllegalArgumentException("--" + name + ": " + value + " (expected: " + least + " to 86400)");
        }
        return value;
    }
}
