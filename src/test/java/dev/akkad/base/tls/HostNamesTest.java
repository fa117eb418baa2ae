package dev.akkad.base.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Pki;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HostNamesTest {
    /** An {@code otherName} of the type 2.999.1, whose value is the {@code DATE} 2027-01-08. */
    private static final String DATED = "a012" + "0603883701" + "a00b" + "1f1f083230323730313038";

    private static final String LOOPBACK = "87047f000001";

    /** Go does not look into a name that it has no use for. */
    @Test
    void aNameOfAnUnknownTypeHidesNoOther(@TempDir Path directory) throws Exception {
        Pki.Pair pair = new Pki(directory, "authority")
                .issueAs("dated", "/CN=dated", "sha256", "subjectAltName=DER:301a" + DATED + LOOPBACK);
        X509Certificate certificate = Material.certificates(pair.certificate()).get(0);

        assertThat(HostNames.hasMalformedNames(certificate)).isFalse();
        assertThat(HostNames.matches(certificate, "127.0.0.1")).isTrue();
    }
}
