package dev.akkad.tools.backup.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.HttpPage;
import dev.akkad.it.cluster.Leftovers;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.tools.backup.Subject;
import dev.akkad.tools.backup.Tools;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The AWS SDK against SeaweedFS. */
@Group.S3
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@SharesTheMachine
final class S3StorageIT extends StorageContract {
    private static SeaweedFs server;
    private static int prefixes;

    private final List<String> warnings = new ArrayList<>();
    private Link link;
    private Storage storage;

    @BeforeAll
    static void startServer(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
        server = new SeaweedFs(directory);
    }

    @AfterAll
    static void stopServer() {
        server.close();
    }

    @BeforeEach
    void connect() throws IOException {
        link = new Link(server.port());
        storage = new S3Storage(
                SeaweedFs.connect(link.endpoint()), SeaweedFs.BUCKET, "my prod/" + ++prefixes + "/", warnings::add);
    }

    @AfterEach
    void disconnect() throws IOException {
        storage.close();
        link.close();
    }

    @Override
    Storage storage() {
        return storage;
    }

    @Test
    void aListingHasAllPages() throws IOException {
        for (int i = 0; i < 1010; i++) {
            storage.create("1/" + i, out -> {});
        }

        assertThat(storage.list()).hasSize(1010);
    }

    @Test
    void aDownloadResumesWhereItBrokeOff() throws IOException {
        storage.create("a", out -> out.write(random(LARGE)));
        link.cutAfter(3 << 20);

        try (InputStream in = storage.open("a")) {
            assertThat(Arrays.mismatch(in.readAllBytes(), random(LARGE))).isEqualTo(-1);
        }
    }

    @Test
    void theUploadsOfOthersAreNotAborted() throws IOException {
        assertThat(storage.create("theirs", out -> {
                    out.write(new byte[LARGE]);
                    storage.abortUploads(Instant.now().plusSeconds(600), name -> false);
                }))
                .isTrue();
    }

    @Test
    void aFailedAbortIsLoggedAndHidesNoError() {
        assertThatThrownBy(() -> storage.create("a", out -> {
                    out.write(new byte[LARGE]);
                    link.cutAfter(0);
                    throw new IOException("the content failed");
                }))
                .hasMessage("the content failed");

        assertThat(warnings).singleElement().asString().contains("cannot abort", storage + "a");
    }

    /** The server still executes the requests, so an upload that seems to fail has happened. */
    @Test
    void twoProgramsBackUpThroughLostResponses() throws IOException {
        Random random = new Random(1);
        try (Subject subject = new Subject(TestCluster.of(1))) {
            List<String> metrics = Ports.free(2).stream()
                    .map(port -> "http://127.0.0.1:" + port)
                    .toList();
            try (Etcdctl.Running first = run(
                            subject, SeaweedFs.SECRET, storage.toString(), "--listen-metrics-url=" + metrics.get(0));
                    Etcdctl.Running second = run(
                            subject, SeaweedFs.SECRET, storage.toString(), "--listen-metrics-url=" + metrics.get(1))) {
                Eventually.holds(
                        "both work",
                        Subject.LIMIT,
                        () -> first.output().contains("generation 1")
                                && second.output().contains("generation 1"));
                IntStream.range(0, 300).forEach(i -> subject.writeRandomly(random));
                link.cutAfter(0);
                subject.put("during", "");
                Eventually.holds(
                        "an upload fails",
                        Subject.LIMIT,
                        () -> (first.output() + second.output()).contains("upload failed, retrying: s3://"));
                link.cutAfter(Long.MAX_VALUE);
                long last = subject.put("after", "");
                Eventually.holds(
                        "both catch up",
                        Subject.LIMIT,
                        () -> metrics.stream()
                                .allMatch(url -> HttpPage.metric(url, "akkad_backup_revision") == (double) last));
                assertThat(first.output() + second.output())
                        .doesNotContain(SeaweedFs.KEY_ID, SeaweedFs.SECRET, "If-None-Match");
            }
            String endpoint = "--s3-endpoint=" + server.endpoint();
            Path file = subject.cluster().directory().resolve("out.db");
            assertThat(Tools.akkadutl("backup", "list", storage, endpoint).lines())
                    .hasSize(1);
            Tools.akkadutl("backup", "verify", storage, endpoint).ok();
            Tools.akkadutl("backup", "restore", storage, file, endpoint).ok();
            assertThat(Tools.akkadutl("hashkv", file).ok()).isEqualTo(subject.hash());
        }
    }

    @Test
    void aWrongSecretEndsTheProgramAndIsNotPrinted() throws IOException {
        try (Subject subject = new Subject(TestCluster.create(1));
                Etcdctl.Running run = run(subject, "wrong-secret", storage.toString(), "--debug")) {
            assertThat(run.process().onExit().join().exitValue()).isEqualTo(1);
            assertThat(run.output())
                    .contains("HTTP 403 SignatureDoesNotMatch")
                    .doesNotContain("wrong-secret", SeaweedFs.KEY_ID)
                    .hasLineCount(1);
        }
    }

    /** A server that stores nothing, and echoes the credentials in its errors. */
    @ParameterizedTest
    @CsvSource({"200, ''", "501, ''", "400, UnsupportedHeader", "400, NotImplemented"})
    void aServerWithoutConditionalWritesGetsAWarning(int toConditionalPut, String code) throws IOException {
        HttpServer careless = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        careless.createContext("/", exchange -> {
            try (exchange) {
                boolean isConditional = exchange.getRequestHeaders().containsKey("If-None-Match");
                int toPut = isConditional ? toConditionalPut : 200;
                exchange.sendResponseHeaders(exchange.getRequestMethod().equals("PUT") ? toPut : 400, 0);
                exchange.getResponseBody()
                        .write(("<Error><Code>" + (isConditional ? code : "Bad") + "</Code><Message>" + SeaweedFs.KEY_ID
                                        + "</Message></Error>")
                                .getBytes(StandardCharsets.UTF_8));
            }
        });
        careless.start();
        try (Subject subject = new Subject(TestCluster.create(1));
                Etcdctl.Running run = run(
                        subject,
                        SeaweedFs.SECRET,
                        "s3://any",
                        "--s3-endpoint=http://127.0.0.1:"
                                + careless.getAddress().getPort())) {
            Eventually.holds(
                    "a listing fails", Subject.LIMIT, () -> run.output().contains("HTTP 400"));
            assertThat(run.output()).contains("ignores If-None-Match; only one program may", "HTTP 400 Bad ***");
        } finally {
            careless.stop(0);
        }
    }

    private Etcdctl.Running run(Subject subject, String secret, String target, String flag) throws IOException {
        Path output = Files.createTempFile(subject.cluster().directory(), "backup", ".log");
        ProcessBuilder builder = new ProcessBuilder(
                "bin/akkadctl",
                "--endpoints",
                subject.cluster().endpoints(),
                "backup",
                "run",
                target,
                "--s3-endpoint",
                link.endpoint(),
                "--changes-interval=100ms",
                "--unencrypted",
                flag);
        builder.environment()
                .putAll(Map.of(
                        "AWS_ACCESS_KEY_ID",
                        SeaweedFs.KEY_ID,
                        "AWS_SECRET_ACCESS_KEY",
                        secret,
                        "AWS_EC2_METADATA_DISABLED",
                        "true"));
        return new Etcdctl.Running(
                Leftovers.launch(builder.redirectErrorStream(true).redirectOutput(output.toFile())), output);
    }
}
