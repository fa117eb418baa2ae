package dev.akkad.server.flags;

/**
 * The process's exit codes: 0 to 2 as in etcd, the rest from {@code sysexits.h}. The systemd unit restarts after every
 * failure except 2.
 */
public final class ExitCode {
    /** Asked to stop, or removed from the cluster for good. */
    public static final int STOPPED = 0;
    /** A port, a file or the data directory does not allow a start now. */
    public static final int STARTUP = 1;
    /** The command line cannot be parsed, or the settings can never work. */
    public static final int FLAGS = 2;
    /** A broken invariant or an uncaught exception: state that may be wrong is never served. */
    public static final int INTERNAL = 70;
    /** The actor system ended unexpectedly. */
    public static final int TERMINATED = 71;
    /** The disk refused a write, did not finish one in time for a stop, or its content is damaged. */
    public static final int DISK = 74;

    /** An actor failed too often to be restarted again. */
    public static final int FAILING = 75;

    private ExitCode() {}
}
