package dev.akkad.machine.request;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.mvcc.KeyValueCodec;
import dev.akkad.machine.mvcc.StoredKeyValues;

/**
 * The key-values of a long response that have not been read yet. They are read part by part, as the client takes them,
 * so the response is never in memory. The caller pins the revision meanwhile. Once a compaction has begun to remove it,
 * the next part is refused.
 *
 * @param request selects them, at a fixed revision
 * @param keys how many they are
 * @param bytes their length in the response, which gRPC sends first
 * @param longest the length of the longest
 */
public record RangeParts(Request.Range request, long keys, long bytes, int longest) {
    public static final RangeParts NONE = new RangeParts(
            new Request.Range(KeyRange.single(Bytes.EMPTY), 0, true, Request.RangeOptions.DEFAULT), 0, 0, 0);

    /** A response that takes less memory is read at once, which is quicker. */
    public static final int WHOLE_BYTES_MAX = 8 << 20;

    /** A part ends with the key-value that reaches this length. */
    public static final int PART_BYTES = 1 << 20;

    public boolean isEmpty() {
        return keys == 0;
    }

    /** The most memory that sending them takes: a part, and a copy of its longest key-value, which JSON lengthens. */
    public long heldBytes() {
        return PART_BYTES + 3L * longest;
    }

    /** The read of the next part. The first read was linearizable if it had to be, and has fixed the revision. */
    public Request.Range next() {
        Request.RangeOptions asked = request.options();
        Request.RangeOptions options =
                new Request.RangeOptions(keys, asked.order(), asked.target(), asked.keysOnly(), false, asked.filter());
        return new Request.Range(request.range(), request.revision(), true, options, Request.Delivery.PART);
    }

    /**
     * What remains after the response to {@link #next}.
     *
     * @throws IllegalStateException if that does not fit the length that was announced
     */
    public RangeParts after(StoredKeyValues part) {
        long keysLeft = keys - part.size();
        long bytesLeft = bytes;
        for (int i = 0; i < part.size(); i++) {
            bytesLeft -= KeyValueCodec.listedSize(part.encodedLength(i));
        }
        if (part.isEmpty() || keysLeft < 0 || Long.signum(keysLeft) != Long.signum(bytesLeft)) {
            throw new IllegalStateException(
                    "a part of " + part.size() + " keys leaves " + keysLeft + " keys in " + bytesLeft + " bytes");
        }
        KeyRange rest = new KeyRange(
                part.get(part.size() - 1).key().successor(), request.range().end());
        return new RangeParts(
                new Request.Range(rest, request.revision(), true, request.options()), keysLeft, bytesLeft, longest);
    }
}
