package dev.akkad.member.consensus.pair;

import dev.akkad.base.LogThrottle;
import dev.akkad.member.consensus.witness.WitnessClient;
import dev.akkad.member.health.verdict.PairStatus;
import dev.akkad.member.membership.recovery.Notes;
import dev.akkad.raft.Input;
import dev.akkad.raft.WitnessState;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Claims one pairing and takes over. Each attempt begins with a sync of the journal, because a winner whose disk hangs
 * would lock out the healthy member. The journal then holds the claim's nonce, by which a disk knows its own claim.
 */
final class Claimant {
    private static final Logger LOG = LoggerFactory.getLogger(Claimant.class);
    private static final int RETRY_PAUSE_MAX = 1;

    /** A restart of Raft forgets the request for a sync. */
    private static final int SYNC_WAIT_MAX = 10;

    private record Sync(long token, double askedAt) {}

    private final PairContext context;
    private final WitnessState pairing;
    private final Requests requests;

    private PairReport.Claim claim;

    /** 0 unless the claim is about to be sent, or has been. */
    private long nonce;

    private @Nullable Sync sync;
    private boolean hasWon;
    private final LogThrottle errors = LogThrottle.perMinute(1);

    Claimant(PairContext context, WitnessState pairing, Notes notes) {
        this.claim = noted(pairing, notes);
        this.nonce = notes.claimOf(pairing).nonce();
        this.context = context;
        this.pairing = pairing;
        this.requests = new Requests(context.actor(), RETRY_PAUSE_MAX);
    }

    /** An earlier process may have sent a claim whose nonce it has noted. */
    static PairReport.Claim noted(WitnessState pairing, Notes notes) {
        Notes.Claim noted = notes.claimOf(pairing);
        if (pairing.lastChange() != WitnessState.Change.PAIRING || noted.equals(Notes.Claim.NONE)) {
            return PairReport.Claim.NONE;
        }
        return noted.isLost() ? PairReport.Claim.LOST : PairReport.Claim.OPEN;
    }

    PairReport.Claim claim() {
        return claim;
    }

    /** A check may find the peer's claim, that of an earlier process, or one that is newer than this disk. */
    Check judge(Check check) {
        if (check.owner().isEmpty() || pairing.lastChange() != WitnessState.Change.PAIRING) {
            return check;
        }
        boolean isDisowned = check.owner().get().disowns(nonce);
        boolean isLost = isDisowned || check.hasOtherOwnerThan(context.self()) || claim == PairReport.Claim.LOST;
        claim = isLost ? PairReport.Claim.LOST : PairReport.Claim.OPEN;
        return isDisowned ? Check.of(PairStatus.Obstacle.OUTDATED) : check;
    }

    /** The notes with what a restart must not forget. */
    Notes note(Notes notes) {
        Notes.Claim own = new Notes.Claim(pairing.id(), pairing.pairingIndex(), nonce, claim == PairReport.Claim.LOST);
        if (pairing.lastChange() != WitnessState.Change.PAIRING) {
            return notes;
        }
        return notes.with(nonce == 0 && !own.isLost() ? Notes.Claim.NONE : own);
    }

    void advance(Facts facts) {
        if (hasWon) {
            hasWon = false; // if Raft does not take over, the claim is still open, and is repeated
            takeOver(facts);
            return;
        }
        Optional<PairRules.ClaimReason> reason = PairRules.claimReason(facts);
        if (reason.isEmpty() || !context.checker().obeysConditions() || !requests.isDue(facts.now())) {
            sync = null;
            // A copy of this disk must not hold the nonce of a claim that is made only later.
            nonce = claim == PairReport.Claim.NONE ? 0 : nonce;
        } else if (isSynced(facts)) {
            sync = null;
            send(facts, reason.get());
        }
    }

    private boolean isSynced(Facts facts) {
        if (nonce == 0) {
            nonce = context.env().newRandomId();
        }
        if (sync == null || facts.now() - sync.askedAt() > SYNC_WAIT_MAX) {
            sync = new Sync(context.env().nextId(), facts.now());
            context.raft().accept(new Input.Sync(sync.token()));
        }
        boolean isNoted = facts.view().areNotesDurable()
                && Notes.decode(facts.view().notes()).claimOf(pairing).nonce() == nonce;
        return isNoted && facts.view().syncedToken().equals(OptionalLong.of(sync.token()));
    }

    private void send(Facts facts, PairRules.ClaimReason reason) {
        if (claim == PairReport.Claim.NONE) {
            LOG.atInfo()
                    .addKeyValue("pairing-index", pairing.pairingIndex())
                    .addKeyValue("reason", reason)
                    .log("claiming the pair at the witness");
        }
        claim = PairReport.Claim.OPEN;
        requests.send(
                facts.now(), context.witness().claim(pairing, context.self(), nonce), this::onResult, this::onError);
    }

    private void onResult(WitnessClient.Claim result) {
        requests.backOff();
        switch (result) {
            case WON -> hasWon = true;
            case LOST -> claim = PairReport.Claim.LOST;
            case DISOWNED -> {
                claim = PairReport.Claim.LOST;
                context.checker().checkSoon();
            }
            case VOID -> context.checker().checkSoon();
        }
    }

    private void onError(String error) {
        if (errors.admits("claim", context.env().clock().monotonicMillis())) {
            LOG.warn("the claim has failed, and is repeated: {}", error);
        }
        context.checker().checkSoon();
    }

    private void takeOver(Facts facts) {
        if (PairRules.veto(facts).isEmpty()) {
            PairStatus.Takeover note = new PairStatus.Takeover(
                    context.env().clock().wallMillis(), context.revision().getAsLong());
            boolean isPlanned = facts.lastOfPeer().filter(PairReport::isLeaving).isPresent();
            context.raft().accept(new Input.TakeOver(pairing.pairingIndex(), note.encode(), isPlanned));
        }
    }
}
