package dev.akkad.member.keyspace.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.Effect;
import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.PreRestart;
import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.client.pending.PendingRequests;
import dev.akkad.member.keyspace.maintenance.ReclaimCommand.Reclaim;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.environment.MemberPorts;
import dev.akkad.member.runtime.protocol.KeyspaceCommand;
import dev.akkad.member.runtime.time.ManualClock;
import dev.akkad.store.DataDir;
import dev.akkad.store.directory.Identity;
import dev.akkad.store.level.NoSpaceException;
import dev.akkad.store.state.TableStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SpaceReclaimerTest {
    private static final Duration STEP = Duration.ofMillis(80);

    private final ManualClock clock = new ManualClock();
    private final MemberContext member = MemberContexts.of(1, List.of(), clock);
    private final TestInbox<KeyspaceCommand> keyspace = TestInbox.create();
    private final Disk disk = new Disk();
    private final BehaviorTestKit<ReclaimCommand> reclaimer = started();

    /** Each step frees one table. */
    private final class Disk implements MemberPorts.Upkeep {
        private int tables;
        private int defragmentations;
        private boolean clientsWrite;
        private @Nullable IOException failure;

        @Override
        public boolean reclaim() throws IOException {
            if (failure != null) {
                throw failure;
            }
            clock.pass(STEP.toMillis());
            member.machineState().publishApplied(member.machineState().appliedIndex() + (clientsWrite ? 1 : 0));
            return tables > 0 && --tables >= 0;
        }

        @Override
        public TableStore.Steps defragment() {
            defragmentations++;
            return new TableStore.Steps() {
                @Override
                public boolean step() throws IOException {
                    return reclaim();
                }

                @Override
                public void close() {
                    defragmentations--;
                }
            };
        }
    }

    private BehaviorTestKit<ReclaimCommand> started() {
        return started(disk);
    }

    private BehaviorTestKit<ReclaimCommand> started(MemberPorts.Upkeep upkeep) {
        BehaviorTestKit<ReclaimCommand> kit = BehaviorTestKit.create(SpaceReclaimer.create(
                member.env(), member.machineState(), member.inFlight(), member.maintenance(), upkeep));
        kit.getAllEffects();
        return kit;
    }

    /** Fires the timer of each next step. Returns the pauses. */
    private static List<Duration> finish(BehaviorTestKit<ReclaimCommand> kit) {
        List<Duration> pauses = new ArrayList<>();
        while (kit.hasEffects()) {
            if (kit.getEffect() instanceof Effect.TimerScheduled<?> timer) {
                pauses.add(timer.duration());
                kit.run((ReclaimCommand) timer.msg());
            }
        }
        return pauses;
    }

    /** Queues a defragmentation for two callers. Returns their answers, as they come. */
    private List<Outcome> askToDefragment() {
        List<Outcome> told = new ArrayList<>();
        for (long id = 1; id <= 2; id++) {
            member.inFlight()
                    .pending
                    .register(new PendingRequests.Waiting(id, PendingRequests.Kind.PROPOSAL, 0, told::add));
        }
        member.maintenance().defragmentations.add(new Defragmentation(List.of(1L, 2L), keyspace.getRef()));
        reclaimer.run(Reclaim.INSTANCE);
        return told;
    }

    /** What every defragment caller gets when the store throws this. */
    private List<Outcome> outcomes(@Nullable IOException failure) {
        disk.tables = 3;
        disk.failure = failure;
        List<Outcome> told = askToDefragment();
        finish(reclaimer);
        reclaimer.run(Reclaim.INSTANCE);

        assertThat(reclaimer.isAlive()).isTrue();
        assertThat(disk.defragmentations).isZero();
        assertThat(keyspace.getAllReceived()).containsExactly(KeyspaceCommand.Defragmented.INSTANCE);
        return told;
    }

    @Test
    void everyDefragmentCallerIsAnswered() {
        assertThat(outcomes(null)).hasSize(2).allMatch(Outcome.Done.class::isInstance);
    }

    @Test
    void aFailedRewriteIsReported() {
        Outcome refused = new Outcome.Refused(EtcdError.NOT_DEFRAGMENTED);

        assertThat(outcomes(new IOException("input/output error"))).containsExactly(refused, refused);
    }

    @Test
    void lackOfSpaceForARewriteIsReported() {
        Outcome refused = new Outcome.Refused(EtcdError.NO_SPACE);

        assertThat(outcomes(new NoSpaceException("no space left on device"))).containsExactly(refused, refused);
    }

    @Test
    void aDefragmentationSurvivesARestart() {
        disk.tables = 3;
        List<Outcome> told = askToDefragment();
        assertThat(told).isEmpty();

        reclaimer.signal(PreRestart.instance());
        BehaviorTestKit<ReclaimCommand> next = started();
        next.runOne();
        finish(next);

        assertThat(disk.tables).isZero();
        assertThat(disk.defragmentations).isZero();
        assertThat(told).hasSize(2).allMatch(Outcome.Done.class::isInstance);
    }

    /** The store's size is what the quota counts and what the caller asks for next. */
    @Test
    void aDefragmentationShrinksTheStoreThatARestartedKeyspaceHasOpened(@TempDir Path directory) throws IOException {
        try (DataDir data = DataDir.open(directory)) {
            data.found(new Identity(1, 1, "m"));
            member.machineState().storeOpened(withGarbage(data.openStore()));
            BehaviorTestKit<ReclaimCommand> kit = started(new MemberPorts.Upkeep() {
                @Override
                public TableStore.Steps defragment() {
                    return ((TableStore) member.machineState().store()).defragment();
                }
            });
            member.maintenance().defragmentations.add(new Defragmentation(List.of(), keyspace.getRef()));
            kit.run(Reclaim.INSTANCE);

            member.machineState().closeStore();
            try (TableStore next = data.openStore()) {
                member.machineState().storeOpened(next);
                assertThat(next.sizeBytes()).isGreaterThan(next.sizeInUseBytes());
                finish(kit);

                assertThat(keyspace.getAllReceived()).containsExactly(KeyspaceCommand.Defragmented.INSTANCE);
                assertThat(next.sizeBytes()).isEqualTo(next.sizeInUseBytes());
            }
        }
    }

    private static TableStore withGarbage(TableStore store) throws IOException {
        store.putRevision(new Revision(2, 0), false, Bytes.utf8("compacted"));
        store.putRevision(new Revision(3, 0), false, Bytes.utf8("kept"));
        store.applied(1, 1);
        store.write(store.seal());
        store.deleteRevision(new Revision(2, 0), false);
        store.applied(2, 1);
        store.write(store.seal());
        return store;
    }

    @Test
    void whileClientsWriteEachStepIsFollowedByAPauseThatNoMessageShortens() {
        disk.tables = 2;
        disk.clientsWrite = true;

        reclaimer.run(Reclaim.INSTANCE);
        reclaimer.run(Reclaim.INSTANCE);
        reclaimer.run(SpaceReclaimer.Timer.CHECK);

        assertThat(disk.tables).isOne();
        assertThat(finish(reclaimer)).containsExactly(STEP, STEP);
        assertThat(disk.tables).isZero();
    }

    @Test
    void anIdleMemberDoesNotPause() {
        disk.tables = 2;

        reclaimer.run(Reclaim.INSTANCE);

        assertThat(finish(reclaimer)).containsExactly(Duration.ZERO, Duration.ZERO);
    }

    @Test
    void aFailedStepIsRetriedAtTheNextCheck() {
        disk.tables = 2;
        disk.failure = new NoSpaceException("no space left on device");
        reclaimer.run(Reclaim.INSTANCE);
        assertThat(finish(reclaimer)).isEmpty();

        disk.failure = null;
        reclaimer.run(SpaceReclaimer.Timer.CHECK);
        finish(reclaimer);

        assertThat(disk.tables).isZero();
    }
}
