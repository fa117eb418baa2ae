package dev.akkad.server.config;

import dev.akkad.input.FileText;
import dev.akkad.store.level.DamagedException;
import java.io.IOException;
import java.io.Serial;

/** A start that is refused: one line for the operator and the exit code of the process. */
public final class StartupException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1;

    private final int exitCode;
    private final boolean isPlain;

    private StartupException(int exitCode, boolean isPlain, String text) {
        super(text);
        this.isPlain = isPlain;
        this.exitCode = exitCode;
    }

    /** The command line cannot be parsed, as Go's flag package would say. */
    public static StartupException flags(String text) {
        return new StartupException(ExitCode.FLAGS, true, text);
    }

    /** The settings can never work: trying again is of no use. */
    static StartupException settings(String text) {
        return new StartupException(ExitCode.FLAGS, false, text);
    }

    /** The machine does not allow it now: a port is in use, a file is missing. */
    public static StartupException refused(String text) {
        return new StartupException(ExitCode.STARTUP, false, text);
    }

    /** The data directory is damaged, or it cannot be used for a simpler reason. */
    public static StartupException directory(IOException failure) {
        boolean damaged = failure instanceof DamagedException;
        String text = FileText.of(failure);
        return new StartupException(damaged ? ExitCode.DISK : ExitCode.STARTUP, false, text);
    }

    /** Whether it is printed as it is, and not as a line of the log. */
    public boolean isPlain() {
        return isPlain;
    }

    public int exitCode() {
        return exitCode;
    }

    /** Always there, unlike {@link #getMessage()} for a checker of nulls. */
    public String text() {
        return String.valueOf(getMessage());
    }
}
