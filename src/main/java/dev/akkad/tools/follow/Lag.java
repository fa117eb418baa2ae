package dev.akkad.tools.follow;

import dev.akkad.machine.wire.pb.standbypb.StandbyMode;
import dev.akkad.machine.wire.pb.standbypb.StandbyStatus;
import dev.akkad.tools.client.Deadline;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;

/** How far the target is behind, from samples of the source's revision. Thread-safe. */
final class Lag {
    private static final int SAMPLES_MAX = 10_000;
    private static final Duration RECENTLY = Duration.ofSeconds(30);

    /** Every write that the source had acknowledged at that time has at most this revision. */
    private record Sample(long nanos, long revision) {}

    private final LongSupplier nanos;
    private final Deque<Sample> ahead = new ArrayDeque<>();
    private long sourceRevision;
    private long replayed;
    private long currentAtNanos;
    private long servedAtNanos;
    private long sampledAtNanos;
    private StandbyMode mode = StandbyMode.SERVING;
    private boolean usersDiffer;

    Lag(LongSupplier nanos) {
        this.nanos = nanos;
        this.currentAtNanos = nanos.getAsLong();
        this.servedAtNanos = currentAtNanos;
        this.sampledAtNanos = currentAtNanos;
    }

    /** @param askedAtNanos before the status was requested */
    synchronized void sampled(long askedAtNanos, StandbyStatus source) {
        sourceRevision = source.getHeader().getRevision();
        sampledAtNanos = askedAtNanos;
        mode = source.getMode();
        if (mode != StandbyMode.SERVING) {
            return; // the newest writes may be in another cluster
        }
        servedAtNanos = askedAtNanos;
        if (ahead.size() == SAMPLES_MAX) {
            ahead.removeLast();
        }
        ahead.add(new Sample(askedAtNanos, sourceRevision));
        replayed(replayed);
    }

    synchronized void replayed(long revision) {
        replayed = revision;
        while (!usersDiffer && !ahead.isEmpty() && ahead.getFirst().revision() <= revision) {
            currentAtNanos = ahead.removeFirst().nanos();
        }
        notifyAll();
    }

    synchronized void usersCompared(boolean areEqual) {
        usersDiffer = !areEqual;
        replayed(replayed);
    }

    /** False while the source takes no writes. */
    synchronized boolean isKnown() {
        return mode == StandbyMode.SERVING;
    }

    /** @return whether the target has the revision */
    synchronized boolean await(long revision, Deadline deadline) throws InterruptedException {
        while (replayed < revision && !deadline.isOver()) {
            wait(deadline.atMost(Long.MAX_VALUE));
        }
        return replayed >= revision;
    }

    synchronized long targetRevision() {
        return replayed;
    }

    synchronized long sourceRevision() {
        return Math.max(sourceRevision, replayed);
    }

    /** Users and roles that the target lacks count as one. */
    synchronized long revisions() {
        return sourceRevision() - replayed + (usersDiffer ? 1 : 0);
    }

    /** Since the target was last known to have all of the source's writes, or since the start. */
    synchronized Duration time() {
        return Duration.ofNanos(nanos.getAsLong() - currentAtNanos);
    }

    synchronized boolean hasServedSince(long sinceNanos) {
        return servedAtNanos - sinceNanos > 0;
    }

    /** Whether the source had not handed over a moment ago. */
    synchronized boolean wasRecentlyInCharge() {
        return mode != StandbyMode.STANDBY && nanos.getAsLong() - sampledAtNanos < RECENTLY.toNanos();
    }
}
