package dev.akkad.raft;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.function.LongToIntFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One member's Raft as a deterministic state machine; {@link #step} is the only method that changes it.
 *
 * <pre>{@code
 * Step step = raft.step(input);
 * send(step.messages());
 * journal(step.events(), () -> { send(step.messagesAfterWrite()); raft.step(new Persisted(step.sequence())); });
 * apply(raft.slice(applied + 1, raft.released(), bytesMax));
 * }</pre>
 *
 * <p>Not thread-safe; the values that it returns are immutable.
 */
public final class Raft {
    private final Core core;
    private final MessageHandler messages;

    private Raft(Core core) {
        this.core = core;
        this.messages = new MessageHandler(core);
    }

    /**
     * Restores a member from its journal, as a follower with no known leader.
     *
     * @param log the result of replaying the whole journal; the returned member takes ownership
     * @param appliedIndex last index that the state machine's store has applied
     */
    public static Raft recover(RaftSettings settings, RandomGenerator random, RaftLog log, long appliedIndex) {
        return new Raft(new Core(settings, random, log, appliedIndex));
    }

    /** Processes one input and returns everything that the caller must do as a result. */
    public Step step(Input input) {
        switch (input) {
            case Input.Tick _ -> core.tick();
            case Input.AdvanceElection advance -> currentRole().onAdvanceElection(advance.ticks());
            case Input.Loading loading -> core.loading(loading.isLoading());
            case Input.Receive receive -> messages.receive(receive.message());
            case Input.Propose propose -> currentRole().onPropose(propose.payloads());
            case Input.ProposeChange propose -> currentRole().onProposeChange(propose.change());
            case Input.ReadIndex read -> currentRole().onReadIndex(read.context());
            case Input.BeginRound _ -> currentRole().onBeginRound();
            case Input.Announce announce -> currentRole().onAnnounce(announce.isWanted());
            case Input.Persisted persisted -> core.onPersisted(persisted.sequence());
            case Input.TransferLeadership transfer -> currentRole().onTransferLeadership(transfer.to());
            case Input.Compact compact -> core.compact(compact.index());
            case Input.SnapshotSent sent -> currentRole().onSnapshotSent(sent.to(), sent.delivered());
            case Input.Overflowed overflowed -> core.overflowAfter = overflowed.after();
            case Input.OverflowRead read -> currentRole().onOverflowRead(read);
            case Input.Unreachable unreachable -> currentRole().onUnreachable(unreachable.to());
            case Input.Suspect report -> core.suspicion.onReport(report);
            case Input.WriteBarrier _ -> core.writeBarrier();
            case Input.SlowDisk disk -> core.ahead.want(disk.isSlow());
            case Input.Recovered recovered -> core.ahead.recovered(recovered.index());
            case Input.Sync sync -> core.pair.sync(sync.token());
            case Input.Note note -> core.pair.note(note.notes());
            case Input.TakeOver takeover -> core.pair.takeOver(takeover);
            case Input.StartChecked checked -> core.pair.startChecked(checked.changeIndex());
            case Input.ChangePair change -> core.pair.change(change);
            case Input.Campaign _ -> campaign();
        }
        return core.takeStep();
    }

    /**
     * How many ticks the caller may gather before it passes them on, at least 1: until a heartbeat or a campaign is
     * due. The ticks that have passed must precede any other input.
     */
    public int ticksUntilDue() {
        int due = Math.min(currentRole().ticksUntilDue(), core.suspicion.ticksUntilDue());
        return Math.max(1, Math.min(due, core.settings.sleepTicksMax()));
    }

    /** What is left of the election timer, or 0 for a leader or a learner. */
    public int ticksUntilElection() {
        Role role = currentRole();
        return role instanceof Leader || !core.mayCampaign() ? 0 : role.ticksUntilDue();
    }

    public long id() {
        return core.id();
    }

    public long term() {
        return core.term();
    }

    public HardState hardState() {
        return core.log.hardState();
    }

    /** The leader of the current term, 0 = not known. */
    public long leader() {
        return core.role().leader();
    }

    public RoleName role() {
        return core.role().name();
    }

    /** Index up to which entries are known to be committed, perhaps not yet durable here. */
    public long committed() {
        return core.commit();
    }

    /**
     * At the leader, no member has committed anything beyond this index in its term. It exceeds {@link #committed} by
     * what is only announced.
     */
    public long readIndex() {
        return core.role() instanceof Leader leader ? leader.reads().index() : core.commit();
    }

    /** Whether a request that {@code asker} has sent in {@code term} needs no round to confirm this leader. */
    public boolean isConfirmedBy(long asker, long term) {
        return term == core.term()
                && core.role() instanceof Leader leader
                && leader.reads().isConfirmedBy(asker);
    }

    /** Whether {@link Input.BeginRound} would have an effect. */
    public boolean needsRound() {
        return core.role() instanceof Leader leader && leader.reads().needRound();
    }

    /** Whether this member leads a membership in which {@link Input.Announce} can have an effect. */
    public boolean mayAnnounce() {
        return core.role() instanceof Leader leader && leader.announcer().isMajorityWithAnyVoter();
    }

    /** The last {@link Input.Announce} to this leader. */
    public boolean wantsToAnnounce() {
        return core.role() instanceof Leader leader && leader.announcer().isWanted();
    }

    /**
     * Last index that may be applied: committed, and durable here unless it runs ahead; or covered by a snapshot or by
     * the store.
     */
    public long released() {
        return core.released();
    }

    /**
     * The state machine has all that it had before the restart once it has applied this index. It falls when a leader
     * replaces entries. {@code Long.MAX_VALUE} = it needs {@link Input.Recovered}.
     */
    public long recoveryIndex() {
        return core.recoveryIndex();
    }

    /** Last index that is released and durable here. The store must not get beyond it. */
    public long journaled() {
        return core.journaled();
    }

    /** Whether the journal has, or is about to get, the record that this member may run ahead of its disk. */
    public boolean runsAhead() {
        return core.log.runsAhead();
    }

    /** Whether {@link Input.WriteBarrier} would have an effect. */
    public boolean mayWriteBarrier() {
        return core.mayWriteBarrier();
    }

    /** Last index that is known to be durable here. */
    public long durable() {
        return core.durability.index();
    }

    public long firstIndex() {
        return core.log.firstIndex();
    }

    public long lastIndex() {
        return core.log.lastIndex();
    }

    public long lastTerm() {
        return core.log.lastTerm();
    }

    /** Term of the entry at {@code index}, in [{@code firstIndex() - 1}, {@code lastIndex()}]. */
    public long termAt(long index) {
        return core.log.term(index);
    }

    /** Size of the log in memory. */
    public long logBytes() {
        return core.log.bytes();
    }

    /** The entry at an index from {@link #firstIndex} to {@link #lastIndex}. */
    public Entry entry(long index) {
        return core.log.entry(index);
    }

    /** The {@link Entry#sizeBytes} of {@link #entry}, without reading it. */
    public int sizeBytes(long index) {
        return core.log.sizeBytes(index);
    }

    /**
     * Says that the entries up to {@code index} will hardly be read again, so that the log may hold them in a form that
     * costs the collector nothing. Changes no result of any method, but reading such an entry copies it.
     *
     * @param spareBytesMax memory of dropped entries that may be kept for later ones
     */
    public void pack(long index, long spareBytesMax) {
        core.log.pack(index, spareBytesMax);
    }

    /** Entries in [{@code from}, {@code to}] of the log, cut to {@code bytesMax} but at least one. */
    public List<Entry> slice(long from, long to, long bytesMax) {
        return core.log.slice(from, to, bytesMax);
    }

    /** The log's CONFIG entries after {@code index}. */
    public List<Entry> configEntriesAfter(long index) {
        return core.log.configEntriesAfter(index);
    }

    /** The configuration in force: the latest that is known here to be committed. */
    public Membership membership() {
        return core.membership();
    }

    /** Index of the last change of the membership in the log, committed or not; 0 = none. */
    public long lastConfigIndex() {
        return core.log.lastConfigIndex();
    }

    /**
     * Whether a majority of the new voters is known to have learned that the last voter change is committed. Only then
     * may a removed member shut down, because its vote is no longer needed.
     */
    public boolean isChangeConfirmed() {
        return core.isChangeConfirmed();
    }

    /** Whether this member is the leader and would accept a membership change now. */
    public boolean isReadyForChange() {
        return core.role() instanceof Leader leader && leader.isReadyForChange();
    }

    /** The configuration in force at {@code index}, not before {@code firstIndex() - 1}. */
    public Membership membershipAt(long index) {
        return core.log.membershipAt(index);
    }

    /** The replication progress of each peer; empty on a non-leader. */
    public SortedMap<Long, PeerProgress> progress() {
        return core.role() instanceof Leader leader
                ? Collections.unmodifiableSortedMap(leader.replication().view())
                : Collections.emptySortedMap();
    }

    /** Last index known to be durable at {@code id}; 0 = nothing is known, as at every non-leader. */
    public long matchIndex(long id) {
        Progress peer = peer(id);
        if (peer != null) {
            return peer.match();
        }
        return id == id() && role() == RoleName.LEADER ? durable() : 0;
    }

    /** Whether this leader heard from {@code id} within an election timeout. */
    public boolean recentlyActive(long id) {
        Progress peer = peer(id);
        return peer != null
                && core.role() instanceof Leader leader
                && leader.replication().isActive(peer);
    }

    /** Whether {@code id} last told this leader that it is loading its store. */
    public boolean isLoading(long id) {
        Progress peer = peer(id);
        return peer != null && peer.isLoading();
    }

    /** Ticks since this leader last heard from {@code id}; 0 if it does not replicate to it. */
    public long silentTicks(long id) {
        Progress peer = peer(id);
        return peer == null ? 0 : core.ticks() - peer.heardTick();
    }

    /** The target of this leader's current leadership transfer, 0 = none. */
    public long transferring() {
        return core.role() instanceof Leader leader ? leader.transferTo() : Core.NOBODY;
    }

    /** The best target for a leadership transfer; 0 if no other voter is active and loaded, or at a non-leader. */
    public long heir() {
        return core.role() instanceof Leader leader ? leader.replication().heir() : Core.NOBODY;
    }

    /** The same, preferring responsive voters of a higher priority. */
    public long heir(LongToIntFunction priority) {
        return core.role() instanceof Leader leader ? leader.replication().heir(priority) : Core.NOBODY;
    }

    /** Whether this is a sole voter with a witness that needs {@link Input.StartChecked}, and must not serve yet. */
    public boolean awaitsStartCheck() {
        return core.pair.awaitsStartCheck();
    }

    public PairView pairView() {
        return core.pair.view();
    }

    private @Nullable Progress peer(long id) {
        return core.role() instanceof Leader leader ? leader.replication().get(id) : null;
    }

    private Role currentRole() {
        return core.role();
    }

    private void campaign() {
        if (role() != RoleName.LEADER && core.mayCampaign()) {
            core.campaign(false);
        }
    }
}
