package dev.akkad.base.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.akkad.Group;
import dev.akkad.Pki;
import dev.akkad.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Slow
@ParameterizedClass(name = "BoringSSL: {0}")
@ValueSource(booleans = {false, true})
final class TlsContextTest {
    private final Map<TlsContext, BoringSsl> boringSsls = new HashMap<>();

    @Parameter
    boolean prefersBoringSsl;

    @TempDir
    private Path directory;

    private Pki authority;

    @BeforeEach
    void makeAuthority() {
        authority = new Pki(directory, "authority");
    }

    private TlsSettings settings(Pki.Pair pair) {
        return settings(pair, TlsSettings.Allowed.ANY, null);
    }

    private TlsSettings settings(Pki.Pair pair, TlsSettings.Allowed allowed, @Nullable Path revoked) {
        return new TlsSettings(
                new TlsFiles(pair.certificate(), pair.key(), null, null, authority.certificate(), revoked),
                true,
                true,
                allowed,
                Protocols.DEFAULT,
                false);
    }

    private record Engines(SSLEngine dialled, SSLEngine accepted) {}

    private SSLEngine shake(TlsContext client, TlsContext server) throws SSLException {
        return connect(client, "127.0.0.1", server).accepted();
    }

    private Engines connect(TlsContext client, String host, TlsContext server) throws SSLException {
        if (prefersBoringSsl) {
            return connectAsMembers(client, host, server, 2);
        }
        Engines engines = new Engines(client.clientEngine(host, 1), server.serverEngine());
        Handshake.between(engines.dialled(), engines.accepted());
        return engines;
    }

    /** A verdict on a certificate is final; after any other failure the JDK gets its turn. */
    private Engines connectAsMembers(TlsContext client, String host, TlsContext server, int attempts)
            throws SSLException {
        try (Link link = new Link(Link.dialling(client, boringSsl(client), host), host, server, boringSsl(server))) {
            if (link.failures().isEmpty()) {
                return new Engines(link.client(), link.server());
            }
            for (Throwable cause = link.failures().get(0); cause != null; cause = cause.getCause()) {
                if (cause instanceof CertificateException) {
                    boringSsls.clear(); // the other side would take the JDK for the next case
                    throw new SSLException(cause);
                }
            }
            if (attempts == 1) {
                throw new SSLException(link.failures().get(0));
            }
        }
        return connectAsMembers(client, host, server, attempts - 1);
    }

    private BoringSsl boringSsl(TlsContext tls) {
        return boringSsls.computeIfAbsent(tls, any -> new BoringSsl(tls, List.of("h2"), true));
    }

    @Test
    @Group.Units
    void keysAreReadInEveryFormThatOpensslWrites() throws Exception {
        TlsContext client = TlsContext.open(settings(authority.issue("client")));
        for (Pki.Pair pair :
                List.of(authority.issue("pkcs8"), authority.issueRsa("pkcs1"), authority.issueSec1("sec1"))) {
            SSLEngine accepted = shake(client, TlsContext.open(settings(pair)));

            assertThat(accepted.getSession().getProtocol()).isEqualTo("TLSv1.3");
            assertThat(TlsContext.commonName(accepted.getSession())).isEqualTo("client");
        }
        for (Pki.Pair pair : List.of(authority.issueRsa("pkcs1"), authority.issueSec1("sec1"))) {
            shake(TlsContext.open(settings(pair)), TlsContext.open(settings(authority.issue("server"))));
        }
    }

    @Test
    void aClientWithoutACertificateFromTheCaIsRefused() throws Exception {
        TlsContext server = TlsContext.open(settings(authority.issue("server")));
        Pki.Pair foreign = new Pki(directory, "other").issue("stranger");
        Pki.Pair serverOnly = authority.issue("wrong-use", "IP:127.0.0.1", "serverAuth");

        assertThatThrownBy(() -> shake(TlsContext.open(settings(foreign)), server))
                .isInstanceOf(SSLException.class);
        assertThatThrownBy(() -> shake(TlsContext.open(settings(serverOnly)), server))
                .isInstanceOf(SSLException.class);
    }

    @Test
    void aServerMustBeTheHostThatWasDialled() throws Exception {
        TlsContext elsewhere = TlsContext.open(settings(authority.issue("s", "IP:127.0.0.2", "serverAuth")));
        TlsContext client = TlsContext.open(settings(authority.issue("client")));

        assertThatThrownBy(() -> shake(client, elsewhere)).isInstanceOf(SSLException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "client, '', true",
        "client|other, '', true",
        "other, '', false",
        "'', *.example.com, true",
        "'', a.example.com, true",
        "'', b.example.com, true",
        "'', b.a.example.com, false",
        "'', 127.0.0.1, true",
        "'', 127.0.0.2, false",
        "'', 0:0:0:0:0:0:0:1, true",
        "'', client, false"
    })
    @Group.Units
    void onlyAllowedNamesMayConnect(String names, String hosts, boolean mayConnect) throws Exception {
        Pki.Pair pair =
                authority.issue("client", "DNS:a.example.com,DNS:*.example.com,IP:127.0.0.1,IP:::1", "clientAuth");
        TlsSettings.Allowed allowed = new TlsSettings.Allowed(split(names), split(hosts));
        TlsContext server = TlsContext.open(settings(authority.issue("server"), allowed, null));
        TlsContext client = TlsContext.open(settings(pair));

        if (mayConnect) {
            shake(client, server);
        } else {
            assertThatThrownBy(() -> shake(client, server))
                    .hasStackTraceContaining("client certificate authentication failed");
        }
    }

    private static List<String> split(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split("\\|", -1));
    }

    @Test
    void aCertificateIsRevokedWhileTheServerRuns() throws Exception {
        Path list = authority.revoke(directory.resolve("revoked.pem"));
        TlsContext server = TlsContext.open(settings(authority.issue("server"), TlsSettings.Allowed.ANY, list));
        Pki.Pair lost = authority.issue("lost");
        TlsContext client = TlsContext.open(settings(lost));
        shake(client, server);

        authority.revoke(list, lost);

        assertThatThrownBy(() -> shake(client, server)).hasStackTraceContaining("revoked");
        shake(TlsContext.open(settings(authority.issue("other"))), server);
    }

    @Test
    void theListMayBeDerAsWell() throws Exception {
        Pki.Pair lost = authority.issue("lost");
        Path pem = authority.revoke(directory.resolve("revoked.pem"), lost);
        Path der = directory.resolve("revoked.der");
        Pki.openssl("crl", "-in", pem.toString(), "-outform", "DER", "-out", der.toString());
        TlsContext server = TlsContext.open(settings(authority.issue("server"), TlsSettings.Allowed.ANY, der));

        assertThatThrownBy(() -> shake(TlsContext.open(settings(lost)), server)).hasStackTraceContaining("revoked");
    }

    @Test
    void certificateAndAuthorityChangeWhileTheServerRuns() throws Exception {
        Pki.Pair own = authority.issue("server");
        TlsContext server = TlsContext.open(settings(own));
        TlsContext client = TlsContext.open(settings(authority.issue("client")));
        shake(client, server);
        TlsContext before = TlsContext.open(settings(copy(authority.issue("before"), "kept")));

        Pki next = new Pki(directory, "next");
        Files.copy(next.certificate(), authority.certificate(), StandardCopyOption.REPLACE_EXISTING);
        Pki.Pair renewed = next.issue("renewed");
        replace(own, renewed);

        TlsContext newClient = TlsContext.open(settings(next.issue("client")));
        SSLEngine dialled = connect(newClient, "127.0.0.1", server).dialled();
        assertThat(dialled.getSession().getPeerPrincipal().getName()).isEqualTo("CN=renewed");
        assertThatThrownBy(() -> shake(before, server)).isInstanceOf(SSLException.class);
    }

    private Pki.Pair copy(Pki.Pair pair, String name) throws IOException {
        Pki.Pair copy = new Pki.Pair(directory.resolve(name + ".pem"), directory.resolve(name + ".key"));
        replace(copy, pair);
        return copy;
    }

    private static void replace(Pki.Pair target, Pki.Pair source) throws IOException {
        Files.copy(source.certificate(), target.certificate(), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(source.key(), target.key(), StandardCopyOption.REPLACE_EXISTING);
    }

    /** Between the writes of the two files, or when one of them is bad. */
    @ParameterizedTest
    @ValueSource(strings = {"half", "rubbish", "gone"})
    @Group.Units
    void anUnusableFileKeepsThePreviousCertificates(String change) throws Exception {
        Pki.Pair own = authority.issue("server");
        TlsContext server = TlsContext.open(settings(own));
        TlsContext client = TlsContext.open(settings(authority.issue("client")));
        Pki.Pair next = authority.issue("next");

        switch (change) {
            case "half" -> Files.copy(next.certificate(), own.certificate(), StandardCopyOption.REPLACE_EXISTING);
            case "rubbish" -> Files.writeString(own.certificate(), "-----BEGIN");
            default -> Files.delete(own.key());
        }
        shake(client, server);
        replace(own, next);
        Files.setLastModifiedTime(own.key(), FileTime.from(Instant.EPOCH));

        SSLEngine dialled = connect(client, "127.0.0.1", server).dialled();
        assertThat(dialled.getSession().getPeerPrincipal().getName()).isEqualTo("CN=next");
    }

    @Test
    void badFilesAreRefusedByName() throws IOException {
        Pki.Pair good = authority.issue("server");
        Path empty = Files.writeString(directory.resolve("empty"), "nothing\n");
        Path missing = directory.resolve("missing");
        Pki.Pair other = authority.issue("other");
        Path locked = directory.resolve("locked.key");
        Pki.openssl("pkcs8", "-topk8", "-in", good.key().toString(), "-passout", "pass:x", "-out", locked.toString());

        assertRefused(missing, good.key(), "open " + missing + ": no such file or directory");
        assertRefused(good.certificate(), missing, "open " + missing + ": no such file or directory");
        assertRefused(empty, good.key(), "tls: failed to find any PEM data in certificate input (" + empty + ")");
        assertRefused(good.certificate(), empty, "tls: failed to find any PEM data in key input (" + empty + ")");
        assertRefused(
                good.certificate(), other.key(), "tls: private key does not match public key (" + other.key() + ")");
        assertRefused(good.certificate(), locked, "tls: failed to parse private key: " + locked + " needs a password");
        assertThatThrownBy(() -> TlsContext.open(new TlsSettings(
                        new TlsFiles(good.certificate(), good.key(), null, null, empty, null),
                        true,
                        true,
                        TlsSettings.Allowed.ANY,
                        Protocols.DEFAULT,
                        false)))
                .hasMessage("failed to find any certificate in " + empty);
        assertThatThrownBy(() -> TlsContext.open(settings(good, TlsSettings.Allowed.ANY, empty)))
                .hasMessageStartingWith("x509: malformed crl in " + empty);
    }

    private void assertRefused(Path certificate, Path key, String text) {
        assertThatThrownBy(() -> TlsContext.open(settings(new Pki.Pair(certificate, key))))
                .isInstanceOf(TlsException.class)
                .hasMessage(text);
    }

    @Test
    void aCertificateIsMadeOnceAndStays() throws Exception {
        Path made = directory.resolve("fixtures/client");
        Instant now = Instant.now();
        TlsFiles files = SelfSigned.files(made, List.of("127.0.0.1", "::1", "localhost"), now, 40, new SecureRandom());
        String first = Files.readString(files.certificate());

        SelfSigned.files(made, List.of("127.0.0.1"), now, 1, new SecureRandom());

        assertThat(Files.readString(files.certificate())).isEqualTo(first);
        assertThat(Pki.openssl(
                        "verify",
                        "-CAfile",
                        files.certificate().toString(),
                        files.certificate().toString()))
                .contains("OK");
        assertThat(Pki.openssl(
                        "x509", "-noout", "-text", "-in", files.certificate().toString()))
                .contains("IP Address:127.0.0.1, IP Address:0:0:0:0:0:0:0:1, DNS:localhost")
                .contains("TLS Web Server Authentication")
                .contains("CA:FALSE");
        assertThat(Files.getPosixFilePermissions(files.key())).hasSize(2);
        TlsContext self =
                TlsContext.open(new TlsSettings(files, false, false, TlsSettings.Allowed.ANY, Protocols.DEFAULT, true));
        shake(self, self);
    }

    @Test
    void versionsAndSuitesAreThoseAskedFor() throws Exception {
        Protocols only12 = Protocols.of("TLS1.2", "TLS1.2", List.of("TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305"));
        Protocols only13 = Protocols.of("TLS1.3", "", List.of());
        TlsSettings plain = settings(authority.issueRsa("server"));
        TlsContext old =
                TlsContext.open(new TlsSettings(plain.files(), true, true, TlsSettings.Allowed.ANY, only12, false));
        TlsContext modern =
                TlsContext.open(new TlsSettings(plain.files(), true, true, TlsSettings.Allowed.ANY, only13, false));
        TlsContext any = TlsContext.open(plain);

        assertThat(shake(any, old).getSession().getProtocol()).isEqualTo("TLSv1.2");
        assertThat(shake(any, old).getSession().getCipherSuite())
                .isEqualTo("TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");
        assertThat(shake(any, modern).getSession().getProtocol()).isEqualTo("TLSv1.3");
        assertThatThrownBy(() -> shake(old, modern)).isInstanceOf(SSLException.class);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/CN=a|keyUsage=keyEncipherment,dataEncipherment",
                "/CN=a|nsCertType=email",
                "/CN=a|subjectAltName=URI:relative,DNS:etcd_1",
                "/CN=a|extendedKeyUsage=critical,anyExtendedKeyUsage",
                "/|basicConstraints=CA:FALSE"
            })
    @Group.Units
    void certificatesThatGoAcceptsAreAcceptedOnBothSides(String subject, String extension) throws Exception {
        TlsContext both = TlsContext.open(
                settings(authority.issueAs("odd", subject, "sha256", "subjectAltName=DNS:etcd_1", extension)));
        connect(both, "etcd_1", both);
        assertThatThrownBy(() -> connect(both, "etcd_2", both)).hasMessageContaining("valid for etcd_1, not etcd_2");
    }

    /** openssl and RFC 4514 write such a name with a plus sign. */
    @ParameterizedTest
    @ValueSource(strings = {"/C=DE+CN=alice", "/CN=alice+O=x", "/CN=bob/C=DE+CN=alice"})
    @Group.Units
    void theCommonNameIsFoundInAMultiValuedName(String subject) throws Exception {
        Pki.Pair pair = authority.issueAs("multi", subject, "sha256", "basicConstraints=CA:FALSE");

        assertThat(HostNames.commonName(
                        Material.certificates(pair.certificate()).get(0)))
                .isEqualTo("alice");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/CN=a"})
    @Group.Units
    void anotherCaWithTheSameNameIsNotTrusted(String subject) throws Exception {
        Pki twin = new Pki(Files.createDirectory(directory.resolve("twin")), "authority");
        TlsContext forged = TlsContext.open(settings(twin.issueAs(
                "forged", subject, "sha256", "subjectAltName=IP:127.0.0.1", "authorityKeyIdentifier=none")));
        TlsContext good = TlsContext.open(settings(authority.issue("good")));
        assertThatThrownBy(() -> shake(forged, good)).hasMessageContaining("unknown authority (possibly because of");
        assertThatThrownBy(() -> shake(good, forged)).hasMessageContaining("unknown authority (possibly because of");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Group.Units
    void aChainLeadsThroughAuthoritiesOnlyInAnyOrder(boolean isAuthority) throws Exception {
        Pki.Pair middle = authority.issueAs("middle", "/CN=middle", "sha256", "basicConstraints=CA:" + isAuthority);
        Pki below = new Pki(directory, "below");
        Files.write(below.certificate(), Files.readAllBytes(middle.certificate()));
        Files.write(directory.resolve("below.key"), Files.readAllBytes(middle.key()));
        Pki.Pair leaf = below.issue("leaf");
        Files.writeString(
                leaf.certificate(),
                Files.readString(authority.certificate()) + Files.readString(middle.certificate()),
                StandardOpenOption.APPEND);
        TlsContext both = TlsContext.open(settings(leaf));
        assertThat(catchThrowable(() -> shake(both, both)) == null).isEqualTo(isAuthority);
    }

    @ParameterizedTest
    @CsvSource({
        "sha1, subjectAltName=DNS:host, insecure algorithm",
        "sha256, basicConstraints=CA:FALSE, legacy Common Name"
    })
    @Group.Units
    void certificatesThatGoRefusesAreRefusedBetweenMembersToo(String digest, String extension, String refusal)
            throws Exception {
        TlsSettings legacy = settings(authority.issueAs("legacy", "/CN=host", digest, extension));
        TlsContext strict = TlsContext.open(legacy);
        assertThatThrownBy(() -> connect(strict, "host", strict)).hasMessageContaining(refusal);
        TlsContext peer = TlsContext.openForPeers(settings(authority.issue("sound")));
        assertThatThrownBy(() -> connect(peer, "host", strict)).hasMessageContaining(refusal);
        assertThatThrownBy(() -> TlsContext.openForPeers(legacy).requireNameAmong(List.of("host")))
                .hasMessageContainingAll("other members would refuse", refusal);
    }

    @Test
    void aMemberTakesNoCertificateThatItsPeersWouldRefuse() throws Exception {
        Pki.Pair own = authority.issue("member");
        Pki.Pair serverOnly = authority.issue("server", "IP:127.0.0.1", "serverAuth");
        TlsContext member = TlsContext.openForPeers(settings(own));
        assertThatThrownBy(() -> TlsContext.openForPeers(settings(serverOnly)))
                .hasMessageContainingAll(serverOnly.certificate().toString(), "incompatible key usage");

        Files.copy(serverOnly.certificate(), own.certificate(), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(serverOnly.key(), own.key(), StandardCopyOption.REPLACE_EXISTING);
        member.forceReload();

        assertThat(member.hasFailed()).isTrue();
        shake(member, member);
    }

    @Test
    void allowedNamesApplyToOutgoingConnectionsToo() throws Exception {
        TlsContext member = TlsContext.open(
                settings(authority.issue("member"), new TlsSettings.Allowed(List.of("member"), List.of()), null));
        shake(member, member);
        TlsContext other = TlsContext.open(settings(authority.issue("other")));
        assertThatThrownBy(() -> shake(member, other)).hasMessageContaining("CN=other is not allowed");
    }

    @Test
    void aSwappedCertificateAndKeyAreReported() {
        Pki.Pair pair = authority.issue("a");
        assertThatThrownBy(() -> TlsContext.open(settings(new Pki.Pair(pair.key(), pair.certificate()))))
                .hasMessageContaining("may have been switched");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "basicConstraints=CA:FALSE|unknown authority",
                "keyUsage=digitalSignature|unknown authority",
                "extendedKeyUsage=clientAuth|incompatible key usage",
                "nameConstraints=permitted;DNS:other.test|not authorized to sign for this name",
                "nameConstraints=permitted;DNS:own.test|"
            })
    @Group.Units
    void aTrustedCaIssuesOnlyWhatItsOwnCertificateAllows(String extension, String refusal) throws Exception {
        Pki.Pair trusted = authority.issueAs("trusted", "/CN=trusted", "sha256", "basicConstraints=CA:TRUE", extension);
        Files.write(authority.certificate(), Files.readAllBytes(trusted.certificate()));
        Files.write(directory.resolve("authority.key"), Files.readAllBytes(trusted.key()));
        TlsContext both = TlsContext.open(
                settings(authority.issue("root", "IP:127.0.0.1,DNS:*.own.test", "serverAuth,clientAuth")));

        if (refusal == null) {
            shake(both, both);
        } else {
            assertThatThrownBy(() -> shake(both, both)).hasMessageContaining(refusal);
        }
    }

    @Test
    void anExpiredAuthorityIsRefusedAndItsRenewalBesideItIsNot() throws Exception {
        TlsSettings settings = settings(authority.issue("a"));
        String renewed = Files.readString(authority.certificate());
        Files.writeString(
                authority.certificate(),
                Pki.openssl(
                        "x509",
                        "-in=" + authority.certificate(),
                        "-signkey=" + directory.resolve("authority.key"),
                        "-days=0"));
        TlsContext expired = TlsContext.open(settings);
        assertThatThrownBy(() -> shake(expired, expired)).hasMessageContaining("has expired");

        Files.writeString(authority.certificate(), renewed, StandardOpenOption.APPEND);
        shake(TlsContext.open(settings), TlsContext.open(settings));
    }
}
