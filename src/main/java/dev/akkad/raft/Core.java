package dev.akkad.raft;

import static dev.akkad.base.Checks.check;
import static dev.akkad.base.Checks.violation;

import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/** State shared by all roles: the log, the durable and commit indexes, the step being built, and the current role. */
final class Core {
    static final long NOBODY = 0;

    final RaftSettings settings;
    final RaftLog log;
    final Durability durability;
    private final ApplyBarrier barrier;
    final RunAhead ahead;
    final Suspicion suspicion;
    final Pair pair = new Pair(this);
    final StepBuilder out = new StepBuilder();

    /** As of the last {@link Input.Overflowed}. */
    long overflowAfter = Long.MAX_VALUE;

    private final RandomGenerator random;
    private long ticks;
    // Invariant: base <= released <= commit <= last.
    private long commit;
    private long released;
    private long journaled;
    private Role role;
    private boolean isLoading;
    private long loadingTick;
    private long leaderTick;

    Core(RaftSettings settings, RandomGenerator random, RaftLog log, long appliedIndex) {
        log.checkComplete();
        check(appliedIndex <= log.lastIndex(), "applied %d, log ends at %d", appliedIndex, log.lastIndex());
        this.settings = settings;
        this.random = random;
        this.log = log;
        this.durability = new Durability(log.lastIndex());
        this.released = Math.max(log.baseIndex(), appliedIndex);
        long recorded = Math.max(released, Math.min(log.committedIndex(), log.lastIndex()));
        this.commit = hasLedAlone(recorded) ? log.lastIndex() : recorded;
        this.barrier = new ApplyBarrier(log, commit);
        this.journaled = released;
        this.ahead = new RunAhead(this);
        this.suspicion = new Suspicion(this, random);
        this.role = new Follower(this, NOBODY);
    }

    /**
     * Whether this member wrote its last entry as the only voter, whose own disk is a quorum. Its whole log is then
     * committed, and is applied without an election, which a full disk would prevent.
     */
    private boolean hasLedAlone(long recordedCommit) {
        return log.membership().voters().equals(Set.of(id()))
                && log.changeOfVoters() <= recordedCommit
                && log.hardState().equals(new HardState(log.lastTerm(), id()))
                && log.barrier() == ApplyBarrier.NONE;
    }

    long id() {
        return settings.id();
    }

    long term() {
        return log.hardState().term();
    }

    long ticks() {
        return ticks;
    }

    long commit() {
        return commit;
    }

    /** Last index that may be applied, or that the state machine already held at startup. */
    long released() {
        return released;
    }

    long recoveryIndex() {
        return Math.max(barrier.recoveryIndex(), ahead.recoveryIndex());
    }

    long journaled() {
        return journaled;
    }

    Role role() {
        return role;
    }

    /** Whether the state machine is loading its store, so that this member could renew no lease as a leader. */
    boolean isLoading() {
        return isLoading;
    }

    /** For how long the state machine has been loading; 0 if it is not. */
    long loadingTicks() {
        return isLoading ? ticks - loadingTick : 0;
    }

    void loading(boolean isNow) {
        loadingTick = isLoading ? loadingTick : ticks;
        isLoading = isNow;
    }

    /** A leader was heard, or a candidate got this member's vote. */
    void expectLeader() {
        leaderTick = ticks;
    }

    /** Ticks since {@link #expectLeader}, or since the start. Unlike a role's timer, it outlasts a change of term. */
    long leaderlessTicks() {
        return ticks - leaderTick;
    }

    /** The configuration in force: who votes, and whose votes and replicas count. */
    Membership membership() {
        return log.membershipInForce(commit);
    }

    /** All voters except this member. */
    List<Long> electorate() {
        return membership().voters().stream().filter(voter -> voter != id()).toList();
    }

    void tick() {
        ticks++;
        durability.tick();
        role.onTick();
        suspicion.onTick();
    }

    /** Applies an event and adds it to the step. This is the only way durable state changes. */
    void emit(RaftEvent event) {
        if (event instanceof RaftEvent.EntriesAppended appended) {
            durability.clip(appended.entries().get(0).index() - 1);
            barrier.truncated(appended.entries().get(0).index() - 1);
        }
        if (event instanceof RaftEvent.SnapshotInstalled installed) {
            durability.clip(installed.index() - 1);
            barrier.truncated(installed.index());
        }
        long barrierBefore = log.barrier();
        log.apply(event);
        out.event(event);
        if (log.barrier() != barrierBefore) {
            barrier.changed(durability.nextSequence(), log.barrier());
        }
        boolean dropsOlderEvents =
                event instanceof RaftEvent.LogCompacted || event instanceof RaftEvent.SnapshotInstalled;
        if (dropsOlderEvents && log.runsAhead()) {
            emit(new RaftEvent.Committed(log.committedIndex(), false, true));
        }
        if (dropsOlderEvents && !log.notes().isEmpty()) {
            emit(log.noting(log.notes()));
        }
    }

    void become(Role next) {
        role.onExit();
        role = next;
        suspicion.onNewRole(next);
        role.onEnter();
    }

    /** Becomes a follower of {@code leader} in the current term. */
    void follow(long leader) {
        become(new Follower(this, leader));
    }

    /** Moves to a higher term as a follower of {@code leader}, 0 = not known yet. */
    void enterTerm(long term, long leader) {
        emit(new RaftEvent.TermStarted(term));
        follow(leader);
    }

    /**
     * Whether this member may campaign. A removed member still may until its removal is confirmed: it could be the only
     * one whose log is long enough, and members that have not learned of the removal still need its vote (thesis 4.2.2,
     * figure 4.6).
     */
    boolean mayCampaign() {
        if (pair.forbidsCampaign()) {
            return false;
        }
        return membership().isVoter(id())
                || !isChangeConfirmed() && log.membershipBeforeChange().isVoter(id());
    }

    /** Whether a majority of the new voters is known to have learned that the last voter change is committed. */
    boolean isChangeConfirmed() {
        return log.confirmationOfChange() <= commit;
    }

    /** @param transfer the leader requested this election, so the pre-vote is skipped */
    void campaign(boolean transfer) {
        suspicion.end();
        become(settings.preVote() && !transfer ? new PreCandidate(this) : new Candidate(this, transfer));
    }

    /** Randomized for each attempt, so that split votes do not repeat (paper 5.2). */
    int drawElectionWaitTicks() {
        return settings.electionTicks() + random.nextInt(settings.electionTicks());
    }

    void commitTo(long index) {
        if (index > commit) {
            if (index > log.lastIndex()) {
                throw violation("commit index %d is beyond the last index %d", index, log.lastIndex());
            }
            long change = log.lastConfigIndex();
            if (change > commit && change <= index && log.changeOfVoters() == change) {
                noteCommit(change);
            }
            if (index > log.barrier()) {
                noteCommit(index);
            }
            commit = index;
            release();
        }
    }

    void onPersisted(long sequence) {
        durability.persisted(sequence);
        barrier.persisted(sequence);
        role.onPersisted();
        release();
    }

    /** A barrier below a recorded commit, or below what an earlier incarnation may have applied, would be false. */
    boolean mayWriteBarrier() {
        return log.barrier() == ApplyBarrier.NONE && commit >= Math.max(recoveryIndex(), log.committedIndex());
    }

    void writeBarrier() {
        if (mayWriteBarrier()) {
            emit(new RaftEvent.Committed(commit, true, false));
        }
    }

    /** Records durably, once, that the entries up to {@code index} are committed. */
    void noteCommit(long index) {
        if (log.committedIndex() < index) {
            emit(new RaftEvent.Committed(index, false, log.runsAhead()));
        }
    }

    /** The state machine reaches {@code index} through a snapshot instead of through entries. */
    void skipTo(long index) {
        commit = index;
        released = index;
    }

    /**
     * Never compacts past an unconfirmed voter change: the log is the only record that the remaining voters may not
     * have learned of it yet.
     */
    void compact(long index) {
        long upTo = Math.min(index, released);
        if (!isChangeConfirmed()) {
            upTo = Math.min(upTo, log.changeOfVoters() - 1);
        }
        if (upTo > log.baseIndex()) {
            emit(new RaftEvent.LogCompacted(upTo, log.term(upTo), log.hardState(), log.membershipAt(upTo)));
        }
    }

    Step takeStep() {
        ahead.record();
        release(); // the first step releases what the journal records as committed
        if (log.baseIndex() > released || released > commit || commit > log.lastIndex()) {
            throw violation(
                    "expected base %d <= released %d <= commit %d <= last %d",
                    log.baseIndex(), released, commit, log.lastIndex());
        }
        if (out.hasEvents()) {
            durability.wrote(log.lastIndex());
        }
        return out.take(durability.sequence());
    }

    /** Releases committed entries once they are durable here, or as far as the member may run ahead. */
    private void release() {
        long upTo = Math.min(commit, durability.index());
        released = Math.max(released, Math.min(upTo, barrier.limit()));
        released = ahead.release(released);
        if (durability.index() >= log.baseIndex()) { // or the journal has yet to replace its entries with a snapshot
            journaled = Math.max(journaled, Math.min(released, durability.index()));
        }
    }
}
