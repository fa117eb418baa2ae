package dev.akkad.member.keyspace.maintenance;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Response;
import dev.akkad.member.client.pending.InFlight;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.environment.MemberPorts;
import dev.akkad.member.runtime.protocol.KeyspaceCommand;
import dev.akkad.store.level.NoSpaceException;
import dev.akkad.store.records.CheckpointStore;
import dev.akkad.store.state.TableStore;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees the disk space of compacted revisions, one table per step: the excess after a compaction, and all of it for a
 * defragmentation. Failed work is retried at the next check, which also warns near the quota.
 *
 * <p>While clients write, a step is followed by a pause as long as itself, which leaves the journal half of the disk's
 * time. The tables with the most garbage go first, so a step frees more the further the reclaimer lags.
 */
public final class SpaceReclaimer {
    private static final Logger LOG = LoggerFactory.getLogger(SpaceReclaimer.class);

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);
    private static final long PAUSE_NANOS_MAX = Duration.ofMillis(500).toNanos();

    enum Timer implements ReclaimCommand.Internal {
        CHECK,
        STEP
    }

    private final TimerScheduler<ReclaimCommand> timers;
    private final MemberEnvironment env;
    private final MachineState machineState;
    private final InFlight inFlight;
    private final MaintenanceQueues maintenance;
    private final MemberPorts.Upkeep disk;
    private final QuotaWarning quota = new QuotaWarning();
    private boolean isPausing;
    /** Since the last check: a compaction asks for a step with each of its store writes. */
    private boolean hasWarned;

    private TableStore.@Nullable Steps defragmentation;
    /** The store on which {@link #defragmentation} began. */
    private @Nullable CheckpointStore defragmentedStore;

    private long defragmentingSinceNanos;

    private SpaceReclaimer(
            TimerScheduler<ReclaimCommand> timers,
            MemberEnvironment env,
            MachineState machineState,
            InFlight inFlight,
            MaintenanceQueues maintenance,
            MemberPorts.Upkeep disk) {
        this.timers = timers;
        this.env = env;
        this.machineState = machineState;
        this.inFlight = inFlight;
        this.maintenance = maintenance;
        this.disk = disk;
    }

    public static Behavior<ReclaimCommand> create(
            MemberEnvironment env,
            MachineState machineState,
            InFlight inFlight,
            MaintenanceQueues maintenance,
            MemberPorts.Upkeep disk) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            if (!maintenance.defragmentations.isEmpty()) {
                context.getSelf().tell(ReclaimCommand.Reclaim.INSTANCE); // left by a previous incarnation
            }
            timers.startTimerWithFixedDelay(Timer.CHECK, CHECK_INTERVAL);
            SpaceReclaimer reclaimer = new SpaceReclaimer(timers, env, machineState, inFlight, maintenance, disk);
            return Behaviors.receive(ReclaimCommand.class)
                    .onMessageEquals(Timer.CHECK, reclaimer::onCheck)
                    .onMessageEquals(Timer.STEP, reclaimer::onStep)
                    .onMessageEquals(ReclaimCommand.Reclaim.INSTANCE, reclaimer::onReclaim)
                    .onSignal(PreRestart.class, signal -> reclaimer.onStop())
                    .onSignal(PostStop.class, signal -> reclaimer.onStop())
                    .build();
        }));
    }

    private Behavior<ReclaimCommand> onCheck() {
        hasWarned = false;
        CheckpointStore store = machineState.store();
        if (store != null) {
            quota.look(
                            store.sizeBytes(),
                            store.sizeInUseBytes(),
                            env.settings().limits().quotaBytes())
                    .ifPresent(warning -> LOG.warn(warning));
        }
        return onReclaim();
    }

    private Behavior<ReclaimCommand> onReclaim() {
        return isPausing ? Behaviors.same() : onStep();
    }

    private Behavior<ReclaimCommand> onStep() {
        long began = env.clock().monotonicNanos();
        long applied = machineState.appliedIndex();
        isPausing = maintenance.defragmentations.isEmpty() ? reclaim() : defragment();
        if (isPausing) {
            boolean yields = machineState.appliedIndex() != applied && !machineState.spaceLow();
            long pause = yields ? Math.min(env.clock().monotonicNanos() - began, PAUSE_NANOS_MAX) : 0;
            timers.startSingleTimer(Timer.STEP, Duration.ofNanos(pause));
        }
        return Behaviors.same();
    }

    /** @return whether there is more to do */
    private boolean reclaim() {
        try {
            return disk.reclaim();
        } catch (IOException e) {
            if (!hasWarned) {
                LOG.warn("cannot reclaim disk space: {}", e.getMessage());
            }
            hasWarned = true;
            return false;
        }
    }

    /** One step of the oldest defragmentation. @return whether there is more to do */
    private boolean defragment() {
        Outcome outcome;
        try {
            if (running().step()) {
                return true;
            }
            LOG.info("finished defragmenting the store: {}", sizes());
            outcome = new Outcome.Done(new Response.Done(machineState.revision()));
        } catch (NoSpaceException e) {
            LOG.warn("defragmentation failed: {}", e.getMessage());
            outcome = new Outcome.Refused(EtcdError.NO_SPACE);
        } catch (IOException | RuntimeException e) {
            LOG.error("defragmentation failed", e);
            outcome = new Outcome.Refused(EtcdError.NOT_DEFRAGMENTED);
        }
        endDefragmentation();
        Defragmentation ended = maintenance.defragmentations.remove();
        for (long id : ended.asked()) {
            inFlight.pending.complete(id, outcome);
        }
        ended.replyTo().tell(KeyspaceCommand.Defragmented.INSTANCE);
        return !maintenance.defragmentations.isEmpty();
    }

    @SuppressWarnings("ReferenceEquality")
    private TableStore.Steps running() throws IOException {
        CheckpointStore store = machineState.store();
        if (store != defragmentedStore) {
            // The keyspace has restarted. The old steps would not change the size that its new store reports.
            endDefragmentation();
            defragmentedStore = store;
        }
        if (defragmentation == null) {
            LOG.info("starting to defragment the store: {}", sizes());
            defragmentingSinceNanos = env.clock().monotonicNanos();
            env.meters().store().defragmentationStarted();
            defragmentation = disk.defragment();
        }
        return defragmentation;
    }

    private void endDefragmentation() {
        if (defragmentation != null) {
            defragmentation.close();
            defragmentation = null;
        }
        defragmentedStore = null;
        if (env.meters().store().isDefragmenting()) {
            env.meters().store().defragmentationEnded();
            env.meters().store().defragmentations.add(env.clock().monotonicNanos() - defragmentingSinceNanos);
        }
    }

    /** A running defragmentation stays queued, for the next incarnation. */
    private Behavior<ReclaimCommand> onStop() {
        endDefragmentation();
        return Behaviors.same();
    }

    private String sizes() {
        CheckpointStore store = machineState.store();
        return store == null ? "" : store.sizeBytes() + " bytes, " + store.sizeInUseBytes() + " in use";
    }
}
