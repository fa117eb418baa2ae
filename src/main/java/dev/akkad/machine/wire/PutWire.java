package dev.akkad.machine.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import dev.akkad.base.Bytes;
import dev.akkad.base.ProtoFields;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.wire.pb.etcdserverpb.PutRequest;
import java.io.IOException;

/** A hand-written codec for {@code PutRequest}, because the hottest path must not allocate intermediate messages. */
final class PutWire {
    private static final int KEY = PutRequest.KEY_FIELD_NUMBER;
    private static final int VALUE = PutRequest.VALUE_FIELD_NUMBER;
    private static final int LEASE = PutRequest.LEASE_FIELD_NUMBER;
    private static final int PREV_KV = PutRequest.PREV_KV_FIELD_NUMBER;
    private static final int IGNORE_VALUE = PutRequest.IGNORE_VALUE_FIELD_NUMBER;
    private static final int IGNORE_LEASE = PutRequest.IGNORE_LEASE_FIELD_NUMBER;

    private PutWire() {}

    static int size(Request.Put put) {
        return ProtoFields.bytesSize(KEY, put.key())
                + ProtoFields.bytesSize(VALUE, put.value())
                + ProtoFields.int64Size(LEASE, put.lease())
                + ProtoFields.boolSize(PREV_KV, put.prevKv())
                + ProtoFields.boolSize(IGNORE_VALUE, put.ignoreValue())
                + ProtoFields.boolSize(IGNORE_LEASE, put.ignoreLease());
    }

    static void write(CodedOutputStream out, Request.Put put) throws IOException {
        ProtoFields.bytes(out, KEY, put.key());
        ProtoFields.bytes(out, VALUE, put.value());
        ProtoFields.int64(out, LEASE, put.lease());
        ProtoFields.bool(out, PREV_KV, put.prevKv());
        ProtoFields.bool(out, IGNORE_VALUE, put.ignoreValue());
        ProtoFields.bool(out, IGNORE_LEASE, put.ignoreLease());
    }

    /**
     * Reads up to the current limit of {@code in}; unknown fields are skipped, the last of equal fields wins.
     *
     * @param source all that {@code in} reads; the value is a slice of it
     */
    static Request.Put read(CodedInputStream in, Bytes source) throws IOException {
        Bytes key = Bytes.EMPTY;
        Bytes value = Bytes.EMPTY;
        long lease = 0;
        boolean prevKv = false;
        boolean ignoreValue = false;
        boolean ignoreLease = false;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (tag) {
                case KEY << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED -> key = Bytes.wrap(in.readByteArray());
                case VALUE << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED -> value = slice(in, source);
                case LEASE << 3 | WireFormat.WIRETYPE_VARINT -> lease = in.readInt64();
                case PREV_KV << 3 | WireFormat.WIRETYPE_VARINT -> prevKv = in.readBool();
                case IGNORE_VALUE << 3 | WireFormat.WIRETYPE_VARINT -> ignoreValue = in.readBool();
                case IGNORE_LEASE << 3 | WireFormat.WIRETYPE_VARINT -> ignoreLease = in.readBool();
                default -> in.skipField(tag);
            }
        }
        in.checkLastTagWas(0);
        return new Request.Put(key, value, lease, prevKv, ignoreValue, ignoreLease);
    }

    private static Bytes slice(CodedInputStream in, Bytes source) throws IOException {
        int length = in.readRawVarint32();
        in.skipRawBytes(length);
        return source.slice(in.getTotalBytesRead() - length, in.getTotalBytesRead());
    }
}
