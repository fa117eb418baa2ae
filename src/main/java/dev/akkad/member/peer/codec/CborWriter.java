package dev.akkad.member.peer.codec;

import dev.akkad.base.Bytes;
import dev.akkad.base.Checks;
import dev.akkad.base.CompositeBytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Writes CBOR (RFC 8949) as Jackson does: shortest numbers, lists with their length, records ended by a break. */
final class CborWriter {
    static final int POSITIVE = 0x00;
    static final int NEGATIVE = 0x20;
    static final int BYTES = 0x40;
    static final int TEXT = 0x60;
    static final int LIST = 0x80;
    static final int OPEN = 0x9f;
    static final int FALSE = 0xf4;
    static final int TRUE = 0xf5;
    static final int BREAK = 0xff;

    /** Smaller values stand in the first byte. This one and the next three announce 1, 2, 4 and 8 more bytes. */
    static final int ONE_BYTE = 24;

    /** Up to here a copy costs less than two more parts. */
    private static final int COPIED_BYTES_MAX = 1024;

    /** Null while the bytes are only counted. */
    private final byte @Nullable [] array;

    /** Byte strings longer than this are not copied, but become {@link #parts} between those of the array. */
    private final int copiedBytesMax;

    private final List<Bytes> parts = new ArrayList<>();
    private int partStart;
    private int at;

    private CborWriter(byte @Nullable [] array, int copiedBytesMax) {
        this.array = array;
        this.copiedBytesMax = copiedBytesMax;
    }

    /** Runs {@code writer} twice, first to count, so that a large payload is copied only once. */
    static <T> Bytes write(T value, BiConsumer<CborWriter, T> writer) {
        return write(value, writer, Integer.MAX_VALUE).joined();
    }

    /** The result refers to long byte strings instead of copying them. */
    static <T> CompositeBytes writeInParts(T value, BiConsumer<CborWriter, T> writer) {
        return write(value, writer, COPIED_BYTES_MAX);
    }

    private static <T> CompositeBytes write(T value, BiConsumer<CborWriter, T> writer, int copiedBytesMax) {
        CborWriter counter = new CborWriter(null, copiedBytesMax);
        writer.accept(counter, value);
        byte[] array = new byte[counter.at];
        CborWriter out = new CborWriter(array, copiedBytesMax);
        writer.accept(out, value);
        Checks.check(out.at == array.length, "a value changed while it was encoded");
        out.endPart(array);
        return new CompositeBytes(out.parts);
    }

    private void endPart(byte[] written) {
        Bytes all = Bytes.wrap(written);
        parts.add(at - partStart == written.length ? all : all.slice(partStart, at));
        partStart = at;
    }

    /** Begins {@code [name, [field, …]]}; {@link #endKind} ends it. The name is ASCII. */
    CborWriter kind(String name) {
        open().head(TEXT, name.length());
        for (int i = 0; i < name.length(); i++) {
            put(name.charAt(i));
        }
        return open();
    }

    void endKind() {
        close().close();
    }

    CborWriter open() {
        return put(OPEN);
    }

    CborWriter close() {
        return put(BREAK);
    }

    CborWriter number(long value) {
        return value < 0 ? head(NEGATIVE, ~value) : head(POSITIVE, value);
    }

    /** The last field of a record is left out while it is 0, which is what its absence means to a reader. */
    CborWriter lastNumber(long value) {
        return value == 0 ? this : number(value);
    }

    CborWriter bool(boolean value) {
        return put(value ? TRUE : FALSE);
    }

    CborWriter bytes(Bytes value) {
        return string(BYTES, value);
    }

    CborWriter text(String value) {
        return string(TEXT, Bytes.utf8(value));
    }

    private CborWriter string(int type, Bytes value) {
        head(type, value.length());
        if (value.length() > copiedBytesMax) {
            if (array != null) {
                endPart(array);
                parts.add(value);
            }
            return this;
        }
        if (array != null) {
            value.copyTo(array, at);
        }
        at = Math.addExact(at, value.length());
        return this;
    }

    /** Begins a list of {@code size} items, which needs no end. */
    CborWriter size(int size) {
        return head(LIST, size);
    }

    <T> CborWriter list(Collection<T> items, BiConsumer<CborWriter, T> writer) {
        size(items.size());
        for (T item : items) {
            writer.accept(this, item);
        }
        return this;
    }

    private CborWriter head(int type, long value) {
        if (value < ONE_BYTE) {
            return put(type | (int) value);
        }
        int width = value < 1L << 8 ? 0 : value < 1L << 16 ? 1 : value < 1L << 32 ? 2 : 3;
        put(type | (ONE_BYTE + width));
        for (int shift = (Byte.SIZE << width) - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            put((int) (value >>> shift));
        }
        return this;
    }

    private CborWriter put(int value) {
        if (array != null) {
            array[at] = (byte) value;
        }
        at++;
        return this;
    }
}
