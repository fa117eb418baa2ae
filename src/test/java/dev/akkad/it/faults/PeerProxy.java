package dev.akkad.it.faults;

import dev.akkad.Eventually;
import dev.akkad.Ports;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/**
 * A TCP proxy between every two members. All peer traffic passes through it, and can be held in one or both directions,
 * reset, or delayed. As on a real network, no bytes are ever dropped from a stream.
 *
 * <p>Members advertise a proxy port instead of their own. The connecting member is identified by the process that owns
 * the socket.
 */
public class PeerProxy implements AutoCloseable {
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

    private final IntFunction<OptionalLong> pids;
    private final List<ServerSocket> listeners = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Set<Cable> cables = ConcurrentHashMap.newKeySet();
    private final Set<Way> held = new HashSet<>(); // guarded by itself
    private final Set<Integer> throttled = ConcurrentHashMap.newKeySet();
    private volatile long delayNanos;
    private volatile boolean closed;

    /** @param pids of each member, while it runs */
    public PeerProxy(IntFunction<OptionalLong> pids) {
        this.pids = pids;
    }

    /** Adds the next member, and returns the port that it must advertise. */
    public int add(InetSocketAddress target) {
        int to = listeners.size();
        int port = Ports.free(1).get(0);
        try {
            ServerSocket listener = new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
            listeners.add(listener);
            threads.execute(() -> welcome(listener, to, target));
            return port;
        } catch (IOException e) {
            close();
            throw new UncheckedIOException(e);
        }
    }

    /** Holds all bytes from {@code from} to {@code to}, on existing and new connections. */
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

    /** Each connection carries at most a megabyte a second to this member. */
    public void throttle(int member) {
        throttled.add(member);
    }

    /** Delivers what was held. */
    public void heal() {
        delayNanos = 0;
        throttled.clear();
        synchronized (held) {
            held.clear();
            held.notifyAll();
        }
    }

    private void welcome(ServerSocket listener, int to, InetSocketAddress target) {
        try {
            while (true) {
                Socket near = listener.accept();
                threads.execute(() -> connect(near, to, target));
            }
        } catch (IOException e) {
            // The listener is closed.
        }
    }

    private void connect(Socket near, int to, InetSocketAddress target) {
        long inode = SocketOwners.inode(near.getPort(), near.getLocalPort());
        int from = caller(inode);
        Way there = new Way(from, to);
        Socket far = new Socket();
        Cable cable = new Cable(near, far, there);
        cables.add(cable);
        try {
            if (inode != 0 && awaitFree(there)) {
                far.connect(target, DIAL_MILLIS);
                near.setTcpNoDelay(true);
                far.setTcpNoDelay(true);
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
                if (throttled.contains(way.to())) {
                    Eventually.pass(Duration.ofNanos(TimeUnit.MICROSECONDS.toNanos(read)));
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

    /** The member that owns the other end of the socket; -1 for any other process, such as a command. */
    private int caller(long inode) {
        for (int member = 0; member < listeners.size(); member++) {
            if (pids.apply(member).stream().anyMatch(pid -> SocketOwners.owns(pid, inode))) {
                return member;
            }
        }
        return -1;
    }

    @Override
    public void close() {
        closed = true;
        heal();
        listeners.forEach(PeerProxy::close);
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
