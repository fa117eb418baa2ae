package dev.akkad.tools.backup.run;

import dev.akkad.tools.backup.Retention;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Values;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The flags of {@code backup run}.
 *
 * @param deletes false if another program applies the retention
 * @param unencrypted whether the operator has chosen to have no recipient
 * @param takesOverFrom the id of an owner that may be displaced; empty = none
 */
record Settings(
        Duration changesInterval,
        Duration fullInterval,
        Duration verifyInterval,
        Retention.Given retention,
        boolean deletes,
        Duration callTimeout,
        Duration staleAfter,
        boolean once,
        boolean hasTwoRecipientFlags,
        boolean unencrypted,
        String takesOverFrom) {
    /** Suits a daily job. */
    private static final Duration STALE_AFTER_ONCE = Duration.ofHours(25);

    static Settings of(Values flags) throws Failure {
        if (flags.isSet("no-delete") && (flags.isGiven("keep-changes") || flags.isGiven("keep-daily"))) {
            throw Failure.arguments("with --no-delete, pass --keep-changes and --keep-daily to akkadutl backup prune");
        }
        if (flags.isSet("unencrypted") && (flags.isGiven("encrypt-to") || flags.isGiven("recipients-file"))) {
            throw Failure.arguments("--unencrypted contradicts --encrypt-to and --recipients-file; leave it out");
        }
        return new Settings(
                positive(flags, "changes-interval"),
                positive(flags, "full-interval"),
                positive(flags, "verify-interval"),
                Retention.Given.in(flags),
                !flags.isSet("no-delete"),
                positive(flags, "command-timeout"),
                staleAfter(flags),
                flags.isSet("once"),
                flags.isGiven("encrypt-to") && flags.isGiven("recipients-file"),
                flags.isSet("unencrypted"),
                flags.text("take-over-from"));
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
