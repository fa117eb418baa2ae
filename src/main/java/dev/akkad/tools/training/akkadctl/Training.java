package dev.akkad.tools.training.akkadctl;

import dev.akkad.base.input.Typed;
import dev.akkad.base.tls.ClientTls;
import dev.akkad.base.tls.SelfSigned;
import dev.akkad.base.tls.TlsException;
import dev.akkad.base.tls.TlsFiles;
import dev.akkad.tools.cli.Akkadctl;
import dev.akkad.tools.cli.Runner;
import dev.akkad.tools.session.Io;
import dev.akkad.tools.session.Preload;
import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Runs the most common commands against {@link TrainingServer}. The launcher records the loaded classes in a class-data
 * archive, which shortens akkadctl's start.
 */
public final class Training {
    private static final List<List<String>> LINES = List.of(
            List.of("get", "a"),
            List.of("get", "--prefix", "a", "-w", "json"),
            List.of("get", "a", "-w", "fields"),
            List.of("get", "a", "-w", "protobuf"),
            List.of("put", "a", "1"),
            List.of("del", "a"),
            List.of("lease", "list"),
            List.of("member", "list", "-w", "table"),
            List.of("endpoint", "health"),
            List.of("endpoint", "status", "-w", "table"),
            List.of("txn"),
            List.of("get"),
            List.of("get", "--no-such-flag"),
            List.of("--help"));

    private Training() {}

    public static void main(String[] arguments) throws IOException, InterruptedException, TlsException {
        InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
        // What only Akkadctl.main does.
        Preload.forCalls();
        var unused = List.of(Runner.standardIo(), Typed.arguments(arguments), Typed.environment());
        try (TrainingServer server = new TrainingServer(null)) {
            for (List<String> line : LINES) {
                run(line, "127.0.0.1:" + server.port());
            }
        }
        getOverTls();
        // Exit rather than halt: the JVM writes the archive during shutdown.
        System.exit(0);
    }

    private static void getOverTls() throws IOException, InterruptedException, TlsException {
        // Beside the archive: the one place that is known to be writable.
        Path directory = Files.createTempDirectory(Path.of("."), "training");
        TlsFiles files = SelfSigned.files(directory, List.of("127.0.0.1"), Instant.now(), 1, new SecureRandom());
        Path certificate = files.certificate();
        try (TrainingServer server =
                new TrainingServer(ClientTls.context(certificate, certificate, files.key(), false))) {
            run(
                    List.of("get", "a", "--cacert=" + certificate, "--cert=" + certificate, "--key=" + files.key()),
                    "https://127.0.0.1:" + server.port());
        } finally {
            Files.delete(certificate);
            Files.delete(files.key());
            Files.delete(directory);
        }
    }

    private static void run(List<String> line, String endpoint) throws InterruptedException {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        byte[] input = "mod(\"a\") > \"0\"\n\nget a\n\nput a 1\n\n".getBytes(StandardCharsets.UTF_8);
        Io io = new Io(new ByteArrayInputStream(input), nowhere, nowhere, false);
        int unused = Akkadctl.run("akkadctl", line, Map.of("ETCDCTL_ENDPOINTS", endpoint), io);
    }
}
