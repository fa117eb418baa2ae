package dev.akkad.api;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.akkad.Eventually;
import dev.akkad.api.call.Frames;
import dev.akkad.base.Bytes;
import dev.akkad.base.heap.Budget;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Response;
import dev.akkad.member.client.Reply;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpConnectOptions;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/** A disconnected client does not affect the others on its event loop. */
@Timeout(60)
final class HangUpTest {
    private static final long CANCEL = 8;
    private static final int WINDOW_UPDATE = 8;
    private static final String RANGE = "/etcdserverpb.KV/Range";
    /** One empty message. */
    private static final Buffer EMPTY = Buffer.buffer(new byte[Frames.PREFIX_BYTES]);

    private final PortFixture fixture = new PortFixture(settings -> settings.withEventLoops(1));
    // The server's event loop will be blocked; the clients' must not be.
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final HttpClientAgent client = vertx.createHttpClient(PortFixture.http2Options());
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    HangUpTest() {
        log.start();
        root().addAppender(log);
    }

    @AfterEach
    void close() {
        root().detachAppender(log);
        fixture.close();
        PortFixture.await(vertx.close());
    }

    private static Logger root() {
        return (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    }

    /**
     * In one turn of the event loop, one client's request completes another client's response, and then that other
     * client's disconnect is seen. Its response meets a closed socket whose streams are still open.
     */
    @Test
    void aResponseToADisconnectedClientIsDroppedAndTheNextIsSent() {
        CompletableFuture<Reply<Outcome>> quitter = new CompletableFuture<>();
        CountDownLatch held = new CountDownLatch(1);
        CountDownLatch go = new CountDownLatch(1);
        HttpClientConnection first = connect();
        HttpClientConnection second = connect();
        HttpClientConnection third = connect();

        fixture.member.first = (request, reply) -> quitter.complete(reply);
        send(first);
        quitter.join();
        fixture.member.first = (request, reply) -> {
            held.countDown();
            await(go);
            return false;
        };
        send(second);
        await(held);
        fixture.member.machine = request -> FakeMember.done(range(100_000));
        fixture.member.first = (request, reply) -> {
            quitter.join().complete(FakeMember.done(range(100_000)));
            reply.complete(FakeMember.done(range(100_000)));
            return true;
        };
        Future<Buffer> last = send(third);
        PortFixture.await(first.close());
        go.countDown();

        assertThat(PortFixture.await(last).length()).isGreaterThan(100_000);
        assertThat(log.list.stream().filter(event -> event.getLevel().isGreaterOrEqual(Level.ERROR)))
                .extracting(ILoggingEvent::getFormattedMessage)
                .isEmpty();
    }

    /** The client cancels its call while the response waits for flow control. */
    @Test
    void aCallThatIsCancelledHalfwayLeavesTheOthersOfItsConnectionAlone() {
        fixture.member.machine = request -> FakeMember.done(range(3_000_000));
        HttpClientConnection connection = connect();
        HttpClientRequest cancelled = request(connection);
        // While it is paused, the server holds everything beyond one window.
        Future<HttpClientResponse> head = cancelled.response().map(HttpClientResponse::pause);
        PortFixture.await(cancelled.end(EMPTY));
        PortFixture.await(head);
        assertThat(fixture.member.heap().heldBytes(Budget.RESPONSES)).isGreaterThan(3_000_000);
        PortFixture.await(cancelled.reset(CANCEL));

        fixture.member.machine = request -> FakeMember.done(range(100_000));
        assertThat(PortFixture.await(send(connection)).length()).isGreaterThan(100_000);
    }

    private static Response.Range range(int valueBytes) {
        return new Response.Range(
                42, List.of(new KeyValue(Bytes.utf8("k"), 2, 2, 1, Bytes.wrap(new byte[valueBytes]), 0)), false, 1);
    }

    private HttpClientConnection connect() {
        return PortFixture.await(
                client.connect(new HttpConnectOptions().setHost("127.0.0.1").setPort(fixture.number())));
    }

    /** Returns once the request is sent. The body is requested before the response can arrive, so none is missed. */
    private static Future<Buffer> send(HttpClientConnection connection) {
        HttpClientRequest request = request(connection);
        Future<Buffer> body = request.response().compose(HttpClientResponse::body);
        PortFixture.await(request.end(EMPTY));
        return body;
    }

    private static HttpClientRequest request(HttpClientConnection connection) {
        return PortFixture.await(connection.request())
                .setMethod(HttpMethod.POST)
                .setURI(RANGE)
                .putHeader("content-type", "application/grpc+proto")
                .putHeader("te", "trailers")
                .exceptionHandler(reset -> {});
    }

    private static void await(CountDownLatch latch) {
        try {
            assertThat(latch.await(20, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void aConnectionThatBreaksWithUnsentResponsesLogsNothing() {
        fixture.member.machine = request -> FakeMember.done(range(3_000_000));
        try (RawHttp2 raw = new RawHttp2(fixture.number())) {
            byte[] wide = {0x40, 0, 0, 0};
            raw.send(WINDOW_UPDATE, 0, 0, wide);
            for (int stream = 1; stream < 12; stream += 2) {
                raw.call(stream, RANGE);
                raw.send(WINDOW_UPDATE, 0, stream, wide);
                raw.send(RawHttp2.DATA, 1, stream, EMPTY.getBytes());
            }
            Eventually.holds("responses wait", () -> fixture.member.heap().heldBytes(Budget.RESPONSES) > 9_000_000);
        }

        Eventually.holds("they are released", () -> fixture.member.heap().heldBytes(Budget.RESPONSES) == 0);
        PortFixture.await(send(connect()));
        assertThat(log.list.stream().filter(event -> event.getLevel().isGreaterOrEqual(Level.WARN)))
                .isEmpty();
    }

    @Test
    void aProbeThatClosesItsSendingSideGetsItsPage() throws IOException {
        for (String page : List.of("/metrics", "/readyz", "/version")) {
            try (Socket probe = new Socket(InetAddress.getLoopbackAddress(), fixture.number())) {
                probe.setSoTimeout(20_000);
                probe.getOutputStream()
                        .write(Bytes.utf8("GET " + page + " HTTP/1.1\r\nHost: a\r\n\r\n")
                                .unsafeArray());
                probe.shutdownOutput();
                assertThat(Bytes.wrap(probe.getInputStream().readAllBytes()).utf8())
                        .as(page)
                        .startsWith("HTTP/1.1 ");
            }
        }
    }
}
