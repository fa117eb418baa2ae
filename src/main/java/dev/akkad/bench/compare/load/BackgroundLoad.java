package dev.akkad.bench.compare.load;

import dev.akkad.bench.BenchException;
import dev.akkad.bench.Probe;
import dev.akkad.bench.Report;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** A run of the Go load on a thread of its own, while the main thread measures something beside it. */
public final class BackgroundLoad implements AutoCloseable {
    private final FutureTask<Report> task;
    private final Thread thread;

    public BackgroundLoad(GoClients.Run run, double seconds) {
        task = new FutureTask<>(() -> run.run(seconds, Probe.NONE).report());
        thread = new Thread(task, "load");
        thread.start();
    }

    /** Waits for at most so long. */
    public boolean endsWithin(long millis) throws InterruptedException {
        thread.join(millis);
        return task.isDone();
    }

    /** Waits for the end. {@link GoLoad} kills a load that is late. */
    public Report report() throws BenchException, InterruptedException {
        try {
            return task.get();
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new BenchException(String.valueOf(cause.getMessage()), cause);
        }
    }

    /** After a failure of the main thread, the load must not run on into the next measurement. */
    @Override
    public void close() {
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
