package dev.akkad.api.console.playground;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.base.DaemonThreads;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * A member's process, across its restarts. It must exit when its standard input ends, so that it outlives no parent,
 * however that dies. Thread-safe.
 */
public final class ChildProcess {
    /** A member that is ahead of its journal takes up to ten seconds to stop. */
    public static final Duration STOP_MAX = Duration.ofMillis(10_500);

    /** Both are called on a thread of the child's own. */
    public interface Listener {
        /** A line of its standard output. */
        void printed(String line);

        /** @param wasStopped whether the parent had asked it to exit */
        void exited(int code, boolean wasStopped);
    }

    private final ProcessBuilder command;
    private final Listener listener;
    private @Nullable Process process;
    private volatile @Nullable Process lastStopped;
    private boolean isClosed;

    public ChildProcess(ProcessBuilder command, Listener listener) {
        this.command = command;
        this.listener = listener;
    }

    /** Does nothing while it runs, or after {@link #close}. */
    public synchronized void start() throws IOException {
        if (!isClosed && (process == null || !process.isAlive())) {
            Process started = command.start();
            process = started;
            DaemonThreads.start("akkad-child", () -> follow(started));
        }
    }

    private void follow(Process child) {
        try (BufferedReader output = child.inputReader(UTF_8)) {
            output.lines().forEach(listener::printed);
        } catch (IOException | UncheckedIOException e) {
            LoggerFactory.getLogger(ChildProcess.class).warn("cannot read the output of a member: {}", e.toString());
        }
        listener.exited(child.onExit().join().exitValue(), child.equals(lastStopped));
    }

    /** The last process that was started, which may have exited. */
    synchronized Optional<Process> current() {
        return Optional.ofNullable(process);
    }

    /** Returns when it has exited. */
    void stop() {
        terminate().join();
    }

    /** Stops it for good. The result is its exit code, or 0 if it was not running. */
    public synchronized CompletableFuture<Integer> close() {
        isClosed = true;
        return terminate();
    }

    /** Sends SIGTERM, and SIGKILL after {@link #STOP_MAX}. */
    private synchronized CompletableFuture<Integer> terminate() {
        if (process == null || !process.isAlive()) {
            return CompletableFuture.completedFuture(0);
        }
        lastStopped = process;
        ProcessHandle handle = process.toHandle(); // Process.destroy would close the output that we still read
        handle.destroy();
        CompletableFuture.delayedExecutor(STOP_MAX.toMillis(), TimeUnit.MILLISECONDS)
                .execute(handle::destroyForcibly);
        return process.onExit().thenApply(Process::exitValue);
    }
}
