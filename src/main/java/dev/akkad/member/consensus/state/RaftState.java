package dev.akkad.member.consensus.state;

import dev.akkad.machine.request.MemberRecord;
import dev.akkad.raft.WitnessState;
import java.util.List;

/** What the other actors may read of Raft. Thread-safe; outlives every actor. */
public interface RaftState {
    RaftView view();

    /** Whether this member is the leader, according to {@link #view}. */
    boolean leads();

    /** Whether the journal is replayed, and this member has never been in a term. */
    boolean isNew();

    LogTail tail();

    /** Size of the log in memory. */
    long logBytes();

    /** {@link dev.akkad.raft.Raft#recoveryIndex}; {@code Long.MAX_VALUE} until the journal is replayed. */
    long recoveryIndex();

    /** {@link dev.akkad.raft.Raft#journaled}; {@code Long.MAX_VALUE} until Raft has released anything. */
    long journaledIndex();

    /** {@link dev.akkad.raft.Raft#isChangeConfirmed}, for the latest change that may have been applied. */
    boolean isChangeConfirmed();

    /** Whether this member has learned that it was removed from the cluster. */
    boolean isRemoved();

    /** {@link dev.akkad.raft.Raft#awaitsStartCheck}. */
    boolean awaitsStartCheck();

    /** The member of a pair that a takeover has demoted, until its promotion is confirmed; 0 = none. */
    long rejoining();

    /** As the membership in force has it. */
    WitnessState witness();

    /** The state machine lists a pair's absent member as a voter. For counting majorities, this makes it a learner. */
    default List<MemberRecord> asVoting(List<MemberRecord> members) {
        long absent = witness().absent();
        return members.stream()
                .map(member -> member.id() == absent
                        ? new MemberRecord(absent, member.name(), member.peerUrls(), member.clientUrls(), true)
                        : member)
                .toList();
    }

    CommitStall stall();
}
