package dev.akkad.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.akkad.base.Bytes;

/** Converts {@link Bytes} to {@link ByteString} without copying, and back with one copy. */
final class ByteStrings {
    private ByteStrings() {}

    /** Shares the array; both types are immutable. */
    static ByteString of(Bytes bytes) {
        return bytes.isEmpty() ? ByteString.EMPTY : UnsafeByteOperations.unsafeWrap(bytes.unsafeArray());
    }

    static Bytes bytes(ByteString string) {
        return string.isEmpty() ? Bytes.EMPTY : Bytes.wrap(string.toByteArray());
    }
}
