package dev.akkad.sim.engine.threads;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.concurrent.locks.StampedLock;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/**
 * Releases the locks of a process that ends, as {@link Monitors} does its monitors. The nested classes take the place
 * of the JDK's only to become known here.
 */
public final class Locks {
    /** A {@link ReentrantLock}. */
    public static class Reentrant extends ReentrantLock {
        @SuppressWarnings("this-escape")
        public Reentrant() {
            this(false);
        }

        @SuppressWarnings("this-escape")
        public Reentrant(boolean isFair) {
            super(isFair);
            register(locks -> locks.owned.add(this));
        }
    }

    /** A {@link ReentrantReadWriteLock}. */
    public static class ReadWrite extends ReentrantReadWriteLock {
        @SuppressWarnings("this-escape")
        public ReadWrite() {
            this(false);
        }

        @SuppressWarnings("this-escape")
        public ReadWrite(boolean isFair) {
            super(isFair);
            register(locks -> {
                locks.owned.add(this);
                locks.counted.add(new Holds(super::getReadLockCount, this::releaseRead));
            });
        }

        private void releaseRead() {
            Object sync = JdkInternals.get(this, "sync");
            JdkInternals.set(
                    sync,
                    "state",
                    (long) JdkInternals.get(sync, "state") - (long) JdkInternals.get(sync, "SHARED_UNIT"));
            JdkInternals.call(sync, "signalNext", JdkInternals.getOrNull(sync, "head"));
        }
    }

    /** A {@link StampedLock}. */
    public static class Stamped extends StampedLock {
        public Stamped() {
            register(locks -> {
                locks.counted.add(new Holds(super::getReadLockCount, super::tryUnlockRead));
                locks.counted.add(new Holds(() -> super.isWriteLocked() ? 1 : 0, super::tryUnlockWrite));
            });
        }
    }

    /** Holds whose owner the JDK does not tell. Each belongs to the process in whose turn the count rose. */
    private static final class Holds {
        private final IntSupplier count;
        private final Runnable releaseOne;
        private final List<Life> holders = new ArrayList<>();

        private Holds(IntSupplier count, Runnable releaseOne) {
            this.count = count;
            this.releaseOne = releaseOne;
        }

        private void afterTurn(Life life) {
            int held = count.getAsInt();
            while (holders.size() < held) {
                holders.add(life);
            }
            while (holders.size() > held) {
                holders.remove(Math.max(0, holders.indexOf(life))); // a stamp may come from another process
            }
        }

        private void abandon(Life dead) {
            while (holders.remove(dead)) {
                releaseOne.run();
            }
        }
    }

    private final List<Object> owned = new ArrayList<>();
    private final List<Holds> counted = new ArrayList<>();

    Locks() {}

    private static void register(Consumer<Locks> add) {
        Life life = Life.currentOrNull();
        if (life != null) {
            add.accept(life.scheduler().locks());
        }
    }

    void afterTurn(Life life) {
        for (Holds holds : counted) {
            holds.afterTurn(life);
        }
    }

    void abandon(Life dead) {
        counted.forEach(holds -> holds.abandon(dead));
        owned.forEach(lock -> abandon(lock, dead));
    }

    /** @param lock a ReentrantLock, or a ReentrantReadWriteLock for its write lock */
    static void abandon(Object lock, Life dead) {
        Object sync = JdkInternals.get(lock, "sync");
        if (JdkInternals.getOrNull(sync, "exclusiveOwnerThread") instanceof Thread owner && dead.hasStarted(owner)) {
            JdkInternals.set(sync, "exclusiveOwnerThread", Thread.currentThread());
            JdkInternals.call(sync, "release", JdkInternals.get(sync, "state"));
        }
    }
}
