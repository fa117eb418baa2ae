package dev.akkad.member.state;

import dev.akkad.member.MemberSettings;

/** What the other actors may read of Raft. Outlives every actor; each field has one writer. */
public final class RaftState {
    private final long memberId;

    public final CommitStall stall;

    public volatile RaftView view = new RaftView(0, 0, 0, 0, 0, false);

    public volatile LogTail tail = LogTail.NONE;
    /** Size of the log in memory. */
    public volatile long logBytes;

    /** {@link dev.akkad.raft.Raft#isChangeConfirmed}, for the latest change that may have been applied. */
    public volatile boolean changeConfirmed;

    /** Whether this member has learned that it was removed from the cluster. */
    public volatile boolean isRemoved;

    /** Whether {@code --force-new-cluster} is still to be carried out; that happens once per process. */
    public volatile boolean isForcedAlone;

    private volatile long recoveryIndex = Long.MAX_VALUE;

    public RaftState(MemberSettings settings) {
        this.memberId = settings.memberId();
        this.stall = new CommitStall(settings.timing().requestTimeout().toMillis());
        this.isForcedAlone = settings.reconfiguration().alone();
    }

    /** {@link dev.akkad.raft.Raft#recoveryIndex}; {@code Long.MAX_VALUE} until the journal is replayed. */
    public long recoveryIndex() {
        return recoveryIndex;
    }

    public void recoverTo(long index) {
        if (index != recoveryIndex) { // called in every turn of Raft, and seldom with news
            recoveryIndex = index;
        }
    }

    public boolean leads() {
        return view.leader() == memberId;
    }
}
