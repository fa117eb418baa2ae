package dev.akkad.member.keyspace.maintenance;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.runtime.environment.MemberPorts;
import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures the free disk space and raises the NOSPACE alarm while it is low. It shares no thread with
 * {@link SpaceReclaimer}, so the alarm never waits for a copy.
 */
public final class SpaceMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(SpaceMonitor.class);

    /** How long it may take to raise the alarm. Each write checks the space itself. */
    private static final Duration INTERVAL = Duration.ofMillis(500);
    /** The same, once nothing was applied for {@link #IDLE_LOOKS} looks. */
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(2);

    private static final int IDLE_LOOKS = 10;
    /** Short, so that an alarm that is disarmed too early returns at once. */
    private static final Duration LOW_SPACE_INTERVAL = Duration.ofMillis(50);

    /** The timer. */
    public enum Look {
        INSTANCE
    }

    private final TimerScheduler<Look> timers;
    private final MachineState machineState;
    private final MemberPorts.Upkeep disk;
    private final Runnable alarm;
    private long seenIndex;
    private long idleLooks;

    private SpaceMonitor(
            TimerScheduler<Look> timers, MachineState machineState, MemberPorts.Upkeep disk, Runnable alarm) {
        this.timers = timers;
        this.machineState = machineState;
        this.disk = disk;
        this.alarm = alarm;
    }

    /** @param alarm called repeatedly while space is low */
    public static Behavior<Look> create(MachineState machineState, MemberPorts.Upkeep disk, Runnable alarm) {
        return Behaviors.withTimers(timers -> {
            timers.startSingleTimer(Look.INSTANCE, INTERVAL);
            SpaceMonitor monitor = new SpaceMonitor(timers, machineState, disk, alarm);
            return Behaviors.receiveMessage(look -> monitor.onLook());
        });
    }

    private Behavior<Look> onLook() {
        try {
            disk.measure();
        } catch (IOException e) {
            LOG.warn("cannot look after the disk space: {}", e.getMessage());
        }
        if (machineState.spaceLow()) {
            alarm.run(); // urgent: until then other members accept puts that this one must write
        }
        long applied = machineState.appliedIndex();
        idleLooks = applied == seenIndex ? idleLooks + 1 : 0;
        seenIndex = applied;
        Duration usual = idleLooks < IDLE_LOOKS ? INTERVAL : IDLE_INTERVAL;
        timers.startSingleTimer(Look.INSTANCE, machineState.spaceLow() ? LOW_SPACE_INTERVAL : usual);
        return Behaviors.same();
    }
}
