package dev.akkad.store.level;

import java.io.IOException;

/** A write was refused because the disk is nearly full; nothing was written, and it may be tried again. */
public final class NoSpaceException extends IOException {
    private static final long serialVersionUID = 1L;

    public NoSpaceException(String message) {
        super(message);
    }

    /** For a write that can be repeated: {@code failure}, as this type if the file system said ENOSPC or EDQUOT. */
    public static IOException ifFull(IOException failure) {
        String text = String.valueOf(failure.getMessage());
        return text.contains("No space left on device") || text.contains("uota exceeded")
                ? new NoSpaceException(text)
                : failure;
    }
}
