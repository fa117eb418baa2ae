package dev.akkad.tools.load;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Runs a lane and its clients on one thread. */
public record Worker(ScheduledExecutorService thread, Lane lane, List<LoadClient> clients) {
    /** The caller adds the clients before it begins. */
    public Worker(ScheduledExecutorService thread, long seed) {
        this(thread, new Lane(seed), new ArrayList<>());
    }

    /** Makes the requests of all these workers one even stream, in which they take turns. */
    public static void pace(List<Worker> workers, long startNanos, double perSecond) {
        for (int i = 0; i < workers.size(); i++) {
            Worker worker = workers.get(i);
            worker.lane.pace(new Pace(startNanos, perSecond, i, workers.size(), worker::wake));
        }
    }

    /** @param total requests to count, or negative to count what ends before {@code toNanos} */
    public void begin(long fromNanos, long toNanos, long total) {
        execute(() -> {
            lane.begin(clients.size(), fromNanos, toNanos, total);
            clients.forEach(client -> lane.next(client, System.nanoTime()));
        });
    }

    public Future<Lane.Tally> tally() {
        return thread.submit(lane::tally);
    }

    private void wake(long delayNanos, Pace.Task task) {
        var unused =
                thread.schedule(failingTheLane(() -> task.run(System.nanoTime())), delayNanos, TimeUnit.NANOSECONDS);
    }

    public void execute(Runnable task) {
        thread.execute(failingTheLane(task));
    }

    /** The executor would keep a failure in a future that nobody reads, and the load would never end. */
    private Runnable failingTheLane(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException | Error failure) {
                lane.idle().completeExceptionally(failure);
            }
        };
    }
}
