package dev.akkad.tools.cli.lab;

import java.io.IOException;
import java.io.Serial;

/** A failed lab request, with a one-line message for the user. */
public final class LabException extends IOException {
    @Serial
    private static final long serialVersionUID = 1;

    LabException(String text) {
        super(text);
    }
}
