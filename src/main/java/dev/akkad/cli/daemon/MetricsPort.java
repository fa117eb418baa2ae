package dev.akkad.cli.daemon;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.akkad.cli.parser.Failure;
import dev.akkad.input.FileText;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Serves {@code /metrics} and {@code /health}. */
public final class MetricsPort implements AutoCloseable {
    private static final Pattern URL = Pattern.compile("http://([^/@]+):(\\d{1,5})/?");
    private static final int THREADS = 4;
    private static final int OK = 200;
    private static final int UNAVAILABLE = 503;

    private final HttpServer server;
    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);

    public MetricsPort(String url, Supplier<String> metrics) throws Failure {
        this(url, metrics, Optional::empty);
    }

    /** @param trouble why {@code /health} fails, if it does */
    public MetricsPort(String url, Supplier<String> metrics, Supplier<Optional<String>> trouble) throws Failure {
        Matcher parts = URL.matcher(url);
        if (!parts.matches()) {
            throw Failure.arguments("--listen-metrics-url must be http://HOST:PORT");
        }
        System.setProperty("sun.net.httpserver.maxReqTime", "10"); // seconds; or a silent client would keep a thread
        try {
            server = HttpServer.create(new InetSocketAddress(parts.group(1), Integer.parseInt(parts.group(2))), 0);
        } catch (IOException | IllegalArgumentException e) {
            throw new Failure(Failure.ERROR, "cannot listen on " + url + ": " + FileText.of(e));
        }
        server.createContext("/metrics", exchange -> respond(exchange, OK, metrics.get()));
        server.createContext("/health", exchange -> {
            Optional<String> reason = trouble.get();
            respond(exchange, reason.isEmpty() ? OK : UNAVAILABLE, reason.orElse("ok") + "\n");
        });
        server.setExecutor(threads);
        server.start();
    }

    private static void respond(HttpExchange exchange, int status, String text) throws IOException {
        try (exchange) {
            byte[] page = text.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
            exchange.sendResponseHeaders(status, page.length);
            exchange.getResponseBody().write(page);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
