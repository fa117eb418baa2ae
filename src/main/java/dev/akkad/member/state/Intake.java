package dev.akkad.member.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * A queue from many edge threads to one actor that costs one wake-up for many items.
 *
 * <p>What is offered survives the actor: its next incarnation finds it here. The number of items is bounded by {@link
 * PendingRequests}, which every item is registered with first.
 */
public final class Intake<T> {
    private final Queue<T> items = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean signalled = new AtomicBoolean();
    private volatile boolean isPaused;

    /** @param wake tells the actor; called only when it was not told already */
    public void offer(T item, Runnable wake) {
        items.add(item);
        if (signalled.compareAndSet(false, true)) {
            wake.run();
        }
    }

    /** Takes an item back without waking anyone: the actor's next tick finds it. */
    public void putBack(T item) {
        items.add(item);
    }

    /** The actor woke up: from now on the next offer wakes it again. Call before {@link #take}. */
    public void rearm() {
        signalled.set(false);
    }

    /** From its return until {@link #resume} the actor finds nothing here; what is offered waits. */
    public synchronized void pause() {
        isPaused = true;
    }

    /** Wakes nobody: the actor's next tick finds what has waited. */
    public void resume() {
        isPaused = false;
    }

    /** Drops the items that are no longer wanted. On any thread. */
    public void keepOnly(Predicate<T> wanted) {
        items.removeIf(wanted.negate());
    }

    /** Counts the items, one by one. */
    public int size() {
        return items.size();
    }

    public boolean isEmpty() {
        return isPaused || items.isEmpty();
    }

    /** Takes items in order until {@code sizeMax} is reached (at least one), leaving out those no longer wanted. */
    public synchronized List<T> take(int sizeMax, ToIntFunction<T> size, Predicate<T> wanted) {
        List<T> taken = new ArrayList<>();
        int total = 0;
        for (T item; !isPaused && total < sizeMax && (item = items.poll()) != null; ) {
            if (wanted.test(item)) {
                taken.add(item);
                total += size.applyAsInt(item);
            }
        }
        return taken;
    }
}
