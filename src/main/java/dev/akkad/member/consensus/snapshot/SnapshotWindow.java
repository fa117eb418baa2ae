package dev.akkad.member.consensus.snapshot;

import dev.akkad.base.Bytes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The unacknowledged pieces of one snapshot transfer, and how many bytes of them there may be.
 *
 * <p>Each acknowledgement moves the limit one piece towards twice the product of the measured bandwidth and the
 * shortest round trip. So the link is full, and a broken connection loses little. On a fast link the receiver's longest
 * pause takes the place of the round trip, so that the sender reads on while the receiver syncs.
 */
final class SnapshotWindow {
    static final int PIECE_BYTES_MAX = 256 * 1024;
    static final int BYTES_MIN = 4 * PIECE_BYTES_MAX;

    /** Enough for 100 MB/s at 150 ms, and within what Artery queues for a peer. */
    static final int BYTES_MAX = 64 * PIECE_BYTES_MAX;

    /** About one sync of the receiver. A window for longer pauses would queue ahead of Raft's messages. */
    private static final long PAUSE_NANOS_MAX = 10_000_000;

    /**
     * @param checksum CRC-32C of all pieces up to this one
     * @param flightBytes unacknowledged when it was sent, itself included
     */
    record Piece(long offset, boolean last, int checksum, Bytes data, long sentNanos, long flightBytes) {}

    private final Deque<Piece> pieces = new ArrayDeque<>();
    private final CRC32C checksum = new CRC32C();
    private long nextOffset;
    private long bytes;
    private long acknowledgedBytes;
    private long limitBytes = BYTES_MIN;
    private long roundTripNanosMin = Long.MAX_VALUE;
    private long pauseNanos;
    private long acknowledgedNanos = Long.MIN_VALUE;
    /** The acknowledgement of an earlier piece may be for either copy, and so measures no round trip. */
    private long resentBefore;

    boolean hasRoom() {
        return bytes < limitBytes;
    }

    /** Of the pieces that are not acknowledged. */
    long bytes() {
        return bytes;
    }

    /** The offset of the first piece that is not acknowledged. */
    long acknowledged() {
        return nextOffset - pieces.size();
    }

    long acknowledgedBytes() {
        return acknowledgedBytes;
    }

    boolean isEmpty() {
        return pieces.isEmpty();
    }

    Piece add(Bytes data, boolean isLast, long nowNanos) {
        checksum.update(data.unsafeArray());
        bytes += data.length();
        Piece piece = new Piece(nextOffset++, isLast, (int) checksum.getValue(), data, nowNanos, bytes);
        pieces.add(piece);
        return piece;
    }

    /**
     * An empty piece that makes the receiver answer. None follows the last piece, so there it takes no offset.
     * The last one is repeated, so that a long silence does not add many.
     */
    Piece probe(long nowNanos) {
        Piece newest = pieces.peekLast();
        if (newest != null && newest.last()) {
            return new Piece(nextOffset, false, newest.checksum(), Bytes.EMPTY, nowNanos, bytes);
        }
        return newest != null && newest.data().isEmpty() ? newest : add(Bytes.EMPTY, false, nowNanos);
    }

    /** Frees the pieces before {@code offset}. */
    void acknowledge(long offset, long nowNanos) {
        while (!pieces.isEmpty() && pieces.element().offset() < offset) {
            Piece piece = pieces.remove();
            bytes -= piece.data().length();
            acknowledgedBytes += piece.data().length();
            if (piece.offset() >= resentBefore && !piece.data().isEmpty()) {
                long silentNanos = nowNanos - Math.max(acknowledgedNanos, piece.sentNanos());
                pauseNanos = Math.min(PAUSE_NANOS_MAX, Math.max(pauseNanos, silentNanos));
                adjust(piece.flightBytes(), Math.max(1, nowNanos - piece.sentNanos()));
            }
            acknowledgedNanos = nowNanos;
        }
    }

    private void adjust(long flightBytes, long roundTripNanos) {
        roundTripNanosMin = Math.min(roundTripNanosMin, roundTripNanos);
        double wanted = 2.0 * flightBytes * Math.max(roundTripNanosMin, pauseNanos) / roundTripNanos;
        boolean grows = limitBytes < wanted;
        limit(limitBytes + (grows ? PIECE_BYTES_MAX : -PIECE_BYTES_MAX));
    }

    private void limit(long wanted) {
        limitBytes = Math.max(BYTES_MIN, Math.min(BYTES_MAX, wanted));
    }

    /** The first unacknowledged piece is lost, and the receiver has ignored the rest: returns all, to be sent again. */
    List<Piece> lost() {
        resentBefore = nextOffset;
        limit(limitBytes / 2);
        return List.copyOf(pieces);
    }
}
