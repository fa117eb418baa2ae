package dev.akkad.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Ports;
import dev.akkad.server.ActorMember;
import dev.akkad.server.config.ExitCode;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.store.Released;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Data directories written by released versions must always open, with unchanged contents. */
final class ReleasedDataTest {
    private static final long LIMIT_SECONDS = 60;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path root;

    @ParameterizedTest(name = "{0}")
    @MethodSource("dev.akkad.store.Released#all")
    void releasedDataOpensUnchangedAndSurvivesARestart(Released released) throws Exception {
        Path dataDirectory = released.unpackTo(root.resolve("data"));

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
