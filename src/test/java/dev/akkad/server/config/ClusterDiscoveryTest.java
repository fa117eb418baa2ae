package dev.akkad.server.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.naming.Context;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code --discovery-srv} with a name server of the test's own, which knows three members on loopback. */
final class ClusterDiscoveryTest {
    private final Queue<String> asked = new ConcurrentLinkedQueue<>();
    private DatagramSocket socket;

    @BeforeEach
    void listen() throws IOException {
        socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        System.setProperty(Context.PROVIDER_URL, "dns://127.0.0.1:" + socket.getLocalPort());
        new Thread(this::answer).start();
    }

    @AfterEach
    void close() {
        System.clearProperty(Context.PROVIDER_URL);
        socket.close();
    }

    private void answer() {
        try {
            DatagramPacket packet = new DatagramPacket(new byte[512], 512);
            socket.receive(packet);
            asked.add(new String(packet.getData(), 13, packet.getLength() - 18, UTF_8).replaceAll("\\p{Cntrl}", "."));
            ByteBuffer answer = ByteBuffer.wrap(packet.getData()).position(packet.getLength());
            answer.putShort(2, (short) 0x8580).putShort(6, (short) 3);
            for (short port = 1; port <= 3; port++) {
                answer.put(HexFormat.of().parseHex("c00c002100010000003c001100000000"))
                        .putShort(port);
                answer.put("\tlocalhost\0".getBytes(UTF_8));
            }
            socket.send(new DatagramPacket(answer.array(), answer.position(), packet.getSocketAddress()));
        } catch (IOException closed) {
            // No lookup was made.
        }
    }

    private static PeerSettings at(int port) {
        return ServerSettings.of(
                        List.of(
                                "--name=1",
                                "--discovery-srv=example.test",
                                "--discovery-srv-name=b",
                                "--initial-advertise-peer-urls=http://127.0.0.1:" + port),
                        Map.of())
                .peer();
    }

    @Test
    void aMemberFindsItselfByItsAddressAndNumbersTheOthers() {
        PeerSettings peer = at(3);

        assertThat(asked).containsExactly("_etcd-server-b._tcp.example.test");
        assertThat(peer.initialCluster().text())
                .isEqualTo("0=http://localhost:1,1=http://localhost:3,2=http://localhost:2");
        peer.verifyBootstrap("1");
    }

    @Test
    void anUnlistedMemberFoundsNoCluster() {
        assertThatThrownBy(() -> at(4)).hasMessageStartingWith("cannot find local etcd member \"1\" in SRV records");
    }
}
