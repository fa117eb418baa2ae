package dev.akkad.tools.parser;

import org.jspecify.annotations.Nullable;

/** Ends a command with an error message and an exit code. The codes are etcdctl's. */
public final class Failure extends Exception {
    private static final long serialVersionUID = 1L;

    public static final int ERROR = 1;
    public static final int BAD_CONNECTION = 2;
    public static final int INVALID_INPUT = 3;
    public static final int BAD_FEATURE = 4;
    public static final int INTERRUPTED = 5;
    public static final int IO = 6;
    public static final int CLUSTER_WARNING = 7;
    public static final int CLUSTER_FAILING = 8;
    public static final int BAD_ARGUMENTS = 128;
    public static final int BROKEN_PIPE = 141;

    private final int exitCode;
    private final String hint;

    /** @param text printed after {@code Error: }; empty if the command has already reported the error */
    public Failure(int exitCode, String text) {
        this(exitCode, text, "", null);
    }

    private Failure(int exitCode, String text, String hint, @Nullable Throwable cause) {
        super(text, cause, false, false);
        this.exitCode = exitCode;
        this.hint = hint;
    }

    /** A failure that the command has already reported. */
    public static Failure silent(int exitCode) {
        return new Failure(exitCode, "");
    }

    public static Failure error(String text) {
        return new Failure(ERROR, text);
    }

    public static Failure arguments(String text) {
        return new Failure(BAD_ARGUMENTS, text);
    }

    /** Returns a copy with a hint, which is printed on the next line. */
    public Failure withHint(String advice) {
        return new Failure(exitCode, text(), advice, getCause());
    }

    public Failure withCause(Throwable cause) {
        return new Failure(exitCode, text(), hint, cause);
    }

    public int exitCode() {
        return exitCode;
    }

    public String text() {
        String message = getMessage();
        return message == null ? "" : message;
    }

    public String hint() {
        return hint;
    }
}
