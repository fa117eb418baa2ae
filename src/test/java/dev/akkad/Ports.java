package dev.akkad;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Hands out TCP ports that nothing listens on.
 *
 * <p>They lie below the range from which the kernel takes ports for outgoing connections: a member that is down for a
 * while must find its own port free when it comes back. Each is handed out once, also among JVMs that test side by
 * side: they reserve a port by locking its byte in a shared file.
 */
public final class Ports {
    private static final int LOWEST = 10_000;
    private static final FileChannel RESERVATIONS = openReservations();
    private static final Random RANDOM = new Random();
    private static final Map<Integer, FileLock> RESERVED = new HashMap<>();

    private Ports() {}

    public static synchronized List<Integer> free(int count) {
        List<Integer> ports = new ArrayList<>();
        int bound = firstEphemeral();
        for (int tries = 0; ports.size() < count; tries++) {
            if (tries > 10_000) {
                throw new IllegalStateException("no free ports between " + LOWEST + " and " + bound);
            }
            int port = anyBelow(bound);
            if (reserve(port) && isFree(port)) {
                ports.add(port);
            }
        }
        return ports;
    }

    /** A base port for {@code akkad local}: the ports of {@code count} members follow from it, ten apart. */
    public static synchronized int freePairs(int count) {
        int bound = firstEphemeral() - 10 * count;
        for (int tries = 0; tries < 10_000; tries++) {
            int base = anyBelow(bound);
            List<Integer> wanted = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                wanted.addAll(List.of(base + 10 * i, base + 10 * i + 1, base + 10 * i + 3));
            }
            if (wanted.stream().allMatch(port -> reserve(port) && isFree(port))) {
                return base;
            }
        }
        throw new IllegalStateException("no free ports below " + bound);
    }

    private static int anyBelow(int bound) {
        return RANDOM.nextInt(LOWEST, bound);
    }

    private static FileChannel openReservations() {
        Path file =
                Path.of(System.getProperty("java.io.tmpdir"), "akkad-test-ports-" + System.getProperty("user.name"));
        try {
            return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean reserve(int port) {
        try {
            FileLock lock = RESERVED.containsKey(port) ? null : RESERVATIONS.tryLock(port, 1, false);
            if (lock != null) {
                RESERVED.put(port, lock);
            }
            return lock != null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static int firstEphemeral() {
        Path range = Path.of("/proc/sys/net/ipv4/ip_local_port_range");
        try {
            int first = Files.exists(range)
                    ? Integer.parseInt(Files.readAllLines(range).get(0).strip().split("\\s+", 2)[0])
                    : 32_768;
            return first > LOWEST + 1_000 ? first : 32_768;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
