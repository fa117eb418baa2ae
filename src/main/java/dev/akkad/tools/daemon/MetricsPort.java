package dev.akkad.tools.daemon;

import dev.akkad.base.input.FileText;
import dev.akkad.base.net.http.SimpleServer;
import dev.akkad.tools.parser.Failure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URL;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Serves {@code /metrics} and {@code /health}. */
public final class MetricsPort implements AutoCloseable {
    private static final Pattern URL = Pattern.compile("http://([^/@]+):(\\d{1,5})/?");
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final int UNAVAILABLE = 503;

    private final SimpleServer server;

    public MetricsPort(String url, Supplier<String> metrics) throws Failure {
        this(url, metrics, Optional::empty);
    }

    /** @param trouble why {@code /health} fails, if it does */
    public MetricsPort(String url, Supplier<String> metrics, Supplier<Optional<String>> trouble) throws Failure {
        Matcher parts = URL.matcher(url);
        if (!parts.matches()) {
            throw Failure.arguments("--listen-metrics-url must be http://HOST:PORT");
        }
        try {
            InetSocketAddress address = new InetSocketAddress(parts.group(1), Integer.parseInt(parts.group(2)));
            server = new SimpleServer("akkad-metrics", address, request -> serve(request, metrics, trouble));
        } catch (IOException | IllegalArgumentException e) {
            throw Failure.error("cannot listen on " + url + ": " + FileText.of(e));
        }
    }

    private static void serve(
            SimpleServer.Request request, Supplier<String> metrics, Supplier<Optional<String>> trouble) {
        String path = request.head().path();
        if (path.startsWith("/metrics")) {
            respond(request, OK, metrics.get());
        } else if (path.startsWith("/health")) {
            Optional<String> reason = trouble.get();
            respond(request, reason.isEmpty() ? OK : UNAVAILABLE, reason.orElse("ok") + "\n");
        } else {
            respond(request, NOT_FOUND, "404 page not found\n");
        }
    }

    private static void respond(SimpleServer.Request request, int status, String text) {
        var unused = request.respond(status, "text/plain; version=0.0.4; charset=utf-8", text);
    }

    @Override
    public void close() {
        server.close();
    }
}
