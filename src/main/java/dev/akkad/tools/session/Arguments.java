package dev.akkad.tools.session;

import com.google.protobuf.ByteString;
import dev.akkad.base.input.Typed;
import dev.akkad.tools.print.Prefixes;

/** Arguments as keys and values. */
public final class Arguments {
    private Arguments() {}

    /** The argument's exact bytes. */
    public static ByteString bytes(String argument) {
        return ByteString.copyFrom(Typed.bytes(argument));
    }

    /** The inverse of {@link #bytes}: a string that prints as exactly these bytes. */
    public static String text(ByteString bytes) {
        return Typed.text(bytes.toByteArray());
    }

    /**
     * A key or a range of keys.
     *
     * @param end empty for a single key
     */
    public record Keys(ByteString key, ByteString end) {
        public static Keys withPrefix(ByteString prefix) {
            return prefix.isEmpty() ? new Keys(Prefixes.ALL, Prefixes.ALL) : new Keys(prefix, Prefixes.end(prefix));
        }

        public static Keys of(ByteString key, ByteString end, boolean isPrefix, boolean isFromKey) {
            if (isPrefix) {
                return withPrefix(key);
            }
            if (isFromKey) {
                return new Keys(key.isEmpty() ? Prefixes.ALL : key, Prefixes.ALL);
            }
            return new Keys(key, end);
        }
    }
}
