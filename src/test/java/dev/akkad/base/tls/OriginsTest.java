package dev.akkad.base.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Pki;
import dev.akkad.Slow;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Slow
final class OriginsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | 127.0.0.9 | ''",
                "IP:127.0.0.9 | 127.0.0.9 | ''",
                "IP:::1 | ::1 | ''",
                "IP:127.0.0.9,DNS:localhost | 127.0.0.1 | ''",
                "IP:127.0.0.9 | 127.0.0.1 | x509: certificate is valid for 127.0.0.9, not 127.0.0.1",
                "DNS:localhost | 127.0.0.9 | tls: \"127.0.0.9\" does not match any of DNSNames [\"localhost\"]"
            })
    void aCertificateThatNamesHostsMustNameTheOrigin(String names, String origin, String flaw, @TempDir Path directory)
            throws Exception {
        Path file = new Pki(directory, "authority")
                .issue("member", names, "clientAuth")
                .certificate();
        try (var in = Files.newInputStream(file)) {
            var certificate =
                    (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);

            assertThat(Origins.flaw(certificate, InetAddress.getByName(origin)).orElse(""))
                    .isEqualTo(flaw);
        }
    }
}
