package dev.akkad.api.port;

import dev.akkad.base.DaemonThreads;
import dev.akkad.member.peer.port.Sockets;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.ResourceLeakDetector;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The threads of a port: one that accepts, the event loops of its connections, and pools for longer work. */
public final class PortThreads {
    private static final int WORKERS_MIN = 4;
    private static final int WORKER_IDLE_SECONDS = 60;

    static {
        // By default, Netty records a stack trace for one in 128 buffers.
        if (System.getProperty("io.netty.leakDetection.level") == null) {
            ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.DISABLED);
        }
    }

    final EventLoopGroup acceptor;
    final EventLoopGroup group;
    private final ExecutorService workers;
    private final ExecutorService cryptography;
    private final List<PortLoop> loops;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    /** @param name begins the name of each thread */
    public PortThreads(String name, int eventLoops) {
        this(name, eventLoops, ConnectionLimiter.Limits.forOneOf(eventLoops));
    }

    public PortThreads(String name, int eventLoops, ConnectionLimiter.Limits limits) {
        this.acceptor = group(name + "-acceptor", 1);
        this.group = group(name + "-loop", eventLoops);
        this.workers = pool(name + "-worker", Math.max(WORKERS_MIN, eventLoops));
        // More threads would only compete with the event loops.
        this.cryptography = pool(name + "-tls", Math.max(2, eventLoops));
        List<PortLoop> all = new ArrayList<>();
        group.forEach(loop -> all.add(new PortLoop((EventLoop) loop, limits, workers, cryptography)));
        this.loops = List.copyOf(all);
    }

    private static EventLoopGroup group(String name, int threads) {
        return new MultiThreadIoEventLoopGroup(threads, new DefaultThreadFactory(name, true), Sockets.handlers());
    }

    /** What queues here is bounded by those who submit it. After the close, nobody waits for a result. */
    private static ExecutorService pool(String name, int threads) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads,
                threads,
                WORKER_IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                DaemonThreads.factory(name),
                new ThreadPoolExecutor.DiscardPolicy());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    public List<PortLoop> loops() {
        return loops;
    }

    /** For timers and long work that belong to no connection. */
    public PortLoop firstLoop() {
        return loops.get(0);
    }

    PortLoop loopOf(Channel connection) {
        for (PortLoop loop : loops) {
            if (loop.serves(connection)) {
                return loop;
            }
        }
        throw new IllegalArgumentException(connection + " is not a connection of this port");
    }

    /** Closes all listeners and connections, without a word to their clients. */
    public CompletableFuture<Void> close() {
        // The acceptor is first, so that it passes no connection to a loop that has stopped.
        acceptor.shutdownGracefully(0, 1, TimeUnit.SECONDS)
                .addListener(stopped -> group.shutdownGracefully(0, 1, TimeUnit.SECONDS)
                        .addListener(alsoStopped -> {
                            workers.shutdownNow();
                            cryptography.shutdownNow();
                            closed.complete(null);
                        }));
        return closed;
    }

    /** Completes when {@link #close} has. */
    public CompletableFuture<Void> closed() {
        return closed;
    }
}
