package dev.akkad.member.consensus.pair;

import dev.akkad.member.health.verdict.PairStatus;
import dev.akkad.member.health.verdict.PairStatus.Obstacle;
import dev.akkad.raft.PairView;
import dev.akkad.raft.WitnessState;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Derives the {@link PairStatus}. */
final class StatusRules {
    private StatusRules() {}

    static Optional<PairStatus> of(Facts facts, long revision) {
        PairView view = facts.view();
        boolean takesPart = view.membership().isVoter(view.self()) || view.isAbsent();
        if (!takesPart || !view.witness().exists() && facts.own().has(Obstacle.NOT_CONFIGURED)) {
            return Optional.empty();
        } else if (view.membership().voters().size() > 2) {
            return Optional.of(new PairStatus.Suspended());
        } else if (!view.witness().exists()) {
            return Optional.of(beforeSetUp(facts));
        }
        return Optional.of(reasonToWait(facts)
                .<PairStatus>map(why -> new PairStatus.Waiting(
                        why, view.peer(), revision, facts.own().detail()))
                .orElseGet(() -> view.isOneOfTwoVoters() ? ofTwoVoters(facts) : oneCopy(view)));
    }

    private static PairStatus beforeSetUp(Facts facts) {
        if (facts.view().isSoleVoter()) {
            return new PairStatus.NoFailover(Obstacle.NO_PEER, facts.view().self(), "");
        }
        // A member without the flag sends no reports until the log has a witness.
        boolean lacksFlag = facts.peer().isEmpty() && facts.view().leader() != 0 && facts.outageLength() < 1;
        return lacksFlag
                ? new PairStatus.NoFailover(
                        Obstacle.NOT_CONFIGURED, facts.view().peer(), "")
                : ofTwoVoters(facts);
    }

    private static Optional<Obstacle> reasonToWait(Facts facts) {
        PairView view = facts.view();
        Optional<Obstacle> refused = PairRules.veto(facts).or(facts.check()::obstacle);
        if (view.awaitsStartCheck()) {
            return Optional.of(refused.orElse(Obstacle.UNCHECKED));
        } else if (view.isSoleVoter() || view.leader() != 0 || facts.outageLength() < 1) {
            return Optional.empty();
        } else if (facts.check().has(Obstacle.OUTDATED) && !view.isAbsent()) {
            return Optional.of(Obstacle.OUTDATED);
        } else if (view.isAbsent() || facts.own().claim() == PairReport.Claim.LOST) {
            return Optional.of(Obstacle.CLAIM_LOST);
        } else if (!view.mayClaim() && facts.own().claim() == PairReport.Claim.NONE) {
            return Optional.of(Obstacle.CHANGING);
        }
        return refused.or(
                () -> facts.own().fitness() == Fitness.UNFIT ? Optional.of(Obstacle.UNFIT) : Optional.empty());
    }

    private static PairStatus oneCopy(PairView view) {
        WitnessState witness = view.witness();
        return new PairStatus.OneCopy(
                view.membership().voters().first(), witness.absent(), PairStatus.Takeover.decode(witness.note()));
    }

    private static PairStatus ofTwoVoters(Facts facts) {
        PairView view = facts.view();
        PairReport peer = facts.peer().orElse(null);
        if (peer == null || view.leader() == 0 || facts.outageLength() >= 1) {
            // Its own obstacle says why no takeover ends the outage.
            return obstacle(view.self(), facts.own())
                    .filter(own -> !passesByItself(own.obstacle()))
                    .orElse(new PairStatus.NoFailover(Obstacle.SILENT, view.peer(), ""));
        }
        boolean isSettled = view.mayClaim()
                && view.isConfirmed()
                && peer.changeIndex() == facts.own().changeIndex();
        return Stream.concat(obstacle(view.self(), facts.own()).stream(), obstacle(view.peer(), peer).stream())
                .min(Comparator.comparing(found -> passesByItself(found.obstacle())))
                .map(PairStatus.class::cast)
                .orElse(
                        isSettled
                                ? ofSettled(facts, peer)
                                : new PairStatus.NoFailover(Obstacle.CHANGING, view.self(), ""));
    }

    /** A peer of release 0.3.0 has no tokens, and calls the pair healthy by now. */
    private static PairStatus ofSettled(Facts facts, PairReport peer) {
        PairView view = facts.view();
        if (peer.sharing().isEmpty()) {
            return new PairStatus.Healthy();
        } else if (!facts.own()
                .sharing()
                .orElseThrow()
                .isMutualWith(peer.sharing().get())) {
            return new PairStatus.NoFailover(Obstacle.UNCHECKED, facts.seesPeer() ? view.peer() : view.self(), "");
        } else if (facts.own().awaitsRedial() || peer.awaitsRedial()) {
            return new PairStatus.NoFailover(Obstacle.REDIAL, peer.awaitsRedial() ? view.self() : view.peer(), "");
        }
        return new PairStatus.Healthy();
    }

    private static boolean passesByItself(Obstacle obstacle) {
        return obstacle == Obstacle.UNCHECKED || obstacle == Obstacle.NOT_SET_UP;
    }

    private static Optional<PairStatus.NoFailover> obstacle(long member, PairReport report) {
        return report.access()
                .or(() -> ownObstacle(report))
                .map(found -> new PairStatus.NoFailover(found, member, report.detail()));
    }

    private static Optional<Obstacle> ownObstacle(PairReport report) {
        if (report.isLeaving()) {
            return Optional.of(Obstacle.STOPPING);
        } else if (report.claim() != PairReport.Claim.NONE) {
            return Optional.of(report.claim() == PairReport.Claim.OPEN ? Obstacle.CLAIM_OPEN : Obstacle.CLAIM_LOST);
        }
        return switch (report.fitness()) {
            case FIT -> Optional.empty();
            case STRAINED -> Optional.of(Obstacle.STRAINED);
            case UNFIT -> Optional.of(Obstacle.UNFIT);
        };
    }
}
