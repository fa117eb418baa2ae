package dev.akkad.member.pair;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.akkad.lineage.Lineage;
import dev.akkad.member.verdict.PairStatus.Obstacle;
import dev.akkad.member.witness.Listing;
import dev.akkad.member.witness.WitnessClient;
import dev.akkad.raft.PairView;
import dev.akkad.raft.WitnessState;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Checks the witness at the start, after each change, and then periodically. It also fences obsolete ids. */
final class Checker {
    private static final int INTERVAL = 30;

    /** A sole voter learns of a fence only by its checks. */
    private static final int SHORT_INTERVAL = 5;

    private static final int RETRY_PAUSE_MAX = 2;

    /** The facts whose change calls for a new check. */
    private record Subject(WitnessState witness, boolean isConfirmed, long history) {}

    private final WitnessClient witness;
    private final boolean areFormerMembersStopped;
    private final Requests requests;

    private Subject subject = new Subject(WitnessState.NONE, false, 0);
    private Check last = Check.of(Obstacle.UNCHECKED);
    private boolean obeysConditions;

    Checker(WitnessClient witness, Executor actor, boolean areFormerMembersStopped) {
        this.witness = witness;
        this.areFormerMembersStopped = areFormerMembersStopped;
        this.requests = new Requests(actor, RETRY_PAUSE_MAX);
    }

    /** Starts a check if one is due, and returns the last one for this view. */
    Check poll(PairView view, Lineage lineage, double now) {
        Subject current = new Subject(view.witness(), view.isConfirmed(), lineage.id());
        if (!current.equals(subject)) {
            last = current.witness().equals(subject.witness()) ? last : Check.of(Obstacle.UNCHECKED);
            subject = current;
            checkSoon();
        }
        if (requests.isDue(now) && lineage.hasId()) {
            requests.send(
                    now,
                    check(view, lineage),
                    found -> onResult(current, view, found),
                    error -> last = Check.failed(error));
        }
        return last;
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

    private CompletableFuture<Check> check(PairView view, Lineage lineage) {
        return witness.list()
                .thenCompose(listing -> fenceObsolete(listing, view, lineage).thenCompose(isForeign -> {
                    Check unusable = Check.of(isForeign ? Obstacle.FOREIGN : Obstacle.NOT_SET_UP);
                    boolean lacksPairing =
                            view.isOneOfTwoVoters() && view.witness().lastChange() != WitnessState.Change.PAIRING;
                    return switch (listing.standing(view.witness())) {
                        case CURRENT -> lacksPairing ? completedFuture(unusable) : probe(listing, view);
                        case UNMARKED -> completedFuture(unusable);
                        case SUPERSEDED -> completedFuture(Check.of(Obstacle.OUTDATED));
                        case FENCED -> completedFuture(Check.of(Obstacle.FENCED));
                    };
                }));
    }

    /** Returns whether another cluster uses the witness. */
    private CompletableFuture<Boolean> fenceObsolete(Listing listing, PairView view, Lineage lineage) {
        CompletableFuture<Boolean> isForeign = completedFuture(false);
        for (long id : listing.unfencedIds()) {
            if (id != view.witness().id()) {
                isForeign = isForeign.thenCompose(was ->
                        fenceIfObsolete(id, view, lineage).thenApply(fate -> was || fate == PairRules.OtherId.FOREIGN));
            }
        }
        return isForeign;
    }

    private CompletableFuture<PairRules.OtherId> fenceIfObsolete(long id, PairView view, Lineage lineage) {
        return witness.readMarker(id).thenCompose(found -> {
            PairRules.OtherId fate = found.map(
                            marker -> PairRules.judge(marker, view, lineage, areFormerMembersStopped))
                    .orElse(PairRules.OtherId.KEEP);
            return fate == PairRules.OtherId.FENCE ? witness.fence(id).thenApply(done -> fate) : completedFuture(fate);
        });
    }

    private CompletableFuture<Check> probe(Listing listing, PairView view) {
        return witness.obeysConditions(view.witness().id(), view.self())
                .thenCompose(obeys -> obeys
                        ? owner(listing, view).thenCompose(owner -> usable(owner, view))
                        : completedFuture(Check.of(Obstacle.IGNORES_CONDITIONS)));
    }

    /** A sole voter exits at another owner, whose claim may have followed an emptying since the listing. */
    private CompletableFuture<Check> usable(OptionalLong owner, PairView view) {
        return owner.orElse(view.self()) == view.self()
                ? completedFuture(Check.usable(owner))
                : witness.requireMarker(view.witness().id()).thenApply(marker -> Check.usable(owner));
    }

    /** The survivor writes its claim again if that is missing, before the absent member can. */
    private CompletableFuture<OptionalLong> owner(Listing listing, PairView view) {
        if (listing.hasClaim(view.witness())) {
            return witness.readOwner(view.witness()).thenApply(OptionalLong::of);
        }
        boolean hasTakenOver = view.isSoleVoter() && view.witness().lastChange() == WitnessState.Change.TAKEOVER;
        return hasTakenOver
                ? witness.createClaim(view.witness(), view.self()).thenApply(OptionalLong::of)
                : completedFuture(OptionalLong.empty());
    }
}
