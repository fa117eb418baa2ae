package dev.akkad.base.net.http;

import static java.net.HttpURLConnection.HTTP_ENTITY_TOO_LARGE;
import static java.net.HttpURLConnection.HTTP_INTERNAL_ERROR;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The JDK's server of plain HTTP/1, with limits. Each page runs on a virtual thread, with its request's whole body. */
public final class SimpleServer implements AutoCloseable {
    static final int BODY_BYTES_MAX = 64 << 10;
    static final int CONNECTIONS_MAX = 2_048;

    private static final Logger LOG = LoggerFactory.getLogger(SimpleServer.class);
    private static final int NO_BODY = -1;

    // The JDK reads these when it makes its first server. By default, it limits neither connections nor seconds.
    static {
        Map.of(
                        "jdk.httpserver.maxConnections", Integer.toString(CONNECTIONS_MAX),
                        "sun.net.httpserver.maxReqHeaderSize", Integer.toString(RequestHead.SHORT_BYTES_MAX),
                        "sun.net.httpserver.maxReqTime", "20",
                        "sun.net.httpserver.maxRspTime", "60",
                        "sun.net.httpserver.nodelay", "true")
                .forEach(System.getProperties()::putIfAbsent);
    }

    public interface Pages {
        void serve(Request request) throws InterruptedException;
    }

    public record Request(HttpExchange exchange, String body) {
        public String method() {
            return exchange.getRequestMethod();
        }

        /** Returns the path with its escapes decoded. */
        public String path() {
            return exchange.getRequestURI().getPath();
        }

        public @Nullable String header(String name) {
            return exchange.getRequestHeaders().getFirst(name);
        }

        /** Returns when the socket has taken the response, or the client is gone. */
        public void respond(int status, String contentType, String text) {
            byte[] bytes = method().equals("HEAD") ? new byte[0] : text.getBytes(UTF_8);
            if (!text.isEmpty()) {
                exchange.getResponseHeaders().set("Content-Type", contentType);
            }
            try (exchange) {
                exchange.sendResponseHeaders(status, bytes.length == 0 ? NO_BODY : bytes.length);
                exchange.getResponseBody().write(bytes);
            } catch (IOException gone) {
                // Nobody is left to tell.
            }
        }
    }

    private final HttpServer server;
    private final ExecutorService workers;

    /** @param name of its threads */
    public SimpleServer(String name, InetSocketAddress address, Pages pages) throws IOException {
        server = HttpServer.create(address, CONNECTIONS_MAX, "/", exchange -> serve(exchange, pages));
        workers =
                Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name(name).factory());
        server.setExecutor(workers);
        // The server's own thread is a daemon only if a daemon starts it.
        CompletableFuture.runAsync(server::start, workers).join();
    }

    public InetSocketAddress address() {
        return server.getAddress();
    }

    private static void serve(HttpExchange exchange, Pages pages) throws IOException {
        byte[] body = exchange.getRequestBody().readNBytes(BODY_BYTES_MAX + 1);
        Request request = new Request(exchange, new String(body, UTF_8));
        if (body.length > BODY_BYTES_MAX) {
            request.respond(
                    HTTP_ENTITY_TOO_LARGE, "text/plain; charset=utf-8", "at most " + BODY_BYTES_MAX + " bytes\n");
            return;
        }
        try {
            pages.serve(request);
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.warn("cannot answer an HTTP request", e);
            request.respond(HTTP_INTERNAL_ERROR, "", "");
        }
    }

    /** Returns when the port is free. */
    @Override
    public void close() {
        server.stop(0);
        workers.shutdownNow();
    }
}
