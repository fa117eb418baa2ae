package dev.akkad.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.client.Rpcs.KvCalls;
import dev.akkad.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.wire.pb.etcdserverpb.WatchCreateRequest;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Exception;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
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
    private static final class Server implements AutoCloseable {
        private final ServerSocket socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        private final BlockingQueue<Long> streamNanos = new LinkedBlockingQueue<>();
        private final Duration greetingDelay;
        private final int refusals;

        Server(Duration greetingDelay, int refusals) throws IOException {
            this.greetingDelay = greetingDelay;
            this.refusals = refusals;
            Thread thread = new Thread(this::accept, "scripted server");
            thread.setDaemon(true);
            thread.start();
        }

        private void accept() {
            while (!socket.isClosed()) {
                try (Socket client = socket.accept()) {
                    LockSupport.parkNanos(greetingDelay.toNanos());
                    serve(new DataInputStream(client.getInputStream()), new DataOutputStream(client.getOutputStream()));
                } catch (IOException | Http2Exception e) {
                    // The client or the test has closed the socket.
                }
            }
        }

        private void serve(DataInputStream in, DataOutputStream out) throws IOException, Http2Exception {
            DefaultHttp2HeadersEncoder encoder = new DefaultHttp2HeadersEncoder();
            in.readFully(new byte[24]);
            frame(out, Frame.SETTINGS, 0, 0, new byte[0]);
            while (true) {
                int lengthAndType = in.readInt();
                in.readByte();
                int id = in.readInt();
                in.readFully(new byte[lengthAndType >>> 8]);
                if ((lengthAndType & 0xff) != Frame.HEADERS) {
                    continue;
                }
                streamNanos.add(System.nanoTime());
                if (streamNanos.size() <= refusals) {
                    frame(out, Frame.RST_STREAM, 0, id, new byte[] {0, 0, 0, Frame.REFUSED_STREAM});
                } else {
                    ByteBuf block = Unpooled.buffer();
                    encoder.encodeHeaders(
                            id,
                            new DefaultHttp2Headers()
                                    .status("200")
                                    .set("grpc-status", "14")
                                    .set("grpc-message", "etcdserver: no leader"),
                            block);
                    frame(out, Frame.HEADERS, Frame.END_HEADERS | Frame.END_STREAM, id, ByteBufUtil.getBytes(block));
                }
            }
        }

        private static void frame(DataOutputStream out, int type, int flags, int id, byte[] payload)
                throws IOException {
            out.writeInt(payload.length << 8 | type);
            out.writeByte(flags);
            out.writeInt(id);
            out.write(payload);
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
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
                Server server = new Server(Duration.ZERO, 0);
                Client client = client(Duration.ofHours(1), hanging, server.socket)) {
            assertPutReachesAServer(client);
        }
    }

    @Test
    void aDialTimeoutOfZeroLeavesTimeToConnect() throws IOException {
        try (Server server = new Server(Duration.ofMillis(200), 0);
                Client client = client(Duration.ZERO, server.socket)) {
            assertPutReachesAServer(client);
        }
    }

    @Test
    void aWriteIsRetriedOnlyIfItsStreamWasRefused() throws IOException {
        try (Server server = new Server(Duration.ZERO, 2);
                Client client = client(LIMIT, server.socket)) {
            assertPutReachesAServer(client);

            assertThat(server.streamNanos).hasSize(3);
        }
    }

    @Test
    void aWatchWithoutALeaderPausesAndTriesTheNextEndpoint() throws IOException, InterruptedException {
        try (Server first = new Server(Duration.ZERO, 0);
                Server second = new Server(Duration.ZERO, 0);
                Client client = client(LIMIT, first.socket, second.socket);
                WatchStream watch = WatchStream.open(client, response -> {}, error -> {}, warning -> {})) {
            watch.create(WatchCreateRequest.getDefaultInstance());

            long atFirst = first.streamNanos.take();
            long atSecond = second.streamNanos.take();

            assertThat(Math.abs(atSecond - atFirst)).isGreaterThanOrEqualTo(TimeUnit.MILLISECONDS.toNanos(100));
        }
    }
}
