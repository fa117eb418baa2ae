package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Evidence;
import dev.akkad.it.cluster.Load;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.it.cluster.Watchers;
import dev.akkad.sim.check.Action;
import dev.akkad.sim.check.Op;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Malformed traffic on a member's two ports changes nothing: the members keep serving, and hold only what their clients
 * wrote.
 */
@Timeout(value = 180, unit = TimeUnit.SECONDS)
@SharesTheMachine
@Group.Network
@AsProcesses
final class HostileTrafficIT {
    private static final int RANDOM_BYTES = 1_000_000;
    private static final int CONNECTIONS = 200;
    private static final Duration PROGRESS_LIMIT = Duration.ofSeconds(60);
    private static final int WRITES = 50;
    private static final byte[] HTTP2_PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    /** Artery's streams open with this and the number of the stream: control, ordinary, large. */
    private static final byte[] ARTERY_MAGIC = "AKKA".getBytes(StandardCharsets.US_ASCII);

    private final Random random = new Random(3);

    @Test
    void malformedTrafficChangesNothing() {
        try (TestCluster cluster = TestCluster.of(3);
                Watchers watchers = Watchers.start(cluster);
                Load load = Load.start(cluster)) {
            load.awaitProgress(WRITES, PROGRESS_LIMIT);
            cluster.awaitAllUp(PROGRESS_LIMIT); // so that the broken frames reach Artery
            for (ClusterMember member : cluster.members()) {
                load.around(() -> {
                    randomBytes(member.clientPort());
                    randomBytes(member.peerPort());
                    load.awaitProgress(WRITES, PROGRESS_LIMIT);
                    brokenFrames(member.clientPort());
                    brokenPeers(member.peerPort());
                });
                load.awaitProgress(WRITES, PROGRESS_LIMIT);
            }
            load.around(() -> tooLarge(cluster));
            load.awaitProgress(WRITES, PROGRESS_LIMIT);
            List<Op> ops = load.stop();

            assertThat(cluster.members()).allMatch(ClusterMember::isAlive);
            cluster.awaitSameHash(PROGRESS_LIMIT);
            Evidence.judge(cluster, ops, watchers);
        }
    }

    private void randomBytes(int port) {
        for (int sent = 0; sent < RANDOM_BYTES; sent += RANDOM_BYTES / CONNECTIONS) {
            byte[] bytes = new byte[RANDOM_BYTES / CONNECTIONS];
            random.nextBytes(bytes);
            send(port, bytes);
        }
    }

    /** A valid HTTP/2 preface, then frames of any kind, length and stream, whole and truncated. */
    private void brokenFrames(int port) {
        for (int i = 0; i < CONNECTIONS; i++) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            out.writeBytes(HTTP2_PREFACE);
            out.writeBytes(frame(4, 0, 0, 0)); // SETTINGS, as every client sends
            for (int frames = random.nextInt(8); frames >= 0; frames--) {
                out.writeBytes(frame(random.nextInt(12), random.nextInt(256), random.nextInt(7), random.nextInt(300)));
            }
            byte[] all = out.toByteArray();
            send(port, random.nextBoolean() ? all : java.util.Arrays.copyOf(all, random.nextInt(all.length)));
        }
    }

    private byte[] frame(int type, int flags, int stream, int length) {
        byte[] payload = new byte[length];
        random.nextBytes(payload);
        return ByteBuffer.allocate(9 + length)
                .put((byte) (length >>> 16))
                .putShort((short) length)
                .put((byte) type)
                .put((byte) flags)
                .putInt(stream)
                .put(payload)
                .array();
    }

    /** A valid peer preamble, then frames of random content, of impossible length, or truncated. */
    private void brokenPeers(int port) {
        for (int i = 0; i < CONNECTIONS; i++) {
            ByteBuffer out = ByteBuffer.allocate(2048).order(ByteOrder.LITTLE_ENDIAN);
            out.put(ARTERY_MAGIC).put((byte) (1 + random.nextInt(3)));
            byte[] payload = new byte[random.nextInt(1024)];
            random.nextBytes(payload);
            int announced = switch (i % 4) {
                case 0 -> payload.length;
                case 1 -> payload.length + 1 + random.nextInt(100_000);
                case 2 -> Integer.MAX_VALUE;
                default -> -1 - random.nextInt(1000);
            };
            out.putInt(announced).put(payload);
            send(port, java.util.Arrays.copyOf(out.array(), out.position()));
        }
    }

    private static void tooLarge(TestCluster cluster) {
        String twoMegabytes = "x".repeat(2 * 1024 * 1024 - 100);
        String fourMegabytes = twoMegabytes + twoMegabytes;

        assertThatThrownBy(() -> cluster.client(0).execute(Action.Write.put("large", twoMegabytes), PROGRESS_LIMIT))
                .hasMessageContaining("etcdserver: request is too large");
        assertThatThrownBy(() -> cluster.client(1).execute(Action.Write.put("large", fourMegabytes), PROGRESS_LIMIT))
                .hasMessageContaining("received message larger than max");
        assertThat(cluster.client(2).execute(Action.Read.of("large")).toString())
                .doesNotContain("xxx");
    }

    /** The other side may close the connection at any byte. */
    private static void send(int port, byte[] bytes) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write(bytes);
        } catch (IOException hungUp) {
            if (hungUp instanceof java.net.ConnectException) {
                throw new UncheckedIOException(hungUp); // the connection was closed
            }
        }
    }
}
