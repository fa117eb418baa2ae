package dev.akkad.member.consensus;

import dev.akkad.member.health.meter.DiskTime;
import dev.akkad.member.runtime.time.Clock;
import dev.akkad.raft.Input;
import dev.akkad.raft.Raft;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Decides whether this member's disk is slower than the majority's, by timing one entry after another. Only the
 * {@link DiskTime} counts: a member that lacks a processor is late too, but running ahead would not help it.
 */
final class SlowDiskDetector {
    private static final Logger LOG = LoggerFactory.getLogger(SlowDiskDetector.class);

    /** An equal disk is late by up to one sync, when the entry just misses the previous one. */
    private static final int SLOWER_FACTOR = 2;

    private static final long WAIT_NANOS_MIN = DiskTime.QUICK_NANOS;
    private static final long PROOF_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Waits are forgotten at this fraction of the time that passes. */
    private static final int FORGETTING = 100;

    private static final long HOLD_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Clock clock;
    private final DiskTime disk;
    private final long turnNanosMax;
    private long lastTurnNanos;

    /** 0 = none. */
    private long timed;

    private long appendedNanos;
    private long diskNanosAtAppend;
    private OptionalLong committedNanos = OptionalLong.empty();
    private long waitedNanos;
    private long lastWaitNanos;
    private long provenNanos;
    private boolean isSlow;

    SlowDiskDetector(Clock clock, DiskTime disk, Duration heartbeat) {
        this.turnNanosMax = 2 * heartbeat.toNanos();
        this.clock = clock;
        this.disk = disk;
        this.lastWaitNanos = clock.monotonicNanos();
    }

    /** Call once per turn; null = there is no news. */
    @Nullable
    Input next(Raft raft) {
        boolean wasSlow = isSlow;
        long now = clock.monotonicNanos();
        if (now - lastTurnNanos > turnNanosMax) {
            timed = 0; // not even a heartbeat came, so the whole process may have paused
        }
        lastTurnNanos = now;
        if (timed != 0 && raft.durable() >= Math.min(timed, raft.lastIndex())) {
            committedNanos.ifPresent(this::waitedSince);
            timed = 0;
        } else if (timed != 0 && committedNanos.isEmpty() && raft.committed() >= timed) {
            committedNanos = OptionalLong.of(now);
        }
        // An entry that arrives committed, as in a catch-up, says nothing of the majority's disks.
        if (timed == 0 && raft.lastIndex() > Math.max(raft.durable(), raft.committed())) {
            timed = raft.lastIndex();
            appendedNanos = now;
            diskNanosAtAppend = disk.totalNanos();
            committedNanos = OptionalLong.empty();
        }
        isSlow = isSlow && now - provenNanos < HOLD_NANOS;
        if (isSlow == wasSlow) {
            return null;
        }
        LOG.atLevel(isSlow ? Level.WARN : Level.INFO)
                .log(
                        isSlow
                                ? "this member's disk is slower than the majority's;"
                                        + " applying committed entries ahead of it"
                                : "no longer applying entries ahead of the disk");
        return new Input.SlowDisk(isSlow);
    }

    private void waitedSince(long committed) {
        long now = clock.monotonicNanos();
        long majorityTook = committed - appendedNanos;
        long diskTook = Math.min(now - appendedNanos, disk.totalNanos() - diskNanosAtAppend);
        long wait = diskTook - majorityTook;
        if (wait > Math.max(WAIT_NANOS_MIN, SLOWER_FACTOR * majorityTook)) {
            waitedNanos = Math.min(PROOF_NANOS, Math.max(0, waitedNanos - (now - lastWaitNanos) / FORGETTING) + wait);
            lastWaitNanos = now;
            if (waitedNanos == PROOF_NANOS) {
                isSlow = true;
                provenNanos = now;
            }
        }
    }
}
