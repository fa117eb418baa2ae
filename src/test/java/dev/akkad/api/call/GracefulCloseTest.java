package dev.akkad.api.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.api.FakeMember;
import dev.akkad.api.PortFixture;
import dev.akkad.api.RawHttp2;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Response;
import dev.akkad.member.client.Reply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** While the port closes, accepted calls are answered and calls rejected by GOAWAY are not executed. */
final class GracefulCloseTest {
    private static final String PUT = "/etcdserverpb.KV/Put";
    private static final String WATCH = "/etcdserverpb.Watch/Watch";
    private static final int END_STREAM = 1;
    private static final int REFUSED_STREAM = 7;
    private static final byte[] EMPTY_MESSAGE = new byte[5];
    private static final long ENOUGH_MILLIS = 20_000;

    private final PortFixture fixture = new PortFixture();
    private final BlockingQueue<Reply<Outcome>> waiting = new LinkedBlockingQueue<>();

    GracefulCloseTest() {
        fixture.member.first = (request, reply) -> waiting.add(reply);
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private static void put(RawHttp2 client, int stream) {
        client.call(stream, PUT);
        client.send(RawHttp2.DATA, END_STREAM, stream, EMPTY_MESSAGE);
    }

    private Reply<Outcome> asked() throws InterruptedException {
        Reply<Outcome> reply = waiting.poll(20, TimeUnit.SECONDS);
        assertThat(reply).as("a request that reached the member").isNotNull();
        return reply;
    }

    private static void answer(Reply<Outcome> reply) {
        reply.complete(FakeMember.done(new Response.Put(43, null)));
    }

    private static RawHttp2.Frame next(RawHttp2 client, int type) {
        RawHttp2.Frame frame = client.next(type);
        assertThat(frame).as("a frame of type " + type).isNotNull();
        return frame;
    }

    private static void awaitAnswer(RawHttp2 client, int stream) {
        while (next(client, RawHttp2.HEADERS).stream() != stream) {}
    }

    @Test
    void callsInFlightAreAnsweredBeforeTheConnectionCloses() throws InterruptedException {
        try (RawHttp2 client = new RawHttp2(fixture.number())) {
            put(client, 1);
            Reply<Outcome> first = asked();

            CompletableFuture<Void> drained = fixture.port.drain(ENOUGH_MILLIS);

            // The first GOAWAY names no call; calls that cross it are still served.
            assertThat(next(client, RawHttp2.GO_AWAY).number(0)).isEqualTo(Integer.MAX_VALUE);
            RawHttp2.Frame ping = next(client, RawHttp2.PING);
            put(client, 3);
            Reply<Outcome> second = asked();
            client.send(RawHttp2.PING, RawHttp2.ACK, 0, ping.payload().toByteArray());
            assertThat(next(client, RawHttp2.GO_AWAY).number(0)).isEqualTo(3);
            assertThat(drained.isDone()).isFalse();

            answer(first);
            awaitAnswer(client, 1);
            answer(second);
            awaitAnswer(client, 3);
            PortFixture.await(drained);
            assertThat(client.next(RawHttp2.GO_AWAY)).as("closed").isNull();
        }
    }

    @Test
    void newClientsAreNotServed() {
        int number = fixture.number();

        PortFixture.await(fixture.port.drain(ENOUGH_MILLIS));

        Eventually.holds("connections are refused", () -> isRefused(number));
    }

    private static boolean isRefused(int port) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return !socket.isConnected();
        } catch (ConnectException e) {
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Watches never end by themselves: they are cut when the member stops, and clients reopen them elsewhere. */
    @Test
    void openWatchesDoNotDelayTheClose() throws InterruptedException {
        try (RawHttp2 client = new RawHttp2(fixture.number())) {
            client.call(1, WATCH);
            assertThat(fixture.member.watches.poll(20, TimeUnit.SECONDS)).isNotNull();

            CompletableFuture<Void> drained = fixture.port.drain(ENOUGH_MILLIS);

            RawHttp2.Frame ping = next(client, RawHttp2.PING);
            client.send(RawHttp2.PING, RawHttp2.ACK, 0, ping.payload().toByteArray());
            PortFixture.await(drained);
        }
    }

    @Test
    void anUnansweredCallDelaysTheCloseOnlyUntilTheTimeout() throws InterruptedException {
        try (RawHttp2 client = new RawHttp2(fixture.number())) {
            put(client, 1);
            asked();

            PortFixture.await(fixture.port.drain(50));
        }
    }

    /** A client retries a call that was reported as not started, so starting it anyway would execute it twice. */
    @Test
    void aCallAfterGoAwayIsNotExecuted() throws InterruptedException {
        try (RawHttp2 client = new RawHttp2(fixture.number())) {
            put(client, 1);
            Reply<Outcome> first = asked();
            for (int i = 0; i < 10; i++) {
                client.send(RawHttp2.PING, 0, 0, new byte[8]);
            }
            assertThat(next(client, RawHttp2.GO_AWAY).number(0)).isEqualTo(1);

            put(client, 3);
            RawHttp2.Frame refusal = next(client, RawHttp2.RESET);
            assertThat(refusal.stream()).isEqualTo(3);
            assertThat(refusal.number(0)).isEqualTo(REFUSED_STREAM);

            assertThat(waiting).isEmpty();
            answer(first);
            awaitAnswer(client, 1);
        }
    }

    /** HTTP clients repeat such a request too. */
    @Test
    void aGatewayRequestAfterGoAwayIsNotExecuted() throws InterruptedException {
        try (RawHttp2 client = new RawHttp2(fixture.number())) {
            put(client, 1);
            Reply<Outcome> first = asked();
            for (int i = 0; i < 10; i++) {
                client.send(RawHttp2.PING, 0, 0, new byte[8]);
            }
            assertThat(next(client, RawHttp2.GO_AWAY).number(0)).isEqualTo(1);

            client.post(3, "/v3/kv/put", "application/json", List.of());
            client.send(RawHttp2.DATA, END_STREAM, 3, "{\"key\":\"aw==\"}".getBytes(StandardCharsets.US_ASCII));
            RawHttp2.Frame refusal = client.next(RawHttp2.RESET);

            assertThat(waiting).isEmpty();
            assertThat(refusal).isNotNull();
            assertThat(refusal.stream()).isEqualTo(3);
            assertThat(refusal.number(0)).isEqualTo(REFUSED_STREAM);
            answer(first);
            awaitAnswer(client, 1);
        }
    }
}
