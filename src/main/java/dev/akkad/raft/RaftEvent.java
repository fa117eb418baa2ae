package dev.akkad.raft;

import dev.akkad.base.Bytes;
import dev.akkad.base.LaterField;
import java.util.List;

/** A change to one member's durable state. The journal is a list of these, and {@link RaftLog} folds them. */
public sealed interface RaftEvent {
    /** A new cluster was founded with this membership; first event of a founding member's journal. */
    record Bootstrapped(Membership membership) implements RaftEvent {}

    /** A higher term was seen; this member has not voted in it yet. */
    record TermStarted(long term) implements RaftEvent {}

    /** The vote of {@code term} was given to {@code candidate}. */
    record VoteCast(long term, long candidate) implements RaftEvent {}

    /** Entries were written from the first one's index on, replacing any the log held there. Never empty. */
    record EntriesAppended(List<Entry> entries) implements RaftEvent {}

    /**
     * The entries up to {@code index} are committed. Recorded for a change of the voters, because a removed member
     * shuts down, and a member that forgot the commit in a restart would wait for its vote forever. Also sets and
     * lifts the {@link ApplyBarrier}.
     *
     * @param isBarrier whether no later entry is applied until another event changes the log or its commit index
     * @param runsAhead whether entries may be applied before the journal has them, until the next such event
     * @param notes replace the {@link RaftLog#notes}, unless they are empty
     */
    record Committed(
            long index,
            @LaterField boolean isBarrier,
            @LaterField boolean runsAhead,
            @LaterField Bytes notes) implements RaftEvent {
        public Committed(long index, boolean isBarrier, boolean runsAhead) {
            this(index, isBarrier, runsAhead, Bytes.EMPTY);
        }

        public Committed(long index) {
            this(index, false, false);
        }
    }

    /**
     * The log up to {@code index} was dropped. Carries the whole base, so that no older event is needed again.
     *
     * @param membership the configuration in force at {@code index}
     */
    record LogCompacted(long index, long term, HardState hardState, Membership membership) implements RaftEvent {}

    /** The whole log was replaced by a snapshot of the machine at {@code index}. */
    record SnapshotInstalled(long index, long term, HardState hardState, Membership membership) implements RaftEvent {}
}
