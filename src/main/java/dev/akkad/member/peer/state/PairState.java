package dev.akkad.member.peer.state;

import dev.akkad.member.consensus.witness.WitnessStore;
import dev.akkad.member.health.verdict.PairStatus;
import dev.akkad.raft.WitnessState;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** What {@code PairKeeper} shares with the rest of the member. Thread-safe; outlives every actor. */
public final class PairState {
    private static final long UNDECIDED = -1;

    private final CompletableFuture<Void> left = new CompletableFuture<>();
    private final Set<Long> forced = ConcurrentHashMap.newKeySet();

    private volatile Optional<WitnessStore> store = Optional.empty();
    private volatile long ignored = UNDECIDED;
    private volatile boolean hasHeardPeer;
    private volatile boolean awaitsRedial;
    private volatile Optional<PairStatus> status = Optional.empty();
    private volatile boolean isLeaving;

    private volatile long checkedChange;

    /** Call before the first actor starts. */
    public void configure(Optional<WitnessStore> witness) {
        store = witness;
    }

    /** Empty without {@code --witness-file}. */
    public Optional<WitnessStore> store() {
        return store;
    }

    /** Whether Raft must drop this member's messages. A paired member does until the first decision. */
    public boolean ignores(long from, WitnessState inForce) {
        long decided = ignored;
        return decided == UNDECIDED ? inForce.lastChange() == WitnessState.Change.PAIRING : decided == from;
    }

    /** @param member 0 = nobody */
    public void ignore(long member) {
        ignored = member;
        if (member == 0) {
            hasHeardPeer = true;
        }
    }

    /** Whether this process has ever stopped ignoring its peer. */
    public boolean hasHeardPeer() {
        return hasHeardPeer;
    }

    /** Whether clients may not have dialled this member since its return. */
    public boolean awaitsRedial() {
        return awaitsRedial;
    }

    public void awaitRedial(boolean isAwaited) {
        awaitsRedial = isAwaited;
    }

    /** Empty on a learner, before the journal is replayed, and if neither the flags nor the log name a witness. */
    public Optional<PairStatus> status() {
        return status;
    }

    public void publish(Optional<PairStatus> next) {
        status = next;
    }

    /** Begins a planned stop, and completes when the other member has taken over or cannot. */
    public CompletableFuture<Void> leave() {
        isLeaving = true;
        return status.isPresent() ? left.copy() : CompletableFuture.completedFuture(null);
    }

    public boolean isLeaving() {
        return isLeaving;
    }

    public void markLeft() {
        left.complete(null);
    }

    /** That member has gone on without this one, by {@code --force-new-cluster}. */
    public void markForced(long member) {
        forced.add(member);
    }

    /** It runs in this history again. */
    public void markReturned(long member) {
        forced.remove(member);
    }

    public boolean isForced(long member) {
        return forced.contains(member);
    }

    /** The start check runs once for each process, so that a restart of an actor does not need the witness. */
    public void markChecked(long changeIndex) {
        checkedChange = changeIndex;
    }

    public boolean isChecked(long changeIndex) {
        return checkedChange == changeIndex;
    }
}
