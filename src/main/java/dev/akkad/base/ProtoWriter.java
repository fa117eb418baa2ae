package dev.akkad.base;

import com.google.protobuf.CodedOutputStream;
import java.io.IOException;
import java.util.Arrays;

/**
 * Writes a stored record field by field, into an array that grows. Generated messages would copy each value once more.
 *
 * <p>Zero and empty fields are omitted, as Go's encoder does. Fields come out in the order of the calls, which
 * therefore must be the order of their numbers: these bytes are hashed and compared with etcd's.
 */
public final class ProtoWriter {
    private byte[] buffer;
    private CodedOutputStream out;

    /** @param capacityBytes expected length; when it is exact, nothing is copied at the end */
    public ProtoWriter(int capacityBytes) {
        this.buffer = new byte[capacityBytes];
        this.out = CodedOutputStream.newInstance(buffer);
    }

    public ProtoWriter varint(int field, long value) {
        reserve(ProtoFields.int64Size(field, value));
        try {
            ProtoFields.int64(out, field, value);
        } catch (IOException e) {
            throw new AssertionError("the room was reserved", e);
        }
        return this;
    }

    public ProtoWriter bytes(int field, Bytes value) {
        return value.isEmpty() ? this : message(field, value);
    }

    /** One element of a repeated string: written even when empty, because it still counts as an element. */
    public ProtoWriter stringElement(int field, String value) {
        return message(field, Bytes.utf8(value));
    }

    /** A message inside this one: written even when empty, because its presence is significant. */
    public ProtoWriter message(int field, Bytes value) {
        reserve(ProtoFields.messageSize(field, value.length()));
        try {
            out.writeByteArray(field, value.unsafeBacking(), value.offset(), value.length());
        } catch (IOException e) {
            throw new AssertionError("the room was reserved", e);
        }
        return this;
    }

    public Bytes toBytes() {
        return Bytes.wrap(out.spaceLeft() == 0 ? buffer : Arrays.copyOf(buffer, length()));
    }

    private int length() {
        return buffer.length - out.spaceLeft();
    }

    private void reserve(int more) {
        if (more > out.spaceLeft()) {
            int length = length();
            buffer = Arrays.copyOf(buffer, Math.max(length + more, buffer.length * 2));
            out = CodedOutputStream.newInstance(buffer, length, buffer.length - length);
        }
    }
}
