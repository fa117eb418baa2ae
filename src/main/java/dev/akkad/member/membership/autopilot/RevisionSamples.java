package dev.akkad.member.membership.autopilot;

import java.util.ArrayDeque;
import java.util.Deque;

/** Remembers which revision was current one retention ago, in about a hundred samples. It errs towards an older one. */
final class RevisionSamples {
    private static final int SAMPLES = 100;

    private record Sample(long millis, long revision) {}

    private final long retentionMillis;
    private final Deque<Sample> recent = new ArrayDeque<>();
    private long expired;

    RevisionSamples(long retentionMillis) {
        this.retentionMillis = retentionMillis;
    }

    void add(long nowMillis, long revision) {
        if (recent.isEmpty() || nowMillis - recent.getLast().millis() > retentionMillis / SAMPLES) {
            recent.add(new Sample(nowMillis, revision));
        }
        while (!recent.isEmpty() && nowMillis - recent.getFirst().millis() >= retentionMillis) {
            expired = recent.removeFirst().revision();
        }
    }

    /** The revision of one retention ago; 0 until the first sample is that old. */
    long expired() {
        return expired;
    }
}
