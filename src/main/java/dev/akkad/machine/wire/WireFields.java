package dev.akkad.machine.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import dev.akkad.base.Bytes;
import java.io.IOException;

/** Writes single fields by proto3's rules: default values are omitted. */
final class WireFields {
    private WireFields() {}

    static int bytesSize(int field, Bytes value) {
        return value.isEmpty() ? 0 : messageSize(field, value.length());
    }

    static void bytes(CodedOutputStream out, int field, Bytes value) throws IOException {
        if (!value.isEmpty()) {
            out.writeByteArray(field, value.unsafeBacking(), value.offset(), value.length());
        }
    }

    static CodedInputStream input(Bytes message) {
        return CodedInputStream.newInstance(message.unsafeBacking(), message.offset(), message.length());
    }

    /** Also fits uint64: both are plain varints of the same 64 bits. */
    static int int64Size(int field, long value) {
        return value == 0 ? 0 : CodedOutputStream.computeInt64Size(field, value);
    }

    static void int64(CodedOutputStream out, int field, long value) throws IOException {
        if (value != 0) {
            out.writeInt64(field, value);
        }
    }

    static int boolSize(int field, boolean value) {
        return value ? CodedOutputStream.computeBoolSize(field, true) : 0;
    }

    static void bool(CodedOutputStream out, int field, boolean value) throws IOException {
        if (value) {
            out.writeBool(field, true);
        }
    }

    /** The size of an embedded message of {@code size} bytes, including its tag and length. */
    static int messageSize(int field, int size) {
        return CodedOutputStream.computeTagSize(field) + CodedOutputStream.computeUInt32SizeNoTag(size) + size;
    }

    static void messageStart(CodedOutputStream out, int field, int size) throws IOException {
        out.writeTag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
        out.writeUInt32NoTag(size);
    }

    static int tag(int field, int wireType) {
        return field << 3 | wireType;
    }
}
