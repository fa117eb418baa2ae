package dev.akkad.machine.wire;

import com.google.protobuf.ByteOutput;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnsafeByteOperations;
import dev.akkad.base.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/** Converts between {@link Bytes} and {@link ByteString}. Both are immutable, so they can share an array. */
public final class ByteStrings {
    private ByteStrings() {}

    public static ByteString of(Bytes bytes) {
        return bytes.isEmpty()
                ? ByteString.EMPTY
                : UnsafeByteOperations.unsafeWrap(bytes.unsafeBacking(), bytes.offset(), bytes.length());
    }

    /** Copies. */
    public static Bytes bytes(ByteString string) {
        return string.isEmpty() ? Bytes.EMPTY : Bytes.wrap(string.toByteArray());
    }

    /** A {@link Bytes#slice} of the string's array, if it has one. */
    static Bytes slice(ByteString string) {
        if (string.size() < Bytes.SHARED_BYTES_MIN) {
            return bytes(string);
        }
        LastRange range = new LastRange();
        try {
            UnsafeByteOperations.unsafeWriteTo(string, range);
        } catch (IOException e) {
            throw new UncheckedIOException("an array has no I/O", e);
        }
        return range.bytes.length() == string.size() ? range.bytes : bytes(string);
    }

    /** An input whose strings share the array of {@code message}. */
    static CodedInputStream input(Bytes message) {
        CodedInputStream in = of(message).newCodedInput();
        in.enableAliasing(true);
        return in;
    }

    /** The only way in which protobuf reveals a string's array. */
    private static final class LastRange extends ByteOutput {
        private Bytes bytes = Bytes.EMPTY;

        @Override
        public void writeLazy(byte[] array, int offset, int length) {
            bytes = Bytes.wrap(array).slice(offset, offset + length);
        }

        @Override
        public void writeLazy(ByteBuffer buffer) {}

        @Override
        public void write(byte value) {}

        @Override
        public void write(byte[] array, int offset, int length) {}

        @Override
        public void write(ByteBuffer buffer) {}
    }
}
