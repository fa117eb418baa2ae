package dev.akkad.raft;

import dev.akkad.base.Bytes;
import java.util.List;

/** The inputs of {@link Raft#step}. */
public sealed interface Input {
    /** One unit of time has passed. */
    enum Tick implements Input {
        INSTANCE
    }

    /** Brings the next campaign closer by {@code ticks}; ignored once a leader is known. */
    record AdvanceElection(int ticks) implements Input {}

    /**
     * The state machine has begun or finished loading its store. Meanwhile this member leads only if no other can. It
     * votes and replicates as usual.
     */
    record Loading(boolean isLoading) implements Input {}

    record Receive(Message message) implements Input {}

    /** Commands to replicate, in this order. At a follower they are forwarded; without a leader they are dropped. */
    record Propose(List<Bytes> payloads) implements Input {}

    /** One membership change; dropped while another is uncommitted (thesis 4.1). */
    record ProposeChange(ConfigChange change) implements Input {}

    /** Requests the index that must be applied before a linearizable read; the result carries {@code context}. */
    record ReadIndex(long context) implements Input {}

    /** Begins a heartbeat round for the reads that wait, although an earlier round is still open. */
    enum BeginRound implements Input {
        INSTANCE
    }

    /** Whether this leader should let its followers commit, for the rest of its term; see {@link Announcer}. */
    record Announce(boolean isWanted) implements Input {}

    /** All events of steps up to {@link Step#sequence} {@code sequence} are durable. */
    record Persisted(long sequence) implements Input {}

    /** Hand leadership to {@code to}; ignored by a non-leader, and while {@code to} is loading. */
    record TransferLeadership(long to) implements Input {}

    /** Drop the log up to {@code index}; the machine's store already holds its effects durably. */
    record Compact(long index) implements Input {}

    /** The snapshot requested by {@link Step.SnapshotNeeded} was delivered, or its transfer failed. */
    record SnapshotSent(long to, boolean delivered) implements Input {}

    /**
     * The caller can read the compacted entries after {@code after} back from its overflow file;
     * {@link Long#MAX_VALUE} = none.
     */
    record Overflowed(long after) implements Input {}

    /** Answers {@link Step.OverflowNeeded} with the entries after ({@code prevIndex}, {@code prevTerm}). */
    record OverflowRead(long to, long prevIndex, long prevTerm, List<Entry> entries) implements Input {}

    /** A message to {@code to} is known to be lost: stop pipelining to it until it answers again. */
    record Unreachable(long to) implements Input {}

    /** Whether the process of {@code member} seems to have exited; see {@link Suspicion}. */
    record Suspect(long member, boolean isSuspected) implements Input {}

    /** Whether this member's disk is slower than the majority's; see {@link RunAhead}. */
    record SlowDisk(boolean isSlow) implements Input {}

    /** A linearizable read that began after the start has this index; see {@link RunAhead}. */
    record Recovered(long index) implements Input {}

    /** Write a record without effect, to learn whether the disk works; see {@link PairView#syncedToken}. */
    record Sync(long token) implements Input {}

    /** Replace the {@link RaftLog#notes}. */
    record Note(Bytes notes) implements Input {}

    /**
     * This member owns the witness's claim for that pairing.
     *
     * @param note becomes {@link WitnessState#note}
     * @param isPlanned whether the other member has asked for it, because it stops
     */
    record TakeOver(long pairingIndex, Bytes note, boolean isPlanned) implements Input {}

    /** Nobody has gone on without this sole voter since the change at that index. */
    record StartChecked(long changeIndex) implements Input {}

    /** WITNESS or REJOIN; ignored unless this member leads, and the membership is still as {@code expected}. */
    record ChangePair(Membership expected, ConfigChange change) implements Input {}

    /** Record that nothing after the commit index is applied; see {@link ApplyBarrier}. */
    enum WriteBarrier implements Input {
        INSTANCE
    }

    /** Campaign now, without waiting for the election timeout. For a single voter at startup, and tests. */
    enum Campaign implements Input {
        INSTANCE
    }
}
