package dev.akkad.base;

import java.nio.charset.StandardCharsets;

/**
 * Reads the protobuf wire format field by field; the counterpart of {@link ProtoWriter}.
 *
 * <pre>{@code
 * while (reader.next()) {
 *     switch (reader.field()) {
 *         case 1 -> key = reader.bytes();
 *         default -> reader.skip();
 *     }
 * }
 * }</pre>
 *
 * <p>Damaged input fails with {@link IllegalArgumentException}.
 */
public final class ProtoReader {
    private final Bytes input;
    private int position;
    private int field;
    private int wireType;

    public ProtoReader(Bytes input) {
        this.input = input;
    }

    /** Moves to the next field. @return false at the end */
    public boolean next() {
        if (position >= input.length()) {
            return false;
        }
        long tag = rawVarint();
        field = (int) (tag >>> 3);
        wireType = (int) tag & 7;
        return true;
    }

    public int field() {
        return field;
    }

    /** The number of bytes read so far. */
    public int position() {
        return position;
    }

    public long varint() {
        requireWireType(0);
        return rawVarint();
    }

    public Bytes bytes() {
        int length = length();
        position += length;
        return input.copyOfRange(position - length, position);
    }

    /** Like {@link #bytes}, as a {@link Bytes#slice} of the input. */
    public Bytes slice() {
        int length = length();
        position += length;
        return input.slice(position - length, position);
    }

    public String string() {
        int length = length();
        String value = new String(input.unsafeBacking(), input.offset() + position, length, StandardCharsets.UTF_8);
        position += length;
        return value;
    }

    public void skip() {
        switch (wireType) {
            case 0 -> rawVarint();
            case 1 -> advance(Long.BYTES);
            case 2 -> advance(length());
            case 5 -> advance(Integer.BYTES);
            default -> throw new IllegalArgumentException("wire type: " + wireType + " (expected: 0, 1, 2 or 5)");
        }
    }

    private int length() {
        requireWireType(2);
        long length = rawVarint();
        if (length < 0 || length > input.length() - position) {
            throw new IllegalArgumentException("length of field " + field + ": " + length + " (too long)");
        }
        return (int) length;
    }

    /** Not {@link Checks#require}, which would allocate its arguments for every field. */
    private void requireWireType(int expected) {
        if (wireType != expected) {
            throw new IllegalArgumentException(
                    "wire type of field " + field + ": " + wireType + " (expected: " + expected + ")");
        }
    }

    private void advance(int bytes) {
        Checks.require(bytes <= input.length() - position, "field %d is cut off", field);
        position += bytes;
    }

    private long rawVarint() {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            if (position == input.length()) { // not Checks.require, which would box the position of every byte
                throw new IllegalArgumentException("a varint is cut off at " + position);
            }
            byte b = (byte) input.at(position++);
            value |= (long) (b & 0x7f) << shift;
            if (b >= 0) {
                return value;
            }
        }
        throw new IllegalArgumentException("varint at " + position + " (expected: at most 10 bytes)");
    }
}
