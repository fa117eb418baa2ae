package dev.akkad.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.Group;
import dev.akkad.LoggedLines;
import dev.akkad.Pki;
import dev.akkad.Slow;
import dev.akkad.api.call.ApiSettings;
import dev.akkad.api.call.ListenAddress;
import dev.akkad.api.port.ConnectionLimiter;
import dev.akkad.api.port.PortThreads;
import dev.akkad.base.tls.Protocols;
import dev.akkad.base.tls.TlsContext;
import dev.akkad.base.tls.TlsException;
import dev.akkad.base.tls.TlsFiles;
import dev.akkad.base.tls.TlsSettings;
import io.netty.handler.ssl.ApplicationProtocolNegotiationHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Slow connections are closed and do not delay other clients. */
@Timeout(60)
@Slow
final class ConnectionLimiterTest {
    private static final ConnectionLimiter.Limits SHORT = new ConnectionLimiter.Limits(300, 0, 20, 30, 0);
    /** A timeout that is long enough even on a busy machine. */
    private static final ConnectionLimiter.Limits FAIR = new ConnectionLimiter.Limits(2_000, 0, 20, 30, 0);

    private static final ConnectionLimiter.Limits PATIENT = new ConnectionLimiter.Limits(600_000, 0, 20, 30, 0);
    private static final String REQUEST = "GET /version HTTP/1.1\r\nHost: a\r\n\r\n";

    @RegisterExtension
    final LoggedLines nettysLog = new LoggedLines(ApplicationProtocolNegotiationHandler.class);

    @TempDir
    private Path directory;

    private final List<Socket> sockets = new ArrayList<>();
    private final FakeMember member = new FakeMember();
    private PortThreads threads = new PortThreads("test", 1, SHORT);
    private int port;

    private void listen(ConnectionLimiter.Limits limits, @Nullable TlsContext tls) {
        PortFixture.await(threads.close());
        threads = new PortThreads("test", 1, limits);
        ApiSettings settings =
                ApiSettings.on(new ListenAddress("127.0.0.1", 0, tls)).withEventLoops(1);
        port = PortFixture.await(PortFixture.start(threads, settings, member))
                .ports()
                .get(0);
    }

    @AfterEach
    void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        PortFixture.await(threads.close());
        member.close();
    }

    private Socket connect(String bytes) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(30_000);
        sockets.add(socket);
        send(socket, bytes);
        return socket;
    }

    private static void send(Socket socket, String bytes) throws IOException {
        socket.getOutputStream().write(bytes.getBytes(StandardCharsets.US_ASCII));
    }

    /** Reads until the server closes the connection. */
    private static String rest(Socket socket) {
        try {
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        } catch (SocketTimeoutException open) {
            throw new AssertionError("the connection stays open", open);
        } catch (IOException reset) {
            return "";
        }
    }

    private static String answer(Socket socket) throws IOException {
        StringBuilder text = new StringBuilder();
        while (!text.toString().endsWith("\"}")) {
            int next = socket.getInputStream().read();
            assertThat(next).as("end after: %s", text).isNotNegative();
            text.append((char) next);
        }
        return text.toString();
    }

    private TlsContext tls() throws TlsException {
        Pki authority = new Pki(directory, "authority");
        Pki.Pair pair = authority.issue("server");
        return TlsContext.open(new TlsSettings(
                new TlsFiles(pair.certificate(), pair.key(), null, null, authority.certificate(), null),
                true,
                true,
                TlsSettings.Allowed.ANY,
                Protocols.DEFAULT,
                false));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "GET /vers", "GET / HTTP/1.1\r\nA: b\r\n", "PRI * HTTP/2.0\r\n"})
    void aSlowRequestHeadIsClosed(String begin) throws IOException {
        listen(SHORT, null);

        assertThat(rest(connect(begin))).doesNotContain("200 OK");
    }

    @Test
    void anHttp2ClientThatFallsSilentAfterItsPrefaceIsClosed() throws IOException {
        listen(SHORT, null);

        assertThat(rest(connect("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0")))
                .doesNotContain("200 OK");
    }

    /** Before the first record is complete, TLS has no time-out of its own that could close the connection. */
    @ParameterizedTest
    @ValueSource(strings = {"", "\26\3\1", "\26\3\1\1\0\1", "GET / HTTP/1.1\r\n"})
    @Group.Units
    void aSlowHandshakeIsClosed(String begin) throws IOException, TlsException {
        listen(SHORT, tls());

        assertThat(rest(connect(begin))).doesNotContain("200 OK");
    }

    @Test
    @Group.Units
    void theHeadOfTheNextRequestMustNotBeSlowEither() throws IOException {
        listen(FAIR, null);
        Socket socket = connect(REQUEST);
        assertThat(answer(socket)).contains("200 OK");

        send(socket, "GET /version HTTP");

        assertThat(rest(socket)).isEmpty();
    }

    /** Waits three timeouts: a connection may be idle, and a body may be slow. */
    @Test
    @Group.Units
    void aConnectionMayIdleAfterItsFirstRequest() throws IOException {
        listen(FAIR, null);
        Socket idle = connect(REQUEST);
        answer(idle);
        Socket slow = connect("POST /v3/kv/range HTTP/1.1\r\nHost: a\r\nContent-Length: 14\r\n\r\n{\"key\"");
        for (int i = 0; i < 3; i++) {
            rest(connect("GET")); // returns after the timeout
            assertThat(slow.getInputStream().available()).isZero();
            send(slow, i == 0 ? ":\"" : i == 1 ? "Zm9" : "v\"}");
        }

        send(idle, REQUEST);

        assertThat(answer(idle)).contains("200 OK");
        assertThat(slow.getInputStream().read()).isEqualTo('H'); // HTTP/1.1 and so on: an answer
    }

    @Test
    void theOldestPendingConnectionIsEvicted() throws IOException, TlsException {
        for (TlsContext tls : java.util.Arrays.asList(null, tls())) {
            listen(PATIENT, tls);
            Socket first = connect("");
            List<Socket> others = new ArrayList<>();
            for (int i = 0; i < 40; i++) {
                others.add(connect(""));
            }

            assertThat(rest(first)).isEmpty();
            assertThat(rest(others.get(10))).isEmpty();
            if (tls == null) {
                Socket quick = connect(REQUEST);
                assertThat(answer(quick)).contains("200 OK");
            }
        }
    }

    @Test
    void aCrowdOfHandshakesEvictsNobody() throws IOException, TlsException {
        listen(new ConnectionLimiter.Limits(600_000, 0, 20, 30, 100), tls());
        Socket first = connect("");
        for (int i = 0; i < 40; i++) {
            connect("");
        }
        rest(connect(REQUEST)); // refused after all the others were accepted

        first.setSoTimeout(1);
        assertThatThrownBy(first.getInputStream()::read).isInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void anAbortedHandshakeIsNoWarning() throws IOException, TlsException {
        listen(PATIENT, tls());
        SSLEngine client = tls().clientEngine("127.0.0.1", port);
        ByteBuffer hello = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
        client.wrap(ByteBuffer.allocate(0), hello);
        Socket socket = connect("");
        socket.getOutputStream().write(hello.array(), 0, hello.position());
        assertThat(socket.getInputStream().read()).as("the server's hello").isEqualTo(0x16);

        socket.shutdownOutput();
        rest(socket);
        rest(connect(REQUEST)); // The one event loop has then finished with the first connection.

        assertThat(nettysLog.all()).isEmpty();
    }
}
