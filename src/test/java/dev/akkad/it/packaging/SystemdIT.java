package dev.akkad.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The packaged units and the drop-ins of {@code akkadutl install}, in the sandbox of a real systemd. */
@Timeout(1200)
@SharesTheMachine
@Group.Production
final class SystemdIT {
    private static final Duration LIMIT = Duration.ofMinutes(8);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void aPairOfTwoUsersAndItsBackupServeWhileTheirSharesComeAndGo() throws IOException {
        Judges.installed("dpkg");
        Judges.installed("curl");
        Files.copy(Program.CHECKOUT.resolve("target/akkad.deb"), directory.resolve("akkad.deb"));
        Files.copy(Program.CHECKOUT.resolve("src/test/resources/walks/systemd-pair.sh"), directory.resolve("pair.sh"));
        try (SystemdHost host = new SystemdHost(directory);
                BashSession shell = host.boot()) {
            install(shell);
            bothUsersShareAWitnessWithTheSetgidBit(shell);
            eachServiceIsConfined(shell);
            theUnitsStartWhileTheWitnessIsAway(shell);
            theBackupStartsWhenItsOwnShareReturns(shell);
            theMemberTakesOverOnTheShareThatHasReturned(shell);
            theBackupIsVerified(shell);
        }
    }

    private void install(BashSession shell) {
        run(
                shell,
                "cd '" + directory + "' && . ./pair.sh && dpkg --force-depends,unsafe-io --install akkad.deb",
                "cd /root && prepare_shares && mount --bind /nas/shared /mnt/shared",
                "akkadutl init prod n1=127.0.0.1:2379 n2=127.0.0.1:22379 --witness /mnt/shared/witness"
                        + " --backup \"$backup\"",
                "akkadutl install prod/n1 && start_second && . prod/admin/env");
    }

    private static void bothUsersShareAWitnessWithTheSetgidBit(BashSession shell) {
        run(shell, "await pair_is healthy", "[ \"$(stat -c '%a %G' /nas/shared/witness/*)\" = '775 witness' ]");
    }

    private static void eachServiceIsConfined(BashSession shell) {
        run(
                shell,
                "a_write_is_backed_up",
                "may_write akkad /mnt/shared/witness && is_confined akkad /run /var/lib/akkad-backup",
                "may_write akkad-backup \"$backup\" && is_confined akkad-backup /mnt/shared/witness");
    }

    private static void theUnitsStartWhileTheWitnessIsAway(BashSession shell) {
        run(
                shell,
                "stop_without_witness && start_units && await pair_is no_failover && a_write_is_backed_up",
                "share_returns && await pair_is healthy",
                "stop_without_witness && share_hangs && start_units && a_write_is_backed_up",
                "akkadutl install prod/n1 | grep 'no failover until' && await says 'does not answer'",
                "share_returns && await pair_is healthy");
    }

    private static void theBackupStartsWhenItsOwnShareReturns(BashSession shell) {
        run(
                shell,
                "systemctl stop akkad-backup srv-backups.mount && rm /nas/up",
                // Only the mount can now keep the backup from writing to the host's own disk.
                "install -d -o akkad \"$backup\" && systemctl start --no-block akkad-backup",
                "await is akkad-backup auto-restart && rmdir \"$backup\"",
                "touch /nas/up && a_write_is_backed_up");
    }

    private static void theMemberTakesOverOnTheShareThatHasReturned(BashSession shell) {
        run(shell, "systemctl stop second && await pair_is one_copy && a_write_is_backed_up");
    }

    private static void theBackupIsVerified(BashSession shell) {
        run(
                shell,
                "install -o akkad -m 600 prod/backup.key /etc/akkad",
                "printf 'BACKUP_TARGET=/etc/akkad/backup.yml\\nVERIFY_FLAGS=--identity /etc/akkad/backup.key\\n'"
                        + " >/etc/default/akkad-backup-verify",
                "systemctl start akkad-backup-verify");
    }

    private static void run(BashSession shell, String... scripts) {
        for (String script : scripts) {
            BashSession.Output output = shell.run(script, LIMIT);
            assertThat(output.status())
                    .as(() -> script + "\n" + output + "\n" + shell.run("explain", LIMIT))
                    .isZero();
        }
    }
}
