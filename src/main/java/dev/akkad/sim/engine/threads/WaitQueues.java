package dev.akkad.sim.engine.threads;

import static dev.akkad.sim.engine.threads.JdkInternals.call;
import static dev.akkad.sim.engine.threads.JdkInternals.get;
import static dev.akkad.sim.engine.threads.JdkInternals.getOrNull;
import static dev.akkad.sim.engine.threads.JdkInternals.set;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Exchanger;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.locks.AbstractQueuedLongSynchronizer;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.StampedLock;
import org.jspecify.annotations.Nullable;

/**
 * Cancels the wait of a dead thread, which would otherwise use up the wake-up or the element of a live one. An
 * interrupt cannot do that: the thread would have to run, and some waits ignore it. Futures and phasers wake all their
 * waiters, so a dead one does no harm there.
 */
final class WaitQueues {
    private WaitQueues() {}

    /** @param lastCondition the last that the thread has awaited; the JDK forgets it before the lock is taken again */
    static void remove(Thread dead, @Nullable Condition lastCondition) {
        Object blocker = LockSupport.getBlocker(dead);
        if (blocker instanceof Condition condition) {
            leaveCondition(dead, condition);
        } else if (blocker instanceof AbstractQueuedSynchronizer || blocker instanceof AbstractQueuedLongSynchronizer) {
            leaveSynchronizer(dead, blocker, lastCondition);
        } else if (blocker instanceof StampedLock lock) {
            leaveStampedLock(dead, lock);
        } else if (blocker instanceof LinkedTransferQueue<?> queue) { // a SynchronousQueue contains one
            leaveTransferQueue(dead, queue);
        } else if (blocker instanceof Exchanger<?> exchanger) {
            leaveExchanger(dead, exchanger);
        }
    }

    /** A thread that dies in a future's callback never wakes the waiters that come after that callback. */
    static void wakeIfDone(Thread waiter, CompletableFuture<?> future) {
        if (getOrNull(future, "result") != null) {
            for (Object node = getOrNull(future, "stack"); node != null; node = getOrNull(node, "next")) {
                if (node.equals(LockSupport.getBlocker(waiter))) {
                    call(node, "tryFire", 0);
                }
            }
        }
    }

    private static void leaveCondition(Thread dead, Condition condition) {
        nodeOf(dead, condition, "firstWaiter", "nextWaiter").ifPresent(node -> {
            set(node, "status", 0);
            call(condition, "unlinkCancelledWaiters", node);
        });
        leaveSynchronizer(dead, get(condition, "this$0"), condition);
    }

    private static void leaveSynchronizer(Thread dead, Object synchronizer, @Nullable Condition condition) {
        nodeOf(dead, synchronizer, "tail", "prev").ifPresent(node -> {
            if (condition != null && node.getClass().getSimpleName().equals("ConditionNode")) {
                // The next waiter gets the signal that this one can no longer use.
                call(condition, "doSignal", getOrNull(condition, "firstWaiter"), false);
            }
            call(synchronizer, "cancelAcquire", node, false, false);
        });
    }

    /** A reader that waits together with an earlier one is not in this queue, and holds up nobody. */
    private static void leaveStampedLock(Thread dead, StampedLock lock) {
        nodeOf(dead, lock, "tail", "prev").ifPresent(node -> call(lock, "cancelAcquire", node));
    }

    /** The queue skips a node that looks matched. */
    private static void leaveTransferQueue(Thread dead, LinkedTransferQueue<?> queue) {
        nodeOf(dead, queue, "head", "next")
                .ifPresent(node -> set(node, "item", (boolean) get(node, "isData") ? null : node));
    }

    private static void leaveExchanger(Thread dead, Exchanger<?> exchanger) {
        Object slot = ((Object[]) get(exchanger, "arena"))[0];
        Object node = getOrNull(slot, "entry");
        if (node != null && dead.equals(getOrNull(node, "parked"))) {
            set(slot, "entry", null);
        }
    }

    private static Optional<Object> nodeOf(Thread thread, Object queue, String first, String link) {
        Object node = getOrNull(queue, first);
        while (node != null && !thread.equals(getOrNull(node, "waiter"))) {
            node = getOrNull(node, link);
        }
        return Optional.ofNullable(node);
    }
}
