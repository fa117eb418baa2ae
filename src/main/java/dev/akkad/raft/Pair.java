package dev.akkad.raft;

import dev.akkad.base.Bytes;
import java.util.OptionalLong;

/**
 * What Raft allows two voters with a witness. Quorums are unchanged: the owner of a claim demotes the other voter.
 *
 * <p>That is safe because whoever knows a pairing to be committed holds every entry that was committed without it, and
 * later commits need its disk. Replacing a pairing needs both disks, so both members can only claim the same one. The
 * loser can neither commit, nor win an election, nor confirm a read without the winner.
 */
final class Pair {
    private final Core core;

    /** The change of voters since which nobody can have gone on without this member. */
    private long checkedChange;

    private long noteSequence;
    private long syncToken;
    private long syncSequence = Long.MAX_VALUE;

    Pair(Core core) {
        this.core = core;
    }

    static long peerOf(long self, Membership membership) {
        return membership.voters().stream()
                .filter(voter -> voter != self)
                .findFirst()
                .orElse(membership.witness().absent());
    }

    private WitnessState inForce() {
        return core.membership().witness();
    }

    private boolean mayClaim() {
        Membership last = core.log.membership();
        boolean isCommitted = last.witness().equals(inForce());
        return last.witness().lastChange() == WitnessState.Change.PAIRING && last.isVoter(core.id()) && isCommitted;
    }

    /** The log may have changed while the witness answered. */
    void takeOver(Input.TakeOver claim) {
        if (mayClaim() && claim.pairingIndex() == inForce().pairingIndex()) {
            core.suspicion.end();
            core.become(new TakingOver(core, peerOf(core.id(), core.membership()), claim.note()));
        }
    }

    /** A sole voter's disk may be an old copy, from before the other member rejoined and took over. */
    boolean awaitsStartCheck() {
        return inForce().exists()
                && core.membership().isSoleVoter(core.id())
                && inForce().changeIndex() != checkedChange
                && !(core.role() instanceof Leader);
    }

    void startChecked(long changeIndex) {
        if (awaitsStartCheck() && changeIndex == inForce().changeIndex()) {
            checkedChange = changeIndex;
            core.campaign(false);
        }
    }

    void hasLed() {
        checkedChange = inForce().changeIndex();
    }

    boolean forbidsCampaign() {
        return core.role() instanceof TakingOver || core.membership().isAbsent(core.id()) || awaitsStartCheck();
    }

    /**
     * After its takeover, a member can meet another current leader only if a disk or the witness has lost data. That
     * leader's snapshot would replace writes that only this member has.
     */
    boolean ignores(Message message) {
        boolean isFromRival = inForce().lastChange() == WitnessState.Change.TAKEOVER
                && core.membership().isVoter(core.id())
                && MessageHandler.isFromLeader(message)
                && message.term() >= core.term();
        return isFromRival || core.role() instanceof TakingOver;
    }

    void change(Input.ChangePair asked) {
        if (core.role() instanceof Leader leader
                && leader.isReadyForChange()
                && core.membership().equals(asked.expected())) {
            leader.onProposeChange(asked.change());
        }
    }

    void note(Bytes notes) {
        if (!notes.equals(core.log.notes())) {
            core.emit(core.log.noting(notes));
            noteSequence = core.durability.nextSequence();
        }
    }

    void sync(long token) {
        core.emit(core.log.noting(Bytes.EMPTY));
        syncToken = token;
        syncSequence = core.durability.nextSequence();
    }

    PairView view() {
        Progress peer = core.role() instanceof Leader leader
                ? leader.replication().get(peerOf(core.id(), core.membership()))
                : null;
        return new PairView(
                core.id(),
                core.membership(),
                mayClaim(),
                core.isChangeConfirmed(),
                awaitsStartCheck(),
                core.isLoading(),
                core.role().leader(),
                peer == null ? leaderSilentTicks() : OptionalLong.of(core.ticks() - peer.heardTick()),
                core.commit(),
                core.durability.index(),
                core.log.lastIndex(),
                peer == null ? 0 : peer.match(),
                core.durability.persisted() >= syncSequence ? OptionalLong.of(syncToken) : OptionalLong.empty(),
                core.log.notes(),
                core.durability.persisted() >= noteSequence);
    }

    private OptionalLong leaderSilentTicks() {
        return core.role() instanceof Follower follower && follower.leader() != Core.NOBODY
                ? OptionalLong.of(follower.silentTicks())
                : OptionalLong.empty();
    }
}
