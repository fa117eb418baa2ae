package dev.akkad.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PageAccessTest {
    private static final Map<String, String> FLAGS = Map.of(
            "CERTS", "--client-cert-auth --trusted-ca-file=ca",
            "CA", "--trusted-ca-file=ca",
            "HTTP", "--listen-client-http-urls=http://127.0.0.1:3",
            "NO_JSON", "--enable-grpc-gateway=false");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            http://127.0.0.1:1 | http://localhost:2 | |
            http://0.0.0.0:1 | http://0.0.0.0:2 | |
            http://0.0.0.0:1,https://0.0.0.0:3 | http://[::1]:2 | CERTS |
            https://127.0.0.1:1 | http://127.0.0.1:2 | |
            https://127.0.0.1:1 | https://127.0.0.1:2 | CERTS |
            https://0.0.0.0:1,http://127.0.0.1:1 | http://127.0.0.1:2 | CERTS |
            unix://s,http://127.0.0.1:1 | http://127.0.0.1:2 | |
            https://127.0.0.1:1 | http://127.0.0.1:2 | CERTS HTTP |
            https://127.0.0.1:1 | http://127.0.0.1:2 | CERTS HTTP NO_JSON | demands a certificate
            https://127.0.0.1:1 | http://127.0.0.1:2 | CERTS | demands a certificate
            https://0.0.0.0:1 | http://127.0.0.1:2 | CA | demands a certificate
            https://0.0.0.0:1,unix://s | http://127.0.0.1:2 | CA | demands a certificate
            https://0.0.0.0:1,http://127.0.0.1:3 | http://0.0.0.0:2 | CERTS | listens on loopback only
            http://[0:0:0:0:0:0:0:1]:1 | http://[::]:2 | | listens on loopback only
            https://127.0.0.1:1 | http://0.0.0.0:2 | CERTS | listens on loopback only and demands a certificate
            http://10.0.0.5:1 | http://10.0.0.5:2 | |
            http://10.0.0.5:1 | http://127.0.0.1:2 | |
            http://[::]:1 | http://10.0.0.5:2 | |
            http://10.0.0.5:1 | http://0.0.0.0:2 | | listens on one address only
            http://10.0.0.5:1,http://127.0.0.1:1 | http://10.1.0.5:2 | | listens on one address only
            unix://s | http://127.0.0.1:2 | | is a unix socket
            unixs://s | https://127.0.0.1:2 | CERTS | is a unix socket
            """)
    void dataNeedWhatTheWeakestClientUrlDemands(String clients, String page, String flags, String reason) {
        List<String> arguments = new ArrayList<>(List.of(
                "--listen-client-urls=" + clients,
                "--advertise-client-urls=http://127.0.0.1:1",
                "--listen-page-url=" + page));
        if (clients.contains("s://")) {
            arguments.addAll(List.of("--cert-file=cert", "--key-file=key"));
        }
        if (flags != null) {
            Stream.of(flags.split(" ", -1))
                    .forEach(name -> arguments.addAll(List.of(FLAGS.get(name).split(" "))));
        }

        assertThat(PageAccess.restriction(ServerSettings.of(arguments, Map.of()))
                        .map(text -> text.replaceFirst(".* the client port (.*), unlike this page.*", "$1")))
                .isEqualTo(Optional.ofNullable(reason));
    }
}
