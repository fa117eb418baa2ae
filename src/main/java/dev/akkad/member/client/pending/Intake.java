package dev.akkad.member.client.pending;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * A queue from many client threads to one actor, which is woken once for many items.
 *
 * <p>Items survive a restart of the actor. Their number is bounded by {@link PendingRequests}, where each is registered
 * first.
 */
public final class Intake<T> {
    private final Queue<T> items = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean signalled = new AtomicBoolean();

    /** @param wake notifies the actor; called only if no wake-up is outstanding */
    public void offer(T item, Runnable wake) {
        items.add(item);
        if (signalled.compareAndSet(false, true)) {
            wake.run();
        }
    }

    /** Requeues an item without waking the actor; its next tick finds it. */
    public void putBack(T item) {
        items.add(item);
    }

    /** Makes the next offer wake the actor again. Call before {@link #take}. */
    public void rearm() {
        signalled.set(false);
    }

    /** Drops the items that are no longer wanted. Thread-safe. */
    public void keepOnly(Predicate<T> wanted) {
        items.removeIf(wanted.negate());
    }

    /** Takes linear time. */
    public int size() {
        return items.size();
    }

    public boolean isEmpty() {
        return items.isEmpty();
    }

    /** Takes items in order until {@code sizeMax} is reached (at least one), leaving out those no longer wanted. */
    public List<T> take(int sizeMax, ToIntFunction<T> size, Predicate<T> wanted) {
        List<T> taken = new ArrayList<>();
        int total = 0;
        for (T item; total < sizeMax && (item = items.poll()) != null; ) {
            if (wanted.test(item)) {
                taken.add(item);
                total += size.applyAsInt(item);
            }
        }
        return taken;
    }
}
