package dev.akkad.member.runtime.system;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Request IDs that are unique across members and restarts: two bytes of the member ID, five bytes of the start time in
 * milliseconds, and a counter in the low byte that carries into the time. To collide with its next process, a member
 * would have to average more than 256 requests per millisecond over its whole uptime.
 */
public final class RequestIds implements LongSupplier {
    private final AtomicLong next;

    public RequestIds(long memberId, long startMillis) {
        this.next = new AtomicLong((memberId & 0xffff) << 48 | (startMillis & 0xff_ffff_ffffL) << 8);
    }

    /** Whether this member may have made the ID. */
    public static boolean isOf(long memberId, long requestId) {
        return requestId >>> 48 == (memberId & 0xffff);
    }

    @Override
    public long getAsLong() {
        return next.incrementAndGet();
    }
}
