package dev.akkad.api;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.akkad.Eventually;
import dev.akkad.RawHttp;
import dev.akkad.api.call.ApiSettings;
import dev.akkad.base.heap.Budget;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.machine.request.Response;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What clients expect of any HTTP server, whatever its pages. */
@Timeout(60)
final class HttpRulesTest {
    private static final String VERSION = "GET /version HTTP/1.1\r\nHost: a\r\n\r\n";
    private static final String HEALTH = "GET /health HTTP/1.1\r\nHost: a\r\n\r\n";
    private static final String KEY = "{\"key\":\"YQ==\"}";
    private static final String WATCH = "{\"create_request\":" + KEY + "}";
    private static final String CHUNKED = "POST /v3/kv/range HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked";
    private static final String UPGRADE =
            "GET /v3/watch HTTP/1.1\r\nHost: a\r\nConnection: keep-alive, Upgrade\r\nUpgrade: websocket\r\n";
    private static final String HANDSHAKE =
            UPGRADE + "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n";
    private static final String NO_MASK = "\0\0\0\0";
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;
    private static final int CONTINUATION = 9;
    private static final int PROTOCOL_ERROR = 1;
    private static final int ENHANCE_YOUR_CALM = 11;
    private static final int RESETS_MAX = 50;

    private final PortFixture fixture = new PortFixture(
            settings -> settings.withLimits(new ApiSettings.Limits(1 << 20, 100, RESETS_MAX, Duration.ZERO)));

    HttpRulesTest() {
        fixture.member.machine = request -> FakeMember.done(new Response.Range(1, List.of(), false, 0));
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private Socket send(String text) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), fixture.number());
        socket.setSoTimeout(20_000);
        return send(socket, text);
    }

    private static Socket send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(ISO_8859_1));
        return socket;
    }

    private static String untilClosed(Socket socket) throws IOException {
        try (socket) {
            return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
        }
    }

    private static String readThrough(Socket socket, String end) throws IOException {
        StringBuilder text = new StringBuilder();
        while (!text.toString().endsWith(end)) {
            int next = socket.getInputStream().read();
            assertThat(next).as("closed after: %s", text).isNotNegative();
            text.append((char) next);
        }
        return text.toString();
    }

    private boolean isServed(String request) throws IOException {
        try (Socket socket = send(request)) {
            return new String(socket.getInputStream().readNBytes(12), ISO_8859_1).equals("HTTP/1.1 200");
        }
    }

    private FakeWatch nextWatch() throws InterruptedException {
        return Objects.requireNonNull(fixture.member.watches.poll(20, TimeUnit.SECONDS));
    }

    /** A proxy in front of the member could read each of them as other requests. */
    @Test
    void ambiguousRequestsAreNotServed() throws IOException {
        String body = "\r\n" + KEY + "\r\n0\r\n\r\n";

        assertThat(isServed(CHUNKED + "\r\n\r\ne" + body)).isTrue();
        assertThat(isServed(CHUNKED + "\r\n\r\n10000000e" + body)).isFalse();
        assertThat(isServed(CHUNKED + ", identity\r\n\r\ne" + body)).isFalse();
        assertThat(isServed(CHUNKED.replace("chunked", "gzip, chunked") + "\r\n\r\ne" + body))
                .isFalse();
        assertThat(isServed(CHUNKED + "\r\nHost: other\r\n\r\ne" + body)).isFalse();
        assertThat(isServed(CHUNKED + "\r\n\r\ne;a=\"b" + body)).isFalse();
        assertThat(isServed(CHUNKED + "\r\n\r\ne" + body.replace("\r", ""))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\0", "\1", "\t", " ", "\177", "\r\n\1"})
    void aControlCharacterBeforeARequestIsRefused(String before) throws IOException {
        assertThat(untilClosed(send(before + VERSION))).contains(" 400 ").doesNotContain(" 200 ");
        assertThat(untilClosed(send(VERSION + before + VERSION))).containsOnlyOnce(" 200 ");
    }

    @Test
    void anEmptyLineBeforeARequestAndBareLineFeedsAreAccepted() throws IOException {
        assertThat(isServed("\r\n" + VERSION)).isTrue();
        assertThat(isServed(VERSION.replace("\r", ""))).isTrue();
    }

    @Test
    void aRequestThatCannotBeReadGetsItsStatusAndEndsTheConnection() throws IOException {
        assertThat(untilClosed(send("nonsense\r\n\r\n"))).contains(" 400 ");
        assertThat(untilClosed(send("GET /" + "a".repeat((256 << 10) - 3)))).contains(" 414 ");
        assertThat(untilClosed(send("GET /version HTTP/3.0\r\n\r\n"))).contains(" 501 ");
    }

    /** Netty's decoder keeps a buffer as long as the longest line, which an idle connection does not count. */
    @Test
    void aLongHeadIsServedAndItsConnectionNotKept() {
        for (String after : List.of("/version", "Host: a")) {
            try (RawHttp client = new RawHttp(fixture.number())) {
                RawHttp.Head head = client.send(VERSION.replace(after, after + "?" + "a".repeat(100_000)))
                        .head();

                assertThat(head.status()).isEqualTo(200);
                assertThat(head.headers()).containsEntry("connection", "close");
            }
        }
    }

    /** A head counts by the length of its content, but blanks stay in Netty's buffer, and each header is an object. */
    @Test
    void aHeadThatHoldsMuchMoreThanItCountsIsRefused() throws IOException {
        String blanks = " ".repeat(20_000);
        String unfinished = "GET /version HTTP/1.1\r\n" + "a:\n".repeat(2_000);
        for (String head :
                List.of(VERSION.replace("GET", "GET" + blanks), VERSION.replace(": a", ": a" + blanks), unfinished)) {
            try (RawHttp client = new RawHttp(fixture.number())) {
                assertThat(client.send(head).head().status()).isEqualTo(431);
            }
        }
    }

    @Test
    void aLongHeadIsNotHeldForABodyAfterItsResponse() throws IOException {
        assertThat(untilClosed(send(withoutItsBody("GET /version")))).contains(" 200 ");
    }

    @Test
    void aLongHeadNeedsRoomAndAProbeDoesNot() throws IOException {
        FakeMember member = new FakeMember(new HeapPlan(64 << 20));
        try (PortFixture small = new PortFixture(member, settings -> settings);
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), small.number())) {
            socket.setSoTimeout(10_000);
            member.heap().add(Budget.CALLS, member.heap().limitBytes(Budget.CALLS));

            assertThat(catchThrowable(() -> untilClosed(send(socket, withoutItsBody("POST /v3/kv/range")))))
                    .satisfiesAnyOf(
                            reset -> assertThat(reset).isInstanceOf(SocketException.class),
                            none -> assertThat(none).isNull());
            assertThat(small.get("/version").status()).isEqualTo(200);
        }
    }

    private static String withoutItsBody(String request) {
        return request + "?" + "a".repeat(100_000) + " HTTP/1.1\r\nHost: a\r\nContent-Length: 2\r\n\r\n";
    }

    @Test
    void aMalformedQueryIsABadRequest() {
        assertThat(fixture.get("/health?serializable=%zz").status()).isEqualTo(400);
    }

    @Test
    void aProxysFormOfTheTargetIsAccepted() throws IOException {
        assertThat(isServed("GET http://a:2379/version?x=1 HTTP/1.1\r\nHost: a\r\n\r\n"))
                .isTrue();
    }

    @Test
    void anUpgradeToHttp2IsIgnored() throws IOException {
        String settings = "HTTP2-Settings: AAMAAABk\r\n\r\n";

        assertThat(isServed(UPGRADE.replace("/v3/watch", "/version").replace("websocket", "h2c") + settings))
                .isTrue();
    }

    @Test
    void aClientThatExpectsItIsToldToContinue() {
        try (RawHttp client = new RawHttp(fixture.number())) {
            client.open("/v3/kv/range", "Expect: 100-continue");
            assertThat(client.head().status()).isEqualTo(100);

            assertThat(client.chunk(KEY).endChunks().head().status()).isEqualTo(200);
        }
    }

    @Test
    void pipelinedRequestsAreAnsweredInOrder() {
        int pairs = 300;
        try (RawHttp client = new RawHttp(fixture.number())) {
            client.send((HEALTH + VERSION).repeat(pairs));

            for (int i = 0; i < pairs; i++) {
                assertThat(client.body(client.head())).contains("health");
                assertThat(client.body(client.head())).contains("etcdserver");
            }
        }
    }

    @Test
    void aBodyThatNobodyReadsIsSkipped() {
        try (RawHttp client = new RawHttp(fixture.number())) {
            client.post("/nothing", VERSION.repeat(5_000)).send(HEALTH);

            assertThat(client.body(client.head())).contains("404");
            assertThat(client.body(client.head())).contains("health");
        }
    }

    @Test
    void aConnectionIsKeptOrClosedAsItsClientAsks() throws IOException {
        String old = "GET /version HTTP/1.0\r\n";

        assertThat(untilClosed(send(old + "\r\n"))).startsWith("HTTP/1.0 200");
        assertThat(untilClosed(send(old + "Connection: keep-alive\r\n\r\n" + old + "\r\n")))
                .containsIgnoringCase("connection: keep-alive")
                .containsPattern("(?s)etcdserver.*etcdserver");
        assertThat(untilClosed(send(VERSION.replace("\r\n\r\n", "\r\nConnection: close\r\n\r\n") + HEALTH)))
                .containsIgnoringCase("connection: close")
                .doesNotContain("health");
    }

    @Test
    void aStreamForAnOldClientHasNoChunks() throws IOException {
        String renewal = "{\"ID\":1}";

        String response = untilClosed(send(
                "POST /v3/lease/keepalive HTTP/1.0\r\nContent-Length: " + renewal.length() + "\r\n\r\n" + renewal));

        assertThat(response).contains("\r\n\r\n{\"result\":").endsWith("}}\n");
    }

    @Test
    void aProbeIsAnsweredAfterItsClientHasClosedItsSendingSide() throws IOException {
        Socket socket = send(HEALTH);
        socket.shutdownOutput();

        assertThat(untilClosed(socket)).contains("\"health\":\"true\"");
    }

    @Test
    void aHalfCloseEndsAStreamOfTheGateway() throws IOException, InterruptedException {
        try (Socket socket =
                send("POST /v3/watch HTTP/1.1\r\nContent-Length: " + WATCH.length() + "\r\n\r\n" + WATCH)) {
            FakeWatch watch = nextWatch();

            socket.shutdownOutput();

            assertThat(watch.closed.await(20, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void aWebSocketAnswersAPingAndConfirmsAClose() throws IOException {
        Socket socket = send(HANDSHAKE);
        assertThat(readThrough(socket, "\r\n\r\n")).startsWith("HTTP/1.1 101");

        assertThat(readThrough(send(socket, "\u0089\u0082" + NO_MASK + "hi"), "hi"))
                .isEqualTo("\u008a\2hi");
        assertThat(untilClosed(send(socket, "\u0088\u0082" + NO_MASK + "\3\u00e8")))
                .startsWith("\u0088");
    }

    @Test
    void aWebSocketFrameMayFollowItsRequestAtOnce() throws IOException {
        try (Socket socket = send(HANDSHAKE + "\u0081" + (char) (0x80 | WATCH.length()) + NO_MASK + WATCH)) {
            assertThat(readThrough(socket, "\"created\":true")).startsWith("HTTP/1.1 101");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"\u0081\u00ff\0\0\0\0\1\0\0\0" + NO_MASK, "\u0081\1x"})
    void aWebSocketFrameThatIsTooLongOrUnmaskedEndsTheConnection(String frame) throws IOException {
        Socket socket = send(HANDSHAKE);
        readThrough(socket, "\r\n\r\n");

        assertThat(untilClosed(send(socket, frame))).as("at most a close frame").matches("(?s)(\u0088.*)?");
    }

    @Test
    void aWebSocketOfAnUnknownVersionOrWithoutAKeyIsRefused() {
        try (RawHttp client = new RawHttp(fixture.number())) {
            RawHttp.Head unknown =
                    client.send(UPGRADE + "Sec-WebSocket-Version: 99\r\n\r\n").head();

            assertThat(unknown.status()).isEqualTo(426);
            assertThat(unknown.headers()).containsEntry("sec-websocket-version", "13");
            assertThat(client.send(UPGRADE + "Sec-WebSocket-Version: 13\r\n\r\n")
                            .head()
                            .status())
                    .isEqualTo(400);
        }
    }

    @Test
    void anHttp2RequestWithoutATargetOrWithTwoHostsIsReset() {
        try (RawHttp2 client = new RawHttp2(fixture.number())) {
            client.send(RawHttp2.HEADERS, END_STREAM | END_HEADERS, 1, new byte[] {(byte) 0x82, (byte) 0x86});
            assertThat(next(client, RawHttp2.RESET).number(0)).isEqualTo(PROTOCOL_ERROR);

            client.post(3, "/v3/kv/range", "application/json", List.of("host other"));
            assertThat(next(client, RawHttp2.RESET).stream()).isEqualTo(3);
        }
    }

    @Test
    void anHttp2ClientThatExpectsItIsToldToContinue() {
        try (RawHttp2 client = new RawHttp2(fixture.number())) {
            client.post(1, "/v3/kv/range", "application/json", List.of("expect 100-continue"));
            assertThat(next(client, RawHttp2.HEADERS).flags() & END_STREAM).isZero();

            client.send(RawHttp2.DATA, END_STREAM, 1, KEY.getBytes(ISO_8859_1));

            assertThat(next(client, RawHttp2.DATA).payload().toByteArray()).startsWith('{');
        }
    }

    @Test
    void emptyDataFramesAreIgnored() {
        try (RawHttp2 client = new RawHttp2(fixture.number())) {
            client.post(1, "/v3/kv/range", "application/json", List.of());
            for (int i = 0; i < 100; i++) {
                client.send(RawHttp2.DATA, 0, 1, new byte[0]);
            }
            client.send(RawHttp2.DATA, END_STREAM, 1, KEY.getBytes(ISO_8859_1));

            assertThat(next(client, RawHttp2.DATA).stream()).isEqualTo(1);
        }
    }

    @Test
    void aFloodOfResetsEndsTheConnection() {
        try (RawHttp2 client = new RawHttp2(fixture.number())) {
            for (int i = 0; i <= RESETS_MAX; i++) {
                client.post(2 * i + 1, "/v3/kv/range", "application/json", List.of());
                client.send(RawHttp2.RESET, 0, 2 * i + 1, new byte[] {0, 0, 0, 8});
            }

            assertThat(next(client, RawHttp2.GO_AWAY).number(4)).isEqualTo(ENHANCE_YOUR_CALM);
        }
    }

    @Test
    void streamsThatAreCancelledAfterTheirAnswersAreNoFlood() {
        try (RawHttp2 client = new RawHttp2(fixture.number())) {
            for (int stream = 1; stream < 6 * RESETS_MAX; stream += 2) {
                client.call(stream, "/etcdserverpb.Lease/LeaseKeepAlive");
                client.send(RawHttp2.DATA, 0, stream, new byte[] {0, 0, 0, 0, 2, 8, 1});

                assertThat(next(client, RawHttp2.DATA).stream()).isEqualTo(stream);

                client.send(RawHttp2.RESET, 0, stream, new byte[] {0, 0, 0, 8});
            }
        }
    }

    /** Opens a websocket for keep-alives, and sends this text, padded with blanks, in one frame of a mebibyte. */
    private Socket sendLongFrame(String text) throws IOException {
        Socket socket = send(HANDSHAKE.replace("/v3/watch", "/v3/lease/keepalive"));
        readThrough(socket, "\r\n\r\n");
        return send(
                socket, "\u0081\u00ff\0\0\0\0\0\u0010\0\0" + NO_MASK + text + " ".repeat((1 << 20) - text.length()));
    }

    @Test
    void theRestOfAFrameIsCountedWhileItsStreamIsPaused() throws IOException {
        fixture.member.keepsRenewals = true;

        Socket socket = sendLongFrame("{\"ID\":1}".repeat(300));

        Eventually.holds("it is counted", () -> fixture.member.heap().heldBytes(Budget.CALLS) > 1_000_000);
        socket.close();
    }

    @Test
    void anIdleWebSocketHoldsNothingOfItsLastFrame() throws IOException {
        try (Socket socket = sendLongFrame("{\"ID\":1}")) {
            readThrough(socket, "TTL");
            send(socket, "\u0081\u00fe\u00ff\u00ff" + NO_MASK + " ".repeat(0xffff) + "\u0089\u0081" + NO_MASK + "!");
            readThrough(socket, "!");

            Eventually.holds("it is released", () -> fixture.member.heap().heldBytes(Budget.ARRIVING) == 0);
        }
    }

    @Test
    void aFloodOfEmptyContinuationsEndsTheConnection() {
        try (RawHttp2 client = new RawHttp2(fixture.number())) {
            client.send(RawHttp2.HEADERS, 0, 1, new byte[] {(byte) 0x82});
            for (int i = 0; i < 17; i++) {
                client.send(CONTINUATION, 0, 1, new byte[0]);
            }

            assertThat(next(client, RawHttp2.GO_AWAY).number(4)).isEqualTo(ENHANCE_YOUR_CALM);
        }
    }

    @Test
    void aDrainClosesAnIdleConnectionAndLetsARequestFinish() throws IOException {
        Socket idle = send(VERSION);
        readThrough(idle, "\"}");
        Socket busy = send(CHUNKED + "\r\nExpect: 100-continue\r\n\r\n");
        readThrough(busy, "\r\n\r\n");

        var drained = fixture.port.drain(20_000);

        assertThat(untilClosed(idle)).isEmpty();
        assertThat(untilClosed(send(busy, "e\r\n" + KEY + "\r\n0\r\n\r\n"))).startsWith("HTTP/1.1 200");
        PortFixture.await(drained);
    }

    private static RawHttp2.Frame next(RawHttp2 client, int type) {
        return Objects.requireNonNull(client.next(type), "closed before a frame of type " + type);
    }
}
