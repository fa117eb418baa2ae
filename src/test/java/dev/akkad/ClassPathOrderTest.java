package dev.akkad;

import static org.assertj.core.api.Assertions.assertThat;

import akka.remote.artery.EnvelopeBuffer;
import dev.akkad.server.flags.ExitCode;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.iq80.leveldb.impl.DbImpl;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** akkad replaces classes of two libraries. A member refuses to start if either library's own class was loaded. */
@Slow
@Group.Units
final class ClassPathOrderTest {
    @TempDir
    Path directory;

    static Stream<Arguments> libraries() {
        return Stream.of(
                Arguments.of(EnvelopeBuffer.class, "akka-remote"), Arguments.of(DbImpl.class, "org.iq80.leveldb"));
    }

    @ParameterizedTest
    @MethodSource("libraries")
    void aMemberRefusesToStartWithTheLibraryFirst(Class<?> inLibrary, String library) throws Exception {
        Path jar = Path.of(
                inLibrary.getProtectionDomain().getCodeSource().getLocation().toURI());
        List<Integer> ports = Ports.free(2);
        String clientUrl = "http://127.0.0.1:" + ports.get(0);
        String peerUrl = "http://127.0.0.1:" + ports.get(1);
        Path log = directory.resolve("log");
        Process member = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        jar + File.pathSeparator + System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "--data-dir=" + directory.resolve("data"),
                        "--listen-client-urls=" + clientUrl,
                        "--advertise-client-urls=" + clientUrl,
                        "--listen-peer-urls=" + peerUrl,
                        "--initial-advertise-peer-urls=" + peerUrl,
                        "--initial-cluster=default=" + peerUrl)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            boolean hasExited = member.waitFor(60, TimeUnit.SECONDS);

            assertThat(hasExited).as("exited; log: %s", Files.readString(log)).isTrue();
            assertThat(member.exitValue()).isEqualTo(ExitCode.STARTUP);
            assertThat(Files.readAllLines(log))
                    .last()
                    .asString()
                    .contains("akkad's jar must come before " + library + " on the class path");
        } finally {
            member.destroyForcibly().waitFor();
        }
    }
}
