package dev.akkad.raft;

import static dev.akkad.base.Checks.violation;
import static dev.akkad.raft.Core.NOBODY;

import dev.akkad.base.Bytes;
import dev.akkad.raft.Message.AppendRequest;
import dev.akkad.raft.Message.AppendResponse;
import dev.akkad.raft.Message.ForwardedProposal;
import dev.akkad.raft.Message.Heartbeat;
import dev.akkad.raft.Message.HeartbeatResponse;
import dev.akkad.raft.Message.InstallSnapshot;
import dev.akkad.raft.Message.ReadIndexRequest;
import dev.akkad.raft.Message.TimeoutNow;
import dev.akkad.raft.RaftEvent.EntriesAppended;
import dev.akkad.raft.Step.LeadershipYielded;
import dev.akkad.raft.Step.YieldedWhileLoading;
import java.util.ArrayList;
import java.util.List;

/**
 * Appends proposals to the log and commits them, for as long as a quorum responds.
 *
 * <p>Appends are sent before the leader's own write finishes (thesis 10.2.1); it counts itself only for durable
 * entries. Entries of older terms are committed only through an entry of its own term (paper 5.4.2), so it starts by
 * appending an empty one.
 */
final class Leader extends Role {
    private final Replication replication;
    private final Announcer announcer;
    private final LeaderReads reads;
    private final long firstIndex;
    private final DiskLag diskLag;
    private int heartbeatElapsedTicks;
    private long transferTo = NOBODY;
    private long transferDeadlineTick;
    private boolean hasYielded;
    // The earliest tick of the next transfer that this leader begins because it is loading.
    private long yieldAgainTick;
    // Forwarded proposals that arrived during a leadership transfer.
    private final List<ForwardedProposal> held = new ArrayList<>();
    private long heldBytes;
    // The CONFIG entry whose commit is being recorded in the journal, and the sequence of that write.
    private long notedChange;
    private long notedSequence;
    // The last CONFIG entry that replication's set of peers reflects.
    private long followedConfig;
    // The last CONFIG entry that is confirmed, or whose confirmation is already in the log.
    private long confirmedConfig;

    Leader(Core core) {
        super(core);
        announcer = new Announcer(core);
        replication = new Replication(core, announcer);
        reads = new LeaderReads(core, replication, announcer, this::hasCommittedInTerm);
        diskLag = new DiskLag(core, replication);
        firstIndex = core.log.lastIndex() + 1;
    }

    @Override
    RoleName name() {
        return RoleName.LEADER;
    }

    @Override
    long leader() {
        return core.id();
    }

    /** True even without a quorum: the leader detects that itself and steps down. */
    @Override
    boolean knowsLiveLeader() {
        return true;
    }

    Replication replication() {
        return replication;
    }

    LeaderReads reads() {
        return reads;
    }

    Announcer announcer() {
        return announcer;
    }

    /** The target of the current leadership transfer, 0 = none. */
    long transferTo() {
        return transferTo;
    }

    @Override
    void onEnter() {
        replication.followMembership(firstIndex);
        followedConfig = Math.min(core.log.lastConfigIndex(), core.commit());
        append(Entry.Kind.COMMAND, List.of(Bytes.EMPTY));
    }

    @Override
    void onExit() {
        core.pair.hasLed();
        core.expectLeader();
        reads.dropAll();
    }

    @Override
    void onTick() {
        if (!replication.hasActiveQuorum()) {
            // Check-quorum: another member may be the leader by now (thesis 6.2).
            core.follow(NOBODY);
            return;
        }
        if (transferTo != NOBODY && core.ticks() >= transferDeadlineTick) {
            abandonTransfer();
        }
        yieldIfLoading();
        if (!diskLag.isTooLong()) {
            hasYielded = false;
        } else if (transferTo == NOBODY && !yieldLeadership()) {
            return;
        }
        replication.tick();
        heartbeatElapsedTicks++;
        if (heartbeatElapsedTicks >= core.settings.heartbeatTicks()) {
            heartbeatElapsedTicks = 0;
            replication.heartbeat(reads.round(), false);
        }
    }

    /** A leader's other time-outs are an election timeout long, and may be noticed a heartbeat late. */
    @Override
    int ticksUntilDue() {
        return replication.hasPeers() ? core.settings.heartbeatTicks() - heartbeatElapsedTicks : Integer.MAX_VALUE;
    }

    @Override
    void onPersisted() {
        advanceCommit();
        if (announcer.advance(isReadyForChange())) {
            replication.broadcast();
        }
    }

    @Override
    void onAnnounce(boolean isWanted) {
        announcer.want(isWanted);
    }

    @Override
    void onPropose(List<Bytes> payloads) {
        if (transferTo != NOBODY) {
            super.onPropose(payloads);
        } else {
            append(Entry.Kind.COMMAND, payloads);
        }
    }

    @Override
    void onProposeChange(ConfigChange change) {
        if (mayChange(change)) {
            appendChange(change);
        } else {
            super.onProposeChange(change);
        }
    }

    /**
     * During a leadership transfer the proposal is held, and appended if the transfer fails. If the transfer succeeds,
     * the proposer learns from the entries of the next term that its proposal was lost.
     */
    @Override
    void onForwardedProposal(ForwardedProposal proposal) {
        if (transferTo != NOBODY) {
            hold(proposal);
            return;
        }
        List<Bytes> commands = new ArrayList<>();
        for (int i = 0; i < proposal.payloads().size(); i++) {
            Bytes payload = proposal.payloads().get(i);
            if (proposal.kinds().get(i) == Entry.Kind.COMMAND) {
                commands.add(payload);
                continue;
            }
            append(Entry.Kind.COMMAND, commands);
            commands.clear();
            ConfigChange change = ConfigChange.decode(payload);
            if (mayChange(change)) {
                appendChange(change);
            }
        }
        append(Entry.Kind.COMMAND, commands);
    }

    private void hold(ForwardedProposal proposal) {
        if (heldBytes < core.settings.inflightBytesMax()) {
            held.add(proposal);
            proposal.payloads().forEach(payload -> heldBytes += Entry.OVERHEAD_BYTES + payload.length());
        } else {
            core.out.signal(new Step.ForwardDropped(proposal.from()));
        }
    }

    private void abandonTransfer() {
        transferTo = NOBODY;
        List<ForwardedProposal> waiting = List.copyOf(held);
        held.clear();
        heldBytes = 0;
        waiting.forEach(this::onForwardedProposal);
    }

    @Override
    void onReadIndex(long context) {
        reads.onOwnRead(context);
    }

    @Override
    void onBeginRound() {
        reads.beginRound();
    }

    @Override
    void onReadIndexRequest(ReadIndexRequest request) {
        reads.onRequest(request);
    }

    @Override
    void onTransferLeadership(long to) {
        Progress peer = replication.get(to);
        if (to == transferTo
                || peer == null
                || peer.isLoading()
                || !core.membership().isVoter(to)) {
            return;
        }
        transferTo = to;
        transferDeadlineTick = core.ticks() + core.settings.electionTicks();
        replication.replicate(to, peer);
        finishTransfer(peer);
    }

    @Override
    void onSnapshotSent(long to, boolean delivered) {
        replication.onSnapshotSent(to, delivered);
    }

    @Override
    void onOverflowRead(Input.OverflowRead read) {
        replication.onOverflowRead(read);
    }

    @Override
    void onUnreachable(long to) {
        replication.onUnreachable(to);
    }

    @Override
    void onAppendResponse(AppendResponse response) {
        Progress peer = replication.get(response.from());
        if (peer == null) {
            return;
        }
        peer.heard(core.ticks());
        if (!response.success()) {
            replication.onRefusal(response, peer);
            return;
        }
        if (response.index() > core.log.lastIndex()) {
            throw violation(
                    "member %x acknowledged index %d, but the log ends at %d",
                    response.from(), response.index(), core.log.lastIndex());
        }
        if (peer.acknowledged(response.index(), replication.availableAfter())) {
            advanceCommit();
        }
        if (core.role() == this) {
            replication.replicate(response.from(), peer);
            if (transferTo == response.from()) {
                finishTransfer(peer);
            }
        }
    }

    @Override
    void onHeartbeatResponse(HeartbeatResponse response) {
        Progress peer = replication.get(response.from());
        if (peer == null) {
            return;
        }
        peer.heard(core.ticks());
        peer.confirmed(response.round(), response.durable());
        peer.loading(response.loading());
        if (response.loading() && transferTo == response.from()) {
            abandonTransfer();
        }
        reads.advance();
        replication.onAlive(response.from(), peer);
    }

    @Override
    void onAppendRequest(AppendRequest request) {
        failSecondLeader(request);
    }

    @Override
    void onHeartbeat(Heartbeat heartbeat) {
        failSecondLeader(heartbeat);
    }

    @Override
    void onInstallSnapshot(InstallSnapshot snapshot) {
        failSecondLeader(snapshot);
    }

    private void failSecondLeader(Message message) {
        throw violation("term %d has two leaders, %x and %x", core.term(), core.id(), message.from());
    }

    private void append(Entry.Kind kind, List<Bytes> payloads) {
        if (payloads.isEmpty()) {
            return;
        }
        long index = core.log.lastIndex();
        List<Entry> entries = new ArrayList<>(payloads.size());
        for (Bytes payload : payloads) {
            index++;
            entries.add(new Entry(index, core.term(), kind, payload));
        }
        List<Entry> appended = List.copyOf(entries);
        long bytesBefore = core.log.bytes();
        core.emit(new EntriesAppended(appended));
        replication.share(appended, core.log.bytes() - bytesBefore);
        replication.broadcast();
    }

    private void appendChange(ConfigChange change) {
        append(Entry.Kind.CONFIG, List.of(change.encode()));
    }

    private boolean mayChange(ConfigChange change) {
        return isReadyForChange()
                && core.membership().after(change, core.log.lastIndex() + 1).isKnown();
    }

    /**
     * Only one uncommitted change at a time, so that any two quorums in use overlap. And none before an entry of this
     * term is committed, or two leaders could each hold a change that the other lacks (thesis 4.1 and its erratum).
     */
    boolean isReadyForChange() {
        boolean isOnCommitted = core.log.lastConfigIndex() <= core.commit();
        return transferTo == NOBODY && hasCommittedInTerm() && isOnCommitted;
    }

    private boolean hasCommittedInTerm() {
        return core.commit() >= firstIndex;
    }

    private void advanceCommit() {
        long before = core.commit();
        while (commitNext()) {
            // A committed voter change alters the quorum for the entries after it.
        }
        if (core.commit() > before) {
            announcer.onCommit();
            confirmChange();
            replication.broadcast();
            reads.advance();
            if (!core.membership().isVoter(core.id()) && core.isChangeConfirmed()) {
                leave();
            }
        }
    }

    /**
     * The commit rule: an entry of this term is committed, with all before it, once it is durable on a majority of the
     * voters.
     *
     * @return whether there may be more to commit
     */
    private boolean commitNext() {
        long index = replication.quorumIndex();
        if (index <= core.commit() || core.log.term(index) != core.term()) {
            return false;
        }
        long last = core.log.lastConfigIndex();
        if (last <= core.commit() || last > index || last != core.log.changeOfVoters()) {
            core.commitTo(index);
            followMembership();
            return false;
        }
        return commitChange(last);
    }

    /**
     * Commits the voter change at {@code change}. The old voters commit it, and it takes effect from then on. This is
     * etcd's rule; in the thesis a change takes effect when appended, so a second member could be added only if it were
     * already running.
     *
     * <p>The commit is announced only once it is durable here. The removed member may then shut down, and the remaining
     * members can still re-elect this leader without its vote, even if they have not learned of the commit.
     */
    private boolean commitChange(long change) {
        if (notedChange < change) {
            notedChange = change;
            // It may have been noted in an earlier term as leader.
            boolean isNoted = core.log.committedIndex() >= change;
            core.noteCommit(change);
            notedSequence = isNoted ? core.durability.sequence() : core.durability.nextSequence();
        }
        if (core.durability.persisted() < notedSequence) {
            core.commitTo(change - 1);
            return false;
        }
        core.commitTo(change);
        followMembership();
        return true;
    }

    private void followMembership() {
        long last = core.log.lastConfigIndex();
        if (last != followedConfig && last <= core.commit()) {
            followedConfig = last;
            replication.followMembership(last);
        }
    }

    /**
     * Appends a CONFIRM entry after a committed voter change. Once that commits, a majority of the new voters knows
     * that the change is committed, and will not wait for a removed member's vote. The next change, and the departure
     * of a removed leader, wait for this.
     */
    private void confirmChange() {
        long last = core.log.lastConfigIndex();
        if (last == confirmedConfig || last > core.commit() || !hasCommittedInTerm()) {
            return;
        }
        if (core.log.confirmationOfChange() == Long.MAX_VALUE) {
            append(Entry.Kind.CONFIG, List.of(ConfigChange.CONFIRMATION.encode()));
        }
        confirmedConfig = last;
    }

    /**
     * Steps down because this leader's own removal is committed and confirmed (thesis 4.2.2). TimeoutNow spares the
     * successor the election timeout.
     */
    private void leave() {
        long successor = replication.heir();
        if (successor != NOBODY) {
            core.out.send(new TimeoutNow(core.term(), core.id(), successor));
        }
        core.follow(NOBODY);
    }

    /**
     * Transfers leadership because the local disk is stalling the cluster. If that was tried and failed, steps down,
     * and the others hold an election. This member does not campaign until its disk responds.
     *
     * @return whether this member is still the leader
     */
    private boolean yieldLeadership() {
        long heir = hasYielded ? NOBODY : replication.heir();
        core.out.signal(new LeadershipYielded(heir));
        if (heir == NOBODY) {
            core.follow(NOBODY);
            return false;
        }
        hasYielded = true;
        onTransferLeadership(heir);
        return true;
    }

    /**
     * A loading member is elected when the others' logs are too short, or when they are loading too. It makes room as
     * soon as one of them can serve. A store that opens within an election timeout is not worth a change of leader.
     */
    private void yieldIfLoading() {
        int electionTicks = core.settings.electionTicks();
        boolean isDue = core.loadingTicks() >= electionTicks && core.ticks() >= yieldAgainTick;
        if (!isDue || transferTo != NOBODY) {
            return;
        }
        long heir = replication.heir();
        Progress peer = replication.get(heir);
        if (peer != null && peer.match() >= Math.max(firstIndex, core.commit())) {
            yieldAgainTick = core.ticks() + 2L * electionTicks; // writes get a turn if the transfer fails
            core.out.signal(new YieldedWhileLoading(heir));
            onTransferLeadership(heir);
        }
    }

    private void finishTransfer(Progress peer) {
        if (peer.match() == core.log.lastIndex()) {
            core.out.send(new TimeoutNow(core.term(), core.id(), transferTo));
        }
    }
}
