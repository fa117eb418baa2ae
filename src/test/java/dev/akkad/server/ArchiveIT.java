package dev.akkad.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Jdks;
import dev.akkad.check.Action;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The launcher lets Java ignore unknown options, so only the compiler's log shows that its options work. */
@Group.Packages
@AsProcesses
@Timeout(value = 10, unit = TimeUnit.MINUTES)
final class ArchiveIT {
    @ParameterizedTest
    @MethodSource("dev.akkad.Jdks#all")
    void java25CompilesFrequentRequestsWithoutProfiling(Path jdk, @TempDir Path directory) throws IOException {
        Shell.run(Duration.ofMinutes(8), Map.of("JAVA_HOME", jdk.toString()), List.of("bin/akkad", "--make-archive"))
                .ok();
        Path log = directory.resolve("compiler.log");

        try (TestCluster cluster = TestCluster.create(1)) {
            cluster.member(0)
                    .environment("JAVA_HOME", jdk.toString())
                    // With -Xbatch, a method is compiled before the call goes on.
                    .environment("AKKAD_JAVA_OPTS", "-Xbatch -Xlog:jit+compilation=debug:" + log);
            cluster.startAll();
            for (int i = 0; i < 200; i++) {
                cluster.client(0).execute(Action.Write.put("key", "value"), Duration.ofSeconds(30));
            }
        }

        assertThat(Files.readAllLines(log))
                .isNotEmpty()
                .filteredOn(line -> line.matches(".* 2 +dev.akkad.mvcc.Keyspace::put \\(\\d+ bytes\\)"))
                .hasSize(Jdks.feature(jdk) == 25 ? 1 : 0);
    }
}
