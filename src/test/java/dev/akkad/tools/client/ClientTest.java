package dev.akkad.tools.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.machine.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchCreateRequest;
import dev.akkad.tools.client.Rpcs.KvCalls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Choice of endpoints and retries, against scripted servers. */
@Timeout(60)
final class ClientTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private final Loops loops = Loops.light("test");

    @AfterEach
    void close() {
        loops.close();
    }

    /** Refuses its first streams, and ends every later one with an error. */
    private static ScriptedServer server(Duration greetingDelay, int refusals) throws IOException {
        return new ScriptedServer(
                greetingDelay,
                stream ->
                        stream <= refusals ? ScriptedServer.REFUSE : ScriptedServer.error(14, "etcdserver: no leader"));
    }

    private Client client(Duration dialTimeout, ServerSocket... servers) {
        List<Address> addresses = Stream.of(servers)
                .map(server -> Address.parse("127.0.0.1:" + server.getLocalPort()))
                .toList();
        return new Client(new ClientSettings(addresses, null, Login.NONE, dialTimeout, LIMIT, LIMIT), loops);
    }

    private static void assertPutReachesAServer(Client client) {
        assertThatThrownBy(() -> client.call(KvCalls.PUT, PutRequest.getDefaultInstance(), Deadline.after(LIMIT)))
                .hasMessage("etcdserver: no leader");
    }

    @Test
    void aFirstEndpointThatHangsIsNotWaitedFor() throws IOException {
        try (ServerSocket hanging = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                ScriptedServer server = server(Duration.ZERO, 0);
                Client client = client(Duration.ofHours(1), hanging, server.socket)) {
            assertPutReachesAServer(client);
        }
    }

    @Test
    void aDialTimeoutOfZeroLeavesTimeToConnect() throws IOException {
        try (ScriptedServer server = server(Duration.ofMillis(200), 0);
                Client client = client(Duration.ZERO, server.socket)) {
            assertPutReachesAServer(client);
        }
    }

    @Test
    void aWriteIsRetriedOnlyIfItsStreamWasRefused() throws IOException {
        try (ScriptedServer server = server(Duration.ZERO, 2);
                Client client = client(LIMIT, server.socket)) {
            assertPutReachesAServer(client);

            assertThat(server.streamNanos).hasSize(3);
        }
    }

    @Test
    void aWatchWithoutALeaderPausesAndTriesTheNextEndpoint() throws IOException, InterruptedException {
        try (ScriptedServer first = server(Duration.ZERO, 0);
                ScriptedServer second = server(Duration.ZERO, 0);
                Client client = client(LIMIT, first.socket, second.socket);
                WatchStream watch = WatchStream.open(client, response -> {}, error -> {}, warning -> {})) {
            watch.create(WatchCreateRequest.getDefaultInstance());

            long atFirst = first.streamNanos.take();
            long atSecond = second.streamNanos.take();

            assertThat(Math.abs(atSecond - atFirst)).isGreaterThanOrEqualTo(TimeUnit.MILLISECONDS.toNanos(100));
        }
    }
}
