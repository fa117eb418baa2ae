package dev.akkad.tools.session;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.akkad.tools.client.Address;
import dev.akkad.tools.client.ClientSettings;
import dev.akkad.tools.client.Login;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MetricsPageTest {
    /** The IPv4-mapped form of loopback, so that the host needs no IPv6. */
    @Test
    void anEndpointMayBeAnIpv6Address() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/metrics", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("# TYPE a gauge\na{b=\"1\"} 2\na{b=\"2\"} 3\n".getBytes(UTF_8));
            exchange.close();
        });
        server.start();
        try {
            Address address =
                    Address.parse("[::ffff:127.0.0.1]:" + server.getAddress().getPort());
            Duration unused = Duration.ZERO;
            ClientSettings settings = new ClientSettings(List.of(address), null, Login.NONE, unused, unused, unused);

            assertThat(MetricsPage.of(address, settings).value("a")).isEqualTo(5);
        } finally {
            server.stop(0);
        }
    }
}
