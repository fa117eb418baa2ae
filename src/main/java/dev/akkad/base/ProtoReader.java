package dev.akkad.base;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;

/**
 * Reads a stored record field by field; the counterpart of {@link ProtoWriter}. Generated messages would copy each
 * value, and refuse a name that is not UTF-8.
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
    private final CodedInputStream in;
    private int tag;

    public ProtoReader(Bytes input) {
        this.input = input;
        this.in = ProtoFields.input(input);
    }

    /** Moves to the next field. @return false at the end */
    public boolean next() {
        try {
            if (in.isAtEnd()) {
                return false;
            }
            // readTag would refuse field 0, but a salvage must read past a zeroed byte to name a record's key.
            tag = in.readRawVarint32();
            return true;
        } catch (IOException e) {
            throw damaged(e);
        }
    }

    public int field() {
        return WireFormat.getTagFieldNumber(tag);
    }

    /** The number of bytes read so far. */
    public int position() {
        return in.getTotalBytesRead();
    }

    public long varint() {
        requireWireType(WireFormat.WIRETYPE_VARINT);
        try {
            return in.readRawVarint64();
        } catch (IOException e) {
            throw damaged(e);
        }
    }

    public Bytes bytes() {
        return input.copyOfRange(skipContent(), position());
    }

    /** Like {@link #bytes}, as a {@link Bytes#slice} of the input. */
    public Bytes slice() {
        return input.slice(skipContent(), position());
    }

    public String string() {
        return slice().utf8();
    }

    public void skip() {
        try {
            if (!in.skipField(tag)) {
                throw new IllegalArgumentException("a group ends that never began");
            }
        } catch (IOException e) {
            throw damaged(e);
        }
    }

    /** Moves past a length-delimited field, and returns where its content began. */
    private int skipContent() {
        requireWireType(WireFormat.WIRETYPE_LENGTH_DELIMITED);
        try {
            int length = in.readRawVarint32();
            in.skipRawBytes(length);
            return position() - length;
        } catch (IOException e) {
            throw damaged(e);
        }
    }

    /** Not {@link Checks#require}, which would allocate its arguments for every field. */
    private void requireWireType(int expected) {
        int wireType = WireFormat.getTagWireType(tag);
        if (wireType != expected) {
            throw new IllegalArgumentException(
                    "wire type of field " + field() + ": " + wireType + " (expected: " + expected + ")");
        }
    }

    private IllegalArgumentException damaged(IOException cause) {
        return new IllegalArgumentException("damaged record at byte " + position() + ": " + cause.getMessage(), cause);
    }
}
