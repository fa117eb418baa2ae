package dev.akkad.api.call;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import java.io.IOException;
import java.io.UncheckedIOException;

/** gRPC's message frame: one byte of flags, four of length, the message. Nothing sent from here is compressed. */
public final class Frames {
    public static final int PREFIX_BYTES = 5;

    private Frames() {}

    public static byte[] encode(MessageLite message) {
        int size = message.getSerializedSize();
        byte[] frame = allocate(size);
        try {
            message.writeTo(CodedOutputStream.newInstance(frame, PREFIX_BYTES, size));
        } catch (IOException e) {
            throw new UncheckedIOException("an array has no I/O", e);
        }
        return frame;
    }

    /** Only for a frame that this member has encoded. */
    public static MessageLite decode(byte[] frame, Parser<? extends MessageLite> type) {
        try {
            return type.parseFrom(frame, PREFIX_BYTES, frame.length - PREFIX_BYTES);
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError("the member encoded this message itself", e);
        }
    }

    /** A frame with its prefix, and room for a message of {@code size} bytes. */
    public static byte[] allocate(int size) {
        byte[] frame = new byte[PREFIX_BYTES + size];
        prefix(frame, size);
        return frame;
    }

    static byte[] prefixOf(int size) {
        byte[] prefix = new byte[PREFIX_BYTES];
        prefix(prefix, size);
        return prefix;
    }

    static void prefix(byte[] frame, int size) {
        frame[1] = (byte) (size >>> 24);
        frame[2] = (byte) (size >>> 16);
        frame[3] = (byte) (size >>> 8);
        frame[4] = (byte) size;
    }
}
