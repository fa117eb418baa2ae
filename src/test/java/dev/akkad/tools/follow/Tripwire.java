package dev.akkad.tools.follow;

import dev.akkad.it.cluster.TestCluster;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Relays a command's connections to clusters, and passes no more responses once a condition holds. It is tested before
 * each response, so the command never learns of the change that made it true.
 */
public final class Tripwire implements AutoCloseable {
    private static final int CHUNK_BYTES = 1 << 18;

    private final BooleanSupplier condition;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Queue<Closeable> sockets = new ConcurrentLinkedQueue<>();
    private volatile boolean hasTripped;

    public Tripwire(BooleanSupplier condition) {
        this.condition = condition;
    }

    /** Returns an endpoint for each member, separated by commas. */
    public String before(TestCluster cluster) {
        return cluster.members().stream()
                .map(member -> "127.0.0.1:" + listen(member.clientPort()))
                .collect(Collectors.joining(","));
    }

    private int listen(int upstream) {
        try {
            ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
            sockets.add(listener);
            untilClosed(() -> {
                while (true) {
                    relay(listener.accept(), new Socket(InetAddress.getLoopbackAddress(), upstream));
                }
            });
            return listener.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void relay(Socket near, Socket far) throws IOException {
        for (Socket socket : List.of(near, far)) {
            sockets.add(socket);
            socket.setTcpNoDelay(true);
        }
        untilClosed(() -> carry(near, far, () -> true));
        untilClosed(() -> carry(far, near, this::passes));
    }

    private static void carry(Socket from, Socket to, BooleanSupplier passes) throws IOException {
        byte[] chunk = new byte[CHUNK_BYTES];
        try (from;
                to) {
            for (int bytes = from.getInputStream().read(chunk);
                    bytes >= 0;
                    bytes = from.getInputStream().read(chunk)) {
                if (passes.getAsBoolean()) {
                    to.getOutputStream().write(chunk, 0, bytes);
                }
            }
        }
    }

    private synchronized boolean passes() {
        hasTripped = hasTripped || condition.getAsBoolean();
        return !hasTripped;
    }

    boolean hasTripped() {
        return hasTripped;
    }

    private interface Work {
        void run() throws IOException;
    }

    private void untilClosed(Work work) {
        threads.execute(() -> {
            try {
                work.run();
            } catch (IOException e) {
                // One of the ends is gone.
            }
        });
    }

    @Override
    public synchronized void close() {
        hasTripped = true;
        sockets.forEach(socket -> untilClosed(socket::close));
        threads.shutdown();
    }
}
