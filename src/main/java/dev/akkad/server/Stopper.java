package dev.akkad.server;

import dev.akkad.base.DaemonThreads;
import dev.akkad.member.LastWrites;
import dev.akkad.server.flags.ExitCode;
import dev.akkad.server.log.ExitLog;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Stops the process within two seconds, or within ten if a member waits for calls, a successor or its journal.
 *
 * <p>On SIGTERM or SIGINT the members are asked to stop, and the process halts when they have, or after
 * {@value #GRACE_MILLIS} ms at the latest. {@link LastWrites} that need time add {@link #JOURNAL_MILLIS} to that. An
 * uncaught exception halts it at once.
 */
public final class Stopper {
    /** Two seconds, minus time for signal delivery and the halt. */
    static final long GRACE_MILLIS = 1_800;

    static final long HALT_MILLIS = 2_000;

    /** With this, the grace ends a second after a member has given up on its journal. */
    static final long JOURNAL_MILLIS = LastWrites.JOURNAL_WAIT_MAX.toMillis() + 1_000 - GRACE_MILLIS;

    private final List<RunningMember> members = new CopyOnWriteArrayList<>();
    private final List<Runnable> beforehand = new CopyOnWriteArrayList<>();
    private final List<Runnable> afterwards = new CopyOnWriteArrayList<>();
    private final AtomicBoolean stopping = new AtomicBoolean();
    private final CompletableFuture<Integer> done = new CompletableFuture<>();

    private volatile IntSupplier stopChildren = () -> ExitCode.STOPPED;
    private volatile long childrenMillis;

    /** Installs the shutdown hook and the handler for uncaught exceptions. */
    public static Stopper install() {
        Stopper stopper = new Stopper();
        Runtime.getRuntime().addShutdownHook(new Thread(stopper::onSignal, "akkad-stop"));
        Thread.setDefaultUncaughtExceptionHandler(Stopper::onUncaught);
        return stopper;
    }

    private static void onUncaught(Thread thread, Throwable failure) {
        try {
            after(HALT_MILLIS, () -> end(ExitCode.INTERNAL));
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

    /** Halts are scheduled before anything is logged, which can block forever, as on a pipe that nobody reads. */
    private static void after(long millis, Runnable halt) {
        CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(halt);
    }

    void add(RunningMember member) {
        members.add(member);
    }

    /** Runs {@code action} before the members are asked to stop. */
    void beforehand(Runnable action) {
        beforehand.add(action);
    }

    /**
     * For members in child processes.
     *
     * @param stop stops them within {@code limit}, and returns their exit code
     */
    void addChildren(IntSupplier stop, Duration limit) {
        stopChildren = stop;
        childrenMillis = limit.toMillis();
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

    /** Halts without hooks or finalizers; everything acknowledged is already on the disks of a majority. */
    public static void end(int exitCode) {
        Runtime.getRuntime().halt(exitCode);
    }

    /** Stops every member and returns the exit code, at the end of the grace if not before. */
    int stopAll() {
        // Called twice after a signal, by the hook and by awaitEnd. The second call waits for the first.
        if (stopping.compareAndSet(false, true)) {
            DaemonThreads.start("akkad-stopping", this::stopMembers);
        }
        try {
            return awaitStopped();
        } catch (TimeoutException e) {
            long ahead = entriesAhead();
            if (ahead > 0) {
                ExitLog.fatal().log("a member did not stop in time: " + LastWrites.leftBehind(ahead));
                return ExitCode.DISK;
            }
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

    private int awaitStopped() throws ExecutionException, InterruptedException, TimeoutException {
        try {
            return done.get(GRACE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            return done.get(extraMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private long extraMillis() {
        return lastWrites().anyMatch(LastWrites::needsTime) ? JOURNAL_MILLIS : childrenMillis;
    }

    private long entriesAhead() {
        return lastWrites().mapToLong(LastWrites::entriesAhead).reduce(0, Math::max);
    }

    private Stream<LastWrites> lastWrites() {
        return members.stream().flatMap(member -> member.lastWrites().stream());
    }

    private void stopMembers() {
        try {
            beforehand.forEach(Runnable::run);
            members.forEach(RunningMember::stop);
            int code = stopChildren.getAsInt();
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
        after(HALT_MILLIS, () -> after(extraMillis(), this::halt));
        ExitLog.logger().info("received signal; shutting down");
        int code = stopAll();
        LoggerFactory.getLogger(Stopper.class).info("stopped");
        end(code);
    }

    private void halt() {
        end(entriesAhead() > 0 ? ExitCode.DISK : ExitCode.STOPPED);
    }
}
