package dev.akkad.tools.follow;

import static dev.akkad.it.cluster.Program.AKKAD;
import static dev.akkad.it.cluster.Program.ETCD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.tools.backup.RunningCommand;
import dev.akkad.tools.backup.Subject;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tenants travel with the data, here without authentication, where no user changes with them. */
@Group.Follow
@SharesTheMachine
@Timeout(value = 5, unit = TimeUnit.MINUTES)
final class TenantsMoveIT {
    private static String ctl(Subject subject, String line) {
        return subject.akkadctl((Object[]) line.split(" ", -1)).ok();
    }

    private static void assertFull(Subject subject, String key) {
        assertThat(subject.akkadctl("put", key, "v").stderr()).contains("database space exceeded");
    }

    @Test
    void aStandbyGetsEveryChangeAndReplaysBeyondALimit() {
        Move move = new Move(AKKAD, AKKAD, 1);
        ctl(move.source, "tenant add seeded --prefix /seeded/ --keys 0 --force");
        ctl(move.source, "tenant add gone --prefix /gone/ --force");
        move.seeded();
        ctl(move.source, "tenant update seeded --keys 9");
        move.source.putMany("/seeded/", 3);
        ctl(move.source, "tenant update seeded --keys 1");
        RunningCommand replicator = move.follow();
        move.awaitEqual(replicator);
        ctl(move.source, "tenant remove gone");
        ctl(move.source, "tenant add later --prefix /later/ --keys 0 --force");
        String tenants = ctl(move.source, "tenant list");
        assertThat(move.target.akkadctl("tenant", "remove", "seeded").stderr()).contains("is a standby");

        move.cutOver().ok();

        assertThat(ctl(move.target, "tenant list"))
                .contains("3 of 1", "/later/")
                .isEqualTo(tenants);
        assertFull(move.target, "/later/k");
    }

    @Test
    void aSnapshotWithTenantsRestoresIntoEtcd() {
        Move move = new Move(AKKAD, ETCD, 1);
        ctl(move.source, "tenant add pay --prefix /pay/ --keys 1 --force");
        move.source.put("/pay/k", "v", move.source.grant(600));

        move.seeded();

        assertThat(move.target.hash()).isEqualTo(move.source.hash());
        move.target.put("/pay/unlimited", "v");
        RunningCommand tree = new RunningCommand(move.target.cluster().endpoints(), "tree", "/pay/");
        assertThat(tree.awaitExit()).as("etcd is asked for no history").isZero();
    }

    @Test
    void aBackupNoticesAChangeOfTenantsAlone() {
        try (Subject subject = new Subject(TestCluster.of(1))) {
            subject.put("/pay/k", "v");
            subject.backUpOnce();
            ctl(subject, "tenant add pay --prefix /pay/ --keys 1 --force");
            subject.backUpOnce();
            Path snapshot = subject.restore();

            subject.restartFrom(snapshot);

            assertThat(ctl(subject, "tenant list")).contains("1 of 1");
            assertFull(subject, "/pay/second");
            assertThat(ctl(subject, "tenant add shop --prefix /shop/ --force"))
                    .as("the restore has ended downgrades")
                    .doesNotContain("first tenant");
        }
    }
}
