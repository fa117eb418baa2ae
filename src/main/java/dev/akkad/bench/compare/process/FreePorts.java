package dev.akkad.bench.compare.process;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Finds free ports below the ephemeral range. Otherwise the load generator, which connects before a member listens,
 * could be assigned the member's port and connect to itself.
 */
public final class FreePorts {
    private static final Path RANGE = Path.of("/proc/sys/net/ipv4/ip_local_port_range");
    private static final int LOWEST = 10_000;
    private static final int USUAL_FIRST_OUTGOING = 32_768;
    private static final int TRIES_MAX = 10_000;

    private FreePorts() {}

    public static List<Integer> find(int count) throws IOException {
        SplittableRandom random = new SplittableRandom();
        int end = Math.max(firstOutgoing(), LOWEST + 1_000);
        List<ServerSocket> held = new ArrayList<>();
        try {
            for (int tries = 0; held.size() < count; tries++) {
                if (tries == TRIES_MAX) {
                    throw new IOException("no " + count + " free ports between " + LOWEST + " and " + end);
                }
                hold(random.nextInt(LOWEST, end), held);
            }
            return held.stream().map(ServerSocket::getLocalPort).toList();
        } finally {
            for (ServerSocket socket : held) {
                socket.close();
            }
        }
    }

    private static void hold(int port, List<ServerSocket> held) {
        try {
            held.add(new ServerSocket(port, 1, InetAddress.getLoopbackAddress()));
        } catch (IOException e) {
            // In use: the caller tries another.
        }
    }

    /** Files.readString would not work: it reads one byte first, and this file returns nothing after the first read. */
    private static int firstOutgoing() throws IOException {
        return Files.isReadable(RANGE)
                ? Integer.parseInt(Files.readAllLines(RANGE).get(0).trim().split("\\s+", 2)[0])
                : USUAL_FIRST_OUTGOING;
    }
}
