package dev.akkad.sim.engine.threads;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.SynchronousQueue;

/** Gives each further process of a shared pool a queue like the one that the program has made. */
final class QueueCopies {
    private QueueCopies() {}

    /**
     * A subclass of a queue of the JDK keeps its class, and a shallow copy of its own fields. Where any other class
     * keeps its elements is unknown, so only its capacity is kept.
     */
    static BlockingQueue<Runnable> emptyLike(BlockingQueue<Runnable> model) {
        if (model instanceof DueQueue) {
            return new DueQueue();
        }
        BlockingQueue<Runnable> empty = ofJdk(model);
        boolean isSubclass = empty.getClass().isInstance(model) && model.getClass() != empty.getClass();
        return isSubclass ? JdkInternals.copy(model, empty) : empty;
    }

    private static BlockingQueue<Runnable> ofJdk(BlockingQueue<Runnable> model) {
        if (model instanceof PriorityBlockingQueue<Runnable> sorted) {
            return new PriorityBlockingQueue<>(1, sorted.comparator());
        }
        if (model instanceof LinkedTransferQueue) {
            return new LinkedTransferQueue<>();
        }
        // Not by remainingCapacity(), which a subclass may override.
        if (model instanceof ArrayBlockingQueue) {
            return new ArrayBlockingQueue<>(((Object[]) JdkInternals.get(model, "items")).length);
        }
        if (model instanceof LinkedBlockingDeque) {
            return new LinkedBlockingDeque<>((int) JdkInternals.get(model, "capacity"));
        }
        if (model instanceof LinkedBlockingQueue) {
            return new LinkedBlockingQueue<>((int) JdkInternals.get(model, "capacity"));
        }
        int capacity = (int) Math.min(Integer.MAX_VALUE, (long) model.size() + model.remainingCapacity());
        return capacity == 0 ? new SynchronousQueue<>() : new LinkedBlockingQueue<>(capacity);
    }
}
