package dev.akkad.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.SharesTheMachine;
import dev.akkad.embed.AkkadCluster;
import dev.akkad.it.cluster.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster in memory writes etcd's real file format. */
@SharesTheMachine
@Group.Embedding
final class EmbeddedSnapshotIT {
    @Test
    void etcdutlReadsItsSnapshot(@TempDir Path directory) {
        Duration limit = Duration.ofMinutes(1);
        String file = directory.resolve("snapshot.db").toString();
        try (AkkadCluster etcd = AkkadCluster.start()) {
            for (List<String> command : List.of(List.of("put", "k", "v"), List.of("snapshot", "save", file))) {
                List<String> line =
                        new ArrayList<>(List.of(Judges.etcdctl().toString(), "--endpoints", etcd.connectString()));
                line.addAll(command);
                Shell.run(limit, Map.of(), line).ok();
            }
        }

        assertThat(Shell.run(
                                limit,
                                Map.of(),
                                List.of(Judges.etcdutl().toString(), "snapshot", "status", "-w", "json", file))
                        .ok())
                .contains("\"revision\":2,");
    }
}
