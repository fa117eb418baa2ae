package dev.akkad.tools.backup.storage;

import dev.akkad.Eventually;
import dev.akkad.Judges;
import dev.akkad.Pki;
import dev.akkad.Ports;
import dev.akkad.it.cluster.Leftovers;
import dev.akkad.it.cluster.Shell;
import dev.akkad.tools.backup.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A real S3 server on loopback, behind a private CA, with one bucket and one KMS key. */
public final class MinIo implements AutoCloseable {
    public static final String BUCKET = "backups";
    public static final String ADMIN = "test-admin";
    static final String KMS_KEY = "test-key";
    static final String DOMAIN = "s3.test";

    private static final String SECRET = "test-secret";

    private final Path directory;
    private final Pki pki;
    private final int port;
    private final Process process;

    public MinIo(Path directory) throws IOException {
        this.directory = directory;
        this.pki = new Pki(directory, "storage-ca");
        Pki.Pair pair = pki.issue("minio", "IP:127.0.0.1,DNS:%s,DNS:*.%s".formatted(DOMAIN, DOMAIN), "serverAuth");
        Path certificates = Files.createDirectory(directory.resolve("certs"));
        Files.copy(pair.certificate(), certificates.resolve("public.crt"));
        Files.copy(pair.key(), certificates.resolve("private.key"));
        this.port = Ports.free(1).get(0);
        ProcessBuilder builder = new ProcessBuilder(
                Judges.minio().resolve("minio").toString(),
                "server",
                "--quiet",
                "--address=127.0.0.1:" + port,
                "--certs-dir=" + certificates,
                directory.resolve("objects").toString());
        builder.environment()
                .putAll(Map.of(
                        "HOME",
                        directory.toString(),
                        "MINIO_ROOT_USER",
                        ADMIN,
                        "MINIO_ROOT_PASSWORD",
                        SECRET,
                        "MINIO_BROWSER",
                        "off",
                        "MINIO_UPDATE",
                        "off",
                        "MINIO_DOMAIN",
                        DOMAIN,
                        "MINIO_KMS_SECRET_KEY",
                        KMS_KEY + ":" + Base64.getEncoder().encodeToString(new byte[32])));
        this.process = Leftovers.launch(builder.redirectErrorStream(true)
                .redirectOutput(directory.resolve("minio.log").toFile()));
        Eventually.holds(
                "MinIO serves; see " + directory,
                Subject.LIMIT,
                () -> mc("mb", "test/" + BUCKET).exit() == 0);
    }

    /** The server's alias is {@code test}. */
    Shell.Result mc(String... arguments) {
        return Shell.run(
                Subject.LIMIT,
                Map.of(
                        "MC_HOST_test",
                        "https://%s:%s@127.0.0.1:%d".formatted(ADMIN, SECRET, port),
                        "SSL_CERT_FILE",
                        authority().toString()),
                Stream.concat(
                                Stream.of(
                                        Judges.minio().resolve("mc").toString(),
                                        "--config-dir=" + directory.resolve("mc")),
                                Stream.of(arguments))
                        .toList());
    }

    void addUser(String name, String policy) throws IOException {
        Path file = Files.writeString(directory.resolve(name + ".json"), policy);
        mc("admin", "user", "add", "test", name, SECRET).ok();
        mc("admin", "policy", "create", "test", name, file.toString()).ok();
        mc("admin", "policy", "attach", "test", name, "--user", name).ok();
    }

    /** With static credentials, and without a look-up of the machine's metadata. */
    public Map<String, String> environment(String user) {
        return new HashMap<>(Map.of(
                "AWS_ACCESS_KEY_ID",
                user,
                "AWS_SECRET_ACCESS_KEY",
                SECRET,
                "AWS_EC2_METADATA_DISABLED",
                "true",
                "AWS_CA_BUNDLE",
                authority().toString(),
                "HTTPS_PROXY",
                "",
                "https_proxy",
                "",
                "NO_PROXY",
                "",
                "no_proxy",
                ""));
    }

    /** Runs one of the scripts in {@code bin}. */
    public Shell.Result run(Map<String, String> environment, String program, Object... arguments) {
        return Shell.run(Subject.LIMIT.multipliedBy(2), environment, command(program, arguments));
    }

    /** Adds this server as the endpoint after the second argument, so that a later one replaces it. */
    public List<String> command(String program, Object... arguments) {
        List<String> line =
                new ArrayList<>(Stream.of(arguments).map(Object::toString).toList());
        line.add(2, "--s3-endpoint=https://127.0.0.1:" + port);
        line.add(0, "bin/" + program);
        return line;
    }

    /** For a user who has only the rights that the manual gives a witness. */
    public Path witnessFile() throws IOException {
        String section = Files.readString(Path.of("docs/reference/backup.md")).split("## A witness", -1)[1];
        addUser("witness", section.split("```json", -1)[1].split("```", -1)[0].replace("BUCKET", BUCKET));
        Files.writeString(
                directory.resolve("keys"), "[default]\naws_access_key_id=witness\naws_secret_access_key=" + SECRET);
        return Files.writeString(directory.resolve("witness.yml"), """
        target: s3://%s/PREFIX
        s3-endpoint: https://127.0.0.1:%d
        s3-region: us-east-1
        s3-credentials: keys
        s3-cacert: %s
        """.formatted(BUCKET, port, authority()));
    }

    public long pid() {
        return process.pid();
    }

    Path authority() {
        return pki.certificate();
    }

    public int port() {
        return port;
    }

    @Override
    public void close() {
        Shell.destroy(process);
    }
}
