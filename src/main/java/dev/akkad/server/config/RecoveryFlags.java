package dev.akkad.server.config;

import dev.akkad.base.Checks;
import dev.akkad.member.membership.recovery.RecoverySettings;
import dev.akkad.server.flags.FlagValues;
import dev.akkad.server.flags.Flags;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Reads the flags by which a cluster gets over the loss of members. */
final class RecoveryFlags {
    /** Leaves room for millions of forcings below the highest revision. */
    private static final long BUMP_MAX = 1_000_000_000_000L;

    private RecoveryFlags() {}

    static RecoverySettings read(FlagValues values) {
        long bump = values.number("bump-revision");
        Checks.require(bump >= 0 && bump <= BUMP_MAX, "--bump-revision=%d (expected: 0..%d)", bump, BUMP_MAX);
        return new RecoverySettings(
                values.text("confirm-recovery"),
                bump,
                !values.text(Flags.CONFIG_FILE).isEmpty());
    }

    static @Nullable Path witnessFile(FlagValues values) {
        Path file = values.path("witness-file");
        if (file != null) {
            Checks.require(
                    values.bool("pre-vote"),
                    "--witness-file needs --pre-vote, or a member that was cut off would depose the survivor");
            Checks.require(
                    !values.bool("unsafe-no-fsync"),
                    "--witness-file excludes --unsafe-no-fsync, because a takeover relies on what one disk has kept");
        }
        return file;
    }
}
