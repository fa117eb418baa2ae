package dev.akkad.base.tls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Damage;
import dev.akkad.Group;
import dev.akkad.Pki;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The parsers of keys and certificates refuse damaged files with their own exceptions. */
@Group.Units
final class KeyParsersTest {
    @Test
    void damagedPemAndDer(@TempDir Path directory) throws Exception {
        Pki authority = new Pki(directory, "authority");
        for (Pki.Pair pair :
                List.of(authority.issueSec1("sec1"), authority.issueAs("rsa", "/", "sha256", "subjectAltName=DNS:a"))) {
            byte[] key = Files.readAllBytes(pair.key());
            Pem.Block block = KeyFiles.block(key, "PRIVATE KEY").orElseThrow();
            X509Certificate certificate =
                    Material.certificates(pair.certificate()).get(0);
            String algorithm = certificate.getPublicKey().getAlgorithm();
            assertThat(KeyFiles.publicKey(key, algorithm)).isEqualTo(certificate.getPublicKey());
            Damage.check(List.of(key), Pem::blocks);
            Damage.check(List.of(block.content()), Der::inside, IllegalArgumentException.class);
            Damage.check(
                    List.of(block.content()),
                    der -> KeyFiles.publicKey(Pem.text(block.label(), der).getBytes(UTF_8), algorithm),
                    GeneralSecurityException.class);
            Damage.check(List.of(certificate.getEncoded()), CertificateReader::read, GeneralSecurityException.class);
        }
    }
}
