package dev.akkad.member.peer.codec;

import static dev.akkad.member.peer.codec.CborWriter.BREAK;
import static dev.akkad.member.peer.codec.CborWriter.BYTES;
import static dev.akkad.member.peer.codec.CborWriter.FALSE;
import static dev.akkad.member.peer.codec.CborWriter.LIST;
import static dev.akkad.member.peer.codec.CborWriter.NEGATIVE;
import static dev.akkad.member.peer.codec.CborWriter.ONE_BYTE;
import static dev.akkad.member.peer.codec.CborWriter.OPEN;
import static dev.akkad.member.peer.codec.CborWriter.POSITIVE;
import static dev.akkad.member.peer.codec.CborWriter.TEXT;
import static dev.akkad.member.peer.codec.CborWriter.TRUE;

import dev.akkad.base.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads what {@link CborWriter} writes and gives up on anything else. Jackson then reads or refuses it, so there is one
 * judge of what is damaged.
 */
final class CborReader {
    private static final int TYPE_BITS = 0xe0;
    private static final int REPLACEMENT_CHARACTER = 0xfffd;

    private static final class GaveUp extends RuntimeException {
        private static final long serialVersionUID = 1L;

        GaveUp() {
            super(null, null, false, false);
        }
    }

    private final byte[] array;
    private int at;

    private CborReader(byte[] array) {
        this.array = array;
    }

    /** Null if {@code reader} gives up or leaves bytes unread. */
    static <T> @Nullable T read(Bytes bytes, Function<CborReader, T> reader) {
        CborReader in = new CborReader(bytes.unsafeArray());
        try {
            T value = reader.apply(in);
            return in.at == in.array.length ? value : null;
        } catch (GaveUp e) {
            return null;
        }
    }

    /** The name that {@code bytes} begin with; null if they do not begin like a kind. */
    static @Nullable String kindOf(Bytes bytes) {
        try {
            return new CborReader(bytes.unsafeArray()).kind();
        } catch (GaveUp e) {
            return null;
        }
    }

    static RuntimeException giveUp() {
        return new GaveUp();
    }

    /** Begins {@code [name, [field, …]]} and returns the name. */
    String kind() {
        open();
        int length = length(TEXT);
        String name = new String(array, at, length, StandardCharsets.ISO_8859_1);
        at += length;
        open();
        return name;
    }

    void endKind() {
        endRecord();
        close();
    }

    /** Skips the numbers and booleans that a later release has added. */
    void endRecord() {
        while (hasField()) {
            if (peek() == TRUE || peek() == FALSE) {
                at++;
            } else {
                number();
            }
        }
        close();
    }

    /** Whether the record goes on; an older release omits a {@link dev.akkad.base.LaterField}. */
    boolean hasField() {
        return peek() != BREAK;
    }

    /** A later field; 0 if it is omitted. */
    long laterNumber() {
        return hasField() ? number() : 0;
    }

    int laterSmallNumber() {
        return hasField() ? smallNumber() : 0;
    }

    boolean laterBool() {
        return hasField() && bool();
    }

    String laterText() {
        return hasField() ? text() : "";
    }

    void open() {
        expect(OPEN);
    }

    void close() {
        expect(BREAK);
    }

    void expect(int value) {
        if (next() != value) {
            throw giveUp();
        }
    }

    long number() {
        return (peek() & TYPE_BITS) == NEGATIVE ? ~head(NEGATIVE) : head(POSITIVE);
    }

    int smallNumber() {
        long value = number();
        if (value != (int) value) {
            throw giveUp();
        }
        return (int) value;
    }

    boolean bool() {
        boolean value = peek() == TRUE;
        expect(value ? TRUE : FALSE);
        return value;
    }

    Bytes bytes() {
        int length = length(BYTES);
        at += length;
        return Bytes.wrap(Arrays.copyOfRange(array, at - length, at));
    }

    String text() {
        int length = length(TEXT);
        String text = new String(array, at, length, StandardCharsets.UTF_8);
        at += length;
        if (text.indexOf(REPLACEMENT_CHARACTER) >= 0) {
            throw giveUp();
        }
        return text;
    }

    /** Like {@link #bytes}, as a {@link Bytes#slice} of the input. */
    Bytes slice() {
        int length = length(BYTES);
        at += length;
        return Bytes.wrap(array).slice(at - length, at);
    }

    <T> List<T> list(Function<CborReader, T> reader) {
        int size = length(LIST);
        List<T> items = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            items.add(reader.apply(this));
        }
        return items;
    }

    /** At most the bytes that are left, so that damage cannot ask for much memory. */
    private int length(int type) {
        long length = head(type);
        if (length > array.length - at) {
            throw giveUp();
        }
        return (int) length;
    }

    private long head(int type) {
        int first = next();
        int small = first & ~TYPE_BITS;
        if ((first & TYPE_BITS) != type || small > ONE_BYTE + 3) {
            throw giveUp();
        }
        if (small < ONE_BYTE) {
            return small;
        }
        long value = 0;
        for (int left = 1 << (small - ONE_BYTE); left > 0; left--) {
            value = value << Byte.SIZE | next();
        }
        if (value < 0) {
            throw giveUp();
        }
        return value;
    }

    private int next() {
        int value = peek();
        at++;
        return value;
    }

    private int peek() {
        if (at == array.length) {
            throw giveUp();
        }
        return array[at] & 0xff;
    }
}
