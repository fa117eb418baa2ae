package dev.akkad.base;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Immutable bytes in unsigned lexicographic order, the order in which etcd compares keys.
 *
 * <p>{@link #wrap}, {@link #slice} and the {@code unsafe} methods share the array to spare a copy on the hot path; the
 * caller must not modify it afterwards.
 */
public final class Bytes implements Comparable<Bytes> {
    public static final Bytes EMPTY = new Bytes(new byte[0], 0, 0);

    /** A shorter slice is a copy, which costs little and retains nothing else. */
    public static final int SHARED_BYTES_MIN = 512;

    private final byte[] array;
    private final int offset;
    private final int length;

    private Bytes(byte[] array, int offset, int length) {
        this.array = array;
        this.offset = offset;
        this.length = length;
    }

    /** Takes ownership of {@code array}: the caller must not change it afterwards. */
    public static Bytes wrap(byte[] array) {
        return array.length == 0 ? EMPTY : new Bytes(array, 0, array.length);
    }

    public static Bytes utf8(String text) {
        return wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Bytes from ints, for tests and constants: {@code of(0x00)} is the one-byte key {@code \0}. */
    public static Bytes of(int... values) {
        byte[] array = new byte[values.length];
        for (int i = 0; i < values.length; i++) {
            array[i] = (byte) values[i];
        }
        return wrap(array);
    }

    public int length() {
        return length;
    }

    public boolean isEmpty() {
        return length == 0;
    }

    /** The byte at {@code index} as an unsigned value in [0, 256). */
    public int at(int index) {
        return array[offset + Objects.checkIndex(index, length)] & 0xff;
    }

    /**
     * The bytes in [{@code from}, {@code to}). A long slice shares the array and so retains all of it: use it for a
     * value on its way, not for what is kept, such as a key.
     */
    public Bytes slice(int from, int to) {
        Objects.checkFromToIndex(from, to, length);
        return to - from < SHARED_BYTES_MIN ? copyOfRange(from, to) : new Bytes(array, offset + from, to - from);
    }

    /** The bytes in [{@code from}, {@code to}), in an array of their own. */
    public Bytes copyOfRange(int from, int to) {
        Objects.checkFromToIndex(from, to, length);
        return wrap(Arrays.copyOfRange(array, offset + from, offset + to));
    }

    public void copyTo(byte[] target, int at) {
        System.arraycopy(array, offset, target, at, length);
    }

    public boolean startsWith(Bytes prefix) {
        return length >= prefix.length
                && Arrays.equals(array, offset, offset + prefix.length, prefix.array, prefix.offset, prefix.end());
    }

    /** The smallest key greater than this one: these bytes followed by a zero byte. */
    public Bytes successor() {
        byte[] longer = new byte[length + 1];
        copyTo(longer, 0);
        return wrap(longer);
    }

    /** The range end for the keys with this prefix, as etcd writes it: one zero byte if no key follows them. */
    public Bytes prefixEnd() {
        byte[] end = toByteArray();
        int last = end.length - 1;
        while (last >= 0 && ++end[last] == 0) {
            last--;
        }
        return last < 0 ? of(0) : wrap(Arrays.copyOf(end, last + 1));
    }

    public byte[] toByteArray() {
        return Arrays.copyOfRange(array, offset, end());
    }

    /** The array itself, for encoders that only read it. Copies a slice, so values use {@link #unsafeBacking}. */
    public byte[] unsafeArray() {
        return length == array.length ? array : toByteArray();
    }

    /** The array that holds these bytes from {@link #offset} on; never a copy. */
    public byte[] unsafeBacking() {
        return array;
    }

    public int offset() {
        return offset;
    }

    private int end() {
        return offset + length;
    }

    public String utf8() {
        return new String(array, offset, length, StandardCharsets.UTF_8);
    }

    @Override
    public int compareTo(Bytes other) {
        return Arrays.compareUnsigned(array, offset, end(), other.array, other.offset, other.end());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Bytes b && Arrays.equals(array, offset, end(), b.array, b.offset, b.end());
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(unsafeArray());
    }

    /** Printable ASCII as it is, everything else as {@code \xNN}. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(length);
        for (byte b : unsafeArray()) {
            if (b >= 0x20 && b < 0x7f && b != '\\') {
                text.append((char) b);
            } else {
                text.append("\\x")
                        .append(Character.forDigit((b >> 4) & 0xf, 16))
                        .append(Character.forDigit(b & 0xf, 16));
            }
        }
        return text.toString();
    }
}
