package dev.akkad.member.keyspace;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.akkad.machine.EtcdError;
import dev.akkad.machine.Outcome;
import dev.akkad.machine.Response;
import dev.akkad.member.protocol.KeyspaceCommand;
import dev.akkad.member.protocol.ReclaimCommand;
import dev.akkad.member.protocol.ReclaimCommand.Defragment;
import dev.akkad.member.state.InFlight;
import dev.akkad.member.state.MachineState;
import dev.akkad.member.state.MemberEnvironment;
import dev.akkad.member.state.MemberPorts;
import dev.akkad.store.CheckpointStore;
import dev.akkad.store.level.NoSpaceException;
import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Monitors the disk and defragments the store, periodically and on request. Warns near the quota and raises the NOSPACE
 * alarm when disk space is low. Failed work is retried at the next check.
 */
public final class SpaceReclaimer {
    private static final Logger LOG = LoggerFactory.getLogger(SpaceReclaimer.class);

    private static final Duration INTERVAL = Duration.ofSeconds(5);
    /** How long it may take to raise the alarm. Each write checks the space itself. */
    private static final Duration SPACE_INTERVAL = Duration.ofMillis(500);
    /** The same, once nothing was applied for {@link #IDLE_LOOKS} looks. */
    private static final Duration IDLE_SPACE_INTERVAL = Duration.ofSeconds(2);

    private static final int IDLE_LOOKS = 10;
    /** Short, because each write resumes LevelDB's background work until the next check. */
    private static final Duration LOW_SPACE_INTERVAL = Duration.ofMillis(50);

    private enum Look implements ReclaimCommand.Internal {
        AT_SPACE,
        AT_GARBAGE
    }

    private final TimerScheduler<ReclaimCommand> timers;
    private final MemberEnvironment env;
    private final MachineState machineState;
    private final InFlight inFlight;
    private final MaintenanceQueues maintenance;
    private final MemberPorts.Reclaim work;
    private final Runnable alarm;
    private final QuotaWarning quota = new QuotaWarning();
    private long seenIndex;
    private long idleLooks;

    private SpaceReclaimer(
            TimerScheduler<ReclaimCommand> timers,
            MemberEnvironment env,
            MachineState machineState,
            InFlight inFlight,
            MaintenanceQueues maintenance,
            MemberPorts.Reclaim work,
            Runnable alarm) {
        this.timers = timers;
        this.env = env;
        this.machineState = machineState;
        this.inFlight = inFlight;
        this.maintenance = maintenance;
        this.work = work;
        this.alarm = alarm;
    }

    /** @param alarm called repeatedly while space is low */
    public static Behavior<ReclaimCommand> create(
            MemberEnvironment env,
            MachineState machineState,
            InFlight inFlight,
            MaintenanceQueues maintenance,
            MemberPorts.Reclaim work,
            Runnable alarm) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            maintenance.rewritings.forEach(context.getSelf()::tell); // a restart may have lost these messages
            timers.startSingleTimer(Look.AT_SPACE, SPACE_INTERVAL);
            timers.startTimerWithFixedDelay(Look.AT_GARBAGE, INTERVAL);
            SpaceReclaimer reclaimer =
                    new SpaceReclaimer(timers, env, machineState, inFlight, maintenance, work, alarm);
            return Behaviors.receive(ReclaimCommand.class)
                    .onMessageEquals(Look.AT_SPACE, reclaimer::onSpace)
                    .onMessageEquals(Look.AT_GARBAGE, reclaimer::onGarbage)
                    .onMessage(Defragment.class, reclaimer::onDefragment)
                    .build();
        }));
    }

    private Behavior<ReclaimCommand> onSpace() {
        try {
            work.measure();
        } catch (IOException e) {
            LOG.warn("cannot reserve disk space: {}", e.getMessage());
        }
        if (machineState.spaceLow()) {
            alarm.run(); // urgent: until then other members accept puts that this one must write
        }
        long applied = machineState.appliedIndex();
        idleLooks = applied == seenIndex ? idleLooks + 1 : 0;
        seenIndex = applied;
        Duration usual = idleLooks < IDLE_LOOKS ? SPACE_INTERVAL : IDLE_SPACE_INTERVAL;
        timers.startSingleTimer(Look.AT_SPACE, machineState.spaceLow() ? LOW_SPACE_INTERVAL : usual);
        return Behaviors.same();
    }

    private Behavior<ReclaimCommand> onGarbage() {
        CheckpointStore store = machineState.store();
        if (store != null) {
            quota.look(
                            store.sizeBytes(),
                            store.sizeInUseBytes(),
                            env.settings().limits().quotaBytes())
                    .ifPresent(warning -> LOG.warn(warning));
        }
        try {
            work.run();
        } catch (IOException e) {
            LOG.warn("cannot reclaim disk space: {}", e.getMessage());
        }

        return Behaviors.same();
    }

    private Behavior<ReclaimCommand> onDefragment(Defragment defragment) {
        if (!maintenance.rewritings.remove(defragment)) {
            return Behaviors.same(); // duplicate message
        }
        Outcome outcome = defragmented();
        defragment.asked().forEach(id -> inFlight.pending.complete(id, outcome));
        defragment.replyTo().tell(KeyspaceCommand.Defragmented.INSTANCE);
        return Behaviors.same();
    }

    private Outcome defragmented() {
        long started = env.clock().monotonicNanos();
        env.meters().store().defragmentationStarted();
        try {
            LOG.info("starting to defragment the store: {}", sizes());
            work.defragment();
            LOG.info("finished defragmenting the store: {}", sizes());
            return new Outcome.Done(new Response.Done(machineState.revision()));
        } catch (NoSpaceException e) {
            LOG.warn("defragmentation failed: {}", e.getMessage());
            return new Outcome.Refused(EtcdError.NO_SPACE);
        } catch (IOException | RuntimeException e) {
            LOG.error("defragmentation failed", e);
            return new Outcome.Refused(EtcdError.NOT_DEFRAGMENTED);
        } finally {
            env.meters().store().defragmentationEnded();
            env.meters().store().defragmentations.add(env.clock().monotonicNanos() - started);
        }
    }

    private String sizes() {
        CheckpointStore store = machineState.store();
        return store == null ? "" : store.sizeBytes() + " bytes, " + store.sizeInUseBytes() + " in use";
    }
}
