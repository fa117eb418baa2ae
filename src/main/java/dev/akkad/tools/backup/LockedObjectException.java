package dev.akkad.tools.backup;

import java.io.IOException;

/** No given key opens an object. A damaged byte in the key's stanza looks the same. */
public final class LockedObjectException extends IOException {
    private static final long serialVersionUID = 1L;

    LockedObjectException(Name name, Exception cause) {
        super(name + " is encrypted: " + cause.getMessage(), cause);
    }
}
