package dev.akkad.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Quiet;
import dev.akkad.Slow;
import dev.akkad.Tier;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.storage.MachineStore;
import dev.akkad.member.client.MemberStatus;
import dev.akkad.member.runtime.supervision.ExitReason;
import dev.akkad.sim.loop.Chance;
import dev.akkad.sim.options.Options;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.report.Report;
import dev.akkad.sim.report.Trace;
import dev.akkad.sim.script.Stage;
import dev.akkad.sim.workload.Question;
import dev.akkad.sim.world.SimMember;
import dev.akkad.sim.world.World;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Three voters go on, whatever happens to five replicas. */
@ExtendWith(Quiet.class)
@Slow
@Group.Simulation
final class ReplicasTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final int VALUE_BYTES = 20_000;
    private static final Options FIVE = Scenario.GUARDS
            .options(1)
            .with(Setting.STRICT, 0)
            .with(Setting.TICK_MILLIS, 100)
            .with(Setting.REPLICAS, 5);
    /** The log is trimmed at 512 KiB. */
    private static final Options SMALL_LOG = FIVE.with(Setting.QUEUES, 128);

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("akkad.replicas.seeds", 2));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theCheckersPassWithTwoReplicas(long seed) {
        Options drawn = Options.of(seed)
                .with(Setting.REPLICAS, 2)
                .with(Setting.STRICT, 0)
                .with(Setting.SECONDS, 20);
        for (Options options : List.of(Scenario.REPLICAS.options(seed), drawn)) {
            Report report = Simulation.run(options);

            assertThat(report.findings()).as(options.commandLine()).isEmpty();
            assertThat(report.tally().of("learners added")).isGreaterThanOrEqualTo(2);
        }
    }

    @Test
    @Tier.Check
    void fullReplicasRaiseNoAlarmAndCatchUpLater() {
        play(FIVE, (stage, replicas) -> {
            SimMember first = replicas.get(0);
            write(stage, 20);
            replicas.forEach(replica -> replica.trouble().fill(true));
            List<Outcome> put = stage.send(first, new Question.Submit(Stage.put("k", 1, 0)));
            stage.pass(SECOND.multipliedBy(3));
            List<Outcome> promotion = stage.send(
                    stage.leader(),
                    (node, reply) -> node.changeMembers(MemberChange.Kind.PROMOTE, first.id(), List.of(), reply));
            stage.pass(SECOND);
            write(stage, 3);

            assertThat(put).containsExactly(new Outcome.Refused(EtcdError.NO_SPACE));
            assertThat(promotion).containsExactly(new Outcome.Refused(EtcdError.LEARNER_NOT_READY));
            assertThat(first.node().status().replica()).isEqualTo(MemberStatus.Replica.DISK_FULL);
            assertThat(first.node().status().leaderId()).isZero();
            replicas.forEach(replica -> replica.trouble().fill(false));
            awaitCaughtUp(stage, replicas);
            assertThat(alarmed(stage)).isEmpty();
        });
    }

    @Test
    void theVotersEnforceTheQuotaOnWritesThroughAReplica() {
        play(FIVE.with(Setting.QUOTA_BYTES, VALUE_BYTES), (stage, replicas) -> {
            stage.ask(replicas.get(0), Stage.put("k", VALUE_BYTES, 0));
            stage.pass(SECOND);

            assertThat(alarmed(stage)).containsExactlyInAnyOrder(1L, 2L, 3L);
        });
    }

    /** The five agree with each other, and would be a majority of all members. */
    @Test
    @Tier.Check
    void corruptReplicasExitAndBlameNobody() {
        play(FIVE.with(Setting.COMPARE_MILLIS, 1000), (stage, replicas) -> {
            restartWithoutLease(stage, replicas);

            assertThat(replicas).noneMatch(SimMember::isUp);
            assertThat(alarmed(stage)).isEmpty();
            write(stage, 1);
        });
    }

    @Test
    void aCorruptReplicaThatStartsCutOffExitsWhenItReturns() {
        play(FIVE.with(Setting.COMPARE_MILLIS, 3_600_000), (stage, replicas) -> {
            SimMember replica = replicas.get(0);
            stage.isolate(replica);
            restartWithoutLease(stage, List.of(replica));
            stage.pass(SECOND.multipliedBy(15));
            assertThat(replica.isUp()).isTrue();

            stage.world.network().mend();
            stage.await("it exits", () -> !replica.isUp());
        });
    }

    @Test
    void deadReplicasDoNotHideWhichVoterIsCorrupt() {
        play(FIVE.with(Setting.COMPARE_MILLIS, 1000), (stage, replicas) -> {
            SimMember voter = stage.followers().get(0);
            replicas.forEach(SimMember::crash);
            stage.isolate(voter); // or its initial check would end it
            restartWithoutLease(stage, List.of(voter));
            stage.pass(SECOND.multipliedBy(5));
            stage.world.network().mend();
            stage.await("an alarm", () -> !alarmed(stage).isEmpty());

            assertThat(alarmed(stage)).containsExactly(voter.id());
        });
    }

    @Test
    void stoppedReplicasDoNotHoldTheLog() {
        play(SMALL_LOG, (stage, replicas) -> {
            replicas.forEach(SimMember::crash);
            write(stage, 60);
            assertTrimmed(stage);

            replicas.forEach(SimMember::start);
            awaitCaughtUp(stage, replicas);
        });
    }

    @Test
    void replicasGetSnapshotsInTurnAndAVoterAtOnce() {
        play(SMALL_LOG.with(Setting.LINK_KILOBITS, 8000), (stage, replicas) -> {
            SimMember voter = stage.followers().get(0);
            voter.crash();
            replicas.forEach(SimMember::crash);
            write(stage, 150);
            stage.pass(SECOND.multipliedBy(10)); // until no appends wait for a connection
            stage.world.network().traffic().reset();
            replicas.forEach(SimMember::start);
            stage.await("a transfer begins", () -> receivers(stage, replicas) > 0);
            voter.start();
            stage.await("the voter has most of its snapshot", () -> bytesTo(stage, voter) > 130 * VALUE_BYTES);
            assertThat(receivers(stage, replicas)).isOne();

            stage.await("the next transfer begins", () -> receivers(stage, replicas) == 2);
            SimMember second = replicas.stream()
                    .filter(replica -> bytesTo(stage, replica) > 5 * VALUE_BYTES)
                    .min(Comparator.comparingLong(replica -> bytesTo(stage, replica)))
                    .orElseThrow();
            second.crash();
            write(stage, 60);
            assertTrimmed(stage);
            stage.await(
                    "a dead replica loses its turn", SECOND.multipliedBy(10), () -> receivers(stage, replicas) == 3);
            second.start();
            awaitCaughtUp(stage, replicas);
        });
    }

    private static void play(Options options, BiConsumer<Stage, List<SimMember>> script) {
        Chance.seedThisThread(options.seed());
        try (World world = new World(options, Trace.NONE)) {
            Stage.play(world, stage -> {
                stage.ask(stage.leader(), new Request.LeaseGrant(1, 600));
                stage.ask(stage.leader(), Stage.put("k", 1, 0));
                world.recruiter().keepReplicas();
                stage.await(
                        "all are ready",
                        () -> world.members().stream()
                                        .filter(member -> member.isUp()
                                                && member.node().whenReady().isDone())
                                        .count()
                                == 8);
                stage.pass(SECOND.multipliedBy(2));
                script.accept(stage, world.members().subList(3, 8));
            });
            assertThat(world.findings().all()).isEmpty();
        }
    }

    private static void write(Stage stage, int values) {
        for (int i = 0; i < values; i++) {
            stage.ask(stage.leader(), Stage.put("k", VALUE_BYTES, 0));
        }
    }

    private static void restartWithoutLease(Stage stage, List<SimMember> members) {
        for (SimMember member : members) {
            member.crash();
            member.disk().lose(MachineStore.Bucket.LEASE);
            member.mayEnd(ExitReason.REFUSED);
            member.start();
        }
        stage.pass(SECOND.multipliedBy(5));
    }

    private static void assertTrimmed(Stage stage) {
        stage.pass(SECOND);
        assertThat(stage.leader().process().hosted().backlog().logBytes())
                .isLessThanOrEqualTo(stage.world.bounds().limits().logBytesMax());
    }

    private static void awaitCaughtUp(Stage stage, List<SimMember> members) {
        long committed = stage.world.consensus().committed();
        stage.await(
                "all catch up",
                () -> members.stream()
                        .allMatch(member -> member.node().status().raft().applied() >= committed));
    }

    private static List<Long> alarmed(Stage stage) {
        return stage.leader().node().status().alarms().stream()
                .map(Response.AlarmMember::memberId)
                .toList();
    }

    private static long receivers(Stage stage, List<SimMember> members) {
        return members.stream()
                .filter(member -> bytesTo(stage, member) > 5 * VALUE_BYTES)
                .count();
    }

    private static long bytesTo(Stage stage, SimMember member) {
        return stage.world.network().traffic().bytesTo(member.id());
    }
}
