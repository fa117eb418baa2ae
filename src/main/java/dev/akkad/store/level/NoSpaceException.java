package dev.akkad.store.level;

import java.io.IOException;

/** A write was refused for lack of disk space or descriptors; nothing was written, and it may be tried again. */
public final class NoSpaceException extends IOException {
    private static final long serialVersionUID = 1L;

    private final boolean isOfDisk;

    public NoSpaceException(String message) {
        this(message, true);
    }

    private NoSpaceException(String message, boolean isOfDisk) {
        super(message);
        this.isOfDisk = isOfDisk;
    }

    /** False if the process has run out of file descriptors. */
    public boolean isOfDisk() {
        return isOfDisk;
    }

    /**
     * For a write that can be repeated: {@code failure}, as this type if the file system said ENOSPC, EDQUOT or EMFILE.
     */
    public static IOException ifFull(IOException failure) {
        String text = String.valueOf(failure.getMessage());
        boolean isOfDisk = text.contains("No space left on device") || text.contains("uota exceeded");
        return isOfDisk || text.contains("Too many open files") ? new NoSpaceException(text, isOfDisk) : failure;
    }
}
