package dev.akkad.base.heap;

import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The revisions that running reads still need. A compaction hides them from new reads at once, but removes them only
 * when their pins are gone or have timed out. A pin is no guarantee, so each read also checks the retained revision.
 * Thread-safe.
 */
public final class ReadPins {
    private static final long NOT_HELD = Long.MAX_VALUE;
    private static final long NEVER = Long.MAX_VALUE;

    private final Set<Pin> held = new HashSet<>();

    /** It holds nothing yet. */
    public Pin pin() {
        return new Pin();
    }

    /** One that never holds anything. */
    public static Pin none() {
        Pin pin = new ReadPins().pin();
        pin.close();
        return pin;
    }

    /** How far a compaction at {@code wanted} may remove now. Releases the pins that have delayed one for too long. */
    public synchronized long removableUpTo(long wanted, long nowMillis, long holdMillis) {
        long upTo = wanted;
        for (Pin pin : List.copyOf(held)) {
            pin.delaysSinceMillis = pin.revision < wanted ? Math.min(pin.delaysSinceMillis, nowMillis) : NEVER;
            if (pin.revision < wanted && nowMillis - pin.delaysSinceMillis >= holdMillis) {
                pin.release();
            }
            upTo = Math.min(upTo, pin.revision);
        }
        return upTo;
    }

    /** Of one list or one watcher. */
    public final class Pin implements AutoCloseable {
        private volatile long revision = NOT_HELD;
        private long delaysSinceMillis = NEVER;
        private boolean isClosed;

        private Pin() {}

        /** Keeps what a reader at this revision sees. Check only afterwards that it is not compacted. */
        public Pin hold(long oldest) {
            synchronized (ReadPins.this) {
                if (!isClosed) {
                    revision = oldest;
                    held.add(this);
                }
            }
            return this;
        }

        /** Empty unless it is held. */
        public OptionalLong revision() {
            long seen = revision;
            return seen == NOT_HELD ? OptionalLong.empty() : OptionalLong.of(seen);
        }

        public boolean isHeld() {
            return revision != NOT_HELD;
        }

        public void release() {
            synchronized (ReadPins.this) {
                revision = NOT_HELD;
                delaysSinceMillis = NEVER;
                held.remove(this);
            }
        }

        /** Releases it for good, so that a {@link #hold} on another thread cannot outlast its owner. */
        @Override
        public void close() {
            synchronized (ReadPins.this) {
                isClosed = true;
                release();
            }
        }
    }
}
