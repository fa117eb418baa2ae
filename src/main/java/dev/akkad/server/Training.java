package dev.akkad.server;

import dev.akkad.server.config.EtcdUrl;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import javax.net.SocketFactory;

/**
 * The workload of a training run for the class-data archive. One request of each common kind puts its classes into the
 * archive. Then thousands of the most frequent requests record method profiles, which let the JIT compiler of later
 * starts optimize the hot methods early.
 */
final class Training {
    private static final String OBJECTS = "/registry/pods/";
    private static final String OBJECT = "o".repeat(1_000);
    private static final long LEASE = 1;
    private static final long LEASE_SECONDS = 3_600;
    /** Of six requests each, one at a time: a quiet cluster takes other branches than a busy one. */
    private static final int QUIET_ROUNDS = 60;

    private static final int BUSY_ROUNDS = 100;
    private static final int IN_FLIGHT = 100;

    private Training() {}

    /** Asks a new cluster for one of everything. */
    static void everyKind(SocketFactory sockets, EtcdUrl url) throws IOException {
        for (String path : List.of("/version", "/health", "/livez", "/readyz", "/metrics")) {
            get(sockets, url, path);
        }
        try (TrainingConnection connection = new TrainingConnection(sockets, url)) {
            connection.call(TrainingCall.put(OBJECTS + "first", "bar"));
            // From a past revision, so that the watcher has to catch up.
            int watch = connection.open(TrainingCall.watch(OBJECTS, 1));
            connection.call(TrainingCall.grant(LEASE, LEASE_SECONDS));
            connection.call(TrainingCall.create(OBJECTS + "leased", OBJECT, LEASE));
            connection.call(TrainingCall.onLease("LeaseKeepAlive", LEASE));
            connection.call(TrainingCall.onLease("LeaseTimeToLive", LEASE));
            connection.call(TrainingCall.onLease("LeaseRevoke", LEASE));
            liveOnce(connection, watch, OBJECTS + "second");
            connection.call(TrainingCall.count(OBJECTS));
            connection.call(TrainingCall.deleteRange(OBJECTS + "first"));
            connection.call(TrainingCall.compact(3));
            connection.call(TrainingCall.of("Cluster/MemberList", ""));
            connection.call(TrainingCall.of("Maintenance/Status", ""));
        }
    }

    /** Sends load to every member, so that both leader and follower paths are profiled. */
    static void load(List<EtcdUrl> urls) throws IOException {
        for (EtcdUrl url : urls) {
            quiet(url, QUIET_ROUNDS / urls.size());
        }
        // Opened only now, because a member closes a connection that stays silent.
        List<TrainingConnection> connections = new ArrayList<>();
        try {
            for (EtcdUrl url : urls) {
                TrainingConnection connection = new TrainingConnection(SocketFactory.getDefault(), url);
                connections.add(connection);
                connection.open(TrainingCall.watch(OBJECTS, 0));
                connection.await();
            }
            for (int round = 0; round < BUSY_ROUNDS; round++) {
                busy(connections, round);
            }
        } finally {
            for (TrainingConnection connection : connections) {
                connection.close();
            }
        }
    }

    private static void quiet(EtcdUrl url, int rounds) throws IOException {
        try (TrainingConnection connection = new TrainingConnection(SocketFactory.getDefault(), url)) {
            int watch = connection.open(TrainingCall.watch(OBJECTS, 0));
            for (int round = 0; round < rounds; round++) {
                liveOnce(connection, watch, OBJECTS + round);
            }
        }
    }

    /** The life of an object of Kubernetes, and a plain put. */
    private static void liveOnce(TrainingConnection connection, int watch, String key) throws IOException {
        connection.call(TrainingCall.create(key, OBJECT, 0));
        connection.call(TrainingCall.get(key, false));
        connection.call(TrainingCall.update(key, OBJECT));
        connection.add(watch, TrainingCall.progress());
        connection.call(TrainingCall.list(OBJECTS));
        connection.call(TrainingCall.delete(key));
        connection.call(TrainingCall.put("key", "value"));
    }

    private static void busy(List<TrainingConnection> connections, int round) throws IOException {
        for (TrainingConnection connection : connections) {
            for (int i = 0; i < IN_FLIGHT; i++) {
                // 999 keys, so that every kind of request comes to every key.
                connection.send(frequent(i, "key/" + (1_000_000 + (round * IN_FLIGHT + i) % 999)));
            }
        }
        for (TrainingConnection connection : connections) {
            connection.await();
        }
    }

    /** Of eight requests four are puts, three are ranges and one is a transaction, or once a put that is watched. */
    private static TrainingCall frequent(int i, String key) {
        return switch (i % 8) {
            case 0, 1, 4, 5 -> TrainingCall.put(key, "v".repeat(100));
            case 2, 3, 6 -> TrainingCall.get(key, i % 8 == 3);
            default -> i == 7 ? TrainingCall.put(OBJECTS + "busy", OBJECT) : TrainingCall.update(key, "v");
        };
    }

    private static void get(SocketFactory sockets, EtcdUrl url, String path) throws IOException {
        try (Socket socket = TrainingConnection.connect(sockets, url, "http/1.1")) {
            String request = "GET " + path + " HTTP/1.1\r\nHost: " + url.address() + "\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            socket.getInputStream().readAllBytes();
        }
    }
}
