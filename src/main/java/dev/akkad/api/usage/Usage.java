package dev.akkad.api.usage;

/**
 * What some calls have cost.
 *
 * @param calls including the requests on streams
 * @param readNanos time in the member's readers
 * @param delayedNanos time spent waiting for a limit
 * @param limited calls and watches that were over a limit, also in a dry run
 */
public record Usage(
        long calls, long errors, long bytesIn, long bytesOut, long readNanos, long delayedNanos, long limited) {
    public static final Usage NONE = new Usage(0, 0, 0, 0, 0, 0, 0);

    private static final long NANOS_PER_CALL = 20_000;
    private static final long NANOS_PER_BYTE = 5;

    public Usage plus(Usage other) {
        return new Usage(
                calls + other.calls,
                errors + other.errors,
                bytesIn + other.bytesIn,
                bytesOut + other.bytesOut,
                readNanos + other.readNanos,
                delayedNanos + other.delayedNanos,
                limited + other.limited);
    }

    public long bytes() {
        return bytesIn + bytesOut;
    }

    /** A rough processor time, by which many small calls and a few large ones can be ranked together. */
    public long weight() {
        return calls * NANOS_PER_CALL + bytes() * NANOS_PER_BYTE + readNanos;
    }
}
