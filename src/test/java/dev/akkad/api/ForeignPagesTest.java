package dev.akkad.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.akkad.RawHttp;
import dev.akkad.api.call.ApiSettings;
import dev.akkad.api.call.ListenAddress;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.server.MemberWiring;
import dev.akkad.server.config.ServerSettings;
import io.grpc.Status;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a web page gets from the client port, from the flags to the response. */
final class ForeignPagesTest {
    private static final String FOREIGN = "https://site.example";
    private static final String ALLOWED = "Access-Control-Allow-Origin";
    private static final String UPGRADE = """
            Connection: Upgrade\r
            Upgrade: websocket\r
            Sec-WebSocket-Version: 13\r
            Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r
            """;

    private final AtomicInteger calls = new AtomicInteger();

    private PortFixture start(String... flags) {
        ApiSettings.Http http = MemberWiring.api(ServerSettings.of(List.of(flags), Map.of()), null)
                .http();
        PortFixture fixture = new PortFixture(
                settings -> settings.withHttp(http).withMetricsListen(List.of(new ListenAddress("127.0.0.1", 0))));
        fixture.member.machine = request -> {
            calls.incrementAndGet();
            return FakeMember.done(new Response.Range(42, List.of(), false, 0));
        };
        return fixture;
    }

    private static RawHttp.Head ask(int port, String target, String host, String origin, String more) {
        try (RawHttp http = new RawHttp(port)) {
            String body = target.startsWith("POST") ? "{\"key\":\"aw==\"}" : "";
            return http.send("%s HTTP/1.1\r\nHost: %s\r\nOrigin: %s\r\n%sContent-Length: %d\r\n\r\n%s"
                            .formatted(target, host, origin, more, body.length(), body))
                    .head();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --name=a                                   | 127.0.0.1:2379    | http://127.0.0.1:2379         | 200
            --name=a                                   | LOCALHOST:2379    | http://localhost:2379         | 200
            --name=a                                   | [::1]:2379        | http://[::1]:2379             | 200
            --name=a                                   | 10.0.0.1:443      | https://10.0.0.1              | 200
            --name=a                                   | 10.0.0.1:443      | http://10.0.0.1               | 403
            --name=a                                   | localhost:2379    | http://localhost:3000         | 403
            --name=a                                   | localhost:2379    | http://localhost              | 403
            --name=a                                   | localhost:2379    | http://localhost:2379.example | 403
            --name=a                                   | localhost:2379    | null                          | 403
            --name=a                                   | localhost:2379    | ''                            | 403
            --name=a                                   | db.example:2379   | http://db.example:2379        | 403
            --cors=                                    | localhost:2379    | https://site.example          | 403
            --host-whitelist=*                         | db.example:2379   | http://db.example:2379        | 403
            --host-whitelist=*,db.example              | db.example:2379   | http://db.example:2379        | 200
            --advertise-client-urls=http://db.example:1 | db.example:2379  | http://db.example:2379        | 200
            --advertise-client-urls=http://db.example:1 | localhost:2379   | http://db.example:2379        | 403
            --cors=https://site.example                | localhost:2379    | https://other.example         | 403
            """)
    void anOriginThatIsNotListedMustBeTheMembersOwnHost(String flag, String host, String origin, int status) {
        try (PortFixture fixture = start(flag)) {
            RawHttp.Head head = ask(fixture.number(), "POST /v3/kv/range", host, origin, "");

            assertThat(head.status()).isEqualTo(status);
            assertThat(head.headers()).doesNotContainKey(ALLOWED);
            assertThat(calls).hasValue(status == 200 ? 1 : 0);
        }
    }

    @ParameterizedTest
    @CsvSource({"*", FOREIGN})
    void aListedOriginMayRead(String listed) {
        try (PortFixture fixture = start("--cors=" + listed)) {
            assertThat(List.of("OPTIONS /v3/kv/range", "POST /v3/kv/range")).allSatisfy(target -> {
                RawHttp.Head head = ask(fixture.number(), target, "localhost", FOREIGN, "");
                assertThat(head.status()).isEqualTo(200);
                assertThat(head.headers()).containsEntry(ALLOWED, listed);
            });
        }
    }

    @Test
    void everyPageAndWebSocketIsRefused() {
        try (PortFixture fixture = start()) {
            int port = fixture.number();
            assertThat(List.of("OPTIONS /v3/kv/put", "GET /metrics", "GET /debug/vars", "GET /version", "GET /health"))
                    .allMatch(target ->
                            ask(port, target, "localhost", FOREIGN, "").status() == 403);
            assertThat(ask(fixture.port.metricsPorts().get(0), "GET /metrics", "localhost", FOREIGN, "")
                            .status())
                    .isEqualTo(403);
            assertThat(ask(port, "GET /v3/watch", "localhost", FOREIGN, UPGRADE).status())
                    .isEqualTo(403);
            assertThat(ask(port, "GET /v3/watch", "localhost", "http://localhost", UPGRADE)
                            .status())
                    .isEqualTo(101);
        }
    }

    @Test
    void http2IsRefusedEvenIfItIsGrpc() {
        RangeRequest range =
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();
        try (PortFixture fixture = start();
                GrpcClient grpc = fixture.grpc().withHeader("origin", FOREIGN)) {
            HttpClientResponse response = PortFixture.await(fixture.http2()
                    .request(HttpMethod.POST, fixture.number(), "127.0.0.1", "/v3/kv/range")
                    .compose(request -> request.putHeader("origin", FOREIGN).send("{}")));

            assertThat(response.statusCode()).isEqualTo(403);
            assertThat(grpc.refusal("etcdserverpb.KV/Range", range, RangeResponse.getDefaultInstance())
                            .getCode())
                    .isEqualTo(Status.Code.PERMISSION_DENIED);
            assertThat(calls).hasValue(0);
        }
    }
}
