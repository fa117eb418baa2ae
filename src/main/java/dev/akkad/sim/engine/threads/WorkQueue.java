package dev.akkad.sim.engine.threads;

import java.util.AbstractQueue;
import java.util.Collection;
import java.util.Iterator;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A pool's queue as its workers see it: their keep-alive time passes on the process's clock. */
final class WorkQueue extends AbstractQueue<Runnable> implements BlockingQueue<Runnable> {
    private final BlockingQueue<Runnable> tasks;

    WorkQueue(BlockingQueue<Runnable> tasks) {
        this.tasks = tasks;
    }

    @Override
    public Runnable take() throws InterruptedException {
        Strand worker = Strand.current();
        worker.idle(true);
        try {
            return tasks.take();
        } finally {
            worker.idle(false);
        }
    }

    @Override
    public @Nullable Runnable poll(long time, TimeUnit unit) throws InterruptedException {
        long nanos = Math.max(unit.toNanos(time), tasks instanceof DueQueue due ? due.unattendedNanos() : 0);
        return nanos == 0 ? tasks.poll() : Waits.poll(this, nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public @Nullable Runnable poll() {
        return tasks.poll();
    }

    @Override
    public @Nullable Runnable peek() {
        return tasks.peek();
    }

    @Override
    public boolean offer(Runnable task) {
        return tasks.offer(task);
    }

    @Override
    public boolean offer(Runnable task, long time, TimeUnit unit) throws InterruptedException {
        return Waits.offer(tasks, task, time, unit);
    }

    @Override
    public void put(Runnable task) throws InterruptedException {
        tasks.put(task);
    }

    @Override
    public boolean remove(Object task) {
        return tasks.remove(task);
    }

    @Override
    public int drainTo(Collection<? super Runnable> target) {
        return tasks.drainTo(target);
    }

    @Override
    public int drainTo(Collection<? super Runnable> target, int most) {
        return tasks.drainTo(target, most);
    }

    @Override
    public int remainingCapacity() {
        return tasks.remainingCapacity();
    }

    @Override
    public int size() {
        return tasks.size();
    }

    @Override
    public Iterator<Runnable> iterator() {
        return tasks.iterator();
    }
}
