package dev.akkad.member.pair;

import dev.akkad.lineage.Lineage;
import dev.akkad.raft.Membership;
import dev.akkad.raft.PairView;
import dev.akkad.raft.WitnessState;

/** The claim and the set-up, which belong to one change of voters or witness, and begin afresh after the next. */
final class WitnessWork {
    private final PairContext context;

    private Membership membership = Membership.NONE;
    private Claimant claimant;
    private SetUp setUp;

    WitnessWork(PairContext context) {
        this.context = context;
        this.claimant = new Claimant(context, WitnessState.NONE);
        this.setUp = new SetUp(context);
    }

    Facts observe(FactFinder finder, PairView view, Lineage lineage, double now) {
        if (!view.witness().equals(membership.witness())
                || !view.membership().voters().equals(membership.voters())) {
            membership = view.membership();
            claimant = new Claimant(context, view.witness());
            setUp = new SetUp(context);
        }
        Check check = context.checker().poll(view, lineage, now);
        return finder.facts(view, check, setUp.explain(check), claimant.claim(check), setUp.race());
    }

    /** @param areAllUpgraded whether every member could read the entries of a pair */
    void advance(Facts facts, boolean areAllUpgraded) {
        claimant.advance(facts);
        if (areAllUpgraded) {
            setUp.advance(facts);
        }
    }
}
