package dev.akkad.server.flags;

import dev.akkad.base.input.FileText;
import dev.akkad.base.input.Secrets;
import dev.akkad.store.level.DamagedException;
import java.io.IOException;
import java.io.Serial;

/** A refused start, with one line for the operator and the exit code. */
public final class StartupException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1;

    private final int exitCode;
    private final boolean isPlain;

    private StartupException(int exitCode, boolean isPlain, String text) {
        super(Secrets.redact(text));
        this.isPlain = isPlain;
        this.exitCode = exitCode;
    }

    /** The command line cannot be parsed, in the words of Go's flag package. */
    public static StartupException flags(String text) {
        return new StartupException(ExitCode.FLAGS, true, text);
    }

    /** The settings can never work: a restart will not help. */
    public static StartupException settings(String text) {
        return new StartupException(ExitCode.FLAGS, false, text);
    }

    /** A condition that may pass, such as a port in use or a missing file. */
    public static StartupException refused(String text) {
        return new StartupException(ExitCode.STARTUP, false, text);
    }

    /** The data directory is damaged or otherwise unusable. */
    public static StartupException directory(IOException failure) {
        boolean damaged = failure instanceof DamagedException;
        String text = FileText.of(failure);
        return new StartupException(damaged ? ExitCode.DISK : ExitCode.STARTUP, false, text);
    }

    /** Whether it is printed as plain text instead of as a log line. */
    public boolean isPlain() {
        return isPlain;
    }

    public int exitCode() {
        return exitCode;
    }

    /** The message; unlike {@link #getMessage()}, never null. */
    public String text() {
        return String.valueOf(getMessage());
    }
}
