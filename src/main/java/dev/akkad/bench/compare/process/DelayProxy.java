package dev.akkad.bench.compare.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;

/**
 * Imitates distance on loopback: a TCP proxy that delays each direction by half a round trip. Bytes do not wait for
 * earlier ones, so the delay limits no throughput.
 *
 * <p>Each direction has two platform threads, because the timers of selectors count in whole milliseconds.
 */
public final class DelayProxy implements AutoCloseable {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final int CHUNK_BYTES = 64 * 1024;
    private static final int PINGS = 21;

    /** A chunk without bytes ends its stream. */
    private static final class Chunk {
        private final byte[] bytes;
        private final long dueNanos;

        Chunk(byte[] bytes, long dueNanos) {
            this.bytes = bytes;
            this.dueNanos = dueNanos;
        }
    }

    private interface Task {
        void run() throws IOException, InterruptedException;
    }

    private final Set<ServerSocket> listeners = ConcurrentHashMap.newKeySet();
    private final Set<Socket> callers = ConcurrentHashMap.newKeySet();
    private volatile long delayNanos;

    public DelayProxy(Duration roundTrip) {
        this.delayNanos = roundTrip.toNanos() / 2;
    }

    /** Applies to open connections too. */
    public void setRoundTrip(Duration roundTrip) {
        delayNanos = roundTrip.toNanos() / 2;
    }

    /** Opens a port that leads to the given one, and returns its number. */
    public int add(int targetPort) throws IOException {
        ServerSocket listener = new ServerSocket(0, 0, LOOPBACK);
        listeners.add(listener);
        start(() -> {
            while (!listener.isClosed()) {
                Socket caller = listener.accept();
                start(() -> relay(caller, targetPort));
            }
        });
        return listener.getLocalPort();
    }

    /** The median time of a byte through the proxy and back, which includes what the proxy itself costs. */
    public Duration measureRoundTrip() throws IOException {
        try (ServerSocket target = new ServerSocket(0, 0, LOOPBACK);
                Socket near = new Socket(LOOPBACK, add(target.getLocalPort()));
                Socket far = target.accept()) {
            long[] nanos = new long[PINGS];
            for (int i = 0; i < PINGS; i++) {
                long begin = System.nanoTime();
                near.getOutputStream().write(i);
                far.getOutputStream().write(far.getInputStream().read());
                if (near.getInputStream().read() != i) {
                    throw new IOException("the proxy has lost a ping");
                }
                nanos[i] = System.nanoTime() - begin;
            }
            Arrays.sort(nanos);
            return Duration.ofNanos(nanos[PINGS / 2]);
        }
    }

    private void relay(Socket caller, int targetPort) throws IOException, InterruptedException {
        callers.add(caller);
        try (caller;
                Socket target = new Socket(LOOPBACK, targetPort)) {
            start(() -> carry(caller, target));
            carry(target, caller);
        } finally {
            callers.remove(caller);
        }
    }

    /** The end of either direction closes both sockets, and so ends the other direction. */
    private void carry(Socket source, Socket sink) throws IOException, InterruptedException {
        // It needs no bound, because Raft limits what it sends to a member that does not answer.
        BlockingQueue<Chunk> inFlight = new LinkedBlockingQueue<>();
        start(() -> receive(source, inFlight));
        try (source;
                sink) {
            sink.setTcpNoDelay(true);
            OutputStream out = sink.getOutputStream();
            for (byte[] bytes = awaitDue(inFlight); bytes.length > 0; bytes = awaitDue(inFlight)) {
                out.write(bytes);
            }
        }
    }

    private void receive(Socket source, BlockingQueue<Chunk> inFlight) throws IOException {
        byte[] buffer = new byte[CHUNK_BYTES];
        try {
            InputStream in = source.getInputStream();
            for (int length = in.read(buffer); length > 0; length = in.read(buffer)) {
                inFlight.add(new Chunk(Arrays.copyOf(buffer, length), System.nanoTime() + delayNanos));
            }
        } finally {
            inFlight.add(new Chunk(new byte[0], System.nanoTime() + delayNanos));
        }
    }

    private static byte[] awaitDue(BlockingQueue<Chunk> inFlight) throws InterruptedException {
        Chunk chunk = inFlight.take();
        while (chunk.dueNanos - System.nanoTime() > 0) {
            LockSupport.parkNanos(chunk.dueNanos - System.nanoTime());
        }
        return chunk.bytes;
    }

    private static void start(Task task) {
        Thread.ofPlatform().name("delay-proxy").daemon().start(() -> {
            try {
                task.run();
            } catch (IOException e) {
                // A member or the proxy has ended, and the other side sees its connection close.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    @Override
    public void close() throws IOException {
        for (ServerSocket listener : listeners) {
            listener.close();
        }
        for (Socket caller : callers) {
            caller.close();
        }
    }
}
