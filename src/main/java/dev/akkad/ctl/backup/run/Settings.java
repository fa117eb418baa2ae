package dev.akkad.ctl.backup.run;

import dev.akkad.ctl.backup.Retention;
import dev.akkad.ctl.cli.Failure;
import dev.akkad.ctl.cli.Values;
import java.time.Duration;

/** The flags of {@code backup run}. */
record Settings(
        Duration changesInterval,
        Duration fullInterval,
        Duration verifyInterval,
        Retention retention,
        Duration callTimeout,
        boolean once) {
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
                flags.isSet("once"));
    }

    private static Duration positive(Values flags, String name) throws Failure {
        if (flags.duration(name).toMillis() <= 0) {
            throw Failure.arguments("--" + name + " must be at least 1ms");
        }
        return flags.duration(name);
    }
}
