package dev.akkad.base.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.LoggedLines;
import dev.akkad.Pki;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

final class ExpiryTest {
    private static final Instant START = Instant.parse("2020-01-01T00:00:00Z");

    @RegisterExtension
    final LoggedLines log = new LoggedLines(TlsContext.class);

    @TempDir
    Path directory;

    private static Instant day(int number) {
        return START.plus(Duration.ofDays(number));
    }

    private static TlsContext open(TlsFiles files) throws TlsException {
        return TlsContext.open(new TlsSettings(files, false, false, TlsSettings.Allowed.ANY, Protocols.DEFAULT, false));
    }

    private TlsFiles validFor2020() throws IOException {
        return SelfSigned.files(directory, List.of(), START, 1, new SecureRandom());
    }

    @Test
    void aShortLivedCertificateGetsAShortNotice() {
        assertThat(new Validity(START, day(365)).renewalDue()).isEqualTo(day(335));
        assertThat(new Validity(START, day(5)).renewalDue()).isEqualTo(day(4));
    }

    @Test
    void theLogWarnsOnceADay() throws Exception {
        TlsContext tls = open(validFor2020());

        Stream.of(day(1), day(355).minusSeconds(60), day(355), day(356), day(367))
                .forEach(tls::checkExpiry);

        assertThat(log.all()).hasSize(3);
        assertThat(log.all().toString()).containsSubsequence("cert.pem", "in 10 days", "in 9 days", "2 days ago");
    }

    @Test
    void anExpiredAuthorityCountsUnlessTheBundleHasTheIssuer() throws Exception {
        Pki authority = new Pki(directory, "ca");
        Pki.Pair pair = authority.issue("member");
        Path bundle = validFor2020().certificate();
        TlsFiles files = new TlsFiles(pair.certificate(), pair.key(), null, null, bundle, null);
        assertThat(open(files).validity(day(400)).orElseThrow().notAfter()).isEqualTo(day(365));

        Files.writeString(bundle, Files.readString(authority.certificate()), StandardOpenOption.APPEND);
        assertThat(open(files).validity(day(400)).orElseThrow().notAfter()).isAfter(day(400));
        assertThat(open(files).validity(day(350)).orElseThrow().notAfter())
                .as("clients may still need it")
                .isEqualTo(day(365));
    }

    /** The member's file holds its certificate, and then these. */
    private TlsContext openWith(Pki.Pair member, Path bundle, String... others) throws Exception {
        Path file = directory.resolve("chain.pem");
        Files.writeString(file, Files.readString(member.certificate()) + String.join("", others));
        return open(new TlsFiles(file, member.key(), null, null, bundle, null));
    }

    @Test
    void anExpiredIntermediateCountsOnlyIfTheChainNeedsIt() throws Exception {
        Pki issuer = new Pki(directory, "issuer");
        Pki.Pair member = issuer.issue("member");
        Path bundle = new Pki(directory, "root").certificate();
        String renewed = Files.readString(issuer.certificate());
        String expired = Pki.openssl(
                "x509", "-in=" + issuer.certificate(), "-signkey=" + directory.resolve("issuer.key"), "-days=0");
        String stranger = Files.readString(validFor2020().certificate());
        Path namesake = new Pki(Files.createDirectory(directory.resolve("other")), "issuer").certificate();
        Instant now = Instant.now().plusSeconds(60);

        openWith(member, bundle, expired, renewed, stranger).checkExpiry(now);
        openWith(member, issuer.certificate(), expired).checkExpiry(now);
        assertThat(log.all()).isEmpty();

        openWith(member, bundle, expired).checkExpiry(now);
        openWith(member, namesake, expired, Files.readString(namesake)).checkExpiry(now);
        assertThat(log.all()).hasSize(2).allMatch(line -> line.contains("new connections fail"));
    }
}
