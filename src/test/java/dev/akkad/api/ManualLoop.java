package dev.akkad.api;

import dev.akkad.api.call.EventLoop;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** An event loop whose turns and time the test controls. */
public final class ManualLoop implements EventLoop {
    private record Timer(long dueNanos, Runnable task) {}

    public boolean isCrowded;
    private final Map<Long, Timer> timers = new HashMap<>();
    private long timerIds;
    private long nanos;

    public void pass(long moreNanos) {
        nanos += moreNanos;
    }

    /** Runs the tasks that are due, but not those that they add. */
    public void turn() {
        List<Long> due = new ArrayList<>(timers.keySet());
        due.removeIf(id -> timers.get(id).dueNanos() > nanos);
        due.sort(null);
        for (long id : due) {
            Timer timer = timers.remove(id);
            if (timer != null) {
                timer.task().run();
            }
        }
    }

    public boolean isIdle() {
        return timers.isEmpty();
    }

    @Override
    public void execute(Runnable task) {
        after(0, task);
    }

    @Override
    public void afterReading(Runnable task) {
        after(0, task);
    }

    @Override
    public void offload(Runnable task) {
        after(0, task);
    }

    @Override
    public long after(long millis, Runnable task) {
        timers.put(++timerIds, new Timer(nanos + TimeUnit.MILLISECONDS.toNanos(millis), task));
        return timerIds;
    }

    @Override
    public boolean cancel(long timer) {
        return timers.remove(timer) != null;
    }

    @Override
    public boolean isCrowded() {
        return isCrowded;
    }

    @Override
    public long nanos() {
        return nanos;
    }
}
