package dev.akkad.bench;

import java.io.IOException;

/** A failed run, with a message for the user. */
public final class BenchException extends IOException {
    public BenchException(String message) {
        super(message);
    }

    public BenchException(String message, Throwable cause) {
        super(message, cause);
    }
}
