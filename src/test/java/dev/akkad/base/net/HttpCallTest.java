package dev.akkad.base.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.base.net.http.SimpleServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
final class HttpCallTest {
    private static SimpleServer serving(SimpleServer.Pages pages) throws IOException {
        return new SimpleServer("test", new InetSocketAddress("127.0.0.1", 0), pages);
    }

    private static URI url(SimpleServer server) {
        return URI.create("http://127.0.0.1:" + server.address().getPort() + "/");
    }

    @ParameterizedTest
    @CsvSource({"200, gr\u00fcn", "204, ''", "401, invalid auth token", "404, ''", "503, no leader"})
    void aResponseHasItsTextWhateverItsStatus(int status, String text) throws IOException {
        try (SimpleServer server = serving(request -> request.respond(status, "text/plain", request.body()))) {
            HttpCall call = new HttpCall("POST", url(server), Duration.ofMinutes(1)).body("text/plain", text);

            assertThat(call.text()).isEqualTo(text);
            assertThat(call.status()).isEqualTo(status);
            assertThat(call.succeeded()).isEqualTo(status < 300);
        }
    }

    @Test
    void aResponseThatFallsSilentTimesOut() throws IOException {
        try (SimpleServer server = serving(HttpCallTest::sendOnlyTheHeaders)) {
            HttpCall call = new HttpCall("GET", url(server), Duration.ofMillis(300));

            assertThatThrownBy(call::text).isInstanceOf(SocketTimeoutException.class);
        }
    }

    private static void sendOnlyTheHeaders(SimpleServer.Request request) {
        try {
            request.exchange().sendResponseHeaders(200, 1);
            request.exchange().getResponseBody().flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
