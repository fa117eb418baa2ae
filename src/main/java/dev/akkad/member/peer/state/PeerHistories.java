package dev.akkad.member.peer.state;

import dev.akkad.machine.lineage.Lineage;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** This member's lineage, and what its peers have announced of theirs lately. Thread-safe. */
public final class PeerHistories {
    /** Peers announce theirs once a second. */
    private static final long CURRENT_MILLIS = 5_000;

    private record Announcement(Lineage lineage, long atMillis) {}

    private final Map<Long, Announcement> announcements = new ConcurrentHashMap<>();
    private final Set<Long> admitted = ConcurrentHashMap.newKeySet();
    private volatile Supplier<Lineage> applied = () -> Lineage.UNKNOWN;
    private volatile Lineage stored = Lineage.UNKNOWN;
    private volatile long storedIndex;
    private volatile long source;
    private volatile long replayedIndex = -1;
    private volatile Set<Long> dismissed = Set.of();
    private volatile long contestedUntilMillis = Long.MIN_VALUE;

    /** @param lineage reads it from the open state machine */
    public void follow(Supplier<Lineage> lineage) {
        applied = lineage;
    }

    /**
     * Call before the first actor starts: Raft runs while the state machine is still being opened.
     *
     * @param snapshot as the identity file has it, which is older than the record
     */
    public void stored(Lineage lineage, long index, long snapshot) {
        stored = lineage;
        storedIndex = index;
        source = snapshot;
    }

    /** The last entry that the store had at the start. */
    public long storedIndex() {
        return storedIndex;
    }

    /** The journal holds this forcing, which the state machine may not have applied yet. */
    public void forced(Lineage forcing) {
        if (lineage().ancestry().stream().noneMatch(known -> known.id() == forcing.id())) {
            stored = lineage().forcedInLog(forcing.id(), forcing.index(), forcing.timeMillis());
        }
    }

    /** Every forcing in the journal is known now. */
    public void replayed(long lastIndex) {
        replayedIndex = lastIndex;
    }

    public boolean isReplayed() {
        return replayedIndex >= 0;
    }

    /** Where the journal ended when it was replayed. */
    public long replayedIndex() {
        return replayedIndex;
    }

    public Lineage lineage() {
        Lineage current = applied.get();
        Lineage known = stored;
        boolean isApplied =
                known.hasId() ? known.id() == current.id() : current.hasId() || current.kind() != Lineage.Kind.UNKNOWN;
        return isApplied ? current : known;
    }

    /** The id of its history; 0 = none yet. */
    public long own() {
        return lineage().id();
    }

    /** As in {@link Lineage#snapshot}. */
    public long snapshot() {
        return announced(lineage()).snapshot();
    }

    /** As much of its {@link #lineage} as this member tells its peers. */
    public Lineage announced(Lineage recorded) {
        return Lineage.of(recorded.id(), source != 0 ? source : recorded.snapshot());
    }

    public void told(long peer, Lineage lineage, long nowMillis) {
        announcements.put(peer, new Announcement(lineage, nowMillis));
    }

    /** Call once a second. */
    public void expire(long nowMillis) {
        announcements.values().removeIf(last -> nowMillis - last.atMillis() > CURRENT_MILLIS);
    }

    /** Empty if the peer is silent. */
    public Optional<Lineage> announcedBy(long peer) {
        return Optional.ofNullable(announcements.get(peer)).map(Announcement::lineage);
    }

    /** The ids of which some peer announces that their history began with this snapshot. */
    public Set<Long> announcedWith(long snapshot) {
        return announcements.values().stream()
                .map(Announcement::lineage)
                .filter(lineage -> lineage.snapshot() == snapshot)
                .map(Lineage::id)
                .collect(Collectors.toSet());
    }

    /** The id that a peer announces; empty if it is silent. */
    public OptionalLong of(long peer) {
        Announcement last = announcements.get(peer);
        return last == null
                ? OptionalLong.empty()
                : OptionalLong.of(last.lineage().id());
    }

    /** The peers that announce other ids, with those. */
    public SortedMap<Long, Long> foreign() {
        SortedMap<Long, Long> foreign = new TreeMap<>();
        long own = own();
        announcements.forEach((peer, last) -> foreign.put(peer, last.lineage().id()));
        foreign.values().removeIf(id -> id == 0 || own == 0 || id == own);
        return foreign;
    }

    /** Sets the last result of {@code PeerRules.mayAddress}. */
    public void admit(long peer, boolean isAdmitted) {
        if (isAdmitted) {
            admitted.add(peer);
        } else {
            admitted.remove(peer);
        }
    }

    /** Until a restored member has its id, an old member cannot tell its messages from those of its own history. */
    public boolean mayAddress(long peer) {
        Lineage own = lineage();
        return own.hasId() || own.kind() != Lineage.Kind.RESTORED || admitted.contains(peer);
    }

    /** @param histories those against which an operator has decided */
    public void dismiss(Set<Long> histories) {
        dismissed = histories;
    }

    public Set<Long> dismissed() {
        return dismissed;
    }

    /** The leader of another history has addressed this lone founder. */
    public void contest(long nowMillis) {
        contestedUntilMillis = nowMillis + CURRENT_MILLIS;
    }

    public boolean isContested(long nowMillis) {
        return nowMillis < contestedUntilMillis;
    }
}
