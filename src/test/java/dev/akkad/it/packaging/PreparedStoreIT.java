package dev.akkad.it.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.bench.kube.ControlPlane;
import dev.akkad.bench.kube.Pki;
import dev.akkad.bench.kube.Programs;
import dev.akkad.it.cluster.Leftovers;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Other people's clients accept what {@code akkadutl init --kubernetes} has issued. */
@Timeout(600)
@SharesTheMachine
@Group.Production
final class PreparedStoreIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void jetcdAndTheApiServerConnectAndAStrangerNeverWrites() throws Exception {
        List<Integer> ports = Ports.free(4);
        String url = "https://localhost:" + ports.get(0);
        Path prod = directory.resolve("prod");
        run(
                "bin/akkadutl",
                "init",
                prod.toString(),
                "--kubernetes",
                "n1=localhost:" + ports.get(0) + ":" + ports.get(1));
        run("bin/akkadutl", "issue", prod.toString(), "stranger");
        Path settings = prod.resolve("n1/akkad.yml");
        Files.writeString(
                settings, Files.readString(settings).replaceFirst("(page-url: .*:)\\d+", "$1" + ports.get(2)));
        ProcessBuilder start = new ProcessBuilder("bin/akkad", "etcd", "--config-file=" + settings)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("n1.log").toFile());
        start.environment().putAll(Program.AKKAD.environment());
        Process member = Leftovers.launch(start);
        Programs programs = Programs.in(Judges.kubernetes(), Leftovers::launch);
        Path own = prod.resolve("clients/kube-apiserver");

        try (Client stranger = client(url, prod.resolve("clients/stranger"));
                Client root = client(url, prod.resolve("admin"));
                ControlPlane plane = new ControlPlane(
                        programs, Pki.make(programs, directory.resolve("pki")), directory, ports.get(3))) {
            Eventually.holds("the first answer is a refusal", LIMIT, () -> {
                Throwable refusal = stranger.getKVClient()
                        .put(bytes("k"), bytes("v"))
                        .handle((done, failure) -> failure)
                        .join();
                assertThat(refusal).isNotNull();
                return refusal.toString().contains("permission denied");
            });
            plane.startApiServer(
                    List.of(url),
                    "--etcd-cafile=" + own.resolve("ca.pem"),
                    "--etcd-certfile=" + own.resolve("cert.pem"),
                    "--etcd-keyfile=" + own.resolve("key.pem"));
            plane.api().create("/api/v1/namespaces", "{\"metadata\":{\"name\":\"shop\"}}");

            assertThat(root.getKVClient()
                            .get(bytes("/registry/namespaces/shop"))
                            .get()
                            .getCount())
                    .isOne();
            assertThat(root.getKVClient().get(bytes("k")).get().getCount()).isZero();
        } finally {
            Shell.destroy(member);
        }
    }

    private static void run(String... command) {
        Shell.run(LIMIT, Program.AKKAD.environment(), List.of(command)).ok();
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }

    private static Client client(String url, Path folder) throws IOException {
        return Client.builder()
                .endpoints(url)
                .authority("akkad")
                .sslContext(tls -> tls.trustManager(folder.resolve("ca.pem").toFile())
                        .keyManager(
                                folder.resolve("cert.pem").toFile(),
                                folder.resolve("key.pem").toFile()))
                .build();
    }
}
