package dev.akkad.member.consensus.pair;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.member.consensus.witness.Listing;
import dev.akkad.member.consensus.witness.WitnessClient;
import dev.akkad.member.consensus.witness.WitnessClient.Owner;
import dev.akkad.member.health.verdict.PairStatus.Obstacle;
import dev.akkad.member.membership.recovery.Notes;
import dev.akkad.raft.PairView;
import dev.akkad.raft.WitnessState;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Checks the witness at the start, after each change, and then periodically. It also fences obsolete ids. */
final class Checker {
    private static final int INTERVAL = 25;

    /** Storage that hangs fails a request only much later. */
    private static final int ANSWER_WAIT = 5;

    /** A sole voter learns of a fence only by its checks. */
    static final int SHORT_INTERVAL = 5;

    private static final int RETRY_PAUSE_MAX = 2;

    /** The facts whose change calls for a new check. */
    private record Subject(WitnessState witness, boolean isConfirmed, long history) {}

    private final WitnessClient witness;
    private final Requests requests;

    private Subject subject = new Subject(WitnessState.NONE, false, 0);
    private Check last = Check.of(Obstacle.UNCHECKED);
    private boolean obeysConditions;

    Checker(WitnessClient witness, Executor actor) {
        this.witness = witness;
        this.requests = new Requests(actor, RETRY_PAUSE_MAX);
    }

    /** Starts a check if one is due, and returns the last one for this view. */
    Check poll(PairView view, Lineage lineage, Notes notes, double now) {
        Subject current = new Subject(view.witness(), view.isConfirmed(), lineage.id());
        if (!current.equals(subject)) {
            last = current.witness().equals(subject.witness()) ? last : Check.of(Obstacle.UNCHECKED);
            subject = current;
            checkSoon();
        }
        if (requests.isDue(now) && lineage.hasId()) {
            requests.send(
                    now,
                    check(view, lineage, notes),
                    found -> onResult(current, view, found),
                    error -> last = Check.failed(error));
        }
        boolean isOverdue = last.obstacle().isEmpty() && requests.pendingFor(now) > ANSWER_WAIT;
        return isOverdue ? Check.failed("it does not answer") : last;
    }

    void checkSoon() {
        requests.pauseFor(0);
    }

    /** Whether the last probe in this process has shown that a claim would have one owner. */
    boolean obeysConditions() {
        return obeysConditions;
    }

    private void onResult(Subject checked, PairView view, Check found) {
        obeysConditions = found.obstacle().isEmpty() || obeysConditions && !found.has(Obstacle.IGNORES_CONDITIONS);
        if (checked.equals(subject)) {
            last = found;
            boolean isCalm = found.obstacle().isEmpty() && !view.isSoleVoter()
                    || view.membership().voters().size() > 2;
            requests.pauseFor(isCalm ? INTERVAL : SHORT_INTERVAL);
        }
    }

    private CompletableFuture<Check> check(PairView view, Lineage lineage, Notes notes) {
        return witness.list()
                .thenCompose(listing -> fenceObsolete(listing, view, lineage, notes)
                        .thenCompose(isForeign -> {
                            Check unusable = Check.of(isForeign ? Obstacle.FOREIGN : Obstacle.NOT_SET_UP);
                            boolean lacksPairing = view.isOneOfTwoVoters()
                                    && view.witness().lastChange() != WitnessState.Change.PAIRING;
                            return switch (listing.standing(view.witness())) {
                                case CURRENT -> lacksPairing ? completedFuture(unusable) : probe(listing, view, notes);
                                case UNMARKED -> completedFuture(unusable);
                                case SUPERSEDED -> completedFuture(Check.of(Obstacle.OUTDATED));
                                case FENCED -> completedFuture(Check.of(Obstacle.FENCED));
                            };
                        }));
    }

    /** Returns whether another cluster uses the witness. */
    private CompletableFuture<Boolean> fenceObsolete(Listing listing, PairView view, Lineage lineage, Notes notes) {
        CompletableFuture<Boolean> isForeign = completedFuture(false);
        for (long id : listing.unfencedIds()) {
            if (id != view.witness().id()) {
                isForeign = isForeign.thenCompose(was -> witness.describe(listing, id)
                        .thenCompose(other -> fenceIf(PairRules.judge(other, view, lineage, notes), id))
                        .thenApply(fate -> was || fate == PairRules.OtherId.FOREIGN));
            }
        }
        return isForeign;
    }

    private CompletableFuture<PairRules.OtherId> fenceIf(PairRules.OtherId fate, long id) {
        return fate == PairRules.OtherId.FENCE
                ? witness.fence(List.of(id)).thenApply(done -> fate)
                : completedFuture(fate);
    }

    /** Each member has its own probe, because some storage allows only one write a second to a name. */
    private CompletableFuture<Check> probe(Listing listing, PairView view, Notes notes) {
        return witness.obeysConditions(view.witness().id(), view.self() < view.peer() ? 0 : 1, view.self())
                .thenCompose(obeys -> obeys
                        ? owner(listing, view, notes).thenCompose(owner -> confirm(Check.usable(owner), view))
                        : completedFuture(Check.of(Obstacle.IGNORES_CONDITIONS)));
    }

    /** A sole voter exits at another owner, whose claim may have followed an emptying since the listing. */
    private CompletableFuture<Check> confirm(Check usable, PairView view) {
        return usable.hasOtherOwnerThan(view.self())
                ? witness.requireMarker(view.witness().id()).thenApply(marker -> usable)
                : completedFuture(usable);
    }

    /** The survivor writes its claim again if that is missing, before the absent member can. */
    private CompletableFuture<Optional<Owner>> owner(Listing listing, PairView view, Notes notes) {
        WitnessState pairing = view.witness();
        if (listing.hasClaim(pairing)) {
            return witness.readOwner(listing, pairing, view.self()).thenApply(Optional::of);
        }
        boolean hasTakenOver = view.isSoleVoter() && pairing.lastChange() == WitnessState.Change.TAKEOVER;
        return hasTakenOver
                ? witness.createClaim(
                                pairing, view.self(), notes.claimOf(pairing).nonce())
                        .thenApply(Optional::of)
                : completedFuture(Optional.empty());
    }
}
