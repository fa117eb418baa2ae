package dev.akkad.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.api.call.ApiSettings;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Response;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A stream that exceeds a limit is paused or refused, and its connection stays open. */
final class StreamLimitsTest {
    private static final String KEEP_ALIVE = "/etcdserverpb.Lease/LeaseKeepAlive";
    private static final byte[] LEASE_ONE = {0, 0, 0, 0, 2, 8, 1};

    private final PortFixture fixture =
            new PortFixture(settings -> settings.withLimits(new ApiSettings.Limits(1000, 1, 1000, Duration.ZERO)));
    private final RawHttp2 client = new RawHttp2(fixture.number());

    @BeforeEach
    void open() {
        client.next(RawHttp2.SETTINGS);
        client.send(RawHttp2.SETTINGS, RawHttp2.ACK, 0, new byte[0]);
        client.call(1, KEEP_ALIVE);
    }

    @AfterEach
    void close() {
        client.close();
        fixture.close();
    }

    @Test
    void keepAlivesBeyondTheInFlightLimitWait() {
        CompletableFuture<Outcome> answer = new CompletableFuture<>();
        fixture.member.lessor = id -> answer.join();
        for (int i = 0; i < 1000; i++) {
            client.send(RawHttp2.DATA, 0, 1, LEASE_ONE);
        }
        client.send(RawHttp2.PING, 0, 0, new byte[8]);
        client.next(RawHttp2.PING);
        int asked = fixture.member.keepAlives.get();

        answer.complete(FakeMember.done(new Response.LeaseKeepAlive(1, 1, 60)));
        client.send(RawHttp2.DATA, 1, 1, new byte[0]);
        client.next(RawHttp2.HEADERS);
        client.next(RawHttp2.HEADERS);
        assertThat(asked).isEqualTo(256);
        assertThat(fixture.member.keepAlives).hasValue(1000);
    }

    @Test
    void onlyTheExcessStreamIsRefused() {
        client.call(3, KEEP_ALIVE);
        client.send(RawHttp2.DATA, 0, 3, LEASE_ONE);
        assertThat(client.next(RawHttp2.RESET).number(0)).isEqualTo(7);

        client.send(RawHttp2.DATA, 0, 1, LEASE_ONE);
        assertThat(client.next(RawHttp2.DATA).stream()).isOne();
        assertThat(fixture.member.keepAlives).hasValue(1);
    }

    @Test
    void emptyFramesAreTolerated() {
        for (int i = 0; i < 20; i++) {
            client.send(RawHttp2.DATA, 0, 1, new byte[0]);
        }
        client.send(RawHttp2.DATA, 0, 1, LEASE_ONE);

        assertThat(client.next(RawHttp2.DATA)).isNotNull();
    }

    @Test
    void dataThatCrossesTheResetOfItsStreamIsTolerated() {
        client.send(RawHttp2.DATA, 1, 1, new byte[0]);
        client.next(RawHttp2.HEADERS);
        for (int stream = 3; stream < 400; stream += 2) {
            client.call(stream, "/etcdserverpb.KV/Put", List.of("grpc-timeout mine"));
            if (stream % 4 == 3) {
                assertThat(client.next(RawHttp2.RESET)).isNotNull();
            }
            client.send(RawHttp2.DATA, 1, stream, LEASE_ONE);
            client.send(RawHttp2.PING, 0, 0, new byte[8]);
            assertThat(client.next(RawHttp2.PING)).as("stream " + stream).isNotNull();
        }
    }
}
