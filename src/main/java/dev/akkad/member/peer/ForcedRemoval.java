package dev.akkad.member.peer;

import dev.akkad.machine.Machine;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.member.membership.belonging.ForcingRules;
import dev.akkad.member.membership.belonging.ForcingRules.Data;
import dev.akkad.member.membership.belonging.ForcingRules.Leader;
import dev.akkad.member.peer.state.PeerHistories;
import dev.akkad.member.runtime.MemberContext;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** Carries out the {@link ForcingRules} when a peer has gone on without this member. For the guardian's thread. */
public final class ForcedRemoval {
    /** Far longer than an election. */
    private static final long LEADERLESS_MILLIS = 60_000;

    /** Enough for members that have just started to elect a leader. */
    private static final int FIRST_ELECTIONS = 10;

    private static final String REFUSAL = "member %x has removed this member with --force-new-cluster, after revision"
            + " %d. This member has revision %d and %d later log entries, so it may have writes that the new cluster"
            + " lacks. Its files are unchanged. If they are the right ones, stop the forced cluster and start this"
            + " member again; if not, move them aside and add it as a new member";

    private final MemberContext member;

    /** Empty until a notice has left this member running. */
    private OptionalLong leaderDueMillis = OptionalLong.empty();

    public ForcedRemoval(MemberContext member) {
        this.member = member;
    }

    /**
     * The peer repeats its notice for each message of this member.
     *
     * @param leave for a member that has nothing which the forced history lacks
     * @param refuse for one that has, with the reason; not while its own history has a leader
     */
    public void onNotice(long from, Lineage theirs, Runnable leave, Consumer<String> refuse) {
        Machine machine = member.machineState().opened();
        PeerHistories histories = member.peerState().histories;
        Lineage forcing = theirs.forcingOf(histories.own()).orElse(null);
        if (forcing != null) {
            member.peerState().pair.markForced(from);
        }
        if (machine == null || forcing == null || !histories.isReplayed()) {
            return;
        }
        long lastIndex =
                Math.max(histories.replayedIndex(), member.raftState().tail().lastIndex());
        Data own = new Data(histories.lineage(), machine.revision(), machine.appliedIndex(), lastIndex);
        long now = member.env().clock().monotonicMillis();
        Leader leader = leader(now);
        switch (ForcingRules.fate(own, theirs, forcing, leader)) {
            case LEAVE -> leave.run();
            case GO_ON -> awaitLeader(leader, now);
            case REFUSE ->
                refuse.accept(REFUSAL.formatted(
                        from, forcing.revision(), own.revision(), own.lastIndex() - own.appliedIndex()));
        }
    }

    private Leader leader(long nowMillis) {
        if (member.raftState().view().leader() != 0) {
            return Leader.PRESENT;
        }
        return nowMillis >= leaderDueMillis.orElse(Long.MAX_VALUE) ? Leader.LOST : Leader.AWAITED;
    }

    private void awaitLeader(Leader leader, long nowMillis) {
        if (leader == Leader.PRESENT) {
            leaderDueMillis = OptionalLong.of(nowMillis + LEADERLESS_MILLIS);
        } else if (leaderDueMillis.isEmpty()) {
            long electionMillis =
                    member.env().settings().timing().electionTimeout().toMillis();
            leaderDueMillis = OptionalLong.of(nowMillis + FIRST_ELECTIONS * electionMillis);
        }
    }
}
