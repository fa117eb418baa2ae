package dev.akkad.tools.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.server.config.ServerSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class FounderTest {
    private static ServerSettings founding(String... memberFlags) {
        List<String> flags = new ArrayList<>(List.of(memberFlags));
        flags.add(Founder.privateListeners(ServerSettings.of(flags, Map.of())));
        return ServerSettings.of(flags, Map.of());
    }

    @Test
    void aMemberThatChecksCertificatesFoundsWithTlsButOnlyOnLoopback() {
        ServerSettings settings = founding(
                "--listen-client-urls=https://0.0.0.0:2379",
                "--advertise-client-urls=https://akkad-0.akkad:2379",
                "--cert-file=tls.crt",
                "--key-file=tls.key",
                "--trusted-ca-file=ca.crt",
                "--client-cert-auth");

        assertThat(settings.security().client()).isNotNull();
        assertThat(settings.client().listenUrls())
                .hasSize(2)
                .allMatch(url -> url.host().equals("127.0.0.1"));
    }

    @Test
    void aMemberWithoutACertificateFoundsWithoutTls() {
        ServerSettings settings = founding(
                "--listen-client-urls=http://0.0.0.0:2379", "--advertise-client-urls=http://akkad-0.akkad:2379");

        assertThat(settings.client().listenUrls())
                .singleElement()
                .matches(url -> url.host().equals("127.0.0.1"));
    }
}
