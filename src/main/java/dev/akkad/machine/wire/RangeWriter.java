package dev.akkad.machine.wire;

import com.google.protobuf.CodedOutputStream;
import dev.akkad.base.ProtoFields;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.KeyValueCodec;
import dev.akkad.machine.mvcc.StoredKeyValues;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.ResponseHeader;
import java.io.IOException;
import java.util.List;

/**
 * Writes a {@code RangeResponse} in pieces. Hand-written so that a result of hundreds of megabytes is never in memory
 * as one message; the total length is still known up front.
 *
 * <p>Pieces end between key-values; the last also carries {@code more} and {@code count}. A small response is one
 * piece. Of a response in {@link RangeParts}, the caller {@linkplain #add adds} each part when the writer needs it.
 */
public final class RangeWriter {
    private static final int KVS = RangeResponse.KVS_FIELD_NUMBER;

    private final ResponseHeader header;
    private final Response.Range range;
    private final long size;
    private List<KeyValue> kvs;
    private long missingKeys;
    private boolean headerWritten;
    private boolean finished;
    private int next;
    private int end;

    public RangeWriter(Origin origin, Response.Range range) {
        this(origin.header(range.revision()), range);
    }

    RangeWriter(ResponseHeader header, Response.Range range) {
        this.header = header;
        this.range = range;
        this.kvs = range.kvs();
        this.missingKeys = range.parts().keys();
        long total = range.parts().bytes() + headSize() + tailSize();
        for (int i = 0; i < kvs.size(); i++) {
            total += ProtoFields.messageSize(KVS, size(i));
        }
        this.size = total;
    }

    /** Bytes of the whole message. */
    public long size() {
        return size;
    }

    public boolean isFinished() {
        return finished;
    }

    public boolean needsPart() {
        return missingKeys > 0 && next == kvs.size();
    }

    public void add(List<KeyValue> part) {
        kvs = part;
        next = 0;
        missingKeys -= part.size();
    }

    /**
     * Chooses the next piece, and returns its length.
     *
     * @param bytesMax is exceeded only when a single key-value is longer
     */
    public int measureNext(int bytesMax) {
        int pieceSize = headerWritten ? 0 : headSize();
        end = next;
        while (end < kvs.size()) {
            int kvSize = ProtoFields.messageSize(KVS, size(end));
            if (end > next && pieceSize + kvSize > bytesMax) {
                break;
            }
            pieceSize += kvSize;
            end++;
        }
        return pieceSize + (isLast() ? tailSize() : 0);
    }

    private boolean isLast() {
        return end == kvs.size() && missingKeys == 0;
    }

    /** Writes the piece that was measured. */
    public void writeNext(CodedOutputStream out) throws IOException {
        if (!headerWritten) {
            out.writeMessage(RangeResponse.HEADER_FIELD_NUMBER, header);
        }
        for (int i = next; i < end; i++) {
            ProtoFields.messageStart(out, KVS, size(i));
            write(out, i);
        }
        headerWritten = true;
        finished = isLast();
        next = end;
        if (finished) {
            ProtoFields.bool(out, RangeResponse.MORE_FIELD_NUMBER, range.more());
            ProtoFields.int64(out, RangeResponse.COUNT_FIELD_NUMBER, range.count());
        }
    }

    // Stored key-values are already in wire format.

    private int size(int index) {
        return kvs instanceof StoredKeyValues stored
                ? stored.encodedLength(index)
                : KeyValueCodec.encodedSize(kvs.get(index));
    }

    private void write(CodedOutputStream out, int index) throws IOException {
        if (kvs instanceof StoredKeyValues stored) {
            stored.write(index, out::write);
        } else {
            KeyValues.write(out, kvs.get(index));
        }
    }

    private int headSize() {
        return ProtoFields.messageSize(RangeResponse.HEADER_FIELD_NUMBER, header.getSerializedSize());
    }

    private int tailSize() {
        return ProtoFields.boolSize(RangeResponse.MORE_FIELD_NUMBER, range.more())
                + ProtoFields.int64Size(RangeResponse.COUNT_FIELD_NUMBER, range.count());
    }
}
