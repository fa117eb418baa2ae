package dev.akkad.embed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.Group;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The logging flags of an embedded cluster. */
@SharesTheMachine
@Group.Embedding
final class EmbeddedLogIT {
    private static AkkadCluster start(String... flags) {
        return AkkadCluster.builder().withAdditionalArgs(List.of(flags)).start();
    }

    @Test
    void eachClusterHasItsOwnLevel() {
        try (AkkadCluster debug = start("--log-level=debug");
                AkkadCluster info = start();
                AkkadCluster error = start("--log-level", "error")) {
            assertThat(debug.log()).anyMatch(line -> line.contains(" m1 debug "));
            assertThat(info.log()).isNotEmpty().noneMatch(line -> line.contains(" m1 debug "));
            assertThat(error.log()).isEmpty();
        }
    }

    @Test
    void everyLineGoesToEveryOutput(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("etcd.log"), "earlier\n");
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream err = System.err;
        System.setErr(new PrintStream(printed, true, UTF_8));
        AkkadCluster etcd;
        try {
            etcd = start("--log-outputs=stderr," + file);
            etcd.close();
        } finally {
            System.setErr(err);
        }

        assertThat(file).hasContent("earlier\n" + String.join("\n", etcd.log()));
        assertThat(printed.toString(UTF_8)).contains(etcd.log());
    }

    @Test
    void aFileThatCannotBeOpenedIsNamed(@TempDir Path directory) {
        assertThatThrownBy(() -> start("--log-outputs=" + directory.resolve("missing/etcd.log"))
                        .close())
                .isInstanceOf(AkkadException.class)
                .hasMessageContainingAll("cannot open --log-outputs", "missing/etcd.log");
    }

    @Test
    void flagsWithoutEffectAreNamed() {
        try (AkkadCluster etcd = start(
                "--log-format=json",
                "--debug",
                "--enable-distributed-tracing",
                "--distributed-tracing-address=127.0.0.1:" + Ports.free(1).get(0))) {
            assertThat(etcd.log())
                    .anyMatch(line -> line.contains(" warn --log-format=json has no effect"))
                    .anyMatch(line -> line.contains(" warn --enable-distributed-tracing has no effect"))
                    .anyMatch(line -> line.contains(" warn ") && line.contains("-debug"));
        }
    }
}
