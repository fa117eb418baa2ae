package dev.akkad.base.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Damage;
import dev.akkad.Group;
import dev.akkad.Pki;
import dev.akkad.Slow;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.ImmediateExecutor;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who gets which implementation. {@link TlsContextTest} checks the trust rules on both. */
@Slow
@EnabledOnOs(OS.LINUX)
final class BoringSslTest {
    private static final String HOST = "127.0.0.1";
    private static final String NAMES = "subjectAltName=IP:" + HOST;

    private final List<Link> links = new ArrayList<>();

    @TempDir
    private Path directory;

    private Pki authority;
    private Pki.Pair usual;
    private TlsContext member;

    @BeforeEach
    void makeMember() throws TlsException {
        authority = new Pki(directory, "authority");
        usual = authority.issue("usual");
        member = peer(usual);
    }

    @AfterEach
    void closeLinks() {
        links.forEach(Link::close);
        links.clear();
    }

    private TlsSettings settings(Pki.Pair pair, boolean asksForCertificate, Protocols protocols) {
        TlsFiles files = new TlsFiles(pair.certificate(), pair.key(), null, null, authority.certificate(), null);
        return new TlsSettings(files, asksForCertificate, false, TlsSettings.Allowed.ANY, protocols, false);
    }

    private TlsContext peer(Pki.Pair pair) throws TlsException {
        return TlsContext.openForPeers(settings(pair, true, Protocols.DEFAULT));
    }

    /** One that asks for certificates would refuse its own. */
    private TlsContext flawedPeer(Pki.Pair pair) throws TlsException {
        return TlsContext.openForPeers(settings(pair, false, Protocols.DEFAULT));
    }

    private Pki.Pair issue(String kind) {
        return kind.startsWith("keyUsage")
                ? authority.issueAs("odd", "/CN=odd", "sha256", NAMES, kind)
                : authority.issueWithKey("odd", kind);
    }

    private static BoringSsl boringSsl(TlsContext tls) {
        return tls.boringSsl(List.of("h2"));
    }

    private Link link(SslHandler client, String from, TlsContext server) {
        Link link = new Link(client, from, server, boringSsl(server));
        links.add(link);
        return link;
    }

    private Link link(TlsContext client, TlsContext server) {
        return link(Link.dialling(client, boringSsl(client), HOST), HOST, server);
    }

    private static SslHandler ofJdk(SSLContext context) {
        SSLEngine engine = context.createSSLEngine(HOST, 1);
        engine.setUseClientMode(true);
        return new SslHandler(engine);
    }

    private SSLContext jdkClient(Pki.Pair pair) throws TlsException {
        return ClientTls.context(authority.certificate(), pair.certificate(), pair.key(), false);
    }

    private static void assertServed(Link link, boolean byBoringSsl) {
        assertThat(link.failures()).isEmpty();
        assertThat(link.carriesData()).isTrue();
        assertThat(link.server() instanceof ReferenceCountedOpenSslEngine).isEqualTo(byBoringSsl);
    }

    private static List<String> reasons(Link link) {
        return link.failures().stream().map(HandshakeFailures::reason).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "P-256", "P-384"})
    void usualKeysGetBoringSslOnBothSides(String kind) throws Exception {
        TlsContext both = peer(issue(kind));
        Link link = link(both, both);

        assertServed(link, true);
        assertThat(link.client()).isInstanceOf(ReferenceCountedOpenSslEngine.class);
        assertThat(TlsContext.isOwnName(link.server().getSession(), HOST)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Ed25519", "Ed448", "P-521", "RSA-PSS", "keyUsage=keyEncipherment"})
    @Group.Units
    void otherCertificatesGetTheJdk(String kind) throws Exception {
        TlsContext odd = peer(issue(kind));
        assertServed(link(odd, odd), false);
        assertServed(link(odd, TlsContext.open(settings(usual, true, Protocols.DEFAULT))), false);

        // Members whose certificates differ in kind need a second attempt in each direction.
        assertThat(link(odd, member).failures()).isNotEmpty();
        assertServed(link(odd, member), false);
        assertThat(link(member, odd).failures()).isNotEmpty();
        assertServed(link(member, odd), false);
        assertServed(link(ofJdk(jdkClient(usual)), "127.0.0.2", member), true);
    }

    @Test
    void withoutClientCertificatesOnlyTls12NeedsTheJdk() throws Exception {
        TlsContext server = TlsContext.open(settings(usual, false, Protocols.DEFAULT));
        TlsContext old = TlsContext.open(settings(usual, false, Protocols.of("", "TLS1.2", List.of())));

        assertServed(link(old, server), false);
        assertServed(link(server, old), false);
        assertServed(link(ofJdk(jdkClient(usual)), HOST, server), true);
    }

    @Test
    void aRefusalHasGosTextAndKeepsBoringSsl() throws Exception {
        TlsContext stranger = flawedPeer(new Pki(directory, "other").issue("stranger"));

        assertThat(reasons(link(stranger, member)))
                .containsExactly(
                        "tls: failed to verify certificate: x509: certificate signed by unknown authority",
                        "remote error: tls: bad certificate");
        assertServed(link(member, member), true);

        SSLContext anonymous = ClientTls.context(authority.certificate(), null, null, false);
        assertThat(reasons(link(ofJdk(anonymous), HOST, member)))
                .startsWith("tls: client didn't provide a certificate");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "IP:127.0.0.9,DNS:a | certificate is valid for 127.0.0.9, not 127.0.0.1",
                "DNS:a | cannot validate certificate for 127.0.0.1 because it doesn't contain any IP SANs"
            })
    void aWrongNameHasGosText(String names, String text) throws Exception {
        assertThat(reasons(link(member, flawedPeer(authority.issue("other", names, "serverAuth")))))
                .contains("tls: failed to verify certificate: x509: " + text);
    }

    @Test
    void anExpiredCertificateHasGosText() throws Exception {
        Pki.Pair pair = authority.issue("expired");
        Path request = directory.resolve("expired.csr");
        Pki.openssl("req", "-new", "-subj=/CN=expired", "-key=" + pair.key(), "-out=" + request);
        String authorityKey = authority.certificate().toString().replace(".pem", ".key");
        Files.writeString(
                pair.certificate(),
                Pki.openssl(
                        "x509",
                        "-req",
                        "-in=" + request,
                        "-CA=" + authority.certificate(),
                        "-CAkey=" + authorityKey,
                        "-set_serial=9",
                        "-days=0"));

        assertThat(reasons(link(flawedPeer(pair), member)).get(0))
                .matches("tls: failed to verify certificate: x509: certificate has expired or is not yet valid:"
                        + " current time is after [-0-9T:]+Z");
    }

    @Test
    void aSubjectlessCertificateCanBeReadFromTheSession() throws Exception {
        Link link = link(peer(authority.issueAs("none", "/", "sha256", NAMES)), member);

        assertServed(link, true);
        assertThat(TlsContext.commonName(link.server().getSession())).isEmpty();
    }

    @Test
    void aClientGetsNoTicketToResumeWith() throws Exception {
        SSLContext client = jdkClient(usual);
        byte[] withoutTicket = hello(client);

        assertServed(link(ofJdk(client), HOST, member), true);

        assertThat(hello(client)).hasSameSizeAs(withoutTicket);
    }

    private static byte[] hello(SSLContext client) {
        EmbeddedChannel channel = new EmbeddedChannel(ofJdk(client));
        byte[] hello = Link.sent(channel);
        channel.finishAndReleaseAll();
        return hello;
    }

    @Test
    void nativeMemoryOutlivesAReloadOnlyUntilItsLastConnectionEnds() throws Exception {
        BoringSslContexts first = boringSsl(member).contexts();
        Link open = link(member, member);
        link(flawedPeer(new Pki(directory, "other").issue("stranger")), member);

        Files.setLastModifiedTime(usual.key(), FileTime.fromMillis(0));
        assertServed(link(member, member), true);
        assertServed(open, true);
        assertThat(first.references()).isPositive();

        closeLinks();
        assertThat(first.references()).isZero();
        assertThat(boringSsl(member).contexts().references()).isEqualTo(2);
    }

    @Test
    void damagedAndPartialHellos() throws Exception {
        byte[] hello = hello(jdkClient(usual));

        for (int length = 0; length <= hello.length; length++) {
            assertThat(ClientHello.isIncomplete(ByteBuffer.wrap(hello, 0, length)))
                    .isEqualTo(length < hello.length);
        }
        Damage.check(List.of(hello), bytes -> ClientHello.of(bytes).suitsBoringSsl(0x0403));
    }

    @Test
    void aPeerThatIsSlowOrGoneKeepsBoringSsl() {
        EmbeddedChannel unanswered = new EmbeddedChannel(Link.dialling(member, boringSsl(member), HOST));
        unanswered.advanceTimeBy(1, TimeUnit.MINUTES);
        unanswered.runScheduledPendingTasks();
        unanswered.finishAndReleaseAll();
        EmbeddedChannel givenUp = new EmbeddedChannel();
        BoringSsl.addDialling(givenUp.pipeline(), Link.dialling(member, boringSsl(member), HOST));
        givenUp.finishAndReleaseAll();
        assertThat(link(member, member).client()).isInstanceOf(ReferenceCountedOpenSslEngine.class);

        new EmbeddedChannel(Link.dialling(member, boringSsl(member), HOST)).finishAndReleaseAll();
        assertThat(link(member, member).client()).isInstanceOf(ReferenceCountedOpenSslEngine.class);
    }

    @Test
    void membersAgreeOnAPostQuantumKeyExchange() {
        EmbeddedChannel client = new EmbeddedChannel(Link.dialling(member, boringSsl(member), HOST));
        byte[] hello = Link.sent(client);
        EmbeddedChannel server =
                new EmbeddedChannel(boringSsl(member).accept(ClientHello.of(hello), HOST, ImmediateExecutor.INSTANCE));
        server.writeInbound(Unpooled.wrappedBuffer(hello));

        assertThat(HexFormat.of().formatHex(Link.sent(server)))
                .as("a key share of X25519MLKEM768")
                .contains("0033046411ec0460");
        client.finishAndReleaseAll();
        server.finishAndReleaseAll();
    }
}
