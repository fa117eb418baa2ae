package dev.akkad.member.node;

import dev.akkad.lineage.Lineage;
import dev.akkad.lineage.Position;
import dev.akkad.lineage.Relation;
import dev.akkad.machine.Machine;
import dev.akkad.member.state.PeerHistories;
import java.util.function.Consumer;

/** What a member does when a peer has gone on without it, by {@code --force-new-cluster}. For the guardian's thread. */
final class ForcedRemoval {
    /** Far longer than an election. */
    private static final long LEADERLESS_MILLIS = 60_000;

    /** Enough for members that have just started to elect a leader. */
    private static final int FIRST_ELECTIONS = 10;

    private final MemberContext member;
    private long ledUntilMillis = Long.MIN_VALUE;

    ForcedRemoval(MemberContext member) {
        this.member = member;
    }

    /**
     * The peer repeats its notice for each message of this member.
     *
     * @param leave for a member that has nothing which the forced history lacks
     * @param refuse for one that has, with the reason; not while its own history has a leader
     */
    void onNotice(long from, Lineage theirs, Runnable leave, Consumer<String> refuse) {
        Machine machine = member.machineState().opened();
        PeerHistories histories = member.peerState().histories;
        Lineage forcing = theirs.forcingOf(histories.own()).orElse(null);
        if (machine == null || forcing == null || !histories.isReplayed()) {
            return;
        }
        // Each entry after the branch that is not applied yet may be a write, however far the store is behind.
        long lastIndex =
                Math.max(histories.replayedIndex(), member.raftState().tail().lastIndex());
        long unapplied = Math.max(0, lastIndex - Math.max(machine.appliedIndex(), forcing.index()));
        long revision =
                unapplied == 0 ? machine.revision() : Math.max(machine.revision(), forcing.revision()) + unapplied;
        Position own = new Position(0, histories.lineage(), revision);
        long now = member.env().clock().monotonicMillis();
        if (own.relationTo(new Position(0, theirs, theirs.revision())) == Relation.BEHIND) {
            leave.run();
        } else if (member.raftState().view().leader() != 0) {
            ledUntilMillis = now + LEADERLESS_MILLIS;
        } else if (ledUntilMillis == Long.MIN_VALUE) {
            ledUntilMillis = now
                    + FIRST_ELECTIONS
                            * member.env().settings().timing().electionTimeout().toMillis();
        } else if (now >= ledUntilMillis) {
            refuse.accept(
                    ("member %x has removed this member with --force-new-cluster, after revision %d. This member has"
                                    + " revision %d and %d later log entries, so it may"
                                    + " have writes that the new cluster lacks."
                                    + " Its files are unchanged. If they are the right"
                                    + " ones, stop the forced cluster and start"
                                    + " this member again; if not, move them aside and add it as a new member")
                            .formatted(
                                    from, forcing.revision(), machine.revision(), lastIndex - machine.appliedIndex()));
        }
    }
}
