package dev.akkad.member.client;

import dev.akkad.member.health.verdict.FailoverRules;
import dev.akkad.member.health.verdict.Finding;
import dev.akkad.member.health.verdict.PairStatus;
import dev.akkad.member.health.verdict.Verdicts;
import java.util.Optional;

/**
 * How far a member is on its way to a whole state. Until it has one it answers no client.
 *
 * @param applied the index that the state machine has applied; 0 while the store opens
 * @param target the index that it must reach, as far as that is known; never below {@code applied}
 * @param snapshotBytes what has arrived of a snapshot that is under way
 */
public record Startup(Phase phase, long applied, long target, long snapshotBytes) {
    /** A member that serves. */
    public static final Startup WHOLE = new Startup(Phase.WHOLE, 0, 0, 0);

    /** What the member does or waits for. A start goes through only some of these. */
    public enum Phase {
        OPENING_STORE("opening the store"),
        CHECKING_STORE("comparing the store with the other members"),
        AWAITING_SNAPSHOT("waiting for the leader's snapshot"),
        AWAITING_LEADER("waiting for a leader to confirm the log"),
        AWAITING_WITNESS("waiting for the witness, or for the other member of the pair"),
        APPLYING_LOG("applying the log"),
        WHOLE("serving");

        private final String text;

        Phase(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    public boolean isWhole() {
        return phase == Phase.WHOLE;
    }

    /** What anybody may learn of a member that is not whole. */
    public Finding verdict(Optional<PairStatus> pair) {
        boolean awaitsOthers = phase == Phase.AWAITING_LEADER || phase == Phase.AWAITING_WITNESS;
        return awaitsOthers && pair.orElse(null) instanceof PairStatus.Waiting waiting
                ? FailoverRules.waitingAtStart(waiting)
                : Verdicts.starting(phase.text());
    }
}
