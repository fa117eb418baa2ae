package dev.akkad.api.call;

import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.wire.RangeWriter;
import java.util.List;

/** A range response as one gRPC message, whose length is sent first. */
final class FramedRange implements RangeSender.Pieces {

    private final RangeWriter writer;

    FramedRange(RangeWriter writer) {
        this.writer = writer;
    }

    /** The first piece, which has the prefix. */
    Piece first() {
        return next(Frames.prefixOf((int) writer.size()));
    }

    private Piece next(byte[] prefix) {
        return Piece.of(prefix, writer.measureNext(RangeSender.PIECE_BYTES_MAX), writer::writeNext);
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
    public Piece next() {
        return next(new byte[0]);
    }
}
