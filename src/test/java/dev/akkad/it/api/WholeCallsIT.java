package dev.akkad.it.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.api.call.Frames;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.HttpPage;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.tools.backup.Subject;
import dev.akkad.tools.print.Prefixes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Error;
import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A call ends with a whole response, or visibly without one. */
@Group.Limits
@AsProcesses
@SharesTheMachine
@Timeout(value = 5, unit = TimeUnit.MINUTES)
final class WholeCallsIT {
    private static final String ALL_KEYS = "{\"key\":\"AA==\",\"range_end\":\"AA==\"}";

    private static final int HEADERS = 1;
    private static final int RST_STREAM = 3;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;

    private final TestCluster cluster = TestCluster.create(1);
    private final ClusterMember member = cluster.member(0);

    /** With a heap that admits all the large puts at once. */
    @BeforeEach
    void start() {
        member.environment("AKKAD_JAVA_OPTS", "-Xmx1500m");
        cluster.startAll();
    }

    private void fill(int mebibytes) {
        try (Subject subject = new Subject(cluster)) {
            IntStream.range(0, mebibytes).forEach(i -> subject.put("k" + i, "v".repeat(1 << 20)));
        }
    }

    /** The client grants no window, so the deadline passes inside the message. */
    @Test
    void aDeadlineInsideAMessageResetsTheStream() throws Exception {
        fill(3);
        ByteBuf headers = Unpooled.buffer();
        new DefaultHttp2HeadersEncoder()
                .encodeHeaders(
                        1,
                        new DefaultHttp2Headers()
                                .method("POST")
                                .scheme("http")
                                .authority("localhost")
                                .path("/etcdserverpb.KV/Range")
                                .set("content-type", "application/grpc")
                                .set("grpc-timeout", "3S"),
                        headers);
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), member.clientPort())) {
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.writeBytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0");
            frame(out, HEADERS, END_HEADERS, ByteBufUtil.getBytes(headers));
            frame(
                    out,
                    0,
                    END_STREAM,
                    Frames.encode(RangeRequest.newBuilder()
                            .setKey(Prefixes.ALL)
                            .setRangeEnd(Prefixes.ALL)
                            .build()));
            socket.setSoTimeout((int) Subject.LIMIT.toMillis());
            DataInputStream in = new DataInputStream(socket.getInputStream());

            for (int head = in.readInt(); (head & 0xff) != RST_STREAM; head = in.readInt()) {
                int flags = in.readByte();
                assertThat(in.readInt() == 1 && (flags & END_STREAM) != 0)
                        .as("the stream ends")
                        .isFalse();
                in.skipNBytes(head >>> 8);
            }

            in.skipNBytes(5);
            assertThat(in.readInt()).isEqualTo((int) Http2Error.CANCEL.code());
        }
    }

    private static void frame(DataOutputStream out, int type, int flags, byte[] payload) throws IOException {
        out.writeInt(payload.length << 8 | type);
        out.writeByte(flags);
        out.writeInt(1);
        out.write(payload);
    }

    @Test
    void aDeadlineInsideAJsonDocumentBreaksTheResponseOff() throws Exception {
        fill(40);
        HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        HttpRequest range = HttpRequest.newBuilder(URI.create(member.clientUrl() + "/v3/kv/range"))
                .header("grpc-timeout", "5S")
                .POST(HttpRequest.BodyPublishers.ofString(ALL_KEYS))
                .build();

        try (InputStream response =
                http.send(range, HttpResponse.BodyHandlers.ofInputStream()).body()) {
            Eventually.holds(
                    "the deadline passes",
                    Subject.LIMIT,
                    () -> HttpPage.get(member.clientUrl() + "/metrics")
                            .body()
                            .matches("(?s).*DeadlineExceeded[^\n]* 1\n.*"));

            assertThatThrownBy(response::readAllBytes).isInstanceOf(IOException.class);
        }
    }

    @Test
    void thousandsOfLargePutsFitIntoTheClient() {
        String command = "bin/akkad bench put --clients 4000 --connections 100 --value-size 60000 --total 4500"
                + " --warmup-seconds 0 --keys 100 --endpoints " + member.clientUrl();

        assertThat(Shell.run(Duration.ofMinutes(4), Map.of(), List.of(command.split(" ", -1)))
                        .ok())
                .containsPattern("requests +4500 ")
                .containsPattern("errors +0");
    }

    @Test
    void aStoppingMemberAnswersAWriteWhoseBodyIsStillOnItsWay() throws IOException {
        String body = "{\"key\":\"aw==\"}";
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), member.clientPort())) {
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            String head = "POST /v3/kv/put HTTP/1.1\r\nHost: localhost\r\nExpect: 100-continue\r\nContent-Length: "
                    + body.length() + "\r\n\r\n";
            socket.getOutputStream().write(head.getBytes(StandardCharsets.UTF_8));
            assertThat(List.of(in.readLine(), in.readLine())).containsExactly("HTTP/1.1 100 Continue", "");
            Shell.signal("TERM", member.pid());
            while (accepts()) {
                Thread.onSpinWait();
            }

            socket.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));

            assertThat(in.readLine()).isEqualTo("HTTP/1.1 200 OK");
        }
    }

    private boolean accepts() {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), member.clientPort())) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    /** Clients keep their connections, and a follower needs the leader for each answer. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStoppingFollowerAnswersEveryWriteThatTookEffect(boolean isHttpOnly) throws InterruptedException {
        List<Integer> ports = Ports.free(3);
        try (TestCluster three = TestCluster.create(3, "--unsafe-no-fsync")) {
            if (isHttpOnly) {
                IntStream.range(0, 3)
                        .forEach(i ->
                                three.member(i).flags("--listen-client-http-urls=http://127.0.0.1:" + ports.get(i)));
            }
            int follower = three.started().follower();
            String url = isHttpOnly
                    ? "http://127.0.0.1:" + ports.get(follower)
                    : three.member(follower).clientUrl();
            Set<String> answered = ConcurrentHashMap.newKeySet();
            List<Thread> writers = IntStream.range(0, 16)
                    .mapToObj(i -> new Thread(() -> putUntilFailure(url, i + "/", answered)))
                    .toList();
            writers.forEach(Thread::start);
            Eventually.holds("the writers are under way", Subject.LIMIT, () -> answered.size() > 500);

            Shell.signal("TERM", three.member(follower).pid());
            for (Thread writer : writers) {
                writer.join();
            }

            try (Subject subject = new Subject(three)) {
                assertThat(subject.keys().keySet()).isEqualTo(answered);
            }
        }
    }

    private static void putUntilFailure(String url, String prefix, Set<String> answered) {
        HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        try {
            for (int i = 0; ; i++) {
                String key = Base64.getEncoder().encodeToString((prefix + i).getBytes(StandardCharsets.UTF_8));
                HttpRequest put = HttpRequest.newBuilder(URI.create(url + "/v3/kv/put"))
                        .POST(HttpRequest.BodyPublishers.ofString("{\"key\":\"" + key + "\"}"))
                        .build();
                if (http.send(put, HttpResponse.BodyHandlers.discarding()).statusCode() != 200) {
                    return;
                }
                answered.add(prefix + i);
            }
        } catch (IOException | InterruptedException e) {
            // The member has stopped.
        }
    }
}
