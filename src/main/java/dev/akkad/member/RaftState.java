package dev.akkad.member;

/** What the other actors may read of Raft. Outlives every actor; each field has one writer. */
final class RaftState {
    private final long memberId;

    volatile RaftView view = new RaftView(0, 0, 0, 0, 0, false);

    /** Size of the log in memory. */
    volatile long logBytes;

    /** {@link dev.akkad.raft.Raft#isChangeConfirmed}, of the last change that the machine can have applied. */
    volatile boolean changeConfirmed;

    /** Whether it has heard that it was removed from the cluster. */
    volatile boolean isRemoved;

    /** Whether the member is to make itself a cluster of one: until it has, once for each process. */
    volatile boolean isForcedAlone;

    RaftState(MemberSettings settings) {
        this.memberId = settings.memberId();
        this.isForcedAlone = settings.reconfiguration().alone();
    }

    boolean leads() {
        return view.leader() == memberId;
    }
}
