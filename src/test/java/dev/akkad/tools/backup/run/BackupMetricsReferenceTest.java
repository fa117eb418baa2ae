package dev.akkad.tools.backup.run;

import dev.akkad.MetricsTable;
import dev.akkad.ReferencePage;
import dev.akkad.tools.backup.TestWorkspace;
import dev.akkad.tools.daemon.Task;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The reference lists every metric of {@code akkadctl backup run}. */
final class BackupMetricsReferenceTest {
    @Test
    void theTableIsCurrent(@TempDir Path directory) throws IOException {
        BackupMetrics metrics = new BackupMetrics();
        metrics.add(new Task("any", Duration.ZERO, 1, new TestWorkspace(directory)));

        ReferencePage.METRICS.assertCurrent("backup", MetricsTable.of(metrics.text()));
    }
}
