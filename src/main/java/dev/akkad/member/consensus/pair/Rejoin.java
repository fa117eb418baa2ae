package dev.akkad.member.consensus.pair;

import dev.akkad.base.Bytes;
import dev.akkad.raft.ConfigChange;
import dev.akkad.raft.Input;
import dev.akkad.raft.PairView;
import java.util.Optional;

/** Measures for how long the absent member has been in sync, and how often it has failed soon after a promotion. */
final class Rejoin {
    /** A failure within so many election time-outs of the promotion is a relapse. */
    private static final int PROBATION = 30;

    private final Lag lag = new Lag();

    private double inSyncSince;
    private double promotedAt = Double.NEGATIVE_INFINITY;
    private int relapses;
    private boolean wasAlone;

    /** Call with every view. Returns the promotion, if it is due. */
    Optional<Input> next(Facts facts) {
        PairView view = facts.view();
        boolean isAlone = view.isSoleVoter() && view.witness().absent() != 0;
        if (isAlone && !wasAlone) {
            boolean isRelapse = facts.now() - promotedAt < PROBATION && !facts.isAnyReport(PairReport::isLeaving);
            relapses = isRelapse ? relapses + 1 : 0;
        }
        wasAlone = isAlone;
        boolean keepsUp = lag.observe(view.peerMatch(), view.committed(), facts.now()) < 1 && facts.outageLength() < 1;
        if (!isAlone
                || !view.leads()
                || !keepsUp
                || view.peerMatch() < view.witness().changeIndex()) {
            inSyncSince = facts.now();
            return Optional.empty();
        } else if (!PairRules.promotes(facts, facts.now() - inSyncSince, relapses)) {
            return Optional.empty();
        }
        promotedAt = facts.now();
        ConfigChange promotion = new ConfigChange(ConfigChange.Type.REJOIN, view.peer(), Bytes.EMPTY);
        return Optional.of(new Input.ChangePair(view.membership(), promotion));
    }
}
