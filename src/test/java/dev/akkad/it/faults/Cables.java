package dev.akkad.it.faults;

import dev.akkad.Eventually;
import dev.akkad.Ports;
import dev.akkad.it.cluster.TestCluster;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * A TCP proxy between every two members. All peer traffic passes through it, and can be held in one or both directions,
 * reset, or delayed. As on a real network, no bytes are ever dropped from a stream.
 *
 * <p>Members advertise a proxy port instead of their own. The connecting member is identified by the process that owns
 * the socket.
 */
final class Cables implements Wires {
    private static final int CHUNK_BYTES = 64 * 1024;
    private static final int DIAL_MILLIS = 5_000;

    /** Indexes of two members. */
    private record Way(int from, int to) {}

    private record Cable(Socket near, Socket far, Way way) {
        private boolean isBetween(int one, int other) {
            return way.equals(new Way(one, other)) || way.equals(new Way(other, one));
        }

        private void tear() {
            close(near);
            close(far);
        }
    }

    private final TestCluster cluster;
    private final List<ServerSocket> listeners = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Set<Cable> cables = ConcurrentHashMap.newKeySet();
    private final Set<Way> held = new HashSet<>(); // guarded by itself
    private volatile long delayNanos;
    private volatile boolean closed;

    private Cables(TestCluster cluster) {
        this.cluster = cluster;
    }

    /** Call before any member is first started. */
    static Cables lay(TestCluster cluster) {
        Cables cables = new Cables(cluster);
        for (int member = 0; member < cluster.size(); member++) {
            int to = member;
            try {
                int port = Ports.free(1).get(0);
                ServerSocket listener = new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
                cables.listeners.add(listener);
                cluster.member(to).advertise(port);
                cables.threads.execute(() -> cables.welcome(listener, to));
            } catch (IOException e) {
                cables.close();
                throw new UncheckedIOException(e);
            }
        }
        return cables;
    }

    @Override
    public TestCluster cluster() {
        return cluster;
    }

    /** Holds all bytes from {@code from} to {@code to}, on existing and new connections. */
    @Override
    public void cut(int from, int to) {
        synchronized (held) {
            held.add(new Way(from, to));
        }
    }

    /** Closes every connection between the two; new ones are accepted. */
    void tear(int one, int other) {
        cables.stream().filter(cable -> cable.isBetween(one, other)).forEach(Cable::tear);
    }

    /** Adds this delay to all links. */
    void stretch(Duration delay) {
        delayNanos = delay.toNanos();
    }

    /** Delivers what was held. */
    @Override
    public void heal() {
        delayNanos = 0;
        synchronized (held) {
            held.clear();
            held.notifyAll();
        }
    }

    private void welcome(ServerSocket listener, int to) {
        try {
            while (true) {
                Socket near = listener.accept();
                threads.execute(() -> connect(near, to));
            }
        } catch (IOException e) {
            // The listener is closed.
        }
    }

    private void connect(Socket near, int to) {
        int from = caller(near);
        Way there = new Way(from, to);
        Socket far = new Socket();
        Cable cable = new Cable(near, far, there);
        cables.add(cable);
        try {
            if (from >= 0 && awaitFree(there)) {
                far.connect(cluster.member(to).listener(), DIAL_MILLIS);
                threads.execute(() -> carry(near, far, there));
                carry(far, near, new Way(to, from));
            }
        } catch (IOException e) {
            // The member is down: the caller sees its connection close.
        } finally {
            cable.tear();
            cables.remove(cable);
        }
    }

    private void carry(Socket source, Socket sink, Way way) {
        byte[] chunk = new byte[CHUNK_BYTES];
        try {
            InputStream in = source.getInputStream();
            OutputStream out = sink.getOutputStream();
            for (int read = in.read(chunk); read >= 0 && awaitFree(way); read = in.read(chunk)) {
                if (delayNanos > 0) {
                    Eventually.pass(Duration.ofNanos(delayNanos));
                }
                out.write(chunk, 0, read);
            }
        } catch (IOException e) {
            // One of the ends is gone.
        } finally {
            close(source);
            close(sink);
        }
    }

    /** @return false if the proxy was closed */
    private boolean awaitFree(Way way) {
        synchronized (held) {
            while (held.contains(way) && !closed) {
                try {
                    held.wait(TimeUnit.SECONDS.toMillis(1));
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    return false;
                }
            }
        }
        return !closed;
    }

    /** The member that owns the other end of the socket; -1 if it is gone by now. */
    private int caller(Socket near) {
        long inode = SocketOwners.inode(near.getPort(), near.getLocalPort());
        for (int member = 0; inode != 0 && member < cluster.size(); member++) {
            if (cluster.isAlive(member)
                    && SocketOwners.owns(cluster.member(member).pid(), inode)) {
                return member;
            }
        }
        return -1;
    }

    @Override
    public void close() {
        closed = true;
        heal();
        listeners.forEach(Cables::close);
        cables.forEach(Cable::tear);
        threads.shutdownNow();
    }

    /** Ignores errors. */
    static void close(AutoCloseable socket) {
        try {
            socket.close();
        } catch (Exception e) {
            // Nothing more to do.
        }
    }
}
