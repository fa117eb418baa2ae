package dev.akkad.ctl.bench;

import java.io.IOException;

/** Why a run cannot go on, in words for whoever started it. */
public final class BenchException extends IOException {
    public BenchException(String message) {
        super(message);
    }

    public BenchException(String message, Throwable cause) {
        super(message, cause);
    }
}
