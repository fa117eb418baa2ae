package dev.akkad.it.helm;

import com.fasterxml.jackson.databind.JsonNode;
import dev.akkad.it.cluster.Shell;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** A bridge in this process's own network namespace, a namespace for each pod, and a file in place of the DNS. */
final class Network {
    /** The bridge's address. The API server's certificate has it, as the address of the Service {@code kubernetes}. */
    static final String GATEWAY = "10.96.0.1";

    static final String STORAGE_HOST = "s3.test";

    private static final int HOSTS_BYTES = 16 << 10;

    /** A pod's. Each has a new address. */
    record Sandbox(String name, String address) {
        String enter() {
            return "--net=/run/netns/" + name;
        }

        void remove() {
            sh("ip link delete " + name + " && ip netns delete " + name);
        }
    }

    private final AtomicInteger sandboxes = new AtomicInteger();
    private final Path hosts;

    private Network(Path hosts) {
        this.hosts = hosts;
    }

    static Network create(Path directory) throws IOException {
        sh("""
                mount -t tmpfs tmpfs /run && ip link set lo up &&
                ip link add pods address 02:00:00:00:00:01 type bridge &&
                ip address add %s/16 dev pods && ip link set pods up""".formatted(GATEWAY));
        Network network = new Network(Files.createFile(directory.resolve("hosts")));
        network.publish(List.of());
        return network;
    }

    static void sh(String script) {
        Shell.run(Kube.LIMIT, Map.of(), List.of("sh", "-c", "PATH=$PATH:/usr/sbin; " + script))
                .ok();
    }

    Sandbox add() {
        int number = sandboxes.incrementAndGet();
        Sandbox sandbox = new Sandbox("pod" + number, "10.96.1." + number);
        sh("""
                ip netns add %1$s && ip link add %1$s type veth peer name eth0 netns %1$s &&
                ip link set %1$s master pods up && ip -n %1$s address add %2$s/16 dev eth0 &&
                ip -n %1$s link set eth0 up && ip -n %1$s link set lo up
                """.formatted(sandbox.name(), sandbox.address()));
        return sandbox;
    }

    Path hosts() {
        return hosts;
    }

    /** The names that the cluster's DNS makes of these EndpointSlices. A Service's name leads straight to its pods. */
    void publish(List<JsonNode> slices) throws IOException {
        StringBuilder text = new StringBuilder("127.0.0.1 localhost\n" + GATEWAY + " " + STORAGE_HOST + "\n");
        for (JsonNode slice : slices) {
            String service =
                    slice.at("/metadata/labels/kubernetes.io~1service-name").asText();
            for (JsonNode endpoint : slice.path("endpoints")) {
                if (endpoint.at("/conditions/ready").asBoolean()) {
                    String name =
                            endpoint.has("hostname") ? endpoint.path("hostname").asText() + "." + service : service;
                    text.append("%s %s %2$s.%s.svc%n"
                            .formatted(endpoint.at("/addresses/0").asText(), name, Kube.NAMESPACE));
                }
            }
        }
        // In place and in one write, because the pods have this very file mounted.
        Files.writeString(hosts, text + "\n".repeat(HOSTS_BYTES - text.length()), StandardOpenOption.WRITE);
    }

    /** Lets the pods reach a server that listens on loopback. */
    static void forward(int port, int loopbackPort) throws IOException {
        ServerSocket server = new ServerSocket(port, 0, InetAddress.getByName(GATEWAY));
        inBackground(server, () -> {
            while (true) {
                Socket pod = server.accept();
                Socket target = new Socket(InetAddress.getLoopbackAddress(), loopbackPort);
                pod.setTcpNoDelay(true);
                target.setTcpNoDelay(true);
                inBackground(target, () -> pod.getInputStream().transferTo(target.getOutputStream()));
                inBackground(pod, () -> target.getInputStream().transferTo(pod.getOutputStream()));
            }
        });
    }

    private interface Transfer {
        void run() throws IOException;
    }

    private static void inBackground(Closeable closedAtEnd, Transfer transfer) {
        new Thread(() -> {
                    try (closedAtEnd) {
                        transfer.run();
                    } catch (IOException expected) {
                        // One side has closed the connection.
                    }
                })
                .start();
    }
}
