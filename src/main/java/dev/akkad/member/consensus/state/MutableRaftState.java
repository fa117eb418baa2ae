package dev.akkad.member.consensus.state;

import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.raft.WitnessState;

/** The writer's side of {@link RaftState}. RaftMember makes every transition but {@link #markRemoved}. */
public final class MutableRaftState implements RaftState {
    private final long memberId;
    private final CommitStall stall;

    private volatile RaftView view = new RaftView(0, 0, 0, 0, 0, false);
    private volatile LogTail tail = LogTail.NONE;
    private volatile long logBytes;
    private volatile long journaledIndex = Long.MAX_VALUE;
    private volatile long recoveryIndex = Long.MAX_VALUE;
    private volatile boolean isChangeConfirmed;
    private volatile boolean isRemoved;
    private volatile boolean awaitsStartCheck;
    private volatile long rejoining;
    private volatile WitnessState witness = WitnessState.NONE;
    private volatile boolean isJournalReplayed;
    private volatile boolean wasJournalNew;
    private volatile boolean mustForceNewCluster;

    public MutableRaftState(MemberSettings settings) {
        this.memberId = settings.memberId();
        this.stall = new CommitStall(settings.timing().requestTimeout().toMillis());
        this.mustForceNewCluster = settings.reconfiguration().alone();
    }

    /** Whether {@code --force-new-cluster} is still to be carried out. */
    public boolean mustForceNewCluster() {
        return mustForceNewCluster;
    }

    /** A new cluster is forced once per process: a restart of the actor must not remove members added later. */
    public void journalRecovered() {
        mustForceNewCluster = false;
    }

    public void journalReplayed(boolean isNew) {
        wasJournalNew = isNew;
        isJournalReplayed = true;
    }

    public boolean isJournalReplayed() {
        return isJournalReplayed;
    }

    public void publishView(RaftView next) {
        view = next;
    }

    public void publishTail(LogTail next) {
        tail = next;
    }

    public void publishLogBytes(long bytes) {
        logBytes = bytes;
    }

    public void publishRecoveryIndex(long index) {
        if (index != recoveryIndex) { // called in every turn of Raft, and seldom with news
            recoveryIndex = index;
        }
    }

    public void publishChangeConfirmed(boolean isConfirmed) {
        isChangeConfirmed = isConfirmed;
    }

    public void publishPair(WitnessState inForce, boolean isStartUnchecked, long rejoiningMember) {
        if (!inForce.equals(witness) || isStartUnchecked != awaitsStartCheck || rejoiningMember != rejoining) {
            witness = inForce;
            awaitsStartCheck = isStartUnchecked;
            rejoining = rejoiningMember;
        }
    }

    @Override
    public boolean awaitsStartCheck() {
        return awaitsStartCheck;
    }

    @Override
    public long rejoining() {
        return rejoining;
    }

    @Override
    public WitnessState witness() {
        return witness;
    }

    /** Called by the guardian. */
    public void markRemoved() {
        isRemoved = true;
    }

    @Override
    public RaftView view() {
        return view;
    }

    @Override
    public boolean leads() {
        return view.leader() == memberId;
    }

    @Override
    public boolean isNew() {
        return wasJournalNew && view.term() == 0;
    }

    @Override
    public LogTail tail() {
        return tail;
    }

    @Override
    public long logBytes() {
        return logBytes;
    }

    @Override
    public long recoveryIndex() {
        return recoveryIndex;
    }

    @Override
    public boolean isChangeConfirmed() {
        return isChangeConfirmed;
    }

    @Override
    public boolean isRemoved() {
        return isRemoved;
    }

    @Override
    public CommitStall stall() {
        return stall;
    }

    public void publishJournaledIndex(long index) {
        if (index != journaledIndex) {
            journaledIndex = index;
        }
    }

    @Override
    public long journaledIndex() {
        return journaledIndex;
    }
}
