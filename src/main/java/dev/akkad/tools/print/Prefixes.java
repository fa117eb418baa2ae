package dev.akkad.tools.print;

import com.google.protobuf.ByteString;
import dev.akkad.base.Bytes;

/** Key prefixes as ranges. */
public final class Prefixes {
    /** As a range's start, the smallest key; as its end, no upper bound. */
    public static final ByteString ALL = ByteString.copyFrom(new byte[] {0});

    private Prefixes() {}

    /** The range end for {@code prefix}; {@link #ALL} if no key follows that range. */
    public static ByteString end(ByteString prefix) {
        return ByteString.copyFrom(Bytes.wrap(prefix.toByteArray()).prefixEnd().unsafeArray());
    }
}
