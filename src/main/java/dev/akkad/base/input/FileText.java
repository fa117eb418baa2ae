package dev.akkad.base.input;

import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Objects;

/** Describes file errors as Go does; the JDK's message is often just the file name. */
public final class FileText {
    private FileText() {}

    /** {@code open x: no such file or directory}, or, for other exceptions, their own message. */
    public static String of(Throwable e) {
        if (e instanceof UncheckedIOException && e.getCause() != null) {
            return of(e.getCause());
        }
        if (e instanceof NoSuchFileException missing) {
            return "open " + missing.getFile() + ": no such file or directory";
        }
        if (e instanceof AccessDeniedException denied) {
            return "open " + denied.getFile() + ": permission denied";
        }
        if (e instanceof FileAlreadyExistsException taken && taken.getReason() == null) {
            return "create " + taken.getFile() + ": file exists";
        }
        if (e instanceof NotDirectoryException file) {
            return "open " + file.getFile() + ": not a directory";
        }
        if (e instanceof FileSystemException failed && failed.getReason() == null) {
            return failed.getFile() + ": " + e.getClass().getSimpleName();
        }
        return Objects.requireNonNullElse(e.getMessage(), e.toString());
    }
}
