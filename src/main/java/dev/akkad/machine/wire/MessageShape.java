package dev.akkad.machine.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what the objects of an encoded message would take of the heap, without building any. Two bytes can stand
 * for an object of a hundred, so the length of a message says little about that.
 */
public final class MessageShape {
    /** What {@link #objectBytes} returns for a transaction with too many operations, or nested too deeply. */
    public static final long TOO_MANY_OPS = -1;

    // Each is built twice: as a generated message or its field, and as part of a request to the state machine.
    private static final int MESSAGE_BYTES = 128;
    private static final int STRING_BYTES = 64;
    private static final int ELEMENT_BYTES = 32;

    /** The generated parsers keep each in a map of lists, and copy that. */
    private static final int UNKNOWN_FIELD_BYTES = 320;

    private final CodedInputStream in;
    private final int opsMax;
    private long bytes;

    private MessageShape(byte[] message, int opsMax) {
        this.in = CodedInputStream.newInstance(message);
        this.opsMax = opsMax;
    }

    /**
     * Without the contents of its strings.
     *
     * @throws InvalidProtocolBufferException if it cannot be read to its end; it must not be parsed then
     */
    public static long objectBytes(Descriptor type, byte[] message, int opsMax) throws InvalidProtocolBufferException {
        MessageShape shape = new MessageShape(message, opsMax);
        try {
            return shape.scan(type, 0) ? shape.bytes : TOO_MANY_OPS;
        } catch (IOException e) {
            throw e instanceof InvalidProtocolBufferException malformed
                    ? malformed
                    : new InvalidProtocolBufferException(e);
        }
    }

    /** Whether the field is one of the three lists of a transaction, which {@code --max-txn-ops} limits. */
    public static boolean holdsOps(FieldDescriptor field) {
        return field.getContainingType().equals(TxnRequest.getDescriptor());
    }

    /** Returns false as soon as a limit is exceeded. */
    private boolean scan(Descriptor type, int depth) throws IOException {
        int[] ops = null;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            int wireType = WireFormat.getTagWireType(tag);
            if (field == null || field.getLiteType().getWireType() != wireType) {
                skipOther(tag, field);
            } else if (field.getJavaType() != JavaType.MESSAGE) {
                bytes += wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED
                        ? STRING_BYTES
                        : field.isRepeated() ? ELEMENT_BYTES : 0;
                in.skipField(tag);
            } else {
                if (holdsOps(field)) {
                    ops = ops == null ? new int[type.getFields().size()] : ops;
                    if (++ops[field.getIndex()] > opsMax) {
                        return false;
                    }
                }
                bytes += MESSAGE_BYTES;
                int outer = in.pushLimit(in.readRawVarint32());
                if (depth == Nesting.MESSAGES_MAX || !scan(field.getMessageType(), depth + 1)) {
                    return false;
                }
                in.popLimit(outer);
            }
        }
        return true;
    }

    /** For a packed list or an unknown field. Each byte of an unknown group could be a field. */
    private void skipOther(int tag, @Nullable FieldDescriptor field) throws IOException {
        int wireType = WireFormat.getTagWireType(tag);
        int before = in.getTotalBytesRead();
        in.skipField(tag);
        long length = (long) in.getTotalBytesRead() - before;
        if (field != null && field.isPackable() && wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
            bytes += ELEMENT_BYTES * length;
        } else {
            bytes += UNKNOWN_FIELD_BYTES * (wireType == WireFormat.WIRETYPE_START_GROUP ? length : 1);
        }
    }
}
