package dev.akkad.tools.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.AlsoOnEtcd;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.tools.backup.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@AlsoOnEtcd
@SharesTheMachine
@Timeout(value = 2, unit = TimeUnit.MINUTES)
final class ChangeFeedIT {
    @Test
    void responseThatIsTooLargeIsFetchedAgainInFragments() throws Exception {
        try (Subject subject = new Subject(TestCluster.of(1));
                Client client = subject.newClient();
                ChangeFeed feed = new ChangeFeed(client, 2, false, 100_000, Deadline.after(Subject.LIMIT))) {
            List<Integer> sizes = List.of(1, 500_000, 2, 500_000);
            sizes.forEach(size -> subject.put("k", "v".repeat(size)));

            List<ChangeFeed.Revision> revisions = new ArrayList<>();
            while (revisions.size() < sizes.size()) {
                revisions.addAll(feed.poll(Subject.LIMIT));
            }
            assertThat(revisions)
                    .map(revision -> revision.events().get(0).getKv().getValue().size())
                    .isEqualTo(sizes);
        }
    }
}
