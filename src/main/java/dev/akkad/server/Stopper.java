package dev.akkad.server;

import dev.akkad.server.config.ExitCode;
import dev.akkad.server.log.LogMarkers;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops the process within two seconds.
 *
 * <p>On SIGTERM or SIGINT the members are asked to stop, and the process halts when they have, or after
 * {@value #GRACE_MILLIS} ms at the latest. An uncaught exception halts it at once.
 */
final class Stopper {
    /** Two seconds, minus time for signal delivery and the halt. */
    private static final long GRACE_MILLIS = 1_800;

    private static final Logger LOG = LoggerFactory.getLogger(Stopper.class);

    private final List<RunningMember> members = new CopyOnWriteArrayList<>();
    private final List<Runnable> beforehand = new CopyOnWriteArrayList<>();
    private final List<Runnable> afterwards = new CopyOnWriteArrayList<>();
    private final AtomicBoolean stopping = new AtomicBoolean();
    private final CompletableFuture<Integer> done = new CompletableFuture<>();

    /** Installs the shutdown hook and the handler for uncaught exceptions. */
    static Stopper install() {
        Stopper stopper = new Stopper();
        Runtime.getRuntime().addShutdownHook(new Thread(stopper::onSignal, "akkad-stop"));
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
            LOG.atError()
                    .addMarker(LogMarkers.FATAL)
                    .addKeyValue("thread", thread.getName())
                    .setCause(failure)
                    .log("unexpected failure, exiting");
            end(ExitCode.INTERNAL);
        });
        return stopper;
    }

    void add(RunningMember member) {
        members.add(member);
    }

    /** Runs {@code action} before the members are asked to stop. */
    void beforehand(Runnable action) {
        beforehand.add(action);
    }

    /** Runs {@code action} when the members have ended. */
    void afterwards(Runnable action) {
        afterwards.add(action);
    }

    /**
     * Waits until a member has ended by itself, stops the others, and returns its exit code. After a broken invariant
     * it returns at once, without stopping the others.
     */
    int awaitEnd() throws InterruptedException {
        CompletableFuture<?>[] ends =
                members.stream().map(m -> m.termination().toCompletableFuture()).toArray(CompletableFuture<?>[]::new);
        int code;
        try {
            code = (Integer) CompletableFuture.anyOf(ends).get();
        } catch (ExecutionException e) {
            LOG.atError().addMarker(LogMarkers.FATAL).setCause(e.getCause()).log("the member failed");
            code = ExitCode.INTERNAL;
        }
        if (code == ExitCode.INTERNAL) {
            return code; // a graceful stop takes time, during which possibly wrong state would be served
        }
        int others = stopAll();
        return code == ExitCode.STOPPED ? others : code;
    }

    /** Halts without hooks or finalizers; everything acknowledged is already on disk. */
    static void end(int exitCode) {
        Runtime.getRuntime().halt(exitCode);
    }

    /** Stops every member and returns the exit code; never longer than {@value #GRACE_MILLIS} ms. */
    int stopAll() {
        // Called twice after a signal, by the hook and by awaitEnd. The second call waits for the first.
        if (stopping.compareAndSet(false, true)) {
            Thread worker = new Thread(this::stopMembers, "akkad-stopping");
            worker.setDaemon(true);
            worker.start();
        }
        try {
            return done.get(GRACE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            LOG.warn("members did not stop in time, exiting anyway");
            return ExitCode.STOPPED;
        } catch (ExecutionException e) {
            LOG.error("cannot stop", e.getCause());
            return ExitCode.INTERNAL;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.STOPPED;
        }
    }

    private void stopMembers() {
        try {
            beforehand.forEach(Runnable::run);
            members.forEach(RunningMember::stop);
            int code = ExitCode.STOPPED;
            for (RunningMember member : members) {
                code = Math.max(code, member.termination().toCompletableFuture().join());
            }
            afterwards.forEach(Runnable::run);
            done.complete(code);
        } catch (RuntimeException | Error e) {
            done.completeExceptionally(e);
        }
    }

    private void onSignal() {
        LOG.info("received signal; shutting down");
        int code = stopAll();
        LOG.info("stopped");
        end(code);
    }
}
