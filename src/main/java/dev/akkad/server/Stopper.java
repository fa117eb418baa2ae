package dev.akkad.server;

import dev.akkad.base.DaemonThreads;
import dev.akkad.server.flags.ExitCode;
import dev.akkad.server.log.ExitLog;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.LoggerFactory;

/**
 * Stops the process within two seconds.
 *
 * <p>On SIGTERM or SIGINT the members are asked to stop, and the process halts when they have, or after
 * {@value #GRACE_MILLIS} ms at the latest. An uncaught exception halts it at once.
 */
public final class Stopper {
    /** Two seconds, minus time for signal delivery and the halt. */
    static final long GRACE_MILLIS = 1_800;

    static final long HALT_MILLIS = 2_000;

    private final List<RunningMember> members = new CopyOnWriteArrayList<>();
    private final List<Runnable> beforehand = new CopyOnWriteArrayList<>();
    private final List<Runnable> afterwards = new CopyOnWriteArrayList<>();
    private final AtomicBoolean stopping = new AtomicBoolean();
    private final CompletableFuture<Integer> done = new CompletableFuture<>();

    /** Installs the shutdown hook and the handler for uncaught exceptions. */
    public static Stopper install() {
        Stopper stopper = new Stopper();
        Runtime.getRuntime().addShutdownHook(new Thread(stopper::onSignal, "akkad-stop"));
        Thread.setDefaultUncaughtExceptionHandler(Stopper::onUncaught);
        return stopper;
    }

    private static void onUncaught(Thread thread, Throwable failure) {
        try {
            scheduleHalt(ExitCode.INTERNAL);
            ExitLog.fatal()
                    .addKeyValue("thread", thread.getName())
                    .setCause(failure)
                    .log("unexpected failure, exiting");
        } catch (RuntimeException | Error e) {
            System.err.print("akkad: unexpected failure, exiting: ");
            System.err.println(failure.getClass().getName());
        } finally {
            end(ExitCode.INTERNAL);
        }
    }

    /** Logging can block forever, as on a pipe that nobody reads. */
    private static void scheduleHalt(int exitCode) {
        CompletableFuture.delayedExecutor(HALT_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(() -> end(exitCode));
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
            ExitLog.fatal().setCause(e.getCause()).log("the member failed");
            code = ExitCode.INTERNAL;
        }
        if (code == ExitCode.INTERNAL) {
            return code; // a graceful stop takes time, during which possibly wrong state would be served
        }
        int others = stopAll();
        return code == ExitCode.STOPPED ? others : code;
    }

    /** Halts without hooks or finalizers; everything acknowledged is already on disk. */
    public static void end(int exitCode) {
        Runtime.getRuntime().halt(exitCode);
    }

    /** Stops every member and returns the exit code; never longer than {@value #GRACE_MILLIS} ms. */
    int stopAll() {
        // Called twice after a signal, by the hook and by awaitEnd. The second call waits for the first.
        if (stopping.compareAndSet(false, true)) {
            DaemonThreads.start("akkad-stopping", this::stopMembers);
        }
        try {
            return done.get(GRACE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            ExitLog.logger().warn("members did not stop in time, exiting anyway");
            return ExitCode.STOPPED;
        } catch (ExecutionException e) {
            ExitLog.fatal().setCause(e.getCause()).log("cannot stop");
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
        scheduleHalt(ExitCode.STOPPED);
        ExitLog.logger().info("received signal; shutting down");
        int code = stopAll();
        LoggerFactory.getLogger(Stopper.class).info("stopped");
        end(code);
    }
}
