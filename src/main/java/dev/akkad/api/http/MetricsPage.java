package dev.akkad.api.http;

import dev.akkad.api.call.Loop;
import dev.akkad.api.metrics.Metrics;
import dev.akkad.base.net.http.HttpExchange;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code /metrics} for one event loop. A scrape takes tens of milliseconds, which that loop's clients must not wait
 * for, so scrapes run on a worker thread, one at a time.
 */
final class MetricsPage {
    static final int PENDING_MAX = 256;

    private static final Logger LOG = LoggerFactory.getLogger(MetricsPage.class);
    private static final Pattern GZIP = Pattern.compile("\\bgzip\\b(?! ?; ?q=0(\\.0*)?(,|$))");
    private static final int INTERNAL_ERROR = 500;

    private final Loop loop;
    private final Metrics metrics;
    private CompletableFuture<?> latest = CompletableFuture.completedFuture(null);
    private int pending;

    MetricsPage(Loop loop) {
        this.loop = loop;
        this.metrics = loop.metrics();
    }

    void serve(HttpExchange exchange, String viewer) {
        if (pending == PENDING_MAX) {
            fail(exchange, HttpPages.SERVICE_UNAVAILABLE, "too many scrapes at once\n");
            return;
        }
        pending++;
        List<String> accepted = exchange.head().headers().getAll("Accept-Encoding");
        boolean gzips = GZIP.matcher(String.join(",", accepted)).find();
        latest = latest.thenApplyAsync(
                        done -> gzips ? gzip(metrics.scrape(viewer)) : metrics.scrape(viewer), loop::offload)
                .handleAsync(
                        (page, failure) -> {
                            pending--;
                            if (failure == null) {
                                send(exchange, page, gzips);
                            } else {
                                LOG.warn("cannot write the metrics", failure);
                                fail(exchange, INTERNAL_ERROR, "cannot write the metrics\n");
                            }
                            return null;
                        },
                        loop.inbox()::execute);
    }

    private void fail(HttpExchange exchange, int status, String text) {
        metrics.onFailedScrape(status);
        HttpPages.text(exchange, status, text);
    }

    private static void send(HttpExchange exchange, byte[] page, boolean isGzipped) {
        if (isGzipped) {
            exchange.setHeader("Content-Encoding", "gzip");
        }
        exchange.setHeader("Content-Type", "text/plain; version=0.0.4; charset=utf-8")
                .respond(HttpPages.OK, page);
    }

    private static byte[] gzip(byte[] page) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(page);
        } catch (IOException e) {
            throw new UncheckedIOException("an array has no I/O", e);
        }
        return bytes.toByteArray();
    }
}
