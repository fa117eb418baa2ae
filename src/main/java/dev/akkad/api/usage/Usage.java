package dev.akkad.api.usage;

/**
 * What some calls have cost.
 *
 * @param calls including the requests on streams
 * @param readNanos time in the member's readers, and spent on passwords
 * @param delayedNanos time spent waiting for a limit
 * @param limited calls and watches that were over a limit, also in a dry run
 */
public record Usage(
        long calls,
        long errors,
        long bytesIn,
        long bytesOut,
        long readNanos,
        long delayedNanos,
        long limited,
        long writes) {
    public static final Usage NONE = new Usage(0, 0, 0, 0, 0, 0, 0, 0);

    private static final long NANOS_PER_CALL = 20_000;
    private static final long NANOS_PER_BYTE = 5;

    /** Each of three members journals, applies and stores a write. */
    private static final long NANOS_PER_WRITE = 3 * 50_000;

    private static final long NANOS_PER_WRITTEN_BYTE = 3 * 2 * NANOS_PER_BYTE;

    public Usage plus(Usage other) {
        return new Usage(
                calls + other.calls,
                errors + other.errors,
                bytesIn + other.bytesIn,
                bytesOut + other.bytesOut,
                readNanos + other.readNanos,
                delayedNanos + other.delayedNanos,
                limited + other.limited,
                writes + other.writes);
    }

    public long bytes() {
        return bytesIn + bytesOut;
    }

    /** A rough processor time, by which many small calls and a few large ones can be ranked together. */
    public long weight() {
        long writtenBytes = writes == 0 ? 0 : (long) (bytesIn * Math.min(1, (double) writes / calls));
        return calls * NANOS_PER_CALL
                + bytes() * NANOS_PER_BYTE
                + readNanos
                + writes * NANOS_PER_WRITE
                + writtenBytes * NANOS_PER_WRITTEN_BYTE;
    }
}
