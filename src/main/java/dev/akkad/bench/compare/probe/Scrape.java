package dev.akkad.bench.compare.probe;

import dev.akkad.bench.BenchException;
import dev.akkad.tools.client.Address;
import dev.akkad.tools.client.ClientSettings;
import dev.akkad.tools.client.Login;
import dev.akkad.tools.session.MetricsPage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Reads the metrics that a process of the comparison serves over plain HTTP. */
public final class Scrape {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private Scrape() {}

    /** Like {@link MetricsPage#value}, but a missing metric is an error, because 0 would pass for a measurement. */
    public static double value(String url, String metric, String... labels) throws IOException {
        Address address = Address.parse(url);
        ClientSettings plain = new ClientSettings(List.of(address), null, Login.NONE, TIMEOUT, TIMEOUT, TIMEOUT);
        MetricsPage page = MetricsPage.of(address, plain, TIMEOUT);
        if (!page.has(metric)) {
            throw new BenchException(url + " lacks the metric " + metric);
        }
        return page.value(metric, labels);
    }
}
