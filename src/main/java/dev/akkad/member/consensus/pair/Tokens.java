package dev.akkad.member.consensus.pair;

import dev.akkad.member.health.verdict.PairStatus.Obstacle;
import dev.akkad.member.membership.recovery.Notes;
import dev.akkad.member.membership.recovery.Notes.Token;
import java.util.Optional;

/**
 * Shows that both members see the same witness. A copy of it has the marker too, so each process writes a token of its
 * own, and the other member looks for that.
 */
final class Tokens {
    private static final int RETRY_PAUSE_MAX = 1;

    private final PairContext context;
    private final Requests requests;
    private Token drawn = Token.NONE;
    private Token written = Token.NONE;
    private Token expected = Token.NONE;
    private Token seen = Token.NONE;
    private Token missed = Token.NONE;

    Tokens(PairContext context) {
        this.context = context;
        this.requests = new Requests(context.actor(), RETRY_PAUSE_MAX);
    }

    /** Call first for each view. The peer's last token still counts after a restart, when that may be gone. */
    void expect(long witnessId, Notes notes, Optional<PairReport> ofPeer) {
        Token last = ofPeer.flatMap(PairReport::sharing)
                .map(PairReport.Sharing::token)
                .filter(token -> token.witnessId() == witnessId)
                .orElse(notes.peerToken());
        expected = last.witnessId() == witnessId ? last : Token.NONE;
        if (drawn.witnessId() != witnessId) {
            drawn = new Token(witnessId, context.env().newRandomId());
        }
    }

    /** Whether this member has found the peer's last token, if there is any. */
    boolean seesPeer() {
        return expected.equals(Token.NONE) || expected.equals(seen);
    }

    PairReport.Sharing sharing() {
        return new PairReport.Sharing(written.equals(drawn) ? written : Token.NONE, seen.value());
    }

    Check explain(Check check) {
        return check.obstacle().isEmpty() && !seesPeer() && expected.equals(missed)
                ? Check.of(Obstacle.NOT_SHARED)
                : check;
    }

    Notes note(Notes notes) {
        return expected.equals(Token.NONE) ? notes : notes.with(expected);
    }

    /** A failure is the {@link Checker}'s to report. */
    void advance(Facts facts) {
        if (facts.check().obstacle().isPresent() || !requests.isDue(facts.now())) {
            return;
        }
        Token own = drawn;
        Token wanted = expected;
        // A mount that was corrected without a restart lacks this process's token.
        boolean isMissed =
                facts.peer().filter(peer -> peer.has(Obstacle.NOT_SHARED)).isPresent();
        if ((isMissed || !written.equals(own)) && PairRules.writesToken(facts)) {
            requests.send(
                    facts.now(),
                    context.witness().createToken(own.witnessId(), own.value()),
                    isNew -> onWritten(own, isNew),
                    this::onError);
        }
        if (!seesPeer()) {
            requests.send(
                    facts.now(),
                    context.witness().hasToken(wanted.witnessId(), wanted.value()),
                    isThere -> onRead(wanted, isThere),
                    this::onError);
        }
    }

    private void onWritten(Token token, boolean isNew) {
        written = token;
        if (!isNew) {
            requests.pauseFor(Checker.SHORT_INTERVAL);
        }
    }

    private void onRead(Token token, boolean isThere) {
        if (isThere) {
            seen = token;
            requests.pauseFor(0);
        } else {
            missed = token;
            requests.pauseFor(Checker.SHORT_INTERVAL);
        }
    }

    private void onError(String error) {
        context.checker().checkSoon();
    }
}
