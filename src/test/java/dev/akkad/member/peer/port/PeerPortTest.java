package dev.akkad.member.peer.port;

import static dev.akkad.member.peer.port.Peer.CLUSTER;
import static dev.akkad.member.peer.port.Peer.next;
import static dev.akkad.member.peer.remote.PeerTransport.Lane.BULK;
import static dev.akkad.member.peer.remote.PeerTransport.Lane.ENTRIES;
import static dev.akkad.member.peer.remote.PeerTransport.Lane.RAFT;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.LoggedLines;
import dev.akkad.Pki;
import dev.akkad.Ports;
import dev.akkad.Slow;
import dev.akkad.base.Bytes;
import dev.akkad.base.tls.Protocols;
import dev.akkad.base.tls.TlsContext;
import dev.akkad.base.tls.TlsFiles;
import dev.akkad.base.tls.TlsSettings;
import dev.akkad.member.health.meter.ActorMeters;
import dev.akkad.member.health.meter.Drops.Reason;
import dev.akkad.member.peer.link.Greeting;
import dev.akkad.member.peer.link.Introduction;
import dev.akkad.member.peer.remote.AddressCheck;
import dev.akkad.member.peer.remote.ClusterReports;
import dev.akkad.member.peer.remote.PeerAddress;
import dev.akkad.member.peer.remote.PeerRejections;
import dev.akkad.member.peer.remote.PeerTransport;
import dev.akkad.member.peer.remote.RemoteSettings;
import dev.akkad.member.peer.remote.ReportEnvelope;
import dev.akkad.member.runtime.supervision.BehaviorDecorator;
import dev.akkad.member.runtime.supervision.Supervision;
import io.netty.buffer.ByteBufUtil;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

@Slow
@Timeout(120)
final class PeerPortTest {
    private static final Bytes HELLO = Bytes.utf8("hello");

    @RegisterExtension
    final LoggedLines rejections = new LoggedLines(PeerRejections.class);

    private final List<Integer> ports = Ports.free(3);
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    @TempDir
    private Path directory;

    private Pki authority;

    @AfterEach
    void close() throws Exception {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }

    private <T extends AutoCloseable> T keep(T closeable) {
        opened.push(closeable);
        return closeable;
    }

    private List<String> url(int id) {
        return List.of((authority == null ? "http" : "https") + "://127.0.0.1:" + ports.get(id));
    }

    private RemoteSettings settings(int id) throws Exception {
        return settings(id, "IP:127.0.0.1", new AddressCheck.Settings(true, List.of()));
    }

    /** @param names those in the certificate that it dials with */
    private RemoteSettings settings(int id, String names, AddressCheck.Settings check) throws Exception {
        RemoteSettings plain = RemoteSettings.ofUrls(url(id).get(0), url(id).get(0));
        if (authority == null) {
            return plain;
        }
        Pki.Pair server = authority.issue("server" + id);
        Pki.Pair client = authority.issue("client" + id, names, "clientAuth");
        TlsFiles files = new TlsFiles(
                server.certificate(), server.key(), client.certificate(), client.key(), authority.certificate(), null);
        TlsSettings tls = new TlsSettings(files, true, false, TlsSettings.Allowed.ANY, Protocols.DEFAULT, false);
        return plain.withTls(TlsContext.openForPeers(tls), check);
    }

    private Peer peer(int id) throws Exception {
        return keep(new Peer(CLUSTER, id, settings(id)));
    }

    private Peer dialler() throws Exception {
        Peer one = peer(1);
        one.transport.resolve(2, url(2));
        return one;
    }

    private void useTls(boolean isOn) {
        authority = isOn ? new Pki(directory, "peers") : null;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void payloadsOfEverySizeArriveOnceAndInOrder(boolean tls) throws Exception {
        useTls(tls);
        Peer one = dialler();
        Peer two = peer(2);
        Random random = new Random(1);
        List<Bytes> payloads = Stream.of(
                        0,
                        1,
                        3,
                        65_535,
                        65_536,
                        65_537,
                        0,
                        5_000_000,
                        tls ? Incoming.ON_LOOP_BYTES_MAX + 1 : Peer.SIZES.payloadBytesMax(),
                        2)
                .map(length -> {
                    byte[] bytes = new byte[length];
                    random.nextBytes(bytes);
                    return Bytes.wrap(bytes);
                })
                .toList();

        payloads.forEach(payload -> one.transport.send(2, ENTRIES, payload));

        for (Bytes payload : payloads) {
            assertThat(next(two.received).equals(payload))
                    .as("%d bytes", payload.length())
                    .isTrue();
        }
        two.transport.send(1, RAFT, HELLO);
        assertThat(next(one.received)).as("answered where it said that it is").isEqualTo(HELLO);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplyTakesTheDiallersConnectionAndItsEndIsReported(boolean tls) throws Exception {
        useTls(tls);
        Peer one = dialler();
        Bytes longest = Bytes.wrap(new byte[255]);
        try (Peer two = new Peer(CLUSTER, 2, settings(2))) {
            one.transport.send(2, RAFT, HELLO);
            next(two.received);

            two.transport.reply(3, Bytes.utf8("for another"));
            two.transport.reply(1, longest);
            two.transport.reply(1, HELLO);

            assertThat(next(one.received)).isEqualTo(longest);
            assertThat(next(one.received)).isEqualTo(HELLO);
        }
        assertThat(next(one.disconnected)).isEqualTo(2);
    }

    @Test
    void aPeerWhosePortHasClosedIsSuspected() throws Exception {
        Peer one = dialler();
        try (Peer two = peer(2)) {
            one.transport.send(2, RAFT, HELLO);
            assertThat(next(two.received)).isEqualTo(HELLO);
            two.transport.send(1, RAFT, HELLO);
            assertThat(next(one.received)).isEqualTo(HELLO);
            assertThat(one.suspected).isEmpty();
        }
        assertThat(next(one.suspected)).isEqualTo(2);
    }

    @Test
    void aLaneThatIsNotReadDelaysNoOther() throws Exception {
        ServerSocket listener = keep(new ServerSocket(ports.get(2), 5, InetAddress.getLoopbackAddress()));
        Peer one = dialler();
        one.transport.send(2, BULK, Bytes.wrap(new byte[Peer.SIZES.payloadBytesMax()]));
        greet(keep(listener.accept()));
        listener.close();

        Peer two = peer(2);
        one.transport.send(2, RAFT, HELLO);

        assertThat(next(two.received)).isEqualTo(HELLO);
    }

    @Test
    void aLargePayloadThatIsBeingDecodedDelaysOnlyItsLane() throws Exception {
        Peer one = dialler();
        Peer two = peer(2);
        Semaphore decoded = new Semaphore(0);
        opened.push(decoded::release);
        two.transport.receiver((from, payload) -> {
            two.received.add(payload);
            if (payload.length() > Incoming.ON_LOOP_BYTES_MAX) {
                decoded.acquireUninterruptibly();
            }
        });
        one.transport.send(2, ENTRIES, Bytes.wrap(new byte[Incoming.ON_LOOP_BYTES_MAX + 1]));
        one.transport.send(2, ENTRIES, Bytes.utf8("next"));
        assertThat(next(two.received).length()).isGreaterThan(Incoming.ON_LOOP_BYTES_MAX);

        one.transport.send(2, RAFT, HELLO);
        assertThat(next(two.received)).isEqualTo(HELLO);

        decoded.release();
        assertThat(next(two.received)).isEqualTo(Bytes.utf8("next"));
    }

    @Test
    void aFrozenConnectionIsDialledAnew() throws Exception {
        ServerSocket listener = keep(new ServerSocket(ports.get(2), 5, InetAddress.getLoopbackAddress()));
        Peer one = dialler();
        one.transport.send(2, RAFT, HELLO);
        greet(keep(listener.accept()));
        listener.close();

        Peer two = peer(2);

        Eventually.holds("a payload arrives", () -> {
            one.transport.send(2, RAFT, HELLO);
            return !two.received.isEmpty();
        });
    }

    private static void greet(Socket accepted) throws IOException {
        assertThat(accepted.getInputStream().readNBytes(Format.MARK.length)).isEqualTo(Format.MARK);
        accepted.getOutputStream().write(ByteBufUtil.getBytes(Format.encode(new Greeting(CLUSTER, 2))));
    }

    @Test
    void aMemberListensOnSeveralUrlsAndIsTriedAtEach() throws Exception {
        String socket = "unix://" + directory.resolve("peer.sock");
        Peer two = keep(new Peer(CLUSTER, 2, RemoteSettings.ofUrls(url(2).get(0), url(2).get(0), socket)));
        Peer one = peer(1);
        one.transport.resolve(2, List.of(url(0).get(0), socket));

        one.transport.send(2, RAFT, HELLO);

        assertThat(next(two.received)).isEqualTo(HELLO);
    }

    @Test
    void anotherClusterIsLoggedAndARemovedMemberTurnedAway() throws Exception {
        Peer two = peer(2);
        Peer foreign = keep(new Peer(CLUSTER + 1, 1, settings(0)));
        foreign.transport.resolve(2, url(2));
        foreign.transport.send(2, RAFT, HELLO);
        Eventually.holds("it is logged", () -> rejections.all().toString().contains("request cluster ID mismatch"));
        assertThat(two.port.traffic().otherClusters()).isPositive();

        two.transport.resolve(1, List.of());
        dialler().transport.send(2, RAFT, HELLO);

        assertThat(next(two.turnedAway)).isEqualTo(1);
        assertThat(two.received).isEmpty();
    }

    @Test
    void malformedConnectionsAreClosed() throws Exception {
        Peer two = peer(2);
        for (String start : List.of("GET / HTTP/1.1\r\n\r\n", "AKKA\0", "AKKAD\177\0\0\0", "AKKAD\0\0\0\1x")) {
            Socket socket = keep(new Socket(InetAddress.getLoopbackAddress(), ports.get(2)));
            socket.getOutputStream().write(start.getBytes(US_ASCII));
            awaitClose(socket);
        }
        for (int length : List.of(-2, Peer.SIZES.payloadBytesMax() + 1)) {
            Socket socket = introduced();
            new DataOutputStream(socket.getOutputStream()).writeInt(length);
            awaitClose(socket);
        }

        dialler().transport.send(2, RAFT, HELLO);
        assertThat(next(two.received)).isEqualTo(HELLO);
        assertThat(two.port.traffic().drops().all())
                .containsEntry("too_large", 1L)
                .containsEntry("malformed", 1L);
    }

    @Test
    void aHelloLongerThanOneRecordIsRefusedAtItsFirst() throws Exception {
        useTls(true);
        peer(2);
        Socket socket = keep(new Socket(InetAddress.getLoopbackAddress(), ports.get(2)));
        byte[] recordOf64Bytes = {22, 3, 1, 0, 64, 1, 0, 0x70, 0};

        socket.getOutputStream().write(Arrays.copyOf(recordOf64Bytes, 5 + 64));

        awaitClose(socket);
        assertThat(rejections.all().toString()).contains("the ClientHello is too long");
    }

    @Test
    void whatALostConnectionHadQueuedIsCounted() throws Exception {
        ServerSocket listener = keep(new ServerSocket(ports.get(2), 5, InetAddress.getLoopbackAddress()));
        Peer one = dialler();
        one.transport.send(2, BULK, Bytes.wrap(new byte[Peer.SIZES.payloadBytesMax()]));

        try (Socket accepted = listener.accept()) {
            greet(accepted);
            assertThat(accepted.getInputStream().readNBytes(1000)).hasSize(1000);
        }

        Eventually.holds("it is counted", () -> one.port.traffic().drops().count(Reason.CONNECTION_LOST) == 1);
    }

    /** Has the next connection read the certificates again, and runs {@code reader} in the thread that does. */
    private void onReload(Runnable reader) throws IOException {
        AppenderBase<ILoggingEvent> reloads = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent line) {
                reader.run();
            }
        };
        Logger logger = (Logger) LoggerFactory.getLogger(TlsContext.class);
        reloads.start();
        logger.addAppender(reloads);
        logger.setLevel(Level.INFO);
        opened.push(() -> {
            logger.detachAppender(reloads);
            logger.setLevel(null);
        });
        Files.setLastModifiedTime(authority.certificate(), FileTime.fromMillis(0));
    }

    /** The files may be on a mount that hangs. */
    @Test
    void certificatesAreNotReadOnRaftsThread() throws Exception {
        useTls(true);
        Peer one = dialler();
        Peer two = peer(2);
        List<String> readers = new CopyOnWriteArrayList<>();
        onReload(() -> readers.add(Thread.currentThread().getName()));

        one.transport.send(2, RAFT, HELLO);

        assertThat(next(two.received)).isEqualTo(HELLO);
        assertThat(readers).hasSize(2).noneMatch(thread -> thread.startsWith("akkad-raft"));
    }

    @Test
    void aGreetingInPlainTextIsRefusedWhileTheCertificatesAreRead() throws Exception {
        useTls(true);
        ServerSocket listener = keep(new ServerSocket(ports.get(2), 5, InetAddress.getLoopbackAddress()));
        Peer one = dialler();
        Semaphore mount = new Semaphore(0);
        opened.push(mount::release);
        onReload(mount::acquireUninterruptibly);

        one.transport.send(2, RAFT, HELLO);
        Socket accepted = keep(listener.accept());
        accepted.getOutputStream().write(ByteBufUtil.getBytes(Format.encode(new Greeting(CLUSTER, 2))));

        assertThat(accepted.getInputStream().read())
                .as("closed, with nothing sent")
                .isEqualTo(-1);
    }

    @Test
    void payloadsThatNeverEndCannotFillTheHeap() throws Exception {
        Peer two = peer(2);
        Socket first = introduced();
        new DataOutputStream(first.getOutputStream()).writeInt(Peer.SIZES.payloadBytesMax());
        first.getOutputStream().write(new byte[64 * 1024]);
        assertThat(first.getInputStream().read()).as("a receipt").isZero();

        for (long sum = 0; sum < Peer.SIZES.partialBytesMax(); sum += Peer.SIZES.payloadBytesMax()) {
            new DataOutputStream(introduced().getOutputStream()).writeInt(Peer.SIZES.payloadBytesMax());
        }

        awaitClose(first);
        Eventually.holds("it is counted", () -> two.port.traffic().drops().count(Reason.INCOMPLETE) > 0);
    }

    private Socket introduced() throws IOException {
        Socket socket = keep(new Socket(InetAddress.getLoopbackAddress(), ports.get(2)));
        socket.getOutputStream().write(Format.MARK);
        assertThat(socket.getInputStream().readNBytes(Format.GREETING_BYTES)).hasSize(Format.GREETING_BYTES);
        socket.getOutputStream()
                .write(ByteBufUtil.getBytes(Format.encode(new Introduction(new Greeting(CLUSTER, 1), 2, List.of()))));
        return socket;
    }

    /** Sooner than a connection that says nothing would be closed. */
    private static void awaitClose(Socket socket) throws IOException {
        socket.setSoTimeout((int) IncomingLimits.PATIENCE.minusSeconds(1).toMillis());
        try {
            socket.getInputStream().readAllBytes();
        } catch (SocketException reset) {
            assertThat(reset).hasMessageContaining("reset");
        }
    }

    @Test
    void aCertificateForAMembersUrlMayComeFromAnyAddressUntilThatMemberIsRemoved() throws Exception {
        useTls(true);
        Peer two = peer(2);
        two.transport.resolve(1, List.of("https://127.0.0.9:" + ports.get(1)));
        RemoteSettings behindNat = settings(1, "IP:127.0.0.9", AddressCheck.Settings.OFF);
        try (Peer one = new Peer(CLUSTER, 1, behindNat)) {
            one.transport.resolve(2, url(2));
            one.transport.send(2, RAFT, HELLO);
            assertThat(next(two.received)).isEqualTo(HELLO);
        }
        assertThat(refusals()).isZero();

        two.transport.resolve(1, List.of());
        Peer removed = keep(new Peer(CLUSTER, 1, behindNat));
        removed.transport.resolve(2, url(2));
        removed.transport.send(2, RAFT, HELLO);

        Eventually.holds("it is refused", () -> rejections.all().toString().contains("names no member's peer URL"));
    }

    @Test
    void anAddressThatIsNotInTheCertificateIsRefusedOnBothWays() throws Exception {
        useTls(true);
        Peer two = peer(2);
        artery(two, 2, settings(2));
        RemoteSettings elsewhere = settings(1, "IP:127.0.0.9", AddressCheck.Settings.OFF);
        Peer one = keep(new Peer(CLUSTER, 1, elsewhere));
        one.transport.resolve(2, url(2));

        one.transport.send(2, RAFT, HELLO);
        Eventually.holds("ours is refused", () -> refusals() == 1);
        // With another address, because the same reason is logged only once.
        reportToTwo(artery(one, 1, settings(1, "IP:127.0.0.8", AddressCheck.Settings.OFF)));
        Eventually.holds("Artery's is refused", () -> refusals() >= 2);

        assertThat(two.received).isEmpty();
    }

    @Test
    void aCertificateForAnotherHostIsLoggedOnBothSides() throws Exception {
        useTls(true);
        secondPeerWith(authority.issue("elsewhere", "IP:127.0.0.9", "serverAuth,clientAuth"));

        dialler().transport.send(2, RAFT, HELLO);

        Eventually.holds("it is logged", () -> rejections.all().toString().contains("cannot connect to a peer"));
        Eventually.holds("the alert is logged", () -> refusals() > 0);
    }

    @Test
    @Group.Units
    void aPeerWithAKeyThatBoringSslCannotVerifyIsReached() throws Exception {
        useTls(true);
        Peer one = dialler();
        Peer two = secondPeerWith(authority.issueWithKey("edwards", "Ed25519"));
        two.transport.resolve(1, url(1));

        Eventually.holds("both directions work", () -> {
            one.transport.send(2, RAFT, HELLO);
            two.transport.send(1, RAFT, HELLO);
            return !one.received.isEmpty() && !two.received.isEmpty();
        });
    }

    private Peer secondPeerWith(Pki.Pair pair) throws Exception {
        RemoteSettings usual = settings(2);
        TlsFiles files = new TlsFiles(pair.certificate(), pair.key(), null, null, authority.certificate(), null);
        TlsContext tls = TlsContext.openForPeers(usual.tls().settings().withFiles(files));
        return keep(new Peer(CLUSTER, 2, usual.withTls(tls, AddressCheck.Settings.OFF)));
    }

    private long refusals() {
        return rejections.all().stream()
                .filter(line -> line.contains("rejected connection on peer endpoint"))
                .count();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Group.Units
    void arteryIsReachedThroughThePort(boolean tls) throws Exception {
        useTls(tls);
        Peer one = peer(1);
        Peer two = peer(2);
        ActorSystem<?> sender = artery(one, 1, settings(1));
        artery(two, 2, settings(2));

        reportToTwo(sender);

        assertThat(next(two.received)).isEqualTo(HELLO);
    }

    @Test
    @Group.Units
    void aConnectionForArteryWaitsUntilItHasStarted() throws Exception {
        useTls(true);
        Peer one = peer(1);
        CompletableFuture<Void> awaited = new CompletableFuture<>();
        one.port.onArteryAwaited(() -> awaited.complete(null));
        var sockets = settings(2).tls().serverContext().getSocketFactory();

        try (SSLSocket socket = (SSLSocket)
                sockets.createSocket("127.0.0.1", settings(1).advertise().port())) {
            var session = CompletableFuture.supplyAsync(socket::getSession);
            awaited.get(60, TimeUnit.SECONDS);
            artery(one, 1, settings(1));

            assertThat(session.get(60, TimeUnit.SECONDS).getPeerCertificates()).isNotEmpty();
        }
    }

    private void reportToTwo(ActorSystem<?> sender) {
        ActorRefResolver.get(sender)
                .<ReportEnvelope>resolveActorRef(
                        PeerAddress.ofUrl(url(2).get(0)).actor("akkad-reports"))
                .tell(new ReportEnvelope(CLUSTER, 1, HELLO));
    }

    private ActorSystem<?> system(Peer peer, RemoteSettings settings) {
        ActorSystem<Void> system = peer.port.newSystem(settings);
        opened.push(() -> {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().join();
        });
        peer.port.relayTo(system);
        return system;
    }

    private ActorSystem<?> artery(Peer peer, long id, RemoteSettings settings) {
        ActorSystem<?> system = system(peer, settings);
        Supervision supervision =
                new Supervision(BehaviorDecorator.NONE, new ActorMeters(), () -> 0, (ending, reason) -> {});
        PeerTransport.Receiver receiver = (from, payload) -> peer.received.add(payload);
        var unused = ClusterReports.start(system, supervision, CLUSTER, id, receiver, receiver);
        return system;
    }

    @Test
    void anHttpProxyIsNamedInTheLog() throws Exception {
        ServerSocket proxy = keep(new ServerSocket(ports.get(2), 5, InetAddress.getLoopbackAddress()));
        dialler().transport.send(2, RAFT, HELLO);

        keep(proxy.accept())
                .getOutputStream()
                .write(Bytes.utf8("HTTP/1.1 400 Bad Request\r\n\r\n").unsafeArray());

        Eventually.holds("the proxy is named", () -> rejections.all().toString().contains("must pass TCP through"));
    }
}
