package dev.akkad.member.consensus.pair;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.member.consensus.witness.Marker;
import dev.akkad.member.consensus.witness.WitnessId;
import dev.akkad.member.health.verdict.PairStatus.Obstacle;
import dev.akkad.member.membership.recovery.Kin;
import dev.akkad.member.membership.recovery.Notes;
import dev.akkad.member.membership.recovery.RecoveryRules;
import dev.akkad.raft.PairView;
import dev.akkad.raft.WitnessState;
import java.util.Optional;

/** Decides who claims, takes over, serves, rejoins and is fenced. Times are in election time-outs. */
public final class PairRules {
    /** The last leader goes first, so that a broken link does not move the clients. */
    private static final int LEADER_WAIT = 2;

    private static final int FOLLOWER_WAIT = 3;

    /** So that both machines can boot together. */
    private static final int BOOT_WAIT = 10;

    /** A strained member must still claim in the end, or nobody could free its space. */
    private static final int STRAINED_WAIT = 10;

    /** The time in which the witness and the peer can object to a start that the other of them allows. */
    private static final int OBJECTION_WAIT = 2;

    /** How long a member that starts waits for a silent witness, which may know that a disk is an old copy. */
    private static final int FIRST_CHECK_WAIT = 5;

    private static final int IN_SYNC_WAIT = 10;
    private static final int RELAPSES_MAX = 5;
    private static final int SILENT_HEARTBEATS = 3;

    enum ClaimReason {
        /** A pairing with a claim cannot fail over any more, so its owner takes over even beside a healthy peer. */
        OPEN_CLAIM,
        PEER_STOPS,
        PEER_FAILED
    }

    enum RaceResult {
        UNDER_WAY,
        ONE_WINNER_EACH,
        CONDITIONS_IGNORED
    }

    /** What to do with an id in the witness that is not the one in force. */
    enum OtherId {
        FENCE,
        /** It may be this cluster's next one. */
        KEEP,
        FOREIGN
    }

    private PairRules() {}

    /** Why this member claims now, if it does. It syncs its journal, and then asks again. */
    static Optional<ClaimReason> claimReason(Facts facts) {
        PairReport own = facts.own();
        boolean isFit = own.fitness() != Fitness.UNFIT && !own.isLeaving();
        if (!facts.view().mayClaim()
                || !isFit
                || !facts.seesPeer()
                || own.claim() == PairReport.Claim.LOST
                || veto(facts).isPresent()) {
            return Optional.empty();
        }
        // Even its own claim waits for a peer that is booting, because this disk may be older than that claim.
        boolean hasMetPeer = facts.outage().lastRole() != Outage.LastRole.NONE
                || facts.lastOfPeer().isPresent();
        if (!hasMetPeer && facts.now() < BOOT_WAIT) {
            return Optional.empty();
        }
        if (own.claim() == PairReport.Claim.OPEN) {
            return Optional.of(ClaimReason.OPEN_CLAIM);
        } else if (facts.lastOfPeer().filter(PairReport::isLeaving).isPresent()) {
            return Optional.of(ClaimReason.PEER_STOPS);
        }
        return facts.outageLength() >= patience(facts) ? Optional.of(ClaimReason.PEER_FAILED) : Optional.empty();
    }

    private static int patience(Facts facts) {
        int byRole = switch (facts.outage().lastRole()) {
            case LEADER -> LEADER_WAIT;
            case FOLLOWER -> FOLLOWER_WAIT;
            case NONE -> BOOT_WAIT;
        };
        return byRole + (facts.own().fitness() == Fitness.STRAINED ? STRAINED_WAIT : 0);
    }

    /** What a peer has said that forbids going on alone, whatever the witness says. */
    static Optional<Obstacle> veto(Facts facts) {
        if (facts.belonging() != Facts.Belonging.MEMBER) {
            return Optional.of(Obstacle.OTHER_HISTORY);
        }
        boolean hasForgottenClaim = facts.own().claim() == PairReport.Claim.NONE
                && facts.view().isOneOfTwoVoters()
                && hasPeerClaim(facts, PairReport.Claim.LOST);
        return hasForgottenClaim || knowsLessThanPeer(facts) ? Optional.of(Obstacle.OUTDATED) : Optional.empty();
    }

    private static boolean hasPeerClaim(Facts facts, PairReport.Claim claim) {
        return facts.lastOfPeer().filter(peer -> peer.claim() == claim).isPresent();
    }

    /**
     * Whether this member must not form a majority with its peer. One of them may have gone on alone, on a disk that
     * has been rolled back since, and Raft would then serve without those writes.
     *
     * @param isStarting whether it has ignored its peer ever since its start
     */
    static boolean ignoresPeer(Facts facts, boolean isStarting) {
        boolean isPaired =
                facts.view().isOneOfTwoVoters() && facts.view().witness().lastChange() == WitnessState.Change.PAIRING;
        if (!isPaired
                || facts.isAnyReport(peer -> peer.changeIndex() > facts.own().changeIndex())) {
            return false;
        }
        boolean hasPeerForgotten =
                facts.own().claim() == PairReport.Claim.LOST && !hasPeerClaim(facts, PairReport.Claim.OPEN);
        boolean awaitsCheck = isStarting && facts.check().has(Obstacle.UNCHECKED) && facts.now() < FIRST_CHECK_WAIT;
        return hasPeerForgotten || awaitsCheck || facts.check().has(Obstacle.OUTDATED);
    }

    /** Nothing in the witness is ever deleted, so a member that fails before it has caught up writes no token. */
    static boolean writesToken(Facts facts) {
        return facts.view().leader() != 0
                && facts.peer()
                        .filter(peer -> peer.changeIndex() == facts.own().changeIndex())
                        .isPresent();
    }

    /** Whether clients may not have dialled this member since its return. After its takeover they have no choice. */
    static boolean awaitsRedial(Facts facts) {
        // The answer must be ready before the promotion, or the member would be ready for a moment.
        boolean isOfPair = facts.view().isOneOfTwoVoters() || facts.view().isAbsent();
        return isOfPair && facts.isAnyReport(PairReport::awaitsRedial);
    }

    private static boolean knowsLessThanPeer(Facts facts) {
        return facts.isAnyReport(peer -> peer.changeIndex() > facts.own().changeIndex()
                || peer.committed() > facts.view().lastIndex());
    }

    /** Whether a sole voter that has just started may serve. {@link #exitReason} comes first. */
    static boolean passesStartCheck(Facts facts) {
        boolean witnessAllows = facts.check().obstacle().isEmpty();
        boolean peerAllows = facts.peer().filter(peer -> peer.committed() > 0).isPresent();
        boolean isAllowed = facts.now() < OBJECTION_WAIT ? witnessAllows && peerAllows : witnessAllows || peerAllows;
        return isAllowed && veto(facts).isEmpty();
    }

    /** Why a sole voter must exit: somebody else may take writes. */
    static Optional<String> exitReason(Facts facts) {
        PairView view = facts.view();
        if (!view.witness().exists() || !view.isSoleVoter() || facts.belonging() == Facts.Belonging.REMOVED) {
            return Optional.empty();
        }
        boolean hasLostClaim = view.witness().lastChange() == WitnessState.Change.TAKEOVER
                && facts.check().hasOtherOwnerThan(view.self());
        // A report from before the last pairing may have been under way since the peer was alone.
        boolean isPeerAlone = facts.isAnyReport(peer ->
                peer.isSoleVoter() && peer.changeIndex() > view.witness().pairingIndex());
        if (facts.check().has(Obstacle.FENCED) || facts.belonging() == Facts.Belonging.FORCED_OUT) {
            return Optional.of("the cluster was forced, restored or given another witness without this member");
        } else if (facts.check().has(Obstacle.OUTDATED)) {
            return Optional.of("the witness records a later takeover, so this member's disk is an old copy");
        } else if (hasLostClaim || isPeerAlone) {
            return Optional.of("the other member has taken over too, so the witness or a disk has lost data");
        }
        return knowsLessThanPeer(facts)
                ? Optional.of("another member has later entries, so this member's disk is an old copy")
                : Optional.empty();
    }

    /**
     * Whether the sole voter promotes the absent member, which is in sync. One that stops does so at once, so that its
     * peer need not wait for it.
     */
    static boolean promotes(Facts facts, double inSyncFor, int relapses) {
        boolean isSustained = inSyncFor >= IN_SYNC_WAIT * (1 + Math.min(relapses, RELAPSES_MAX));
        return facts.peer()
                .filter(peer -> peer.fitness() != Fitness.UNFIT)
                .filter(peer -> facts.own().isLeaving() || isSustained && !peer.isLeaving())
                .isPresent();
    }

    /** Whether a member that stops should stay, because its peer can still be enabled to go on without it. */
    static boolean delaysStop(Facts facts) {
        PairView view = facts.view();
        PairReport peer = facts.peer().orElse(null);
        if (peer == null || !view.witness().exists() || peer.fitness() == Fitness.UNFIT) {
            return false;
        } else if (view.isSoleVoter()) {
            return view.leads();
        } else if (view.isAbsent()) {
            return peer.isLeaving();
        } else if (view.witness().lastChange() != WitnessState.Change.PAIRING) {
            return false;
        }
        boolean isSettled = view.isConfirmed()
                && peer.changeIndex() == facts.own().changeIndex()
                && peer.claim() == PairReport.Claim.NONE
                && facts.own().claim() == PairReport.Claim.NONE;
        boolean reachesWitness = peer.access().isEmpty() || peer.has(Obstacle.UNCHECKED);
        return reachesWitness && !(peer.isLeaving() && isSettled);
    }

    /** Both must miss the marker. If only one does, its mount or its settings are wrong. */
    static boolean needsSetUp(Facts facts) {
        return facts.view().isOneOfTwoVoters()
                && facts.check().has(Obstacle.NOT_SET_UP)
                && facts.peer().filter(peer -> peer.has(Obstacle.NOT_SET_UP)).isPresent();
    }

    /** This finds storage that ignores conditions. It does not prove that creation is atomic. */
    static RaceResult judge(PairReport.Race own, PairReport.Race peer) {
        if (own.id() == peer.id() && (own.isFlawed() || peer.isFlawed())) {
            return RaceResult.CONDITIONS_IGNORED;
        } else if (own.id() != peer.id() || (own.decided() & peer.decided()) != PairReport.Race.ALL) {
            return RaceResult.UNDER_WAY;
        }
        return (own.won() ^ peer.won()) == PairReport.Race.ALL
                ? RaceResult.ONE_WINNER_EACH
                : RaceResult.CONDITIONS_IGNORED;
    }

    /** Whether the leader may append WITNESS. With a silent voter it would not commit, and would forbid a claim. */
    static boolean mayChangeWitness(Facts facts) {
        return facts.view().leads() && facts.peer().isPresent() && facts.outageLength() < 0.5;
    }

    static boolean dropsWitness(Facts facts) {
        return facts.view().witness().exists()
                && !facts.view().isSoleVoter()
                && mayChangeWitness(facts)
                && facts.view().membership().voters().stream()
                        .allMatch(voter -> facts.currentOf(voter)
                                .filter(report -> report.has(Obstacle.NOT_CONFIGURED))
                                .isPresent());
    }

    /**
     * An id that was drawn before the last change can never be recorded, so even a member that is behind fences only
     * ids that are obsolete.
     */
    static OtherId judge(WitnessId other, PairView view, Lineage lineage, Notes notes) {
        Marker marker = other.marker();
        if (marker.history() == lineage.id()) {
            return view.isConfirmed() && marker.index() < view.witness().changeIndex() ? OtherId.FENCE : OtherId.KEEP;
        }
        Kin kin = new Kin(lineage, 0, notes.restore().formerMembers());
        return RecoveryRules.fencesLater(notes, kin, other) ? OtherId.FENCE : OtherId.FOREIGN;
    }

    /** Why the leader of a cluster with a witness refuses a change that is otherwise valid. */
    public static Optional<EtcdError> refusal(PairView view, MemberChange change, int heartbeatTicks) {
        boolean promotes = change.kind() == MemberChange.Kind.PROMOTE;
        boolean removesVoter =
                change.kind() == MemberChange.Kind.REMOVE && view.membership().isVoter(change.memberId());
        if (view.membership().voters().size() > 2) {
            return Optional.empty();
        } else if (change.kind() == MemberChange.Kind.ADD) {
            return Optional.of(EtcdError.PAIR_NEEDS_LEARNER);
        } else if (!promotes && !removesVoter) {
            return Optional.empty();
        } else if (view.witness().absent() != 0) {
            return Optional.of(EtcdError.PAIR_MEMBER_ABSENT);
        }
        boolean isSilent = view.silentTicks().orElse(0) > (long) SILENT_HEARTBEATS * heartbeatTicks;
        return isSilent ? Optional.of(EtcdError.PAIR_MEMBER_SILENT) : Optional.empty();
    }
}
