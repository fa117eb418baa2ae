package dev.akkad.api.call;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import dev.akkad.base.SizeLimits;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Encoded bytes on their way to a client. A large value is not copied into them, so that all who get it share it.
 *
 * @param values the arrays that the bytes refer to, and that other responses may hold too
 * @param ownBytes the length of the rest
 */
public record Piece(ByteBuf bytes, List<byte[]> values, int ownBytes) {
    /** Writes exactly as many bytes as were announced. */
    interface Writer {
        void writeTo(CodedOutputStream out) throws IOException;
    }

    public static Piece of(byte[] bytes) {
        return new Piece(Unpooled.wrappedBuffer(bytes), List.of(), bytes.length);
    }

    /** A whole message, in its frame. */
    public static Piece of(MessageLite message) {
        return of(Frames.prefixOf(message.getSerializedSize()), message.getSerializedSize(), message::writeTo);
    }

    static Piece of(byte[] prefix, int size, Writer writer) {
        try {
            return size <= SizeLimits.COPIED_VALUE_BYTES_MAX ? copied(prefix, size, writer) : sharing(prefix, writer);
        } catch (IOException e) {
            throw new UncheckedIOException("an array has no I/O", e);
        }
    }

    private static Piece copied(byte[] prefix, int size, Writer writer) throws IOException {
        byte[] bytes = Arrays.copyOf(prefix, prefix.length + size);
        CodedOutputStream out = CodedOutputStream.newInstance(bytes, prefix.length, size);
        writer.writeTo(out);
        out.checkNoSpaceLeft();
        return of(bytes);
    }

    private static Piece sharing(byte[] prefix, Writer writer) throws IOException {
        Parts parts = new Parts();
        CodedOutputStream out = CodedOutputStream.newInstance(parts, Parts.BUFFER_BYTES);
        out.writeRawBytes(prefix);
        writer.writeTo(out);
        out.flush();
        return new Piece(Unpooled.wrappedBuffer(parts.all.toArray(ByteBuf[]::new)), parts.values, parts.ownBytes);
    }

    /** Protobuf passes its own buffer here, or else the array of a value that exceeds it, which never changes. */
    private static final class Parts extends OutputStream {
        static final int BUFFER_BYTES = 2 << 10;

        final List<ByteBuf> all = new ArrayList<>();
        final List<byte[]> values = new ArrayList<>();
        int ownBytes;

        @Override
        public void write(byte[] array, int offset, int length) {
            if (length > SizeLimits.COPIED_VALUE_BYTES_MAX - BUFFER_BYTES) {
                all.add(Unpooled.wrappedBuffer(array, offset, length));
                values.add(array);
            } else {
                all.add(Unpooled.copiedBuffer(array, offset, length));
                ownBytes += length;
            }
        }

        @Override
        public void write(int single) {
            write(new byte[] {(byte) single}, 0, 1);
        }
    }
}
