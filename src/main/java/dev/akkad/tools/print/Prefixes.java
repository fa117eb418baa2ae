package dev.akkad.tools.print;

import com.google.protobuf.ByteString;

/** Key prefixes as ranges. */
public final class Prefixes {
    /** As a range's start, the smallest key; as its end, no upper bound. */
    public static final ByteString ALL = ByteString.copyFrom(new byte[] {0});

    private Prefixes() {}

    /** The range end for {@code prefix}; {@link #ALL} if no key follows that range. */
    public static ByteString end(ByteString prefix) {
        byte[] bytes = prefix.toByteArray();
        for (int i = bytes.length - 1; i >= 0; i--) {
            if (bytes[i] != (byte) 0xff) {
                bytes[i]++;
                return ByteString.copyFrom(bytes, 0, i + 1);
            }
        }
        return ALL;
    }
}
