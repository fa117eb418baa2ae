package dev.akkad.ctl.backup.run;

import dev.akkad.ctl.backup.Retention;
import dev.akkad.ctl.cli.Failure;
import dev.akkad.ctl.cli.Values;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** The flags of {@code backup run}. */
record Settings(
        Duration changesInterval,
        Duration fullInterval,
        Duration verifyInterval,
        Retention retention,
        Duration callTimeout,
        Duration staleAfter,
        boolean once) {
    /** Suits a daily job. */
    private static final Duration STALE_AFTER_ONCE = Duration.ofHours(25);

    static Settings of(Values flags) throws Failure {
        if (flags.count("keep-daily") < 0 || flags.duration("keep-changes").isNegative()) {
            throw Failure.arguments("--keep-changes and --keep-daily must not be negative");
        }
        return new Settings(
                positive(flags, "changes-interval"),
                positive(flags, "full-interval"),
                positive(flags, "verify-interval"),
                new Retention(flags.duration("keep-changes"), flags.count("keep-daily")),
                positive(flags, "command-timeout"),
                staleAfter(flags),
                flags.isSet("once"));
    }

    private static Duration staleAfter(Values flags) throws Failure {
        Duration age = flags.duration("stale-after");
        if (flags.isGiven("stale-after")) {
            return age.isZero() ? age : positive(flags, "stale-after");
        }
        Duration threeUploads = flags.duration("changes-interval").multipliedBy(3);
        return flags.isSet("once") ? STALE_AFTER_ONCE : Collections.max(List.of(age, threeUploads));
    }

    private static Duration positive(Values flags, String name) throws Failure {
        if (flags.duration(name).toMillis() <= 0) {
            throw Failure.arguments("--" + name + " must be at least 1ms");
        }
        return flags.duration(name);
    }
}
