package dev.akkad.store.bolt;

import java.io.IOException;
import java.io.Serial;

/** A file is not an intact bbolt database; the message gives the place and the fault. */
public final class BoltDamagedException extends IOException {
    @Serial
    private static final long serialVersionUID = 1L;

    public BoltDamagedException(String message) {
        super(message);
    }
}
