package dev.akkad.api.http;

import dev.akkad.api.metrics.Metrics;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.internal.ContextInternal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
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

    private final Metrics metrics;
    private int pending;

    MetricsPage(Metrics metrics) {
        this.metrics = metrics;
    }

    void serve(HttpServerRequest request) {
        if (pending == PENDING_MAX) {
            fail(request, HttpPages.SERVICE_UNAVAILABLE, "too many scrapes at once\n");
            return;
        }
        pending++;
        boolean gzips = GZIP.matcher(String.join(",", request.headers().getAll("Accept-Encoding")))
                .find();
        // Each request has a duplicate of the loop's context, and only tasks of one context are ordered.
        Context loop = ((ContextInternal) Vertx.currentContext()).unwrap();
        loop.executeBlocking(() -> gzips ? gzip(metrics.scrape()) : metrics.scrape())
                .onComplete(page -> {
                    pending--;
                    if (page.failed()) {
                        LOG.warn("cannot write the metrics", page.cause());
                        fail(request, INTERNAL_ERROR, "cannot write the metrics\n");
                    } else if (!request.response().closed()) {
                        send(request, page.result(), gzips);
                    }
                });
    }

    private void fail(HttpServerRequest request, int status, String text) {
        metrics.onFailedScrape(status);
        HttpPages.text(request, status, text);
    }

    private static void send(HttpServerRequest request, byte[] page, boolean isGzipped) {
        HttpServerResponse response = request.response();
        if (isGzipped) {
            response.putHeader("Content-Encoding", "gzip");
        }
        response.putHeader("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
        HttpPages.end(request, Buffer.buffer(page));
    }

    private static byte[] gzip(byte[] page) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(page);
        }
        return bytes.toByteArray();
    }
}
