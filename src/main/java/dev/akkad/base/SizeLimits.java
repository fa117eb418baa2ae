package dev.akkad.base;

import static dev.akkad.base.Checks.require;

/**
 * Every limit that the size of one request meets between the client port and a peer's store. Each follows from the one
 * before it, so that what is accepted can be replicated, stored and sent in a snapshot.
 *
 * <p>As in etcd, {@code --max-request-bytes} applies only where a request enters the cluster. What a member takes from
 * its peers depends on its heap alone.
 *
 * @param entryBytesMax the largest log entry that a member has memory for; it announces this to its peers
 */
public record SizeLimits(int entryBytesMax) {
    /** The largest value of {@code --max-request-bytes}. */
    public static final int REQUEST_BYTES_MAX = 1 << 30;

    /** What etcd adds to {@code --max-request-bytes} for a gRPC message, and for a fragment of a watch response. */
    public static final int MESSAGE_OVERHEAD_BYTES = 512 * 1024;

    /** A longer value is loaded once for all who ask for it, and is sent over gRPC without a copy. */
    public static final int COPIED_VALUE_BYTES_MAX = 64 << 10;

    /** Entries are proposed and sent together up to this size, and one entry beyond it. */
    public static final int BATCH_BYTES = 1 << 20;

    /** A key or value in the store: what one request held, and its revisions. */
    public static final int RECORD_BYTES_MAX = REQUEST_BYTES_MAX + MESSAGE_OVERHEAD_BYTES;

    /** Every member takes entries of this size, however small its heap; above the default request limit. */
    public static final int ENTRY_BYTES_MIN = 2 << 20;

    /** Beside its largest entry, a payload may hold a batch and the encoding of both. */
    private static final int PAYLOAD_OVERHEAD_BYTES = 2 * BATCH_BYTES;

    /** What a peer is taken to accept until it has announced its limit: payloads of 32 MiB. */
    public static final SizeLimits ASSUMED = new SizeLimits((32 << 20) - PAYLOAD_OVERHEAD_BYTES);

    public SizeLimits {
        require(
                entryBytesMax >= ENTRY_BYTES_MIN && entryBytesMax <= REQUEST_BYTES_MAX,
                "entryBytesMax: %d (expected: 2 MiB to 1 GiB)",
                entryBytesMax);
    }

    public static SizeLimits nearest(long entryBytesMax) {
        return new SizeLimits((int) Math.max(ENTRY_BYTES_MIN, Math.min(REQUEST_BYTES_MAX, entryBytesMax)));
    }

    /** The largest payload that the member receives. It is never below what a peer may have assumed. */
    public int payloadBytesMax() {
        return Math.max(entryBytesMax, ASSUMED.entryBytesMax) + PAYLOAD_OVERHEAD_BYTES;
    }

    /** What may wait in one lane to a peer that answers. */
    public long queuedBytesMax() {
        return Math.max(2L * ASSUMED.payloadBytesMax(), payloadBytesMax());
    }

    /** For payloads that have arrived in part, from all peers together. */
    public long partialBytesMax() {
        return queuedBytesMax() * 3 / 2;
    }
}
