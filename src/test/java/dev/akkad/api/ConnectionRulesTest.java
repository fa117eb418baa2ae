package dev.akkad.api;

import static io.vertx.core.http.Http2Settings.HEADER_TABLE_SIZE;
import static io.vertx.core.http.Http2Settings.INITIAL_WINDOW_SIZE;
import static io.vertx.core.http.Http2Settings.MAX_CONCURRENT_STREAMS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Slow;
import dev.akkad.api.call.ApiSettings;
import dev.akkad.api.call.Frames;
import dev.akkad.api.call.ListenAddress;
import dev.akkad.api.port.PortThreads;
import dev.akkad.base.Bytes;
import dev.akkad.base.heap.Budget;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.pb.etcdserverpb.PutRequest;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.GoAway;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpConnectOptions;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

/** Rules below the calls: deadlines, pings, resets, limits. Uses a plain HTTP/2 client, which hides nothing. */
@Slow
final class ConnectionRulesTest {
    private static final long CANCEL = 8;
    private static final long ENHANCE_YOUR_CALM = 11;
    /** The first ping is allowed, and two more are tolerated. */
    private static final int PINGS_TOO_MANY = 4;

    private static final String PUT = "/etcdserverpb.KV/Put";

    private final PortFixture fixture = new PortFixture();
    // Kept in a field: Vert.x closes an unreferenced client.
    private final HttpClientAgent client = fixture.vertx.createHttpClient(PortFixture.http2Options());
    /** The window of its connections is four times that of a stream. */
    private final HttpClientAgent wideClient =
            fixture.vertx.createHttpClient(PortFixture.http2Options().setHttp2ConnectionWindowSize(256 * 1024));

    @AfterEach
    void close() {
        fixture.close();
    }

    private HttpClientConnection connect() {
        return connect(client);
    }

    private HttpClientConnection connect(HttpClientAgent by) {
        return PortFixture.await(
                by.connect(new HttpConnectOptions().setHost("127.0.0.1").setPort(fixture.number())));
    }

    private FakeWatch nextWatch() throws InterruptedException {
        FakeWatch session = fixture.member.watches.poll(20, TimeUnit.SECONDS);
        assertThat(session).isNotNull();
        return session;
    }

    private static HttpClientRequest request(HttpClientConnection connection, String path) {
        return PortFixture.await(connection.request())
                .setMethod(HttpMethod.POST)
                .setURI(path)
                .putHeader("content-type", "application/grpc+proto")
                .putHeader("te", "trailers")
                .exceptionHandler(reset -> {});
    }

    private static Buffer put() {
        return Buffer.buffer(Frames.encode(PutRequest.newBuilder()
                .setKey(com.google.protobuf.ByteString.copyFromUtf8("k"))
                .build()));
    }

    private static String call(HttpClientRequest request, Buffer body) {
        // Requested before the response arrives: a headers-only response has ended by the time it can be inspected.
        Future<String> status = request.response().compose(ConnectionRulesTest::status);
        request.send(body);
        return PortFixture.await(status);
    }

    /** The status code and message, from the headers or the trailers. */
    private static Future<String> status(HttpClientResponse response) {
        return response.end().map(ended -> {
            String head = response.getHeader("grpc-status");
            return head == null
                    ? response.getTrailer("grpc-status") + " " + response.getTrailer("grpc-message")
                    : head + " " + response.getHeader("grpc-message");
        });
    }

    @Test
    void theServerItselfEndsACallAtItsDeadline() {
        fixture.member.silent = true;
        HttpClientRequest request = request(connect(), PUT).putHeader("grpc-timeout", "50m");

        assertThat(call(request, put())).isEqualTo("4 context deadline exceeded");
    }

    @Test
    void aClientVersionThatIsNotTextIsRefused() {
        fixture.member.machine = any -> FakeMember.done(new Response.Put(43, null));
        HttpClientConnection connection = connect();

        assertThat(call(request(connection, PUT).putHeader("client-api-version", "3.6\u00e9"), put()))
                .isEqualTo("3 etcdserver: invalid client api version");
        // The same letter as two bytes of UTF-8.
        assertThat(call(request(connection, PUT).putHeader("client-api-version", "3.6\u00c3\u00a9"), put()))
                .isEqualTo("0 null");
    }

    @Test
    void aCallEndsOnce() {
        fixture.member.machine = any -> FakeMember.done(new Response.Put(43, null));
        HttpClientRequest request = request(connect(), PUT).putHeader("grpc-timeout", "10S");

        assertThat(call(request, put())).isEqualTo("0 null");
        assertThat(fixture.get("/metrics").text())
                .contains(
                        "grpc_server_handled_total{grpc_code=\"OK\",grpc_method=\"Put\","
                                + "grpc_service=\"etcdserverpb.KV\",grpc_type=\"unary\"} 1",
                        "grpc_server_msg_sent_total{grpc_method=\"Put\","
                                + "grpc_service=\"etcdserverpb.KV\",grpc_type=\"unary\"} 1");
    }

    @Test
    void aMessageIsPutTogetherFromAnyPieces() {
        fixture.member.machine = any -> FakeMember.done(new Response.Put(43, null));
        HttpClientRequest request = request(connect(), PUT).setChunked(true);
        Future<String> status = request.response().compose(ConnectionRulesTest::status);
        Buffer frame = put();
        for (int i = 0; i < frame.length() - 1; i++) {
            PortFixture.await(request.write(frame.getBuffer(i, i + 1)));
        }
        PortFixture.await(request.end(frame.getBuffer(frame.length() - 1, frame.length())));

        assertThat(PortFixture.await(status)).isEqualTo("0 null");
    }

    @Test
    void aRequestCutShortOrWithoutMessageIsAnError() {
        HttpClientConnection connection = connect();

        String cut = call(request(connection, PUT), put().getBuffer(0, 6));
        String none = call(request(connection, PUT), Buffer.buffer());
        String garbage = call(request(connection, PUT), Buffer.buffer(new byte[] {0, 0, 0, 0, 1, 10}));

        assertThat(cut).startsWith("13 ");
        assertThat(none).startsWith("13 ");
        assertThat(garbage).startsWith("13 grpc: error unmarshalling request");
    }

    @Test
    void aMessageTooLongIsRefusedBeforeItHasArrived() {
        HttpClientRequest request = request(connect(), PUT).setChunked(true);
        PortFixture.await(request.write(Buffer.buffer(new byte[] {0, 0x7f, 0, 0, 0})));

        HttpClientResponse response = PortFixture.await(request.response());

        assertThat(response.getHeader("grpc-message"))
                .isEqualTo("grpc: received message larger than max (2130706432 vs. 2097152)");
    }

    @Test
    void thousandsOfCancelledCallsDoNotCountAsAFlood() {
        fixture.member.silent = true;
        HttpClientConnection connection = connect();
        for (int i = 0; i < 3_000; i++) {
            HttpClientRequest request = request(connection, PUT).setChunked(true);
            PortFixture.await(request.write(put()));
            request.reset(CANCEL);
        }
        fixture.member.silent = false;
        fixture.member.machine = any -> FakeMember.done(new Response.Put(43, null));

        assertThat(call(request(connection, PUT), put())).isEqualTo("0 null");
    }

    @Test
    void aClientThatDoesNotReadGetsNoMoreThanItsCredit() throws InterruptedException {
        int sent = 200;
        HttpClientRequest request =
                request(connect(), "/etcdserverpb.Watch/Watch").setChunked(true);
        AtomicInteger received = new AtomicInteger();
        Future<HttpClientResponse> response = request.response().onSuccess(open -> {
            open.handler(data -> received.addAndGet(data.length()));
            open.pause();
        });
        PortFixture.await(request.writeHead());
        FakeWatch session = nextWatch();

        Bytes value = Bytes.wrap(new byte[10_000]);
        session.put(0, 43, value);
        PortFixture.await(response);
        int granted = session.putWhileCredit(sent, value);
        assertThat(granted).isLessThan(sent);

        PortFixture.await(response.onSuccess(HttpClientResponse::resume));
        for (int total = 1 + granted; total <= sent; total += session.putWhileCredit(1 + sent - total, value)) {
            assertThat(session.creditReturned.tryAcquire(20, TimeUnit.SECONDS)).isTrue();
        }
        assertThat(received.get()).isPositive();
    }

    /** Events are shared between watchers, but every encoded response is a copy. */
    @Test
    void responsesForAClientThatDoesNotReadAreEncodedOnlyWhenItDoes() throws InterruptedException {
        HttpClientRequest request =
                request(connect(), "/etcdserverpb.Watch/Watch").setChunked(true);
        AtomicInteger received = new AtomicInteger();
        Future<HttpClientResponse> response = request.response().onSuccess(open -> {
            open.handler(data -> received.addAndGet(data.length()));
            open.pause();
        });
        PortFixture.await(request.writeHead());
        FakeWatch session = nextWatch();

        Bytes value = Bytes.wrap(new byte[200_000]);
        int handedOver = session.putWhileCredit(100, value);
        assertThat(handedOver).isGreaterThan(3);
        assertThat(fixture.get("/metrics").text())
                .containsPattern("grpc_server_msg_sent_total\\{grpc_method=\"Watch\",grpc_service=\"etcd[^}]*} [01]\n");

        PortFixture.await(response.onSuccess(HttpClientResponse::resume));
        Eventually.holds("all arrive", () -> received.get() > handedOver * value.length());
    }

    /** More is queued for the first stream than the window of the whole connection holds. */
    @Test
    void aStreamThatIsNotReadHoldsUpNoOtherOnItsConnection() throws InterruptedException {
        HttpClientConnection connection = connect(wideClient);
        // Vert.x does not apply the client's option to this connection, and wants this call on its event loop.
        PortFixture.await(connection.request().onSuccess(unused -> connection.setWindowSize(256 * 1024)));
        HttpClientRequest stalled =
                request(connection, "/etcdserverpb.Watch/Watch").setChunked(true);
        Future<HttpClientResponse> paused = stalled.response().onSuccess(HttpClientResponse::pause);
        PortFixture.await(stalled.writeHead());
        nextWatch().put(0, 43, Bytes.wrap(new byte[1_000_000]));
        PortFixture.await(paused);

        HttpClientRequest read =
                request(connection, "/etcdserverpb.Watch/Watch").setChunked(true);
        AtomicInteger received = new AtomicInteger();
        read.response().onSuccess(open -> open.handler(data -> received.addAndGet(data.length())));
        PortFixture.await(read.writeHead());
        FakeWatch session = nextWatch();
        Bytes value = Bytes.wrap(new byte[100]);
        for (int sent = 0; sent < 100; sent++) {
            Eventually.holds("there is credit", () -> session.credit.get() > 0);
            assertThat(session.putWhileCredit(1, value)).isOne();
        }

        Eventually.holds("all arrive", () -> received.get() > 100 * value.length());
    }

    /** Its slices share one array, which stays until the last is sent. */
    @Test
    void aLongLineCountsWholeWhileItIsReadInPart() {
        KeyValue leader = new KeyValue(Bytes.utf8("k"), 2, 2, 1, Bytes.wrap(new byte[3_000_000]), 7);
        fixture.member.machine = any -> FakeMember.done(new Response.Range(42, List.of(leader), false, 1));
        HttpClientRequest request = PortFixture.await(connect().request())
                .setMethod(HttpMethod.POST)
                .setURI("/v3/election/observe");
        AtomicInteger received = new AtomicInteger();
        request.response()
                .onSuccess(open -> open.handler(data -> {
                    if (received.addAndGet(data.length()) > 500_000) {
                        open.pause();
                    }
                }));
        PortFixture.await(request.end("{}"));
        Eventually.holds("a part has arrived", () -> received.get() > 500_000);

        assertThat(fixture.member.heap().heldBytes(Budget.RESPONSES)).isGreaterThan(4_000_000);
    }

    @Test
    void anObserverThatDoesNotReadHoldsItsWatchBack() throws InterruptedException {
        Bytes value = Bytes.wrap(new byte[10_000]);
        KeyValue leader = new KeyValue(Bytes.utf8("k"), 2, 2, 1, value, 7);
        fixture.member.machine = any -> FakeMember.done(new Response.Range(42, List.of(leader), false, 1));
        HttpClientRequest request = request(connect(), "/v3electionpb.Election/Observe");
        Future<HttpClientResponse> response = request.response().onSuccess(HttpClientResponse::pause);
        PortFixture.await(request.end(Buffer.buffer(new byte[5])));
        FakeWatch session = fixture.member.watches.poll(20, TimeUnit.SECONDS);
        assertThat(session).isNotNull();
        PortFixture.await(response);

        int sent = 200;
        int granted = session.putWhileCredit(sent, value);
        assertThat(granted).isLessThan(sent);

        PortFixture.await(response.onSuccess(HttpClientResponse::resume));
        for (int total = granted; total < sent; total += session.putWhileCredit(sent - total, value)) {
            assertThat(session.creditReturned.tryAcquire(20, TimeUnit.SECONDS)).isTrue();
        }
    }

    /** GOAWAY must arrive even though the client keeps pinging while it is in flight. */
    @RepeatedTest(5)
    void aClientThatPingsTooOftenIsDisconnected() {
        HttpClientConnection connection = connect();
        Promise<GoAway> goAway = Promise.promise();
        connection.goAwayHandler(goAway::tryComplete);
        for (int i = 0; i < 1_000; i++) {
            connection.ping(Buffer.buffer(new byte[8]));
        }

        GoAway told = PortFixture.await(goAway.future());

        assertThat(told.getErrorCode()).isEqualTo(ENHANCE_YOUR_CALM);
        assertThat(told.getDebugData().toString()).isEqualTo("too_many_pings");
    }

    /** Only what the server sends resets ping strikes, and a cancelled call was never answered. */
    @Test
    void cancelledCallsDoNotResetPingStrikes() {
        fixture.member.silent = true;
        HttpClientConnection connection = connect();
        Promise<GoAway> goAway = Promise.promise();
        connection.goAwayHandler(goAway::tryComplete);
        for (int i = 0; i < PINGS_TOO_MANY; i++) {
            HttpClientRequest request = request(connection, PUT).setChunked(true);
            PortFixture.await(request.write(put()));
            request.reset(CANCEL);
            connection.ping(Buffer.buffer(new byte[8]));
        }

        assertThat(PortFixture.await(goAway.future()).getErrorCode()).isEqualTo(ENHANCE_YOUR_CALM);
    }

    /** The first header block after such a change must announce it; a client's decoder insists. */
    @Test
    void anAnswerFollowsTheClientsNewHeaderTable() {
        fixture.member.machine = any -> FakeMember.done(new Response.Put(43, null));
        HttpClientConnection connection = connect();
        assertThat(call(request(connection, PUT), put())).isEqualTo("0 null");
        assertThat(call(request(connection, PUT), put())).isEqualTo("0 null");

        PortFixture.await(connection.updateSettings(connection.settings().set(HEADER_TABLE_SIZE, 0L)));

        assertThat(call(request(connection, PUT), put())).isEqualTo("0 null");
        assertThat(call(request(connection, PUT), put())).isEqualTo("0 null");
    }

    @Test
    void anAnswerWaitsForAClientWhoseWindowIsTooSmallForIt() {
        fixture.member.machine = any -> FakeMember.done(new Response.Put(43, null));
        HttpClientConnection connection = connect();
        assertThat(call(request(connection, PUT), put())).isEqualTo("0 null");

        PortFixture.await(connection.updateSettings(connection.settings().set(INITIAL_WINDOW_SIZE, 1)));

        assertThat(call(request(connection, PUT), put())).isEqualTo("0 null");
    }

    /** Every response shrinks the connection's window; if the server miscounted, the client would disconnect. */
    @Test
    @Group.Units
    void manyAnswersStayWithinTheWindowOfTheConnection() {
        fixture.member.machine = any -> FakeMember.done(new Response.Put(43, null));
        HttpClientConnection connection = connect();
        for (int i = 0; i < 5_000; i++) {
            assertThat(call(request(connection, PUT), put())).isEqualTo("0 null");
        }
    }

    @Test
    void theConnectionAdvertisesItsLimits() {
        HttpClientConnection connection = connect();

        assertThat(connection.remoteSettings().get(MAX_CONCURRENT_STREAMS)).isEqualTo(Integer.MAX_VALUE);
        assertThat(connection.remoteSettings().get(INITIAL_WINDOW_SIZE)).isEqualTo(1024 * 1024);
    }

    @Test
    void aPortInUseFailsTheStart() {
        ApiSettings taken = ApiSettings.on(new ListenAddress("127.0.0.1", fixture.number()));
        PortThreads other = new PortThreads("test", 1);

        var start = PortFixture.start(other, taken, fixture.member);

        assertThat(start).failsWithin(java.time.Duration.ofSeconds(20));
        PortFixture.await(other.close());
    }

    @Test
    void clientGarbageCausesNoServerErrorAndNoMetricLabel() {
        HttpClientConnection connection = connect();
        call(request(connection, PUT), Buffer.buffer(new byte[] {0, 0, 0, 0, 1, 10}));
        call(request(connection, "/etcdserverpb.Cluster/MemberPromote").putHeader("grpc-timeout", "mine"), put());

        assertThat(fixture.get("/metrics").text())
                .doesNotContain("timeout: mine")
                .doesNotContainPattern("grpc_server_handled_total.*} [1-9]");
    }
}
