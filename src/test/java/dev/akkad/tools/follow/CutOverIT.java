package dev.akkad.tools.follow;

import static dev.akkad.it.cluster.Program.AKKAD;
import static dev.akkad.it.cluster.Program.ETCD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.Program;
import dev.akkad.tools.backup.RunningCommand;
import dev.akkad.tools.backup.Subject;
import dev.akkad.tools.backup.Tools;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Cut-overs under clients, and under faults. */
@Group.Follow
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@AsProcesses
final class CutOverIT {
    @ParameterizedTest
    @CsvSource({"ETCD,AKKAD", "AKKAD,AKKAD", "AKKAD,ETCD"})
    void watchesLocksAndWritesLiveThroughIt(Program from, Program to) throws Exception {
        Move move = new Move(from, to, 3).seeded();
        RunningCommand replicator = move.follow();
        move.awaitEqual(replicator);
        try (Clients clients = new Clients(move, Clients.TTL_SECONDS)) {
            outliveTtl(move.source);
            System.out.println(from + " to " + to + ": "
                    + move.cutOver("--ignore-check=leases").ok());
            outliveTtl(move.target);

            clients.assertUndisturbed();
            assertThat(clients.failures()).as("only the call in flight fails").hasSizeLessThan(2);
        }
        assertThat(replicator.awaitExit()).as(replicator.output()).isZero();
    }

    /** Waits until a lease has expired that is longer than those of the clients. */
    private static void outliveTtl(Subject subject) {
        subject.put("expires", "", subject.grant(Clients.TTL_SECONDS + 2));
        Eventually.holds("a lease expires", Subject.LIMIT, () -> !subject.keys().containsKey("expires"));
    }

    @Test
    void replicatorAbortsAnAbandonedCutOverAndWaitingClientsGoOn() throws Exception {
        Move move = new Move(ETCD, AKKAD, 1).seeded();
        RunningCommand replicator = move.follow();
        move.killAt("etcd is fenced", () -> Move.hasAlarm(move.source), "--cut-over");

        Tools.akkadctl(move.fronts(), "put", "k", "v", "--command-timeout=60s").ok();
        replicator.awaitOutput("aborted an abandoned cut-over");
        assertThat(move.source.akkadctl("alarm", "list").ok()).isEmpty();
        move.awaitEqual(replicator);
    }

    @Test
    void cutOverThatTakesTooLongAbortsItselfAndADeadMemberPreventsOne() {
        Move move = new Move(ETCD, AKKAD, 3).seeded();
        FollowIT.assertFails(move.cutOver("--hold-timeout=1ms"), "aborted the cut-over, and the source serves");
        Tools.akkadctl(move.fronts(), "put", "k", "v").ok();

        move.target.cluster().member(2).kill();
        FollowIT.assertFails(move.cutOver(), "member m3 of the target does not answer");
        assertThat(move.source.put("k", "v")).isEqualTo(3);
    }

    @Test
    void lockOfAClientThatStaysOnEtcdIsKeptUntilEtcdStops() {
        Move move = new Move(ETCD, AKKAD, 1).seeded();
        try (Etcdctl.Running holder =
                move.source.cluster().etcdctl().start("lock", "lock", "--ttl=" + Clients.TTL_SECONDS)) {
            Eventually.holds("the lock is held", () -> holder.output().contains("lock/"));
            RunningCommand command = move.follow("--cut-over", "--max-lag=2s", "--ignore-check=clients,leases");
            command.awaitOutput("a client still renews lease");
            outliveTtl(move.target);
            assertThat(move.target.keys()).hasSize(1);

            move.source.cluster().member(0).kill();
            assertThat(command.awaitExit()).as(command.output()).isZero();
            Eventually.holds(
                    "the lock expires", Subject.LIMIT, () -> move.target.keys().isEmpty());
        }
    }
}
