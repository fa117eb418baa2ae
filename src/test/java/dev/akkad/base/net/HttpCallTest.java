package dev.akkad.base.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.base.net.http.SimpleServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
final class HttpCallTest {
    private static URI url(int port) {
        return URI.create("http://127.0.0.1:" + port + "/");
    }

    @ParameterizedTest
    @CsvSource({"200, gr\u00fcn", "204, ''", "401, invalid auth token", "404, ''", "503, no leader"})
    void aResponseHasItsTextWhateverItsStatus(int status, String text) throws IOException {
        SimpleServer.Pages echo = request -> {
            var unused = request.respond(status, "text/plain", new String(request.body(), UTF_8));
        };
        try (SimpleServer server =
                new SimpleServer("test", new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), echo)) {
            HttpCall call = new HttpCall("POST", url(server.address().getPort()), Duration.ofMinutes(1))
                    .body("text/plain", text);

            assertThat(call.text()).isEqualTo(text);
            assertThat(call.status()).isEqualTo(status);
            assertThat(call.succeeded()).isEqualTo(status < 300);
        }
    }

    @Test
    void aResponseThatFallsSilentTimesOut() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            CompletableFuture<Socket> silent = CompletableFuture.supplyAsync(() -> sendOnlyTheHeaders(server));
            HttpCall call = new HttpCall("GET", url(server.getLocalPort()), Duration.ofMillis(300));

            assertThatThrownBy(call::text).isInstanceOf(SocketTimeoutException.class);
            silent.join().close();
        }
    }

    @Test
    void aRequestThatMustNotTakeEffectTwiceIsNotRepeated() throws IOException {
        AtomicInteger requests = new AtomicInteger();
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> closeEachConnectionAfterItsBody(server, requests));
            HttpCall call = new HttpCall("POST", url(server.getLocalPort()), Duration.ofMinutes(1))
                    .bodyAtMostOnce("text/plain", "!");

            assertThatThrownBy(call::text).isInstanceOf(IOException.class);
        }
        assertThat(requests).hasValue(1);
    }

    private static void closeEachConnectionAfterItsBody(ServerSocket server, AtomicInteger requests) {
        while (!server.isClosed()) {
            try (Socket client = server.accept()) {
                if (new Scanner(client.getInputStream(), UTF_8).findWithinHorizon("!", 0) != null) {
                    requests.incrementAndGet();
                }
            } catch (IOException closed) {
                return;
            }
        }
    }

    private static Socket sendOnlyTheHeaders(ServerSocket server) {
        try {
            Socket client = server.accept();
            client.getOutputStream().write("HTTP/1.1 200 OK\r\nContent-Length: 1\r\n\r\n".getBytes(UTF_8));
            return client;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
