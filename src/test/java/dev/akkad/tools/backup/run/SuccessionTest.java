package dev.akkad.tools.backup.run;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.tools.backup.Catalog;
import dev.akkad.tools.backup.Origin;
import dev.akkad.tools.backup.Repository;
import dev.akkad.tools.backup.TargetRecord;
import dev.akkad.tools.backup.TestWorkspace;
import dev.akkad.tools.backup.storage.DirectoryStorage;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.parser.Failure;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SuccessionTest {
    private static final int SILENCE_SECONDS = 900;
    private static final Origin OWNER = new Origin(1, Lineage.FOUNDED.named(0xa, 1));
    private static final Origin CLONE =
            new Origin(1, Lineage.restored(0x51, 5, OWNER.lineage()).named(0xb, 2));

    /** The owner may have written any number of heartbeats since the listing, as while keys are compared. */
    @Test
    void aSilenceThatEndsAfterTheListingGrantsNothing(@TempDir Path root) throws Exception {
        Repository repository = new Repository(new DirectoryStorage(root));
        // With --once, a long wait is refused at once.
        try (Run run = new Run(DrawnTarget.flags(true, ""), repository, new TestWorkspace(root))) {
            Succession succession = new Succession(run, null);
            succession.beginAttempt();
            Instant heard = Instant.now().plusMillis(1).minusSeconds(SILENCE_SECONDS);
            Catalog listed = OwnershipTest.catalog(
                    1, List.of(DrawnTarget.beat(heard, 2, 1, SILENCE_SECONDS, SILENCE_SECONDS, SILENCE_SECONDS)));
            Ownership found = new Ownership(listed, TargetRecord.read(repository.storage(), listed), CLONE);
            while (!Instant.now().isAfter(heard.plusSeconds(SILENCE_SECONDS))) {
                Deadline.after(Duration.ofMillis(1)).await();
            }

            assertThatThrownBy(() -> succession.permits(found, List.of(OWNER), heard))
                    .isInstanceOf(Failure.class)
                    .hasMessageContaining("still being backed up");
        }
    }
}
