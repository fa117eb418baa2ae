package dev.akkad.api.call;

import dev.akkad.mvcc.KeyValue;
import dev.akkad.wire.RangeWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;

/** A range response as one gRPC message, whose length is sent first. */
final class FramedRange implements RangeSender.Pieces {

    private final RangeWriter writer;

    FramedRange(RangeWriter writer) {
        this.writer = writer;
    }

    /** The first piece, which has the prefix. */
    byte[] first() {
        byte[] first = writer.next(Frames.PREFIX_BYTES, RangeSender.PIECE_BYTES_MAX);
        Frames.prefix(first, (int) writer.size());

        return first;
    }

    @Override
    public boolean isFinished() {
        return writer.isFinished();
    }

    @Override
    public boolean needsPart() {
        return writer.needsPart();
    }

    @Override
    public void add(List<KeyValue> part) {
        writer.add(part);
    }

    @Override
    public ByteBuf next() {
        return Unpooled.wrappedBuffer(writer.next(0, RangeSender.PIECE_BYTES_MAX));
    }
}
