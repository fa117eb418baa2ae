package dev.akkad.member.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class RecentRevisionsTest {
    /** Takes about a second; joins that each walked the whole buffer would take many minutes. */
    @Test
    @Timeout(30)
    void aJoinWalksOnlyTheRevisionsThatItMissed() {
        int count = 500_000;
        RecentRevisions recent = new RecentRevisions(count, Long.MAX_VALUE);
        for (int revision = 1; revision <= count; revision++) {
            recent.add(revision, List.of());
        }
        EventSelection selection = WatchHubTest.key("a");

        for (int ticket = 1; ticket <= count && !Thread.currentThread().isInterrupted(); ticket++) {
            assertThat(recent.select(ticket, selection, count)).isEmpty();
        }
    }
}
