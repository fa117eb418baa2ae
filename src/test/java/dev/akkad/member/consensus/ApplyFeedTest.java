package dev.akkad.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.raft.Entry;
import dev.akkad.raft.Membership;
import dev.akkad.raft.Raft;
import dev.akkad.raft.RaftEvent;
import dev.akkad.raft.RaftLog;
import dev.akkad.raft.RaftSettings;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class ApplyFeedTest {
    /** Raft has restarted with a journal that lacks the write which replaced entry 1. Then the machine restarts too. */
    @Test
    void aMachineThatWasAheadOfTheJournalReleasesNothing() {
        RaftLog log = new RaftLog();
        log.apply(new RaftEvent.Bootstrapped(Membership.ofVoters(List.of(1L, 2L, 3L))));
        log.apply(new RaftEvent.TermStarted(1));
        log.apply(new RaftEvent.EntriesAppended(List.of(new Entry(1, 1, Entry.Kind.COMMAND, Bytes.utf8("replaced")))));
        Raft raft =
                Raft.recover(new RaftSettings(1, 10, 1, 1 << 20, 8, 1 << 20, false), new SplittableRandom(1), log, 0);
        ApplyFeed feed = new ApplyFeed(0);

        feed.restart(1);
        feed.restart(0);
        feed.committed(raft.released());

        assertThat(feed.nextBatch(raft)).isEmpty();
    }
}
