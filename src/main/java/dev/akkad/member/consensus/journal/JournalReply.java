package dev.akkad.member.consensus.journal;

import dev.akkad.member.consensus.journal.JournalCommand.Persist;
import dev.akkad.raft.RaftLog;

/** Messages from {@link RaftJournal}. */
public sealed interface JournalReply {

    /** The first reply after a start: the replayed log. The receiver owns {@code log} from now on. */
    record Recovered(RaftLog log) implements JournalReply {}

    /** All events of the {@link Persist} with this {@code sequence} are on disk. */
    record Persisted(long sequence) implements JournalReply {}

    /** Instead of {@link Recovered}: the journal is corrupt or incomplete. The member must not serve. */
    record Damaged(String reason) implements JournalReply {}
}
