package dev.akkad.store.level;

import java.io.IOException;

/** The data on disk is corrupt: the member must not start on it. */
public class DamagedException extends IOException {
    private static final long serialVersionUID = 1L;

    public DamagedException(String message) {
        super(message);
    }

    public DamagedException(String message, Throwable cause) {
        super(message, cause);
    }
}
