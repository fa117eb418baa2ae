package dev.akkad.api.port;

import dev.akkad.api.call.EventLoop;
import io.netty.channel.Channel;
import io.netty.util.collection.LongObjectHashMap;
import io.netty.util.collection.LongObjectMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One event loop of a port, with the connections on it that have not yet sent a request. */
public final class PortLoop implements EventLoop {
    private static final Logger LOG = LoggerFactory.getLogger(PortLoop.class);

    final Handshakes handshakes;

    /** Those that owe their hello or the rest of their handshake. */
    final PendingClients handshaking;

    /** Those that owe a request head. */
    final PendingClients requesting;

    private final io.netty.channel.EventLoop thread;
    private final Executor workers;
    private final LongObjectMap<Future<?>> timers = new LongObjectHashMap<>();
    private long timerIds;

    PortLoop(
            io.netty.channel.EventLoop thread,
            ConnectionLimiter.Limits limits,
            Executor workers,
            Executor cryptography) {
        this.thread = thread;
        this.workers = workers;
        this.handshakes = new Handshakes(this, limits.ofHandshakes().hardLimit(), cryptography);
        this.handshaking = new PendingClients(this, limits.ofHandshakes());
        this.requesting = new PendingClients(this, limits);
    }

    @SuppressWarnings("ReferenceEquality")
    boolean serves(Channel connection) {
        return connection.eventLoop() == thread;
    }

    @Override
    public void execute(Runnable task) {
        try {
            thread.execute(task);
        } catch (RejectedExecutionException closed) {
            // The port is closed, and with it the connection that the task was for.
        }
    }

    /** Netty runs plain tasks for up to a second before it reads again, but a scheduled one waits for that read. */
    @Override
    public void afterReading(Runnable task) {
        var unused = thread.schedule(() -> run(task), 0, TimeUnit.NANOSECONDS);
    }

    @Override
    public void offload(Runnable task) {
        workers.execute(() -> run(task));
    }

    @Override
    public long after(long millis, Runnable task) {
        long id = timerIds++;
        Runnable timer = () -> {
            var unused = timers.remove(id);
            run(task);
        };
        var unused = timers.put(id, thread.schedule(timer, millis, TimeUnit.MILLISECONDS));
        return id;
    }

    /** Like {@link #after}, from any thread. */
    public void schedule(long millis, Runnable task) {
        execute(() -> after(millis, task));
    }

    @Override
    public boolean cancel(long timer) {
        Future<?> pending = timers.remove(timer);
        return pending != null && pending.cancel(false);
    }

    /** From any thread: runs {@code task} on the loop, with this pause between runs, until the port is closed. */
    public void repeat(long millis, Runnable task) {
        execute(() -> {
            var unused = thread.scheduleWithFixedDelay(() -> run(task), millis, millis, TimeUnit.MILLISECONDS);
        });
    }

    /** A timer would keep the failure to itself. */
    private static void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | LinkageError e) {
            LOG.error("event loop task failed", e);
        }
    }

    @Override
    public boolean isCrowded() {
        return handshakes.isCrowded();
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }
}
