package dev.akkad.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.Pki;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.CallFailedException;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.sim.check.Action;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Mutual TLS between members, and peers without a valid certificate. */
@Timeout(value = 540, unit = TimeUnit.SECONDS)
@SharesTheMachine
@Group.Network
@AsProcesses
final class PeerTlsIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** A hundred handshakes a second are answered. */
    private static final int SILENT_AT_ONCE = 10;

    private static final int SILENT_MAX = 1_000;

    @TempDir
    private Path directory;

    private static void secure(ClusterMember member, Pki.Pair pair, Path authority) {
        member.peersOverTls()
                .flags(
                        "--peer-cert-file=" + pair.certificate(),
                        "--peer-key-file=" + pair.key(),
                        "--peer-client-cert-auth",
                        "--peer-trusted-ca-file=" + authority);
    }

    static void put(TestCluster cluster, int member, String value) {
        Eventually.holds("a write through " + member, LIMIT, () -> {
            try {
                cluster.client(member).execute(Action.Write.put("k", value));
                return true;
            } catch (CallFailedException e) {
                cluster.client(member).hurry();
                return false;
            }
        });
    }

    @Test
    void onlyMembersWithACertificateTalkToEachOther() throws IOException {
        Pki authority = new Pki(directory, "peers");
        Path trusted = authority.certificate();
        try (TestCluster cluster = TestCluster.create(4)) {
            List<ClusterMember> members = cluster.members();
            for (ClusterMember member : members.subList(0, 3)) {
                secure(member, authority.issue(member.name()), trusted);
            }
            Pki elsewhere = new Pki(directory, "elsewhere");
            Files.write(elsewhere.certificate(), Files.readAllBytes(trusted), StandardOpenOption.APPEND);
            secure(members.get(3), elsewhere.issue("m4"), elsewhere.certificate());
            String three = cluster.initialCluster()
                    .substring(0, cluster.initialCluster().lastIndexOf(','));

            members.subList(0, 3).forEach(member -> member.start(three));
            members.subList(0, 3).forEach(ClusterMember::awaitReady);
            for (int i = 0; i < 3; i++) {
                put(cluster, i, "v" + i);
            }

            strangersAreRefused(members);
            renewal(cluster, authority);
            silenceKeepsNobodyOut(cluster);
        }
    }

    /** It queries the membership over TLS before it has any state, and then receives the existing data. */
    @Test
    void aMemberThatIsAddedJoinsOverTls() throws IOException {
        Pki authority = new Pki(directory, "growing");
        Path trusted = authority.certificate();
        try (TestCluster cluster = TestCluster.create(1)) {
            secure(cluster.member(0), authority.issue("m1"), trusted);
            cluster.startAll();
            put(cluster, 0, "before");
            ClusterMember added = cluster.enlarge();
            secure(added, authority.issue(added.name()), trusted);

            cluster.etcdctl(0)
                    .run("member", "add", added.name(), "--peer-urls=" + added.peerUrl())
                    .ok();
            cluster.start(1);

            put(cluster, 1, "after");
            cluster.awaitSameHash(LIMIT);
        }
    }

    private static byte[] clientHello() throws IOException {
        try {
            SSLEngine client = SSLContext.getDefault().createSSLEngine();
            client.setUseClientMode(true);
            ByteBuffer hello = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
            client.wrap(ByteBuffer.allocate(0), hello);
            return Arrays.copyOf(hello.array(), hello.position());
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    private static void strangersAreRefused(List<ClusterMember> members) throws IOException {
        ClusterMember first = members.get(0);
        try (Socket silent = new Socket(InetAddress.getLoopbackAddress(), first.peerPort());
                Socket unfinished = new Socket(InetAddress.getLoopbackAddress(), first.peerPort());
                Socket plain = new Socket(InetAddress.getLoopbackAddress(), first.peerPort())) {
            unfinished.getOutputStream().write(clientHello());
            plain.getOutputStream().write(new byte[] {'A', 'K', 'K', 'A', 1, 0, 0, 0, 0});
            // It waits for the refusal: in TLS 1.3 a client may otherwise be gone before the member has judged it.
            List<String> withoutCertificate = List.of(
                    Judges.openssl().toString(), "s_client", "-ign_eof", "-connect", "127.0.0.1:" + first.peerPort());
            Shell.run(LIMIT, Map.of(), withoutCertificate, "");
            ClusterMember foreign = members.get(3);
            foreign.start(
                    members.get(0).name() + "=" + first.peerUrl() + "," + foreign.name() + "=" + foreign.peerUrl());

            Eventually.holds(
                    "the stranger is refused and that is said",
                    LIMIT,
                    () -> refusals(first).contains("certificate signed by unknown authority"));
            Eventually.holds(
                    "nobody without a certificate either",
                    LIMIT,
                    () -> refusals(first).contains("tls: client didn't provide a certificate"));
            assertThat(TlsIT.isEnded(plain)).isTrue();
            assertThat(TlsIT.isEnded(silent)).isTrue(); // after ten seconds
            assertThat(TlsIT.isEnded(unfinished)).as("passed on to Artery").isTrue();
            assertThat(foreign.log()).doesNotContain("ready to serve");
            foreign.kill();
        }
    }

    /** Opens more silent connections than the handshake rate allows. */
    private static void silenceKeepsNobodyOut(TestCluster cluster) throws IOException {
        ClusterMember restarted = cluster.member(2);
        restarted.kill();
        Deque<SocketChannel> silent = new ArrayDeque<>();
        try {
            Eventually.holds("all silent connections are open", LIMIT, () -> {
                for (ClusterMember member : cluster.members().subList(0, 2)) {
                    connect(member, silent);
                }
                return silent.size() == SILENT_MAX;
            });
            restarted.start(cluster.initialCluster());
            Eventually.holds("it joins through the silence", LIMIT, () -> {
                for (ClusterMember member : cluster.members().subList(0, 2)) {
                    connect(member, silent);
                }
                return restarted.log().contains("ready to serve");
            });
            put(cluster, 2, "in spite of silence");
            assertThat(silent).hasSize(SILENT_MAX);
            assertThat(cluster.members().subList(0, 2))
                    .allSatisfy(member -> assertThat(refusals(member)).doesNotContain("too many handshakes"));
        } finally {
            for (SocketChannel socket : silent) {
                socket.close();
            }
        }
    }

    /** Called about forty times a second; does not wait for a slow accept. */
    private static void connect(ClusterMember member, Deque<SocketChannel> silent) {
        try {
            for (int i = 0; i < SILENT_AT_ONCE; i++) {
                SocketChannel channel = SocketChannel.open();
                silent.add(channel);
                channel.configureBlocking(false);
                channel.connect(member.listener());
            }
            while (silent.size() > SILENT_MAX) {
                silent.remove().close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Its log lines about rejected connections. */
    static String refusals(ClusterMember member) {
        return String.join(
                "\n",
                member.log()
                        .lines()
                        .filter(line -> line.contains("rejected connection on peer endpoint"))
                        .toList());
    }

    /** Member by member, without a restart: first all trust both authorities, then the certificates change. */
    private void renewal(TestCluster cluster, Pki authority) throws IOException {
        Pki next = new Pki(directory, "next");
        Path both = directory.resolve("both.pem");
        Files.writeString(both, Files.readString(authority.certificate()) + Files.readString(next.certificate()));
        Files.copy(both, authority.certificate(), StandardCopyOption.REPLACE_EXISTING);
        for (ClusterMember member : cluster.members().subList(0, 3)) {
            Pki.Pair renewed = next.issue(member.name());
            Files.copy(
                    renewed.certificate(),
                    directory.resolve("peers-" + member.name() + ".pem"),
                    StandardCopyOption.REPLACE_EXISTING);
            Files.copy(
                    renewed.key(),
                    directory.resolve("peers-" + member.name() + ".key"),
                    StandardCopyOption.REPLACE_EXISTING);
        }
        Files.copy(next.certificate(), authority.certificate(), StandardCopyOption.REPLACE_EXISTING);

        cluster.member(2).kill();
        put(cluster, 0, "while one is away");
        cluster.member(2).start(cluster.initialCluster());
        cluster.member(2).awaitReady();

        put(cluster, 2, "renewed");
        int port = cluster.member(2).peerPort();
        assertThat(Shell.run(
                                LIMIT,
                                Map.of(),
                                List.of(Judges.openssl().toString(), "s_client", "-connect", "127.0.0.1:" + port),
                                "")
                        .stdout())
                .containsPattern("issuer=CN ?= ?next");
    }
}
