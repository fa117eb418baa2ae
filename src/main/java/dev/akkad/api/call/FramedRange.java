package dev.akkad.api.call;

import dev.akkad.mvcc.KeyValue;
import dev.akkad.wire.RangeWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;

/**
 * A range response as one gRPC message.
 *
 * <p>Its length is sent first, and Go's client reports only "unexpected EOF" if a status comes before that many bytes.
 * So a message whose key-values are gone is filled with one field that no client knows. The status that follows makes
 * the client discard the message.
 */
final class FramedRange implements RangeSender.Pieces {
    /** Field 15, delimited by its length. */
    private static final int FILLER_TAG = 15 << 3 | 2;

    /** A varint of this width whatever its value. With the tag it is shorter than any key-value. */
    private static final int LENGTH_BYTES = 5;

    private static final byte[] ZEROS = new byte[RangeSender.PIECE_BYTES_MAX];

    private final RangeWriter writer;
    private long unsentBytes;
    private boolean isAbandoned;
    private boolean isFillerBegun;

    FramedRange(RangeWriter writer) {
        this.writer = writer;
        this.unsentBytes = Frames.PREFIX_BYTES + writer.size();
    }

    /** The first piece, which has the prefix. */
    byte[] first() {
        byte[] first = writer.next(Frames.PREFIX_BYTES, RangeSender.PIECE_BYTES_MAX);
        Frames.prefix(first, (int) writer.size());
        unsentBytes -= first.length;
        return first;
    }

    @Override
    public boolean isFinished() {
        return unsentBytes == 0;
    }

    @Override
    public boolean needsPart() {
        return !isAbandoned && writer.needsPart();
    }

    @Override
    public void add(List<KeyValue> part) {
        writer.add(part);
    }

    @Override
    public boolean abandon() {
        isAbandoned = true;
        return true;
    }

    @Override
    public ByteBuf next() {
        ByteBuf piece = isAbandoned ? filler() : Unpooled.wrappedBuffer(writer.next(0, RangeSender.PIECE_BYTES_MAX));
        unsentBytes -= piece.readableBytes();
        return piece;
    }

    private ByteBuf filler() {
        if (isFillerBegun) {
            return Unpooled.wrappedBuffer(ZEROS, 0, (int) Math.min(unsentBytes, ZEROS.length));
        }
        isFillerBegun = true;
        ByteBuf head = Unpooled.buffer(1 + LENGTH_BYTES).writeByte(FILLER_TAG);
        long length = unsentBytes - 1 - LENGTH_BYTES;
        for (int i = 1; i <= LENGTH_BYTES; i++, length >>>= 7) {
            head.writeByte((int) (length & 0x7f) | (i < LENGTH_BYTES ? 0x80 : 0));
        }
        return head;
    }
}
