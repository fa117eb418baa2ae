package dev.akkad.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Quiet;
import dev.akkad.Slow;
import dev.akkad.base.Bytes;
import dev.akkad.machine.EtcdError;
import dev.akkad.machine.MemberChange;
import dev.akkad.machine.Outcome;
import dev.akkad.machine.Request;
import dev.akkad.machine.Response;
import dev.akkad.mvcc.KeyRange;
import dev.akkad.sim.loop.Chance;
import dev.akkad.store.memory.DiskFaults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What accumulates in a member whose disk refuses writes. */
@ExtendWith(Quiet.class)
@Slow
final class FullStoreTest {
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
    void disksThatWritesHaveFilledAreEmptiedByDeletingInParts(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        long capacity = random.nextLong(1 << 20, 4 << 20);
        String padding = "k".repeat(random.nextInt(2000, 8000));
        play(Scenario.GUARDS.options(seed), stage -> {
            SimMember leader = stage.leader();
            List<SimMember> all =
                    Stream.concat(Stream.of(leader), stage.followers().stream()).toList();
            all.forEach(member -> member.trouble().limit(capacity));
            List<Bytes> keys = new ArrayList<>();
            for (int i = 0; outcome(stage, leader, Stage.put(key(i, padding), 1, 0)) instanceof Outcome.Done; i++) {
                keys.add(Bytes.utf8(key(i, padding)));
            }
            Request everything = new Request.DeleteRange(KeyRange.prefixed(Bytes.utf8("data/")), false);
            assertThat(outcome(stage, leader, everything)).isEqualTo(new Outcome.Refused(EtcdError.NO_SPACE_TO_DELETE));

            for (Request delete : List.of(
                    new Request.DeleteRange(new KeyRange(keys.get(0), keys.get(keys.size() / 3)), false),
                    new Request.DeleteRange(new KeyRange(keys.get(0), keys.get(keys.size() * 2 / 3)), false),
                    everything)) {
                stage.ask(leader, new Request.Compact(stage.ask(leader, delete).revision(), true));
            }
            stage.pass(Duration.ofSeconds(2));
            all.forEach(member -> stage.ask(
                    leader,
                    new Request.Alarm(Request.Alarm.Action.DEACTIVATE, member.id(), Request.AlarmType.NOSPACE)));

            all.forEach(member -> stage.ask(member, Stage.put("after", 1, 0)));
        });
    }

    private static String key(int number, String padding) {
        return "data/%05d%s".formatted(number, padding);
    }

    private static Outcome outcome(Stage stage, SimMember member, Request request) {
        List<Outcome> answer = stage.send(member, new Question.Submit(request));
        stage.await("an answer", () -> !answer.isEmpty());
        return answer.get(0);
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
