package dev.akkad.tools.training.member;

import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.tools.client.Loops;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * The workload of a training run, which puts the classes of common requests into the class-data archive. Without a
 * context for TLS, it uses plain text.
 */
final class TrainingLoad {
    private static final String OBJECTS = "/registry/pods/";
    private static final String OBJECT = "o".repeat(1_000);
    private static final long LEASE = 1;
    private static final long LEASE_SECONDS = 3_600;
    /** More than a frame and a TLS record, as a secret of Kubernetes may be. */
    private static final String LARGE = "l".repeat(200_000);

    /** Two clusters together exceed the number of calls at which a training run compiles a method. */
    static final int ROUNDS = 48;

    private TrainingLoad() {}

    /** Asks a new cluster for one of everything. */
    static void everyKind(@Nullable SSLContext tls, EtcdUrl url) throws IOException {
        for (String path : List.of("/version", "/health", "/livez", "/readyz", "/metrics")) {
            http(tls, url, "GET " + path, "");
        }
        try (Loops loops = new Loops(1);
                TrainingConnection connection = new TrainingConnection(loops, tls, url)) {
            connection.call(TrainingCall.put(OBJECTS + "first", "bar"));
            // From a past revision, so that the watcher has to catch up.
            TrainingConnection.Stream watch = connection.open(TrainingCall.watch(OBJECTS, 1));
            connection.call(TrainingCall.grant(LEASE, LEASE_SECONDS));
            connection.call(TrainingCall.create(OBJECTS + "leased", OBJECT, LEASE));
            connection.call(TrainingCall.onLease("LeaseKeepAlive", LEASE));
            connection.call(TrainingCall.onLease("LeaseTimeToLive", LEASE));
            connection.call(TrainingCall.onLease("LeaseRevoke", LEASE));
            liveOnce(connection, watch, OBJECTS + "second", LARGE);
            connection.call(TrainingCall.count(OBJECTS));
            connection.call(TrainingCall.deleteRange(OBJECTS + "first"));
            connection.call(TrainingCall.compact(3));
            connection.call(TrainingCall.of("Cluster/MemberList", ""));
            connection.call(TrainingCall.of("Maintenance/Status", ""));
        }
        gateway(tls, url);
    }

    /** Repeats the frequent requests until their code is compiled, which the archive records; see {@code bin/akkad}. */
    static void frequentKinds(@Nullable SSLContext tls, EtcdUrl url) throws IOException {
        try (Loops loops = new Loops(1);
                TrainingConnection connection = new TrainingConnection(loops, tls, url)) {
            TrainingConnection.Stream watch = connection.open(TrainingCall.watch(OBJECTS, 0));
            for (int round = 0; round < ROUNDS; round++) {
                watch.add(TrainingCall.watch("unused/" + round, 0));
                liveOnce(connection, watch, OBJECTS + round, OBJECT);
                http(tls, url, "POST /v3/kv/put", "{\"key\":\"a2V5\",\"value\":\"dg==\"}");
            }
        }
    }

    /** The calls of Patroni and APISIX. Keys and values are in Base64. */
    private static void gateway(@Nullable SSLContext tls, EtcdUrl url) throws IOException {
        String key = "\"key\":\"a2V5\"";
        String put = "{" + key + ",\"value\":\"dg==\",\"lease\":2}";
        String compare = "{" + key + ",\"target\":\"VALUE\",\"value\":\"dg==\"}";
        http(tls, url, "POST /v3/cluster/member/list", "{}");
        http(tls, url, "POST /v3/lease/grant", "{\"ID\":2,\"TTL\":" + LEASE_SECONDS + "}");
        http(tls, url, "POST /v3/lease/keepalive", "{\"ID\":2}");
        http(tls, url, "POST /v3/kv/put", put);
        http(
                tls,
                url,
                "POST /v3/kv/txn",
                "{\"compare\":[" + compare + "],\"success\":[{\"request_put\":" + put + "}]}");
        http(tls, url, "POST /v3/kv/range", "{" + key + "}");
        http(tls, url, "POST /v3/kv/deleterange", "{" + key + "}");
    }

    /** The life of an object of Kubernetes, and a plain put. */
    private static void liveOnce(
            TrainingConnection connection, TrainingConnection.Stream watch, String key, String value)
            throws IOException {
        connection.call(TrainingCall.create(key, OBJECT, 0));
        connection.call(TrainingCall.get(key));
        connection.call(TrainingCall.update(key, value));
        watch.add(TrainingCall.progress());
        connection.call(TrainingCall.list(OBJECTS));
        connection.call(TrainingCall.delete(key));
        connection.call(TrainingCall.put("key", "value"));
    }

    private static void http(@Nullable SSLContext tls, EtcdUrl url, String line, String body) throws IOException {
        try (Socket socket = connect(tls, url)) {
            String request = line + " HTTP/1.1\r\nHost: " + url.address() + "\r\nContent-Length: " + body.length()
                    + "\r\nConnection: close\r\n\r\n" + body;
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            socket.getInputStream().readAllBytes();
        }
    }

    private static Socket connect(@Nullable SSLContext tls, EtcdUrl url) throws IOException {
        SocketFactory sockets = tls == null ? SocketFactory.getDefault() : tls.getSocketFactory();
        Socket socket = sockets.createSocket(url.host(), url.port());
        socket.setSoTimeout(TrainingConnection.TIMEOUT_MILLIS);
        socket.setTcpNoDelay(true);
        if (socket instanceof SSLSocket secure) {
            SSLParameters parameters = secure.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {"http/1.1"});
            secure.setSSLParameters(parameters);
        }
        return socket;
    }
}
