package dev.akkad.member.keyspace;

import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.StandbyRequest;
import dev.akkad.member.runtime.time.Clock;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Decides when the machine's changes go to the store. The journal holds them already, so they are gathered for a
 * second, unless there are many or somebody waits for the store. Without changes no timer runs.
 */
final class StoreSchedule {
    static final long GATHER_MILLIS = 1000;

    /** The least time between two hurried writes, so that their syncs do not crowd out the journal's. */
    static final long HURRIED_MILLIS = 50;

    static final long GATHER_BYTES_MAX = 8L << 20;

    private static final long NEVER = Long.MAX_VALUE;

    private final Clock clock;
    private final long gatherBytes;
    private final Consumer<Duration> timer;
    private long dueMillis = NEVER;
    private long sealedMillis;
    private boolean isDue;

    /**
     * @param unstoredBytesMax the backlog at which applying pauses
     * @param timer replaces the timer that calls {@link #fired}
     */
    StoreSchedule(Clock clock, long unstoredBytesMax, Consumer<Duration> timer) {
        this.clock = clock;
        this.gatherBytes = Math.min(GATHER_BYTES_MAX, unstoredBytesMax / 2);
        this.timer = timer;
        this.sealedMillis = clock.monotonicMillis() - HURRIED_MILLIS;
    }

    /**
     * Only changes of keys and leases are gathered, and lists of alarms, which change nothing. The others are rare, and
     * a restarted member acts on users, alarms and members before it has heard from a leader.
     */
    void changed(Request request) {
        boolean isCommon = request instanceof Request.Op
                || request instanceof Request.LeaseGrant
                || request instanceof Request.LeaseRevoke
                || request instanceof Request.LeaseCheckpoint
                || request instanceof StandbyRequest.Replay
                || request instanceof Request.Alarm alarm && alarm.action() == Request.Alarm.Action.GET;
        if (!isCommon) {
            hurry();
        } else if (dueMillis == NEVER) {
            dueAt(clock.monotonicMillis() + GATHER_MILLIS);
        }
    }

    /** Somebody waits for what is applied now to be in the store. */
    void hurry() {
        dueAt(sealedMillis + HURRIED_MILLIS);
    }

    private void dueAt(long millis) {
        if (millis < dueMillis && !isDue) {
            dueMillis = millis;
            timer.accept(Duration.ofMillis(Math.max(0, millis - clock.monotonicMillis())));
        }
    }

    void fired() {
        isDue = dueMillis != NEVER;
    }

    /** Whether to seal and write now; if so, the next gathering begins. Ask only while no write is under way. */
    boolean take(long pendingBytes) {
        if (!isDue && pendingBytes < gatherBytes) {
            return false;
        }
        isDue = false;
        dueMillis = NEVER;
        sealedMillis = clock.monotonicMillis();
        return true;
    }
}
