package dev.akkad.base;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;

/** Sizes and writes single fields by proto3's rule, which omits a default value. */
public final class ProtoFields {
    private ProtoFields() {}

    public static int bytesSize(int field, Bytes value) {
        return value.isEmpty() ? 0 : messageSize(field, value.length());
    }

    public static void bytes(CodedOutputStream out, int field, Bytes value) throws IOException {
        if (!value.isEmpty()) {
            out.writeByteArray(field, value.unsafeBacking(), value.offset(), value.length());
        }
    }

    public static CodedInputStream input(Bytes message) {
        return CodedInputStream.newInstance(message.unsafeBacking(), message.offset(), message.length());
    }

    /** Also fits uint64: both are plain varints of the same 64 bits. */
    public static int int64Size(int field, long value) {
        return value == 0 ? 0 : CodedOutputStream.computeInt64Size(field, value);
    }

    public static void int64(CodedOutputStream out, int field, long value) throws IOException {
        if (value != 0) {
            out.writeInt64(field, value);
        }
    }

    public static int boolSize(int field, boolean value) {
        return value ? CodedOutputStream.computeBoolSize(field, true) : 0;
    }

    public static void bool(CodedOutputStream out, int field, boolean value) throws IOException {
        if (value) {
            out.writeBool(field, true);
        }
    }

    /** The size of an embedded message of {@code size} bytes, including its tag and length. */
    public static int messageSize(int field, int size) {
        return CodedOutputStream.computeTagSize(field) + CodedOutputStream.computeUInt32SizeNoTag(size) + size;
    }

    public static void messageStart(CodedOutputStream out, int field, int size) throws IOException {
        out.writeTag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
        out.writeUInt32NoTag(size);
    }

    public static int tag(int field, int wireType) {
        return field << 3 | wireType;
    }
}
