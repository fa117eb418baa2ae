package dev.akkad.tools.backup.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The requests of a witness, served on loopback by storage that can misbehave. */
public final class MockS3 implements AutoCloseable {
    public enum Writes {
        CORRECT,
        IGNORE_CONDITIONS,
        REFUSE_CONDITIONS,
        REFUSE_CHECKSUMS,
        REFUSE_ENCRYPTION,
        CONFLICT,
        FAIL,
        LOSE_ANSWER,
        NEVER_ANSWER
    }

    private static final String BUCKET = "/bucket/";

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final ConcurrentSkipListMap<String, String> objects = new ConcurrentSkipListMap<>();
    private final List<String> conditions = new CopyOnWriteArrayList<>();
    private volatile Writes writes = Writes.CORRECT;

    public MockS3() throws IOException {
        server.createContext("/", this::serve);
        server.start();
    }

    public void set(Writes behaviour) {
        writes = behaviour;
    }

    /** The header If-None-Match of each write so far. */
    List<String> conditions() {
        return conditions;
    }

    String endpoint() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    public Path witnessFile(Path directory) throws IOException {
        Files.writeString(
                directory.resolve("keys"), "[default]\naws_access_key_id=test-id\naws_secret_access_key=test-secret\n");
        return Files.writeString(
                directory.resolve("witness.yml"),
                "target: s3://bucket/w\ns3-region: us-east-1\ns3-credentials: keys\ns3-endpoint: " + endpoint());
    }

    private void serve(HttpExchange exchange) throws IOException {
        String query = exchange.getRequestURI().getQuery();
        String key = exchange.getRequestURI().getPath().replace(BUCKET, "");
        if (query != null) {
            list(exchange, query);
        } else if (exchange.getRequestMethod().equals("PUT")) {
            put(exchange, key);
        } else if (objects.containsKey(key)) {
            answer(exchange, 200, objects.get(key));
        } else {
            refuse(exchange, 404, "NoSuchKey");
        }
    }

    /** One object a page, so that a client must follow the tokens. */
    private void list(HttpExchange exchange, String query) throws IOException {
        Matcher token = Pattern.compile("continuation-token=([^&]*)").matcher(query);
        String key = objects.higherKey(token.find() ? token.group(1) : "");
        String page = key == null
                ? ""
                : "<IsTruncated>true</IsTruncated><Contents><Key>" + key + "</Key></Contents><NextContinuationToken>"
                        + key + "</NextContinuationToken>";
        answer(exchange, 200, "<ListBucketResult>" + page + "</ListBucketResult>");
    }

    private void put(HttpExchange exchange, String key) throws IOException {
        String content = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        conditions.add(String.valueOf(exchange.getRequestHeaders().getFirst("If-None-Match")));
        switch (writes) {
            case CORRECT -> answer(exchange, objects.putIfAbsent(key, content) == null ? 200 : 412, "");
            case IGNORE_CONDITIONS -> {
                objects.put(key, content);
                answer(exchange, 200, "");
            }
            case REFUSE_CONDITIONS -> refuse(exchange, 501, "NotImplemented");
            case REFUSE_CHECKSUMS -> lack(exchange, "This bucket does not support Content Md5 header.");
            case REFUSE_ENCRYPTION -> lack(exchange, "Server side encryption specified but KMS is not configured");
            case CONFLICT -> refuse(exchange, 409, "ConditionalRequestConflict");
            case FAIL -> refuse(exchange, 503, "SlowDown");
            case LOSE_ANSWER -> {
                objects.putIfAbsent(key, content);
                exchange.close();
            }
            case NEVER_ANSWER -> objects.putIfAbsent(key, content);
        }
    }

    private static void refuse(HttpExchange exchange, int status, String code) throws IOException {
        answer(exchange, status, "<Error><Code>" + code + "</Code></Error>");
    }

    private static void lack(HttpExchange exchange, String message) throws IOException {
        answer(exchange, 501, "<Error><Code>NotImplemented</Code><Message>" + message + "</Message></Error>");
    }

    private static void answer(HttpExchange exchange, int status, String body) throws IOException {
        exchange.sendResponseHeaders(status, body.isEmpty() ? -1 : body.length());
        if (!body.isEmpty()) {
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
