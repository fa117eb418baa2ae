package dev.akkad.store.level;

import java.io.IOException;
import java.util.IdentityHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.iq80.leveldb.DB;
import org.jspecify.annotations.Nullable;

/**
 * Suspends the native driver's background compactions while disk space is exhausted.
 *
 * <p>Writing a table to a full disk kills the JVM, and reads trigger compactions too: a few hundred lookups that reach
 * a second table are enough. The driver has one background thread per process, which {@link #update} suspends while
 * every open database is out of space. Two cases stay unprotected: members in one JVM of which only some have a full
 * disk, and a disk that another program fills while a table is being written.
 *
 * <p>Operations that may wait for that thread (writes, open, close, manual compactions) run through
 * {@link #whileResumed}. That resumes the thread; the next update suspends it again.
 */
final class NativeWork {
    /** Reads or writes something. */
    @FunctionalInterface
    interface Io<T> {
        T run() throws IOException;
    }

    static final NativeWork PROCESS = new NativeWork();

    /** The open databases, each with its test for exhausted space. */
    private final IdentityHashMap<DB, BooleanSupplier> open = new IdentityHashMap<>();

    /** Number of running operations that may need the background thread. */
    private final AtomicInteger running = new AtomicInteger();
    /** The database through which the thread is, or is about to be, suspended; written under the lock. */
    private volatile @Nullable DB suspendedThrough;

    private NativeWork() {}

    synchronized void opened(DB db, BooleanSupplier low) {
        open.put(db, low);
        update();
    }

    /** Call inside {@link #whileResumed}, before closing the database: closing waits for the background thread. */
    synchronized void closing(DB db) {
        open.remove(db);
        if (suspendedThrough == db) {
            resume();
        }
    }

    /** Runs an operation that may need the background thread. */
    <T> T whileResumed(Io<T> work) throws IOException {
        running.incrementAndGet();
        try {
            if (suspendedThrough != null) {
                update();
            }
            return work.run();
        } finally {
            running.decrementAndGet();
        }
    }

    /** Suspends or resumes the thread as the current state requires. May wait for a table being written. */
    synchronized void update() {
        boolean isLow = !open.isEmpty() && open.values().stream().allMatch(BooleanSupplier::getAsBoolean);
        boolean shouldSuspend = isLow && running.get() == 0;
        if (shouldSuspend && suspendedThrough == null) {
            suspend(open.keySet().iterator().next());
        } else if (!shouldSuspend && suspendedThrough != null) {
            resume();
        }
    }

    /** For tests: forgets the databases that simulated crashes left open. */
    synchronized void forgetAll() {
        open.clear();
        update();
    }

    boolean isSuspended() {
        return suspendedThrough != null;
    }

    /** Suspension is a task in the background thread's queue; this returns once that task has started. */
    private void suspend(DB db) {
        // Set before reading the counter: a later operation sees this field, and an earlier one shows in the counter.
        suspendedThrough = db;
        try {
            if (running.get() == 0) {
                db.suspendCompactions();
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        suspendedThrough = null;
    }

    private void resume() {
        DB db = suspendedThrough;
        suspendedThrough = null;
        if (db != null) {
            db.resumeCompactions();
        }
    }
}
