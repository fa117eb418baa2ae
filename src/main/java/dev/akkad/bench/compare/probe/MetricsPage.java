package dev.akkad.bench.compare.probe;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.bench.BenchException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;

/** Reads the metrics that a process of the comparison serves over plain HTTP. */
public final class MetricsPage {
    private static final int TIMEOUT_MILLIS = 60_000;

    private MetricsPage() {}

    /** The value of a metric without labels. */
    public static double value(String url, String metric) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(url + "/metrics").toURL().openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        try (InputStream page = connection.getInputStream()) {
            return new String(page.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(metric + " "))
                    .mapToDouble(line -> Double.parseDouble(line.substring(metric.length())))
                    .findFirst()
                    .orElseThrow(() -> new BenchException(url + " lacks the metric " + metric));
        } finally {
            connection.disconnect();
        }
    }
}
