package dev.akkad.member.peer.port;

import static dev.akkad.member.peer.port.Peer.CLUSTER;
import static dev.akkad.member.peer.port.Peer.next;
import static dev.akkad.member.peer.remote.PeerTransport.Lane.RAFT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Judges;
import dev.akkad.LoggedLines;
import dev.akkad.Pki;
import dev.akkad.Ports;
import dev.akkad.Slow;
import dev.akkad.base.Bytes;
import dev.akkad.base.tls.Protocols;
import dev.akkad.base.tls.TlsContext;
import dev.akkad.base.tls.TlsException;
import dev.akkad.base.tls.TlsFiles;
import dev.akkad.base.tls.TlsSettings;
import dev.akkad.it.cluster.Shell;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.peer.link.Greeting;
import dev.akkad.member.peer.remote.AddressCheck;
import dev.akkad.member.peer.remote.PeerRejections;
import dev.akkad.member.peer.remote.RemoteSettings;
import dev.akkad.member.peer.remote.Roster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One peer port with an http and an https listener, and its pages. */
@Slow
@Timeout(120)
final class PeerSchemesTest {
    private static final Bytes HELLO = Bytes.utf8("hello");
    private static final List<MemberRecord> MEMBERS = List.of(
            new MemberRecord(2, "m\"2", List.of("http://a:1"), List.of("http://a:2"), false),
            new MemberRecord(-1, "", List.of("unix://s"), List.of(), true));

    @RegisterExtension
    final LoggedLines rejections = new LoggedLines(PeerRejections.class);

    private final List<Integer> ports = Ports.free(3);
    private final String http = "http://127.0.0.1:" + ports.get(0);
    private final String https = "https://127.0.0.1:" + ports.get(1);

    private Pki authority;
    private Pki.Pair pair;
    private Peer both;

    @BeforeEach
    void listen(@TempDir Path directory) throws Exception {
        authority = new Pki(directory, "peers");
        pair = authority.issue("member");
        both = new Peer(
                CLUSTER,
                2,
                RemoteSettings.ofUrls(https, http, https)
                        .withTls(tls(pair), new AddressCheck.Settings(true, List.of())));
        both.port.show(() -> MEMBERS, () -> "3.7.0");
    }

    @AfterEach
    void close() {
        both.close();
    }

    private TlsContext tls(Pki.Pair own) throws TlsException {
        TlsFiles files = new TlsFiles(own.certificate(), own.key(), null, null, authority.certificate(), null);
        return TlsContext.openForPeers(
                new TlsSettings(files, true, false, TlsSettings.Allowed.ANY, Protocols.DEFAULT, false));
    }

    private Peer sendingTo(String url, @Nullable TlsContext tls) throws IOException {
        String own = "http://127.0.0.1:" + ports.get(2);
        Peer peer = new Peer(CLUSTER, 1, RemoteSettings.ofUrls(own, own).withTls(tls, AddressCheck.Settings.OFF));
        peer.transport.resolve(2, List.of(url));
        peer.transport.send(2, RAFT, HELLO);
        return peer;
    }

    @Test
    void eachListenerServesInItsScheme() throws Exception {
        for (String url : List.of(http, https)) {
            try (Peer peer = sendingTo(url, tls(pair))) {
                assertThat(next(both.received)).isEqualTo(HELLO);
                assertThat(peer.port.askMembers(List.of(url)).get()).isEqualTo(new Roster(CLUSTER, MEMBERS));
            }
        }
    }

    @Test
    void onlyTheYoungerOfTwoPortsFindsAnOlderOne() throws Exception {
        String own = "http://127.0.0.1:" + ports.get(2);
        Greeting same = new Greeting(CLUSTER, 2);
        assertThat(both.port.probe().responder(List.of(https))).contains(new Probe.Responder(same, false));
        try (Peer duplicate = new Peer(CLUSTER, 2, RemoteSettings.ofUrls(http, own))) {
            assertThat(both.port.probe().responder(List.of(own))).contains(new Probe.Responder(same, false));
            // An answer that travels longer than the difference in age proves nothing.
            Eventually.holds(
                    "the original is older",
                    () -> duplicate
                            .port
                            .probe()
                            .responder(List.of(http))
                            .equals(Optional.of(new Probe.Responder(same, true))));
        }
    }

    @Test
    void theHttpsListenerRefusesPlainText() throws Exception {
        assertRefused(https.replace("https", "http"), null, "rejected connection on peer endpoint");
    }

    @Test
    void theHttpsListenerRefusesAMemberThatHasOnlyTheAuthority() throws Exception {
        assertRefused(https, tls(new Pki.Pair(Path.of(""), Path.of(""))), "rejected connection on peer endpoint");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anHttpsUrlIsNotDialledInPlainText(boolean hasTls) throws Exception {
        assertRefused(http.replace("http", "https"), hasTls ? tls(pair) : null, "cannot connect to a peer");
    }

    private void assertRefused(String url, @Nullable TlsContext tls, String line) throws IOException {
        try (Peer _ = sendingTo(url, tls)) {
            Eventually.holds(line, () -> rejections.all().toString().contains(line));
        }
        assertThat(both.received).isEmpty();
    }

    @Test
    void thePagesAreEtcds() {
        assertThat(curl(http + "/version"))
                .isEqualTo("{\"etcdserver\":\"3.7.5\",\"etcdcluster\":\"3.7.0\",\"storage\":\"3.7.0\"}");
        assertThat(curl("-i", http + "/members"))
                .contains("X-Etcd-Cluster-Id: 7ea1")
                .endsWith("""
                [{"id":2,"peerURLs":["http://a:1"],"name":"m\\"2","clientURLs":["http://a:2"]},\
                {"id":18446744073709551615,"peerURLs":["unix://s"],"isLearner":true}]
                """);
        assertThat(curl("-i", "-XPOST", http + "/members")).contains(" 405 ", "Allow: GET");
        assertThat(curl(http + "/health")).isEqualTo("404 page not found\n");
    }

    @Test
    void thePagesNeedACertificateForTheCallersAddress() {
        assertThat(members(pair, "--alpn")).contains("peerURLs");
        assertThat(members(pair, "--no-alpn")).contains("peerURLs");
        assertThat(members(authority.issue("far", "IP:127.0.0.9", "clientAuth"), "--alpn"))
                .isEmpty();
        assertThat(curl(https + "/members")).isEmpty();
        assertThat(curl(https.replace("https", "http") + "/members")).isEmpty();
    }

    private String members(Pki.Pair own, String option) {
        return curl(
                option,
                "--cert",
                own.certificate().toString(),
                "--key",
                own.key().toString(),
                https + "/members");
    }

    private String curl(String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                Judges.curl().toString(),
                "-s",
                "--noproxy",
                "*",
                "--cacert",
                authority.certificate().toString()));
        command.addAll(List.of(arguments));
        return Shell.run(Duration.ofSeconds(60), Map.of(), command).stdout();
    }
}
