package dev.akkad.base.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Pki;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class KeyFilesTest {
    @TempDir
    private Path directory;

    private static PublicKey certified(Pki.Pair pair) throws TlsException {
        return Material.certificates(pair.certificate()).get(0).getPublicKey();
    }

    @Test
    void aKeysContentDecidesItsFormWhateverItsLabel() throws Exception {
        Pki authority = new Pki(directory, "authority");
        for (Pki.Pair pair : List.of(
                authority.issue("pkcs8"),
                authority.issueSec1("sec1"),
                authority.issueRsa("pkcs1"),
                authority.issueWithKey("edwards", "Ed25519"))) {
            PublicKey certified = certified(pair);
            for (String label : List.of("", "RSA ", "EC ", "ED25519 ")) {
                byte[] file = Files.readString(pair.key())
                        .replaceAll("(BEGIN|END) .*PRIVATE", "$1 " + label + "PRIVATE")
                        .getBytes(UTF_8);

                assertThat(KeyFiles.certified(pair.key(), file, certified).getAlgorithm())
                        .isEqualTo(certified.getAlgorithm());
                assertThat(KeyFiles.publicKey(file, certified.getAlgorithm())).isEqualTo(certified);
            }
        }
    }

    @Test
    void theTextAroundAKeyMayBeInAnyCharset() throws Exception {
        Pki.Pair pair = new Pki(directory, "authority").issue("member");
        String text = "friendlyName: J\u00fcrgen\n" + Files.readString(pair.key());

        for (Charset charset : List.of(UTF_8, UTF_16, ISO_8859_1)) {
            assertThat(KeyFiles.publicKey(text.getBytes(charset), "EC")).isEqualTo(certified(pair));
        }
    }

    @Test
    void anRsaKeyMayHaveThreePrimes() throws Exception {
        Pki.Pair pair = new Pki.Pair(directory.resolve("primes.pem"), directory.resolve("primes.key"));
        Pki.openssl("genrsa", "-primes=3", "-out=" + pair.key(), "1024");
        Pki.openssl("req", "-x509", "-key=" + pair.key(), "-subj=/CN=primes", "-out=" + pair.certificate());

        assertThat(KeyFiles.publicKey(Files.readAllBytes(pair.key()), "RSA")).isEqualTo(certified(pair));
    }
}
