package dev.akkad.base.net.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.RawHttp;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class SimpleServerTest {
    private final SimpleServer server =
            new SimpleServer("test", new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), this::echo);
    private final CompletableFuture<Void> unblocked = new CompletableFuture<>();
    private final List<Socket> silent = new ArrayList<>();

    SimpleServerTest() throws IOException {}

    private void echo(SimpleServer.Request request) {
        if (request.head().path().equals("/blocked")) {
            unblocked.join();
        }
        if (request.head().path().equals("/bug")) {
            throw new IllegalStateException("on purpose");
        }
        var unused = request.respond(200, "text/plain", new String(request.body(), StandardCharsets.UTF_8));
    }

    @AfterEach
    void close() throws IOException {
        unblocked.complete(null);
        for (Socket socket : silent) {
            socket.close();
        }
        server.close();
    }

    private String post(String path, String body) {
        try (RawHttp client = new RawHttp(server.address().getPort())) {
            RawHttp.Head head = client.post(path, body).head();
            return head.status() + " " + client.body(head);
        }
    }

    @Test
    void aPageGetsItsWholeBodyUpToALimit() {
        String longest = "x".repeat(SimpleServer.BODY_BYTES_MAX);

        assertThat(post("/", longest)).isEqualTo("200 " + longest);
        assertThat(post("/", longest + "x")).startsWith("413 ");
    }

    @Test
    void aPageThatFailsIsAnError() {
        assertThat(post("/bug", "")).isEqualTo("500 ");
    }

    @Test
    void silentConnectionsKeepNoProbeOut() throws IOException {
        while (silent.size() < SimpleServer.IDLE_MAX) {
            silent.add(new Socket(
                    InetAddress.getLoopbackAddress(), server.address().getPort()));
        }

        assertThat(post("/", "ok")).isEqualTo("200 ok");
        assertThat(silent.get(0).getInputStream().read()).isNegative();
    }

    @Test
    void requestsBeyondTheLimitAreRefusedUntilTheWorkersCatchUp() throws Exception {
        List<CompletableFuture<String>> answers = Stream.generate(() ->
                        CompletableFuture.supplyAsync(() -> post("/blocked", ""), task -> new Thread(task).start()))
                .limit(SimpleServer.REQUESTS_MAX + 1)
                .toList();

        assertThat(CompletableFuture.anyOf(answers.toArray(CompletableFuture<?>[]::new))
                        .get())
                .isEqualTo("503 too many requests\n");

        unblocked.complete(null);
        assertThat(answers).filteredOn(answer -> answer.join().equals("200 ")).hasSize(SimpleServer.REQUESTS_MAX);
        assertThat(post("/", "ok")).isEqualTo("200 ok");
    }

    @Test
    void aPortInUseIsRefused() {
        assertThatThrownBy(() -> new SimpleServer("other", server.address(), this::echo))
                .isInstanceOf(BindException.class);
    }
}
