package dev.akkad.tools.session;

import dev.akkad.tools.client.Address;
import dev.akkad.tools.client.ClientSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** One scrape of a member's metrics. */
public final class MetricsPage {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private record Series(String labels, double value) {}

    private final Map<String, List<Series>> values = new HashMap<>();

    private MetricsPage() {}

    public static MetricsPage of(Address address, ClientSettings settings) throws IOException {
        return of(address, settings, TIMEOUT);
    }

    public static MetricsPage of(Address address, ClientSettings settings, Duration timeout) throws IOException {
        MetricsPage page = new MetricsPage();
        settings.get(address, "/metrics", timeout).orFail().text().lines().forEach(page::line);
        return page;
    }

    private void line(String line) {
        int space = line.lastIndexOf(' ');
        if (line.startsWith("#") || space < 0) {
            return;
        }
        int brace = line.indexOf('{');
        String name = line.substring(0, brace < 0 ? space : brace);
        try {
            Series series =
                    new Series(line.substring(name.length(), space), Double.parseDouble(line.substring(space + 1)));
            values.computeIfAbsent(name, same -> new ArrayList<>()).add(series);
        } catch (NumberFormatException e) {
            // A value such as +Inf, which none of the metrics we read has.
        }
    }

    public boolean has(String name) {
        return values.containsKey(name);
    }

    /**
     * The sum of the metric's series; 0 if it is absent.
     *
     * @param labels only series with all of these count; such as {@code code="OK"}
     */
    public double value(String name, String... labels) {
        return values.getOrDefault(name, List.of()).stream()
                .filter(series -> Stream.of(labels).allMatch(series.labels()::contains))
                .mapToDouble(Series::value)
                .sum();
    }
}
