package dev.akkad.embed.sim;

import dev.akkad.embed.internal.Wire;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/** jetcd starts most calls on its executor. This one carries the caller's source line there. */
final class SimulatedExecutor extends AbstractExecutorService {
    private final Wire wire;
    private final ExecutorService threads;

    SimulatedExecutor(Wire wire, ExecutorService threads) {
        this.wire = wire;
        this.threads = threads;
    }

    @Override
    public void execute(Runnable task) {
        threads.execute(wire.withSourceLine(task));
    }

    @Override
    public void shutdown() {
        threads.shutdown();
    }

    @Override
    public List<Runnable> shutdownNow() {
        return threads.shutdownNow();
    }

    @Override
    public boolean isShutdown() {
        return threads.isShutdown();
    }

    @Override
    public boolean isTerminated() {
        return threads.isTerminated();
    }

    @Override
    public boolean awaitTermination(long time, TimeUnit unit) throws InterruptedException {
        return threads.awaitTermination(time, unit);
    }
}
