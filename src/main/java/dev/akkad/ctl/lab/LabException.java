package dev.akkad.ctl.lab;

import java.io.IOException;
import java.io.Serial;

/** It could not be done, in one line. */
public final class LabException extends IOException {
    @Serial
    private static final long serialVersionUID = 1;

    LabException(String text) {
        super(text);
    }
}
