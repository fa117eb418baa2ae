package dev.akkad.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Quiet;
import dev.akkad.Slow;
import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.sim.loop.Chance;
import dev.akkad.sim.options.Options;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.report.Trace;
import dev.akkad.sim.script.Stage;
import dev.akkad.sim.workload.Question;
import dev.akkad.sim.world.SimMember;
import dev.akkad.sim.world.World;
import dev.akkad.store.memory.DiskFaults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What accumulates in a member whose disk refuses writes. */
@ExtendWith(Quiet.class)
@Slow
final class FullStoreTest {
    private static final long CAPACITY = 4 << 20;
    private static final int KEY_BYTES = 4000;
    private static final Outcome NO_ROOM = new Outcome.Refused(EtcdError.NO_SPACE_TO_DELETE);

    private static void play(Consumer<Stage> script) {
        play(Scenario.GUARDS.options(1).with(Setting.MEMBERS, 1).with(Setting.COMPACTION_BATCH, 1000), script);
    }

    private static void play(Options options, Consumer<Stage> script) {
        Chance.seedThisThread(options.seed());
        try (World world = new World(options, Trace.NONE)) {
            Stage.play(world, script);
            assertThat(world.findings().all()).isEmpty();
        }
    }

    /** Of 130,000 obsolete revisions, a compaction may delete 100,000 between two store writes. */
    @Test
    @Group.Simulation
    void aCompactionWaitsForTheStoreButItsCallerNotForEver() {
        play(stage -> {
            SimMember member = stage.leader();
            List<Request.Op> puts = IntStream.range(0, 100)
                    .mapToObj(i -> (Request.Op) Stage.put("k" + i, 1, 0))
                    .toList();
            for (int i = 0; i < 1300; i++) {
                stage.ask(member, new Request.Txn(List.of(), puts, List.of()));
            }
            stage.pass(Duration.ofSeconds(1));
            member.trouble().stickStore(true);

            List<Outcome> first = stage.send(member, new Question.Submit(new Request.Compact(1299, true)));
            stage.await("the compaction is answered", () -> !first.isEmpty());
            assertThat(first).containsExactly(new Outcome.Refused(EtcdError.TIMEOUT));
            assertThat(member.process().hosted().backlog().unstoredBytes())
                    .as("one for each removal")
                    .isBetween(100_000L, 102_000L);

            List<Outcome> second = stage.send(member, new Question.Submit(new Request.Compact(1300, true)));
            stage.pass(Duration.ofSeconds(2));
            assertThat(second).isEmpty();
            member.trouble().stickStore(false);
            stage.response(second);
        });
    }

    @Test
    void theAdoptionOfASnapshotWaitsForSpace() {
        Options shortLog =
                Scenario.GUARDS.options(1).with(Setting.SNAPSHOT_ENTRIES, 10).with(Setting.CATCH_UP_ENTRIES, 5);
        play(shortLog, stage -> {
            SimMember leader = stage.leader();
            SimMember behind = stage.followers().get(0);
            // The second snapshot arrives while the first one waits.
            for (int snapshot = 0; snapshot < 2; snapshot++) {
                stage.isolate(behind);
                for (int i = 0; i < 50; i++) {
                    stage.ask(leader, new Request.DeleteRange(KeyRange.single(Bytes.utf8("k")), false));
                }
                stage.pass(Duration.ofSeconds(70));
                behind.trouble().fill(DiskFaults.File.ADOPTION);
                stage.world.network().mend();
                stage.pass(Duration.ofSeconds(10));
            }
            long applied = leader.node().status().raft().applied();
            assertThat(behind.node().status().raft().applied()).isLessThan(applied - 50);

            behind.trouble().fill(false);
            stage.await("it has caught up", () -> behind.node().status().raft().applied() >= applied);
        });
    }

    /** Long keys with small values, whose tombstones are as large as the data. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    @Group.Simulation
    void disksThatWritesHaveFilledAreEmptiedByDeletingInParts(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        long capacity = random.nextLong(1 << 20, 4 << 20);
        int keyBytes = random.nextInt(2000, 8000);
        play(Scenario.GUARDS.options(seed), stage -> {
            stage.world.members().forEach(member -> member.trouble().limit(capacity));
            List<Bytes> keys = fill(stage, keyBytes, () -> 0);

            assertThat(outcome(stage, stage.leader(), deleteOf(keys))).isEqualTo(NO_ROOM);

            assertRecovers(stage, keys);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 20})
    @Group.Simulation
    void membersWithRoomDoNotFillASmallPeerWithDeletes(int keysAtATime) {
        play(Scenario.GUARDS.options(1), stage -> {
            stage.followers().get(0).trouble().limit(CAPACITY);
            List<Bytes> keys = fill(stage, KEY_BYTES, () -> 0);

            for (int from = 0; from + keysAtATime <= keys.size(); from += keysAtATime) {
                outcome(stage, stage.leader(), deleteOf(keys.subList(from, from + keysAtATime)));
            }

            assertRecovers(stage, keys);
        });
    }

    @Test
    @Group.Simulation
    void deletesThatFitOnlyAloneDoNotPassTogetherAtDifferentMembers() {
        play(Scenario.GUARDS.options(1), stage -> {
            List<SimMember> members = stage.world.members();
            members.forEach(member -> member.trouble().limit(CAPACITY));
            List<Bytes> keys = fill(stage, KEY_BYTES, () -> 0);

            int part = 50; // nine tenths of what fits
            for (int i = 0; i < 3; i++) {
                stage.send(members.get(i), new Question.Submit(deleteOf(keys.subList(i * part, (i + 1) * part))));
            }

            assertRecovers(stage, keys);
        });
    }

    @Test
    void manySmallLeasesThatExpireTogetherDoNotFillTheDisk() {
        play(Scenario.GUARDS.options(1).with(Setting.MEMBERS, 1), stage -> {
            SimMember member = stage.leader();
            member.trouble().limit(CAPACITY);
            int leases = 100;
            IntStream.rangeClosed(1, leases).forEach(id -> stage.ask(member, new Request.LeaseGrant(id, 30)));
            long[] puts = {0};
            List<Bytes> keys = fill(stage, KEY_BYTES, () -> 1 + puts[0]++ % leases);

            stage.pass(Duration.ofSeconds(40));

            assertRecovers(stage, keys);
        });
    }

    @Test
    @Group.Simulation
    void aLargeExpiryLeavesTheRoomThatItDidNotUse() {
        play(Scenario.GUARDS.options(1), stage -> {
            SimMember leader = stage.leader();
            stage.world.members().forEach(member -> member.trouble().limit(CAPACITY));
            stage.ask(leader, new Request.LeaseGrant(1, 30));
            long[] puts = {0};
            List<Bytes> keys = fill(stage, KEY_BYTES, () -> puts[0]++ < 40 ? 1 : 0);
            while (stage.timeToLive(leader, 1) >= 0) {
                stage.pass(Duration.ofSeconds(1));
            }
            shareReports(stage);

            assertThat(outcome(stage, leader, deleteOf(keys.subList(40, 41)))).isInstanceOf(Outcome.Done.class);
        });
    }

    /** They are admitted only so that the revision moves, which it cannot under an alarm or by a grant. */
    @Test
    void writesThatCannotFreeTheNewestTombstonesAreNotProposed() {
        play(Scenario.GUARDS.options(1).with(Setting.MEMBERS, 1), stage -> {
            SimMember member = stage.leader();
            member.trouble().limit(CAPACITY);
            List<Bytes> keys = fill(stage, KEY_BYTES, () -> 0);
            stage.ask(
                    member,
                    new Request.Compact(
                            stage.ask(member, deleteOf(keys.subList(0, 1))).revision(), true));
            member.trouble().limit(CAPACITY - CAPACITY / 32);
            Outcome refused = new Outcome.Refused(EtcdError.NO_SPACE);
            long applied = member.node().status().raft().applied();

            assertThat(outcome(stage, member, Stage.put("k", 1, 0))).isEqualTo(refused);
            assertThat(member.node().status().raft().applied()).isEqualTo(applied);

            disarm(stage);
            assertThat(outcome(stage, member, new Request.LeaseGrant(1, 30))).isEqualTo(refused);
            assertThat(outcome(stage, member, Stage.put("k", 1, 0))).isInstanceOf(Outcome.Done.class);
            assertThat(outcome(stage, member, Stage.put("k", 1, 0))).isEqualTo(refused);
        });
    }

    private static List<Bytes> fill(Stage stage, int keyBytes, LongSupplier leases) {
        List<Bytes> keys = new ArrayList<>();
        while (true) {
            String key = "data/%05d%s".formatted(keys.size(), "k".repeat(keyBytes));
            if (!(outcome(stage, stage.leader(), Stage.put(key, 1, leases.getAsLong())) instanceof Outcome.Done)) {
                shareReports(stage);
                return keys;
            }
            keys.add(Bytes.utf8(key));
        }
    }

    /** By the manual's remedy, and with no disk ever full. */
    private static void assertRecovers(Stage stage, List<Bytes> keys) {
        stage.pass(Duration.ofSeconds(2));
        assertThat(stage.world.members()).noneMatch(member -> member.trouble().isFull());
        compact(stage);
        deleteInParts(stage, keys);
        disarm(stage);
        stage.world.members().forEach(member -> stage.ask(member, Stage.put("after", 1, 0)));
    }

    private static void deleteInParts(Stage stage, List<Bytes> keys) {
        if (outcome(stage, stage.leader(), deleteOf(keys)).equals(NO_ROOM)) {
            assertThat(keys.size()).as("keys of a delete that was refused").isGreaterThan(1);
            deleteInParts(stage, keys.subList(0, keys.size() / 2));
            deleteInParts(stage, keys.subList(keys.size() / 2, keys.size()));
        } else {
            compact(stage);
        }
    }

    private static void compact(Stage stage) {
        long revision = stage.ask(stage.leader(), deleteOf(List.of(Bytes.utf8("absent"))))
                .revision();
        outcome(stage, stage.leader(), new Request.Compact(revision, true));
        shareReports(stage);
    }

    /** A simulated member sends its report only on request. */
    private static void shareReports(Stage stage) {
        stage.pass(Duration.ofSeconds(1));
        for (SimMember member : stage.world.members()) {
            stage.on(member, () -> member.node().diagnosis().survey(""));
        }
        stage.pass(Duration.ofSeconds(1));
    }

    private static void disarm(Stage stage) {
        for (Response.AlarmMember alarm : stage.leader().node().status().alarms()) {
            stage.ask(
                    stage.leader(), new Request.Alarm(Request.Alarm.Action.DEACTIVATE, alarm.memberId(), alarm.type()));
        }
    }

    private static Request deleteOf(List<Bytes> keys) {
        Bytes end = Bytes.utf8(keys.get(keys.size() - 1).utf8() + "\0");
        return new Request.DeleteRange(new KeyRange(keys.get(0), end), false);
    }

    private static Outcome outcome(Stage stage, SimMember member, Request request) {
        List<Outcome> answer = stage.send(member, new Question.Submit(request));
        stage.await("an answer", () -> !answer.isEmpty());
        return answer.get(0);
    }

    @Test
    @Group.Simulation
    void theNemesisLetsWritesFillDisksUntilDeletesAreRefused() {
        assertThat(LongStream.rangeClosed(1, 20)
                        .mapToObj(seed -> Simulation.run(Scenario.SMALL_VOLUMES.options(seed)))
                        .anyMatch(report -> report.findings().isEmpty()
                                && report.tally().of("refused: NO_SPACE") > 0
                                && report.tally().of("refused: NO_SPACE_TO_DELETE") > 0))
                .isTrue();
    }

    @Test
    void refusedWritesShareOneAlarm() {
        play(stage -> {
            SimMember member = stage.leader();
            member.trouble().fill(true);
            for (int i = 0; i < 100; i++) {
                stage.send(member, new Question.Submit(Stage.put("k", 1, 0)));
            }
            stage.pass(Duration.ofSeconds(1));

            assertThat(member.node().status().raft().pending()).isOne();
            member.trouble().fill(false);
            stage.await(
                    "the alarm is raised",
                    () -> !member.node().status().alarms().isEmpty());
        });
    }

    /** The member that takes the puts finds room for each, as it would under a larger quota of its own. */
    @Test
    void everyMemberThatIsFilledToItsQuotaRaisesTheAlarm() {
        play(Scenario.GUARDS.options(1).with(Setting.QUOTA_BYTES, 20_000), stage -> {
            SimMember leader = stage.leader();
            for (int i = 0; i < 15; i++) {
                stage.send(leader, new Question.Submit(Stage.put("k" + i, 1000, 0)));
            }
            stage.pass(Duration.ofSeconds(5));
            assertThat(leader.node().status().alarms()).isEmpty();

            for (int i = 0; i < 15; i++) {
                stage.send(leader, new Question.Submit(Stage.put("k" + i, 1000, 0)));
            }
            stage.pass(Duration.ofSeconds(5));
            assertThat(leader.node().status().alarms()).hasSize(3);

            for (Response.AlarmMember alarm : leader.node().status().alarms()) {
                stage.ask(leader, new Request.Alarm(Request.Alarm.Action.DEACTIVATE, alarm.memberId(), alarm.type()));
            }
            stage.ask(leader, new Request.DeleteRange(KeyRange.single(Bytes.utf8("k0")), false));
            stage.pass(Duration.ofSeconds(5));
            assertThat(leader.node().status().alarms()).as("after a delete").isEmpty();
        });
    }

    /**
     * No log entry lists the initial members, so a snapshot of an empty store would leave the new member without them.
     */
    @Test
    void aMemberJoinsOnceTheStoreHoldsSomething() {
        Options options = Scenario.GUARDS.options(1).with(Setting.MEMBERS, 1).with(Setting.STRICT, 0);
        Chance.seedThisThread(options.seed());
        try (World world = new World(options, Trace.NONE)) {
            SimMember founder = world.members().get(0);
            founder.trouble().stickStore(true);
            Stage.play(world, stage -> {
                world.recruiter().add(MemberChange.Kind.ADD_LEARNER);
                stage.await("another member is there", () -> world.members().size() == 2);
                SimMember learner = world.members().get(1);
                learner.start();
                stage.pass(Duration.ofSeconds(3));
                founder.trouble().stickStore(false);
                stage.await("it knows both", () -> learner.node().members().size() == 2);
            });
            assertThat(world.findings().all()).isEmpty();
        }
    }
}
