package dev.akkad.base.tls;

import static dev.akkad.base.Checks.require;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The small part of ASN.1 DER that keys and a self-signed certificate need. The JDK has no public API for it. */
final class Der {
    static final int INTEGER = 0x02;
    static final int BIT_STRING = 0x03;
    static final int OCTET_STRING = 0x04;
    static final int OBJECT_IDENTIFIER = 0x06;
    static final int UTF8_STRING = 0x0c;
    static final int UTC_TIME = 0x17;
    static final int GENERALIZED_TIME = 0x18;
    static final int SEQUENCE = 0x30;
    static final int SET = 0x31;
    /** Base of the context-specific constructed tags; add the field's number. */
    static final int FIELD = 0xa0;
    /** The same for a field that holds a string. */
    static final int PRIMITIVE_FIELD = 0x80;

    private static final int LONG_FORM = 0x80;

    private Der() {}

    static byte[] tagged(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream out = new ByteArrayOutputStream(length + 6);
        out.write(tag);
        if (length < LONG_FORM) {
            out.write(length);
        } else {
            byte[] digits = BigInteger.valueOf(length).toByteArray();
            int zeros = digits[0] == 0 ? 1 : 0;
            out.write(LONG_FORM | digits.length - zeros);
            out.write(digits, zeros, digits.length - zeros);
        }
        for (byte[] part : parts) {
            out.writeBytes(part);
        }
        return out.toByteArray();
    }

    static byte[] sequence(byte[]... parts) {
        return tagged(SEQUENCE, parts);
    }

    static byte[] integer(BigInteger value) {
        return tagged(INTEGER, value.toByteArray());
    }

    static byte[] octets(byte[] value) {
        return tagged(OCTET_STRING, value);
    }

    /** @param unused the number of padding bits in the last byte */
    static byte[] bits(int unused, byte[] value) {
        return tagged(BIT_STRING, new byte[] {(byte) unused}, value);
    }

    static byte[] text(String value) {
        return tagged(UTF8_STRING, value.getBytes(StandardCharsets.UTF_8));
    }

    /** @param dotted such as {@code 2.5.29.17} */
    static byte[] oid(String dotted) {
        String[] arcs = dotted.split("\\.", -1);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(Integer.parseInt(arcs[0]) * 40 + Integer.parseInt(arcs[1]));
        for (int i = 2; i < arcs.length; i++) {
            int arc = Integer.parseInt(arcs[i]);
            for (int shift = 28; shift > 0; shift -= 7) {
                if (arc >>> shift != 0) {
                    out.write(LONG_FORM | arc >>> shift & 0x7f);
                }
            }
            out.write(arc & 0x7f);
        }
        return tagged(OBJECT_IDENTIFIER, out.toByteArray());
    }

    /**
     * The children of the element {@code encoded}, each with its tag and length.
     *
     * @throws IllegalArgumentException when a length exceeds the input
     */
    static List<byte[]> inside(byte[] encoded) {
        byte[] content = content(encoded);
        List<byte[]> elements = new ArrayList<>();
        for (int at = 0; at < content.length; at = end(content, at)) {
            elements.add(Arrays.copyOfRange(content, at, end(content, at)));
        }
        return elements;
    }

    /** The first of {@link #inside} with this tag. */
    static Optional<byte[]> find(byte[] encoded, int tag) {
        return inside(encoded).stream()
                .filter(element -> element[0] == (byte) tag)
                .findFirst();
    }

    /** The element's value, without tag and length. */
    static byte[] content(byte[] encoded) {
        int end = end(encoded, 0);
        return Arrays.copyOfRange(encoded, contentStart(encoded, 0), end);
    }

    private static int contentStart(byte[] encoded, int at) {
        int first = encoded[at + 1] & 0xff;
        return at + 2 + (first < LONG_FORM ? 0 : first & 0x7f);
    }

    private static int end(byte[] encoded, int at) {
        require(at + 2 <= encoded.length, "an element at byte %d (expected: a tag and a length)", at);
        int start = contentStart(encoded, at);
        long length = encoded[at + 1] >= 0 ? encoded[at + 1] : 0;
        for (int i = at + 2; i < Math.min(start, encoded.length) && length <= encoded.length; i++) {
            length = length << 8 | encoded[i] & 0xff;
        }
        require(start + length <= encoded.length, "an element of %d bytes (expected: within its input)", length);
        return (int) (start + length);
    }
}
