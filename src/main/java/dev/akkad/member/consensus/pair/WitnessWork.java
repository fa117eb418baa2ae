package dev.akkad.member.consensus.pair;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.member.membership.recovery.Notes;
import dev.akkad.raft.Input;
import dev.akkad.raft.Membership;
import dev.akkad.raft.PairView;
import dev.akkad.raft.WitnessState;
import java.util.Optional;

/** The claim and the set-up, which belong to one change of voters or witness, and begin afresh after the next. */
final class WitnessWork {
    private final PairContext context;

    private Membership membership = Membership.NONE;
    private Claimant claimant;
    private SetUp setUp;
    private final Tokens tokens;

    WitnessWork(PairContext context) {
        this.context = context;
        this.claimant = new Claimant(context, WitnessState.NONE, Notes.NONE);
        this.tokens = new Tokens(context);
        this.setUp = new SetUp(context);
    }

    WitnessFacts observe(PairView view, Lineage lineage, Notes notes, Optional<PairReport> ofPeer, double now) {
        if (!view.witness().equals(membership.witness())
                || !view.membership().voters().equals(membership.voters())) {
            membership = view.membership();
            claimant = new Claimant(context, view.witness(), notes);
            setUp = new SetUp(context);
        }
        tokens.expect(view.witness().id(), notes, ofPeer);
        Check check = claimant.judge(context.checker().poll(view, lineage, notes, now));
        return new WitnessFacts(
                check,
                tokens.explain(setUp.explain(check)),
                claimant.claim(),
                setUp.race(),
                tokens.sharing(),
                tokens.seesPeer());
    }

    void advance(Facts facts, Lineage lineage, Notes notes) {
        claimant.advance(facts);
        tokens.advance(facts);
        Notes next = tokens.note(claimant.note(notes));
        if (!next.equals(notes)) {
            context.raft().accept(new Input.Note(next.encode()));
        }
        setUp.advance(facts, lineage);
    }
}
