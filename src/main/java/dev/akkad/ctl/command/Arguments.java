package dev.akkad.ctl.command;

import com.google.protobuf.ByteString;
import dev.akkad.ctl.print.Prefixes;
import dev.akkad.input.Typed;

/** Arguments as keys and values. */
final class Arguments {
    private Arguments() {}

    /** The bytes as they stood on the command line. */
    static ByteString bytes(String argument) {
        return ByteString.copyFrom(Typed.bytes(argument));
    }

    /** Text that is printed, and read again, as these very bytes. */
    static String text(ByteString bytes) {
        return Typed.text(bytes.toByteArray());
    }

    /**
     * Keys that a command is about.
     *
     * @param end empty for a single key
     */
    record Keys(ByteString key, ByteString end) {
        static Keys withPrefix(ByteString prefix) {
            return prefix.isEmpty() ? new Keys(Prefixes.ALL, Prefixes.ALL) : new Keys(prefix, Prefixes.end(prefix));
        }

        static Keys of(ByteString key, ByteString end, boolean isPrefix, boolean isFromKey) {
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
