package dev.akkad.ctl.command;

import dev.akkad.ctl.client.Address;
import dev.akkad.ctl.client.ClientSettings;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import javax.net.ssl.HttpsURLConnection;

/** One scrape of a member's metrics; series with the same name are summed. */
final class MetricsPage {
    private static final int TIMEOUT_MILLIS = 5_000;

    private final Map<String, Double> values = new HashMap<>();

    private MetricsPage() {}

    static MetricsPage of(Address address, ClientSettings settings) throws IOException {
        String scheme = settings.usesTls(address) ? "https://" : "http://";
        URLConnection connection =
                URI.create(scheme + address.authority() + "/metrics").toURL().openConnection();
        if (connection instanceof HttpsURLConnection secure && settings.tls() != null) {
            secure.setSSLSocketFactory(settings.tls().current().getSocketFactory());
        }
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        MetricsPage page = new MetricsPage();
        try (InputStream in = connection.getInputStream()) {
            new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().forEach(page::line);
        }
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
            values.merge(name, Double.parseDouble(line.substring(space + 1)), Double::sum);
        } catch (NumberFormatException e) {
            // A value such as +Inf, which none of the metrics we read has.
        }
    }

    /** 0 if the metric is absent. */
    double value(String name) {
        return values.getOrDefault(name, 0.0);
    }
}
