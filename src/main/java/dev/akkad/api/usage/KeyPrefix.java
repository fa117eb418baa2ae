package dev.akkad.api.usage;

import dev.akkad.base.Bytes;
import org.jspecify.annotations.Nullable;

/** The prefix under which a key is counted: its first two directories, such as {@code /registry/pods/}. */
public final class KeyPrefix {
    private static final int DEPTH = 2;
    private static final int BYTES_MAX = 96;

    private KeyPrefix() {}

    /**
     * Empty for a key without a slash.
     *
     * @param previous returned if it is the prefix, to save a copy
     */
    public static Bytes of(Bytes key, @Nullable Bytes previous) {
        int length = 0;
        int depth = 0;
        for (int i = 0, end = Math.min(key.length(), BYTES_MAX); i < end && depth < DEPTH; i++) {
            if (key.at(i) == '/') {
                length = i + 1;
                depth += i == 0 ? 0 : 1;
            }
        }
        return previous != null && previous.length() == length && key.startsWith(previous)
                ? previous
                : key.copyOfRange(0, length);
    }
}
