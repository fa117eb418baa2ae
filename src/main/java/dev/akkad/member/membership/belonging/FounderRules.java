package dev.akkad.member.membership.belonging;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.lineage.Position;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Decides what becomes of a founder, one of a cluster's first members, that starts without data. It cannot tell whether
 * its cluster is new or its disk was wiped. In the second case it must never take part under its old id, because it has
 * lost its votes and its log. With {@code --initial-cluster-state=existing} it founds nothing. Otherwise:
 *
 * <ul>
 *   <li>Its flags name other founders, and it has no {@code --autopilot}. It asks them whether it has run before, and
 *       exits if one says so. Otherwise it takes part once it {@link #hasEnoughAnswers}.
 *   <li>Its flags name other founders, and it has {@code --autopilot}. {@link #next} founds only if all of them are
 *       new. If the cluster has run, {@link JoinRules} give the member a new id.
 *   <li>Its flags name only itself, as those of a grown cluster's first member may. This <b>lone founder</b> has nobody
 *       to ask, so it founds an empty cluster, and admits no peer of the old one ({@link PeerRules}). <b>It serves that
 *       cluster, and takes writes, until the old leader reaches it.</b> That leader {@link #summons} it. It then stops
 *       ({@link #answer}). Within five minutes of its founding, it sets its files aside with those writes, and rejoins
 *       under a new id even without {@code --autopilot}. Later it waits until an operator chooses between the two
 *       clusters. A cluster of two has no leader left to summon it, so a member with a witness refuses to found alone.
 * </ul>
 */
public final class FounderRules {
    /** Within this time of its founding, a summoned founder sets its writes aside without asking an operator. */
    private static final long YOUNG_MILLIS = Duration.ofMinutes(5).toMillis();

    private FounderRules() {}

    /**
     * In a new cluster some founders may not be running yet. But no leader could exist without a majority, and the slow
     * one may be the only one that knows this member.
     *
     * @param isOverdue whether the silent ones have had an election time-out to answer
     */
    public static boolean hasEnoughAnswers(int founders, int silent, boolean isOverdue) {
        boolean isMajority = 2 * (founders - silent) > founders;
        return silent == 0 || (isOverdue && isMajority);
    }

    /** What the other founders have answered since this process began. */
    public enum Others {
        /** Each was new at some time, so no earlier disk of this member has voted in an election that any remembers. */
        ALL_NEW,
        /** None has data, but some have not agreed to found. */
        ALL_EMPTY,
        /** Even a majority of new ones is not enough: two wiped members would found while the third is away. */
        SOME_UNKNOWN
    }

    /**
     * @param mayFound whether neither its flags nor its directory show that a cluster has run
     * @param hasVeto whether it must still consult the backup, or the backup shows that a cluster has run
     * @param hasFoundCluster whether an answer shows that a cluster has run, and the directory does not show that yet
     */
    public record Round(boolean mayFound, boolean hasVeto, Others others, boolean hasFoundCluster) {}

    public enum Step {
        FOUND,
        /** It notes on disk that a cluster has run, and from then on only joins. */
        REMEMBER,
        /** Only the backup stands in the way of a founding. */
        CONSULT_BACKUP,
        WAIT
    }

    public static Step next(Round round) {
        if (round.mayFound() && !round.hasVeto() && round.others() == Others.ALL_NEW) {
            return Step.FOUND;
        }
        if (round.hasFoundCluster()) {
            return Step.REMEMBER;
        }
        if (round.mayFound() && round.hasVeto() && round.others() != Others.SOME_UNKNOWN) {
            return Step.CONSULT_BACKUP;
        }
        return Step.WAIT;
    }

    /** Whether a member was founded empty, and has never had another member. */
    public static boolean isLone(Lineage lineage, int members, int removedMembers) {
        return lineage.kind() == Lineage.Kind.FOUNDED && members == 1 && removedMembers == 0;
    }

    /**
     * Whether the leader summons whoever runs at a member's URL, if that member does not announce the leader's history.
     *
     * @param founder who has founded the leader's cluster alone
     * @param announced the id of the member's history; empty if it is silent
     */
    public static boolean summons(long founder, Set<Long> removed, long member, OptionalLong announced) {
        // The links do not reach a removed founder at its successor's URL, so the successor seems silent.
        return announced.isPresent() ? member == founder : removed.contains(founder);
    }

    /**
     * A member that has got a summons.
     *
     * @param isCurrent whether it has applied its journal, which may hold its history's id, or other members
     * @param ageMillis the time since its founding; negative if its clock was set back
     * @param dismissed the histories against which an operator has decided
     * @param isForced {@code --force-new-cluster}
     */
    public record Summoned(
            long memberId,
            Lineage lineage,
            boolean isLone,
            boolean isCurrent,
            long ageMillis,
            Set<Long> dismissed,
            boolean isForced) {}

    /** All but the last two ignore the summons. */
    public enum Answer {
        UNAUTHENTICATED,
        NOT_LONE,
        OTHER_MEMBER,
        DISMISSED,
        NOT_CURRENT,
        SAME_HISTORY,
        YOUNGER_HISTORY,
        /** It stops serving, sets its files aside, and joins the older history under a new id. */
        REJOIN,
        /** It stops serving, and keeps its files until an operator chooses with {@code akkadutl lineage}. */
        AWAIT_OPERATOR
    }

    public static Answer answer(Summoned self, Summons summons, boolean isAuthentic) {
        if (!isAuthentic) {
            return Answer.UNAUTHENTICATED;
        }
        if (!self.isLone()) {
            return Answer.NOT_LONE;
        }
        if (summons.memberId() != self.memberId()) {
            return Answer.OTHER_MEMBER;
        }
        if (self.dismissed().contains(summons.history())) {
            return Answer.DISMISSED;
        }
        if (!self.isCurrent()) {
            return Answer.NOT_CURRENT;
        }
        if (!Position.of(self.lineage()).isOfOtherHistoryThan(Position.of(Lineage.ofId(summons.history())))) {
            return Answer.SAME_HISTORY;
        }
        if (!summons.isOlderThan(self.lineage().timeMillis(), self.ageMillis())) {
            return Answer.YOUNGER_HISTORY;
        }
        boolean isYoung = self.ageMillis() >= 0 && self.ageMillis() < YOUNG_MILLIS;
        return isYoung && !self.isForced() ? Answer.REJOIN : Answer.AWAIT_OPERATOR;
    }
}
