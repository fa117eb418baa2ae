package dev.akkad.api;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.api.call.ApiSettings;
import dev.akkad.api.call.ListenAddress;
import dev.akkad.machine.request.Response;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the client port relies on in Vert.x and Netty. */
final class LibraryHooksTest {
    private static final String HEAD = "POST /v3/kv/range HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked";
    private static final String BODY = "\r\n{\"key\":\"YQ==\"}\r\n0\r\n\r\n";

    @Test
    void aPortWhoseListenersAreNotGuardedDoesNotStart() {
        ApiSettings settings = ApiSettings.on(new ListenAddress("127.0.0.1", 0));
        Vertx unguarded = Vertx.vertx();
        try (PortFixture fixture = new PortFixture()) {
            assertThatThrownBy(() -> PortFixture.await(ClientPort.start(unguarded, settings, fixture.member)))
                    .hasStackTraceContaining("0 of 1 listeners are guarded");
            assertThat(unguarded.deploymentIDs()).isEmpty();
        } finally {
            PortFixture.await(unguarded.close());
        }
    }

    /** A proxy in front of the member could read each of them as other requests. */
    @Test
    void ambiguousRequestsAreNotServed() throws IOException {
        try (PortFixture fixture = new PortFixture()) {
            fixture.member.machine = request -> FakeMember.done(new Response.Range(1, List.of(), false, 0));
            assertThat(isServed(fixture, HEAD + "\r\n\r\ne" + BODY)).isTrue();
            assertThat(isServed(fixture, HEAD + "\r\n\r\n10000000e" + BODY)).isFalse();
            assertThat(isServed(fixture, HEAD + ", identity\r\n\r\ne" + BODY)).isFalse();
            assertThat(isServed(fixture, HEAD + "\r\n\r\ne;a=\"b" + BODY)).isFalse();
            assertThat(isServed(fixture, "\1" + HEAD + "\r\n\r\ne" + BODY)).isFalse();
        }
    }

    private static boolean isServed(PortFixture fixture, String request) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), fixture.number())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(request.getBytes(ISO_8859_1));
            return new String(socket.getInputStream().readNBytes(12), ISO_8859_1).equals("HTTP/1.1 200");
        }
    }
}
