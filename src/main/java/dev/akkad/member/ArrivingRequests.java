package dev.akkad.member;

import dev.akkad.base.LogThrottle;
import dev.akkad.base.SizeLimits;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The memory of the requests that have arrived in part. A connection interleaves its calls, so hundreds may be there
 * at once. When it is used up, those that have stalled are ended, and otherwise new ones are refused. Thread-safe.
 */
public final class ArrivingRequests {
    static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final Logger LOG = LoggerFactory.getLogger(ArrivingRequests.class);

    /** A request up to this size always fits. */
    private static final int UNCOUNTED_BYTES = 4 << 10;

    /** @param nanos when it last grew */
    private record Held(long bytes, long nanos) {}

    private final LongSupplier bytesMax;
    private final LogThrottle lines = LogThrottle.perMinute(1);

    /** The one that has not grown for the longest time is first. */
    private final Map<Loan, Held> loans = new LinkedHashMap<>();

    private long heldBytes;

    ArrivingRequests(LongSupplier bytesMax) {
        this.bytesMax = bytesMax;
    }

    /**
     * @param loop the only thread that uses the loan
     * @param refuse ends the request, if it stalls while others need its memory
     */
    public Loan loan(Executor loop, Runnable refuse) {
        return new Loan(loop, refuse);
    }

    private synchronized boolean resize(Loan loan, long bytes, long nowNanos) {
        remove(loan);
        while (!loans.isEmpty() && heldBytes + bytes > bytesMax.getAsLong()) {
            if (lines.admits(TimeUnit.NANOSECONDS.toMillis(nowNanos))) {
                LOG.warn("too many requests are arriving for the free heap; send fewer at once, or raise -Xmx");
            }
            Map.Entry<Loan, Held> oldest = loans.entrySet().iterator().next();
            if (nowNanos - oldest.getValue().nanos() < STALL_NANOS) {
                return false;
            }
            Loan stalled = oldest.getKey();
            remove(stalled);
            stalled.loop.execute(stalled::refuseUnlessWhole);
        }
        loans.put(loan, new Held(bytes, nowNanos));
        heldBytes += bytes;
        return true;
    }

    private synchronized void remove(Loan loan) {
        Held held = loans.remove(loan);
        heldBytes -= held == null ? 0 : held.bytes();
    }

    /** Of one call. */
    public final class Loan {
        private final Executor loop;
        private final Runnable refuse;
        private boolean isArriving;

        private Loan(Executor loop, Runnable refuse) {
            this.loop = loop;
            this.refuse = refuse;
        }

        /** Returns false if there is no room. What exceeds the usual size of a request has an account of its own. */
        public boolean growTo(long bytes, long nowNanos) {
            if (bytes <= UNCOUNTED_BYTES) {
                return true;
            }
            isArriving = resize(this, Math.min(bytes, SizeLimits.ENTRY_BYTES_MIN), nowNanos);
            return isArriving;
        }

        /** Call when the request is whole, or its call has ended. */
        public void giveBack() {
            if (isArriving) {
                isArriving = false;
                remove(this);
            }
        }

        /** A whole one may be in the log by now. */
        private void refuseUnlessWhole() {
            if (isArriving) {
                refuse.run();
            }
        }
    }
}
