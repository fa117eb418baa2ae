package dev.akkad.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Ports;
import dev.akkad.server.ActorMember;
import dev.akkad.server.config.ExitCode;
import dev.akkad.server.config.ServerSettings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Data directories written by released versions must always open, with unchanged contents.
 *
 * <p>Each directory under {@code resources/released} stands for one format, named after the commit that wrote it. Its
 * {@code directories.zip} holds data directories of a cluster of one member, {@code a1}, and {@code expected.txt} what
 * is in each of them, as {@link MemberContents} prints it. A new format is a new directory there, nothing else.
 */
final class ReleasedDataTest {
    private static final Path RELEASED = Path.of("src/test/resources/released");
    private static final long LIMIT_SECONDS = 60;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path root;

    /** One data directory in the archive of its format. */
    private record Released(Path format, String name) {
        void unpackTo(Path target) throws IOException {
            try (ZipFile zip = archive(format)) {
                for (ZipEntry entry : entriesOf(zip)) {
                    Path file = target.resolve(entry.getName());
                    if (entry.isDirectory()) {
                        Files.createDirectories(file);
                    } else if (entry.getName().startsWith(name + "/")) {
                        try (InputStream bytes = zip.getInputStream(entry)) {
                            Files.copy(bytes, file);
                        }
                    }
                }
            }
        }

        String expected() throws IOException {
            return Files.readString(format.resolve("expected.txt"));
        }

        @Override
        public String toString() {
            return format.getFileName() + ", " + name;
        }
    }

    private static ZipFile archive(Path format) throws IOException {
        return new ZipFile(format.resolve("directories.zip").toFile());
    }

    private static List<ZipEntry> entriesOf(ZipFile zip) {
        return zip.stream().<ZipEntry>map(entry -> entry).toList();
    }

    private static List<Released> everyReleasedDirectory() throws IOException {
        List<Released> all = new ArrayList<>();
        try (Stream<Path> formats = Files.list(RELEASED)) {
            for (Path format : formats.sorted().toList()) {
                try (ZipFile zip = archive(format)) {
                    entriesOf(zip).stream()
                            .map(entry -> Path.of(entry.getName()).getName(0).toString())
                            .distinct()
                            .forEach(name -> all.add(new Released(format, name)));
                }
            }
        }
        return all;
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("everyReleasedDirectory")
    void releasedDataOpensUnchangedAndSurvivesARestart(Released released) throws Exception {
        released.unpackTo(root);
        Path dataDirectory = root.resolve(released.name());

        assertThat(contents(dataDirectory)).isEqualTo(released.expected());
        assertThat(contents(dataDirectory)).as("after a restart").isEqualTo(released.expected());
    }

    /** Starts the member, asks it for all it holds, and stops it. */
    private static String contents(Path dataDirectory) throws Exception {
        List<Integer> ports = Ports.free(2);
        String client = "http://127.0.0.1:" + ports.get(0);
        String peer = "http://127.0.0.1:" + ports.get(1);
        ActorMember member = ActorMember.start(ServerSettings.of(
                List.of(
                        "--name=a1",
                        "--data-dir=" + dataDirectory,
                        "--listen-client-urls=" + client,
                        "--advertise-client-urls=" + client,
                        "--listen-peer-urls=" + peer,
                        "--initial-advertise-peer-urls=" + peer,
                        "--initial-cluster=a1=" + peer),
                Map.of()));
        try {
            member.ready().toCompletableFuture().get(LIMIT_SECONDS, TimeUnit.SECONDS);
            return MemberContents.of(member.system().node());
        } finally {
            member.stop();
            assertThat(member.termination().toCompletableFuture().get(LIMIT_SECONDS, TimeUnit.SECONDS))
                    .isEqualTo(ExitCode.STOPPED);
        }
    }
}
