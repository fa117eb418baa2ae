package dev.akkad.sim.engine.threads;

import static dev.akkad.sim.engine.threads.TimeLimit.within;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionService;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Exchanger;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.TransferQueue;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.StampedLock;
import org.jspecify.annotations.Nullable;

/** Sleeps, and the JDK's waits with a time limit. Such a wait becomes the same one under a {@link TimeLimit}. */
public final class Waits {
    private static final String THREAD = "java.lang.Thread";
    private static final String LOCK_SUPPORT = "java.util.concurrent.locks.LockSupport";

    /** A loop that spins must let time pass. */
    private static final long SPIN_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

    private Waits() {}

    /** As {@code wait} and {@code join} read their limit. */
    static long nanosOrForEver(long millis, int nanos) {
        return millis == 0 && nanos == 0 ? Strand.FOR_EVER : nanos(millis, nanos);
    }

    private static long nanos(long millis, int nanos) {
        if (millis < 0 || nanos < 0 || nanos > 999_999) {
            throw new IllegalArgumentException(
                    millis < 0 ? "timeout value is negative" : "nanosecond timeout value out of range");
        }
        return Math.min(TimeUnit.MILLISECONDS.toNanos(millis), Long.MAX_VALUE - nanos) + nanos;
    }

    /** @return whether it has ended */
    static boolean awaitEnd(Future<?> future, long nanos) throws InterruptedException {
        return future.isDone()
                || within(nanos, () -> {
                    try {
                        Strand.joins(future);
                        future.get();
                    } catch (ExecutionException | CancellationException e) {
                        // That is an end too; the caller asks how it went.
                    }
                });
    }

    @Replaces
    public static void sleep(TimeUnit unit, long time) throws InterruptedException {
        Strand.current().await(() -> false, unit.toNanos(time));
        if (Thread.interrupted()) {
            throw new InterruptedException("sleep interrupted");
        }
    }

    @Replaces(THREAD)
    public static void sleep(long millis) throws InterruptedException {
        sleep(millis, 0);
    }

    @Replaces(THREAD)
    public static void sleep(long millis, int nanos) throws InterruptedException {
        sleep(TimeUnit.NANOSECONDS, nanos(millis, nanos));
    }

    @Replaces(THREAD)
    public static void sleep(Duration duration) throws InterruptedException {
        sleep(TimeUnit.NANOSECONDS, TimeUnit.NANOSECONDS.convert(duration));
    }

    @Replaces(THREAD)
    public static void onSpinWait() {
        sleepUninterruptibly(SPIN_NANOS);
    }

    static void sleepUninterruptibly(long nanos) {
        boolean wasInterrupted = Thread.interrupted();
        Strand.current().await(() -> false, nanos);
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Replaces(value = THREAD, name = "yield")
    public static void giveWay() {
        onSpinWait();
    }

    @Replaces(LOCK_SUPPORT)
    public static void park() {
        parkNanos(Strand.FOR_EVER);
    }

    @Replaces(LOCK_SUPPORT)
    public static void park(Object blocker) {
        park();
    }

    @Replaces(LOCK_SUPPORT)
    public static void parkNanos(long nanos) {
        Strand.current().park(nanos);
    }

    @Replaces(LOCK_SUPPORT)
    public static void parkNanos(Object blocker, long nanos) {
        parkNanos(nanos);
    }

    @Replaces
    public static <T> T get(Future<T> future, long time, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        if (!awaitEnd(future, unit.toNanos(time))) {
            throw new TimeoutException();
        }
        return Joins.get(future);
    }

    @Replaces
    public static <T> CompletableFuture<T> orTimeout(CompletableFuture<T> future, long time, TimeUnit unit) {
        unlessDone(future, unit.toNanos(time), () -> future.completeExceptionally(new TimeoutException()));
        return future;
    }

    @Replaces
    public static <T> CompletableFuture<T> completeOnTimeout(
            CompletableFuture<T> future, T value, long time, TimeUnit unit) {
        unlessDone(future, unit.toNanos(time), () -> future.complete(value));
        return future;
    }

    private static void unlessDone(Future<?> future, long nanos, Runnable complete) {
        Life life = Life.current();
        life.after(nanos, () -> {
            if (!future.isDone()) {
                life.execute(complete);
            }
        });
    }

    @Replaces
    public static boolean await(CountDownLatch latch, long time, TimeUnit unit) throws InterruptedException {
        return within(unit.toNanos(time), latch::await);
    }

    @Replaces
    public static boolean await(Condition condition, long time, TimeUnit unit) throws InterruptedException {
        return within(unit.toNanos(time), condition::await);
    }

    @Replaces
    public static long awaitNanos(Condition condition, long nanos) throws InterruptedException {
        long begin = Clocks.nanoTime();
        within(nanos, condition::await);
        return nanos - (Clocks.nanoTime() - begin);
    }

    @Replaces
    public static boolean tryLock(Lock lock, long time, TimeUnit unit) throws InterruptedException {
        return within(unit.toNanos(time), lock::lockInterruptibly);
    }

    @Replaces
    public static boolean tryAcquire(Semaphore semaphore, long time, TimeUnit unit) throws InterruptedException {
        return tryAcquire(semaphore, 1, time, unit);
    }

    @Replaces
    public static boolean tryAcquire(Semaphore semaphore, int permits, long time, TimeUnit unit)
            throws InterruptedException {
        return within(unit.toNanos(time), () -> semaphore.acquire(permits));
    }

    @Replaces
    public static <T> @Nullable T poll(BlockingQueue<T> queue, long time, TimeUnit unit) throws InterruptedException {
        return TimeLimit.orNull(unit.toNanos(time), queue::take);
    }

    @Replaces
    public static <T> boolean offer(BlockingQueue<T> queue, T element, long time, TimeUnit unit)
            throws InterruptedException {
        return within(unit.toNanos(time), () -> queue.put(element));
    }

    @Replaces
    public static <T> @Nullable T pollFirst(BlockingDeque<T> queue, long time, TimeUnit unit)
            throws InterruptedException {
        return poll(queue, time, unit);
    }

    @Replaces
    public static <T> @Nullable T pollLast(BlockingDeque<T> queue, long time, TimeUnit unit)
            throws InterruptedException {
        return TimeLimit.orNull(unit.toNanos(time), queue::takeLast);
    }

    @Replaces
    public static <T> boolean offerFirst(BlockingDeque<T> queue, T element, long time, TimeUnit unit)
            throws InterruptedException {
        return within(unit.toNanos(time), () -> queue.putFirst(element));
    }

    @Replaces
    public static <T> boolean offerLast(BlockingDeque<T> queue, T element, long time, TimeUnit unit)
            throws InterruptedException {
        return within(unit.toNanos(time), () -> queue.putLast(element));
    }

    @Replaces
    public static <T> boolean tryTransfer(TransferQueue<T> queue, T element, long time, TimeUnit unit)
            throws InterruptedException {
        return within(unit.toNanos(time), () -> queue.transfer(element));
    }

    @Replaces
    public static <T> @Nullable Future<T> poll(CompletionService<T> service, long time, TimeUnit unit)
            throws InterruptedException {
        return TimeLimit.orNull(unit.toNanos(time), service::take);
    }

    @Replaces
    public static <T> T exchange(Exchanger<T> exchanger, T element, long time, TimeUnit unit)
            throws InterruptedException, TimeoutException {
        return TimeLimit.orThrow(unit.toNanos(time), () -> exchanger.exchange(element));
    }

    @Replaces
    public static int awaitAdvanceInterruptibly(Phaser phaser, int phase, long time, TimeUnit unit)
            throws InterruptedException, TimeoutException {
        return TimeLimit.orThrow(unit.toNanos(time), () -> phaser.awaitAdvanceInterruptibly(phase));
    }

    @Replaces
    public static long tryReadLock(StampedLock lock, long time, TimeUnit unit) throws InterruptedException {
        return Objects.requireNonNullElse(TimeLimit.orNull(unit.toNanos(time), lock::readLockInterruptibly), 0L);
    }

    @Replaces
    public static long tryWriteLock(StampedLock lock, long time, TimeUnit unit) throws InterruptedException {
        return Objects.requireNonNullElse(TimeLimit.orNull(unit.toNanos(time), lock::writeLockInterruptibly), 0L);
    }

    @Replaces
    public static boolean tryAcquireNanos(AbstractQueuedSynchronizer sync, int amount, long nanos)
            throws InterruptedException {
        return within(nanos, () -> sync.acquireInterruptibly(amount));
    }

    @Replaces
    public static boolean tryAcquireSharedNanos(AbstractQueuedSynchronizer sync, int amount, long nanos)
            throws InterruptedException {
        return within(nanos, () -> sync.acquireSharedInterruptibly(amount));
    }
}
