package dev.akkad.tools.backup.storage;

import dev.akkad.Eventually;
import dev.akkad.Judges;
import dev.akkad.Ports;
import dev.akkad.it.cluster.Leftovers;
import dev.akkad.it.cluster.Shell;
import dev.akkad.tools.backup.Subject;
import dev.akkad.tools.parser.Failure;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/** A real S3 server on loopback, with one bucket. */
final class SeaweedFs implements AutoCloseable {
    static final String BUCKET = "backups";
    static final String KEY_ID = "test-key-id";
    static final String SECRET = "test-secret";

    private static final Map<String, String> PROPERTIES =
            Map.of("aws.accessKeyId", KEY_ID, "aws.secretAccessKey", SECRET, "aws.disableEc2Metadata", "true");

    private final Process process;
    private final int port;

    SeaweedFs(Path directory) throws IOException {
        Path config = Files.writeString(directory.resolve("s3.json"), """
                {"identities":[{"name":"test","credentials":[{"accessKey":"%s","secretKey":"%s"}],
                 "actions":["Admin"]}]}""".formatted(KEY_ID, SECRET));
        List<String> command = new ArrayList<>(List.of(
                Judges.weed().toString(),
                "server",
                "-s3",
                "-dir=.",
                "-ip=127.0.0.1",
                "-s3.config=" + config,
                "-s3.port.iceberg=0",
                "-master.telemetry=false",
                "-master.peers=none",
                "-master.volumeSizeLimitMB=256",
                "-volume.max=32",
                "-s3.localSocket=s3.sock",
                "-filer.localSocket=filer.sock"));
        Deque<Integer> ports = new ArrayDeque<>(Ports.free(8));
        port = ports.element();
        for (String part : List.of("s3", "master", "volume", "filer")) {
            command.addAll(
                    List.of("-" + part + ".port=" + ports.remove(), "-" + part + ".port.grpc=" + ports.remove()));
        }
        process = Leftovers.launch(new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("weed.log").toFile()));
        PROPERTIES.forEach(System::setProperty);
        Eventually.holds("SeaweedFS serves; see " + directory, Subject.LIMIT, this::createsBucket);
    }

    static S3Connection connect(String endpoint) throws IOException {
        try {
            return new S3Connection(
                    new S3Settings(endpoint, "", true, "", Proxies.of(Map.of(), URI.create(endpoint)), "", "", ""));
        } catch (Failure e) {
            throw new AssertionError(e);
        }
    }

    private boolean createsBucket() {
        try (S3Connection connection = connect(endpoint())) {
            connection.call(BUCKET, s3 -> s3.createBucket(create -> create.bucket(BUCKET)));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    int port() {
        return port;
    }

    String endpoint() {
        return "http://127.0.0.1:" + port;
    }

    @Override
    public void close() {
        PROPERTIES.keySet().forEach(System::clearProperty);
        Shell.destroy(process);
    }
}
