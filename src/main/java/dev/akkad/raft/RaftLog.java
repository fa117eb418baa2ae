package dev.akkad.raft;

import static dev.akkad.base.Checks.check;
import static dev.akkad.base.Checks.violation;

import dev.akkad.base.Bytes;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The durable state of one member as the fold of its {@link RaftEvent}s: term, vote, log and membership.
 *
 * <pre>
 *   … dropped …  │ base │ first … last
 *                  index, term, membership
 * </pre>
 *
 * <p>The journal drops only the leading records that a compaction covers. So a replay may start in the middle: with
 * entries before any base is known, and with bases before or among those entries. {@link #apply} accepts any such
 * order, and {@link #checkComplete} verifies the result. Mutable, owned by one {@link Raft}.
 *
 * <p>Invariant once complete: entries are contiguous from {@code baseIndex() + 1}, their terms never decrease.
 */
public final class RaftLog {
    private HardState hardState = HardState.INITIAL;
    private long baseIndex;
    private long baseTerm;
    private boolean baseKnown;
    // False during replay until entries were seen: until then the base may be superseded by a later compaction.
    private boolean anchored;
    private Membership baseMembership = Membership.NONE;
    private Membership membership = Membership.NONE;
    private long committedIndex;
    private boolean runsAhead;
    private Bytes notes = Bytes.EMPTY;
    private long barrier = ApplyBarrier.NONE;
    private final EntryRing entries = new EntryRing();
    // The resulting membership, by the index of each CONFIG entry in the log.
    private final NavigableMap<Long, Membership> configs = new TreeMap<>();

    public void apply(RaftEvent event) {
        switch (event) {
            case RaftEvent.Bootstrapped founding -> bootstrapped(founding);
            case RaftEvent.TermStarted started -> termStarted(started);
            case RaftEvent.VoteCast vote -> voteCast(vote);
            case RaftEvent.EntriesAppended appended -> entriesAppended(appended);
            case RaftEvent.Committed commit -> committed(commit);
            case RaftEvent.LogCompacted compacted -> logCompacted(compacted);
            case RaftEvent.SnapshotInstalled installed -> snapshotInstalled(installed);
        }
    }

    /** Fails unless the replayed events form a complete log: a base, and every entry from there to the end. */
    public void checkComplete() {
        boolean untouched = !baseKnown && entries.isEmpty();
        anchored |= baseKnown;
        check(untouched || isComplete(), "log from %d, base at %d", entries.first(), baseIndex);
    }

    public HardState hardState() {
        return hardState;
    }

    /** Index up to which the log was dropped; 0 = nothing was. */
    public long baseIndex() {
        return baseIndex;
    }

    public long baseTerm() {
        return baseTerm;
    }

    /** First index that the log may hold: {@code baseIndex() + 1}. */
    public long firstIndex() {
        return baseIndex + 1;
    }

    public long lastIndex() {
        return entries.last();
    }

    public long lastTerm() {
        return term(lastIndex());
    }

    /** Term of the entry at {@code index}, from the base to the end of the log. */
    public long term(long index) {
        return index == baseIndex ? baseTerm : entries.term(index);
    }

    /** Whether the entry at {@code index} is known here and has {@code term}. */
    public boolean matches(long index, long term) {
        return index >= baseIndex && index <= lastIndex() && term(index) == term;
    }

    /** Size of all entries in memory, {@link Entry#sizeBytes}. */
    public long bytes() {
        return entries.bytes();
    }

    public Entry entry(long index) {
        return entries.get(index);
    }

    int sizeBytes(long index) {
        return entries.sizeBytes(index);
    }

    void pack(long index, long spareBytesMax) {
        entries.pack(index, spareBytesMax);
    }

    /** Entries in [{@code from}, {@code to}], cut to {@code bytesMax} but at least one unless the range is empty. */
    public List<Entry> slice(long from, long to, long bytesMax) {
        return entries.slice(from, to, bytesMax);
    }

    /** The latest configuration in the log, committed or not. */
    public Membership membership() {
        return membership;
    }

    /** The configuration in force at {@code index}, not before the base. */
    public Membership membershipAt(long index) {
        Map.Entry<Long, Membership> config = configs.floorEntry(index);
        return config == null ? baseMembership : config.getValue();
    }

    /**
     * The latest committed configuration, for a member whose commit index is {@code commit}. A leader appends a CONFIG
     * entry only after the previous one is committed, so every CONFIG entry in a log but the last is committed, even
     * beyond {@code commit}. The result is therefore the last configuration or the one before it.
     */
    Membership membershipInForce(long commit) {
        return lastConfigIndex() <= commit ? membership : membershipBeforeLast();
    }

    /** The configuration before the last change in the log; that of the base where there is none. */
    Membership membershipBeforeLast() {
        return configs.isEmpty() ? baseMembership : membershipAt(configs.lastKey() - 1);
    }

    /** Index of the last CONFIG entry in the log that changes the voters or the witness, 0 = none. */
    long changeOfVoters() {
        for (long index : configs.descendingKeySet()) {
            Membership before = membershipAt(index - 1);
            Membership after = membershipAt(index);
            boolean changesWitness = after.witness().id() != before.witness().id();
            if (changesWitness || !after.voters().equals(before.voters())) {
                return index;
            }
        }
        return 0;
    }

    /** The configuration before {@link #changeOfVoters}; the latest where there is none. */
    Membership membershipBeforeChange() {
        long change = changeOfVoters();
        return change == 0 ? membership : membershipAt(change - 1);
    }

    /**
     * Index of the CONFIG entry that follows {@link #changeOfVoters}: it was appended after that change was committed,
     * so holding it proves the commit. 0 = there is no change; {@code Long.MAX_VALUE} = nothing follows it yet.
     */
    long confirmationOfChange() {
        long change = changeOfVoters();
        Long next = change == 0 ? Long.valueOf(0) : configs.higherKey(change);
        return next == null ? Long.MAX_VALUE : next;
    }

    /** What this member remembers besides Raft's state. It is opaque here, and no other member gets it. */
    public Bytes notes() {
        return notes;
    }

    /** The event that records these notes, and otherwise repeats what the journal says already. */
    public RaftEvent noting(Bytes next) {
        boolean hasBarrier = barrier != ApplyBarrier.NONE;
        return new RaftEvent.Committed(hasBarrier ? barrier : committedIndex, hasBarrier, runsAhead, next);
    }

    /** Whether the events so far allow the member to run ahead of its disk. */
    public boolean runsAhead() {
        return runsAhead;
    }

    /** The index of the {@link ApplyBarrier} that the events so far leave in place. */
    long barrier() {
        return barrier;
    }

    /** Last index whose commit is recorded in the journal, 0 = none. */
    public long committedIndex() {
        return committedIndex;
    }

    /** Index of the latest CONFIG entry in the log, 0 = none. */
    public long lastConfigIndex() {
        return configs.isEmpty() ? 0 : configs.lastKey();
    }

    List<Entry> configEntriesAfter(long index) {
        return configs.tailMap(index, false).keySet().stream().map(entries::get).toList();
    }

    /**
     * The last index at or before {@code index} whose term is at most {@code term}: no later one can agree with a log
     * that has {@code term} there, because terms never decrease. Terms below the base are unknown, so such an index is
     * returned as it is.
     */
    public long lastIndexNotAfterTerm(long index, long term) {
        if (index < baseIndex) {
            return index;
        }
        long low = baseIndex - 1;
        long high = Math.min(index, lastIndex());
        while (low < high) {
            long middle = low + (high - low + 1) / 2;
            if (term(middle) <= term) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return Math.max(low, 0);
    }

    private boolean isComplete() {
        return anchored && baseKnown && entries.first() == baseIndex + 1;
    }

    private void bootstrapped(RaftEvent.Bootstrapped event) {
        check(
                !baseKnown && entries.isEmpty(),
                "bootstrapped twice: %s, but the base is %d with %s and the last index %d",
                event.membership(),
                baseIndex,
                baseMembership,
                entries.last());
        rebase(0, 0, event.membership());
        anchored = true;
        rebuildConfigs();
    }

    private void termStarted(RaftEvent.TermStarted event) {
        check(event.term() > hardState.term(), "term %d after %d", event.term(), hardState.term());
        hardState = new HardState(event.term(), 0);
    }

    private void voteCast(RaftEvent.VoteCast event) {
        // TermStarted may have been dropped with the leading records, so a vote can be the first event of a term.
        check(event.term() >= hardState.term(), "vote of term %d in %d", event.term(), hardState.term());
        boolean free = event.term() > hardState.term() || hardState.votedFor() == 0;
        check(
                free || hardState.votedFor() == event.candidate(),
                "second vote in term %d: for %x after %x",
                event.term(),
                event.candidate(),
                hardState.votedFor());
        hardState = new HardState(event.term(), event.candidate());
    }

    private void entriesAppended(RaftEvent.EntriesAppended event) {
        barrier = ApplyBarrier.NONE;
        long from = event.entries().get(0).index();
        if (from >= entries.first() && from <= entries.last() + 1) {
            truncateFrom(from);
        } else {
            check(!isComplete(), "entries from %d, log is [%d, %d]", from, entries.first(), entries.last());
            entries.restart(from);
            configs.clear();
            membership = baseMembership;
        }
        long term = entries.isEmpty() && !isComplete() ? 0 : lastTerm();
        anchored = true;
        for (Entry entry : event.entries()) {
            if (entry.term() < term) {
                throw violation("entry %d has term %d after term %d", entry.index(), entry.term(), term);
            }
            term = entry.term();
            entries.add(entry);
            noteConfig(entry);
        }
    }

    private void committed(RaftEvent.Committed event) {
        committedIndex = Math.max(committedIndex, event.index());
        runsAhead = event.runsAhead();
        notes = event.notes().isEmpty() ? notes : event.notes();
        barrier = event.isBarrier() ? event.index() : ApplyBarrier.NONE;
    }

    private void logCompacted(RaftEvent.LogCompacted event) {
        long index = event.index();
        hardState = event.hardState();
        if (isComplete()) {
            check(
                    matches(index, event.term()),
                    "compacted at index %d with term %d, which is not in the log [%d, %d]",
                    index,
                    event.term(),
                    baseIndex,
                    lastIndex());
            check(
                    membershipAt(index).equals(event.membership()),
                    "compacted at index %d with %s, but the log has %s",
                    index,
                    event.membership(),
                    membershipAt(index));
            entries.dropThrough(index);
            configs.headMap(index, true).clear();
            rebase(index, event.term(), event.membership());
            return;
        }
        if (index > entries.last()) {
            entries.restart(index + 1);
        } else if (index >= entries.first()) {
            entries.dropThrough(index);
        }
        rebase(index, event.term(), event.membership());
        // The entries were replayed before their base, so their memberships can only be computed now.
        rebuildConfigs();
    }

    private void snapshotInstalled(RaftEvent.SnapshotInstalled event) {
        barrier = ApplyBarrier.NONE;
        entries.restart(event.index() + 1);
        hardState = event.hardState();
        anchored = true;
        rebase(event.index(), event.term(), event.membership());
        rebuildConfigs();
    }

    private void rebase(long index, long term, Membership base) {
        baseIndex = index;
        baseTerm = term;
        baseMembership = base;
        baseKnown = true;
    }

    private void rebuildConfigs() {
        configs.clear();
        membership = baseMembership;
        for (long i = entries.first(); i <= entries.last(); i++) {
            if (entries.kind(i) == Entry.Kind.CONFIG) {
                noteConfig(entries.get(i));
            }
        }
    }

    private void truncateFrom(long index) {
        if (index > entries.last()) {
            return;
        }
        entries.truncateAfter(index - 1);
        if (!configs.isEmpty() && configs.lastKey() >= index) {
            configs.tailMap(index, true).clear();
            membership =
                    configs.isEmpty() ? baseMembership : configs.lastEntry().getValue();
        }
    }

    private void noteConfig(Entry entry) {
        if (entry.kind() == Entry.Kind.CONFIG) {
            membership = membership.after(ConfigChange.decode(entry.data()), entry.index());
            configs.put(entry.index(), membership);
        }
    }
}
