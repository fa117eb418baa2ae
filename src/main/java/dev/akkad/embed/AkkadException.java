package dev.akkad.embed;

import org.jspecify.annotations.Nullable;

/** An embedded cluster could not do what was asked. The message ends with its last log lines, if it has any. */
public final class AkkadException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** @param cause null if there is none */
    public AkkadException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
