package dev.akkad.ctl.follow;

import static dev.akkad.it.cluster.Program.AKKAD;
import static dev.akkad.it.cluster.Program.ETCD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.ctl.backup.Subject;
import dev.akkad.ctl.backup.TestWorkspace;
import dev.akkad.ctl.backup.Tools;
import dev.akkad.ctl.client.Deadline;
import dev.akkad.ctl.command.StandbyCommands;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import java.lang.reflect.Proxy;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Cut-overs under clients, and under faults. */
@Group.Follow
@Timeout(value = 15, unit = TimeUnit.MINUTES)
final class CutOverIT {
    @ParameterizedTest
    @CsvSource({"ETCD,AKKAD", "AKKAD,AKKAD", "AKKAD,ETCD"})
    void watchesLocksAndWritesLiveThroughIt(Program from, Program to) throws Exception {
        Move move = new Move(from, to, 3).seeded();
        RunningCommand follower = move.follow();
        move.awaitEqual(follower);
        try (Clients clients = new Clients(move, Clients.TTL_SECONDS)) {
            outliveTtl(move.source);
            System.out.println(from + " to " + to + ": " + move.cutOver().ok());
            outliveTtl(move.target);

            clients.assertUndisturbed();
            assertThat(clients.failures()).as("only the call in flight fails").hasSizeLessThan(2);
        }
        assertThat(follower.awaitExit()).as(follower.output()).isZero();
    }

    /** Waits until a lease has expired that is longer than those of the clients. */
    private static void outliveTtl(Subject subject) {
        subject.put("expires", "", subject.grant(Clients.TTL_SECONDS + 2));
        Eventually.holds("a lease expires", Subject.LIMIT, () -> !subject.keys().containsKey("expires"));
    }

    /** The command dies after each of its changes in turn, and then the follower and a leader. */
    @ParameterizedTest
    @CsvSource({"ETCD,AKKAD,2", "AKKAD,AKKAD,2", "AKKAD,ETCD,1"})
    void killsAtEachStepNeverLeaveTwoClustersThatServe(Program from, Program to, int changesBeforeDecision)
            throws Exception {
        Move move = new Move(from, to, 3).seeded();
        try (Clients clients = new Clients(move, 600)) {
            for (int changes = 1; changes <= changesBeforeDecision + 1; changes++) {
                RunningCommand follower = move.follow();
                clients.awaitWrites();
                follower.stop();
                dieAfter(changes, move);
                boolean isDecided = changes > changesBeforeDecision;
                restartLeader(move.source.cluster());
                restartLeader(move.target.cluster());

                assertThat(takesWrites(move.source)).isEqualTo(changes < changesBeforeDecision);
                assertThat(takesWrites(move.target)).isEqualTo(isDecided || to == ETCD);
                if (from == AKKAD && changes == changesBeforeDecision) {
                    FollowIT.assertFails(
                            move.source.akkadctl("standby", "promote", "--force"), "whose target may serve");
                }
                assertThat(move.run("--abort").toString()).contains(isDecided ? "too late" : "Aborted");
                assertThat(takesWrites(move.source)).isEqualTo(!isDecided);
            }
            clients.assertUndisturbed();
        }
    }

    private static void restartLeader(TestCluster cluster) {
        int leader = cluster.leader();
        cluster.member(leader).kill();
        cluster.start(leader);
    }

    /** By a delete that makes no revision. */
    private static boolean takesWrites(Subject subject) {
        Shell.Result result = subject.akkadctl("del", "absent", "--command-timeout=60s");
        assertThat(result.stderr().strip()).matches("|.*(corrupt cluster|is a standby.*|cut-over is in progress)");
        return result.exit() == 0;
    }

    private static void dieAfter(int changes, Move move) throws Exception {
        long attempt = StandbyCommands.newStateId();
        AtomicInteger left = new AtomicInteger(changes);
        try (Cluster source = Cluster.connect("source", move.source.newClient(), Deadline.after(Subject.LIMIT));
                Cluster target = Cluster.connect("target", move.target.newClient(), Deadline.after(Subject.LIMIT));
                Follower follower = new Follower(
                        source,
                        target,
                        OptionalLong.of(attempt),
                        new TestWorkspace(move.source.cluster().directory()),
                        new FollowMetrics())) {
            source.connectToMembers();
            target.connectToMembers();
            Eventually.holds("the replay begins", Subject.LIMIT, () -> assertDoesNotThrow(follower::isReplaying));
            Handover handover = new Handover(mortal(source, left), mortal(target, left), StandbyCommands::newStateId);
            assertThatThrownBy(() -> handover.run(attempt, follower::drain)).hasMessage("killed");
        }
    }

    private static Party mortal(Party real, AtomicInteger changesLeft) {
        return (Party) Proxy.newProxyInstance(
                Party.class.getClassLoader(), new Class<?>[] {Party.class}, (proxy, method, arguments) -> {
                    Object result = method.invoke(real, arguments);
                    if (method.getName().matches("transition|setAlarm") && changesLeft.decrementAndGet() == 0) {
                        throw new IllegalStateException("killed");
                    }
                    return result;
                });
    }

    @Test
    void followerAbortsAnAbandonedCutOverAndWaitingClientsGoOn() throws Exception {
        Move move = new Move(ETCD, AKKAD, 1).seeded();
        RunningCommand follower = move.follow();
        dieAfter(2, move);

        Tools.akkadctl(move.fronts(), "put", "k", "v", "--command-timeout=60s").ok();
        follower.awaitOutput("aborted an abandoned cut-over");
        assertThat(move.source.akkadctl("alarm", "list").ok()).isEmpty();
        move.awaitEqual(follower);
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
            RunningCommand command = move.follow("--cut-over", "--max-lag=2s");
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
