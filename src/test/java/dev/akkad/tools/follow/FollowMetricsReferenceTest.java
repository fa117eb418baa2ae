package dev.akkad.tools.follow;

import dev.akkad.MetricsTable;
import dev.akkad.ReferencePage;
import dev.akkad.tools.backup.TestWorkspace;
import dev.akkad.tools.daemon.Task;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The reference lists every metric of {@code akkadctl follow}. */
final class FollowMetricsReferenceTest {
    @Test
    void theTableIsCurrent(@TempDir Path directory) throws IOException {
        FollowMetrics metrics = new FollowMetrics(Duration.ZERO);
        metrics.add(new Task("any", Duration.ZERO, 1, new TestWorkspace(directory)));

        ReferencePage.METRICS.assertCurrent("replicator", MetricsTable.of(metrics.text()));
    }
}
