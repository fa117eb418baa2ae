package dev.akkad.member.peer.remote;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * Detects that this node is in a different Akka Cluster than the authoritative one. Pure: it sees only probe answers.
 *
 * <p>The leader's cluster is authoritative; while the leader is in none, that of the lowest member id that is in one.
 * Two nodes are in the same cluster only if each knows the other, because Akka ignores gossip from unknown nodes.
 * One-sided knowledge arises when a founder dies between welcoming two nodes.
 */
final class IslandPolicy {
    /** Consecutive rounds in a different cluster before this node acts, because gossip takes time to spread. */
    static final int ELSEWHERE_ROUNDS_MAX = 10;

    private final long selfId;
    private final SortedMap<Long, Standing> answers = new TreeMap<>();
    private int elsewhereRounds;
    private boolean leaderIsOutside;

    /** Where another member is, relative to this node's Akka Cluster. */
    enum Standing {
        OUTSIDE,
        SAME,
        ELSEWHERE
    }

    IslandPolicy(long selfId) {
        this.selfId = selfId;
    }

    void leaderChanged() {
        answers.clear();
        elsewhereRounds = 0;
        leaderIsOutside = false;
    }

    void answered(long from, Standing standing) {
        answers.put(from, standing);
    }

    /** Whether the next round must probe all members. While the leader is in a cluster, probing it is enough. */
    boolean asksAll() {
        return leaderIsOutside;
    }

    /**
     * Ends a round.
     *
     * @return the member whose cluster this node has been outside of for too long, if any
     */
    OptionalLong roundEnded(SortedSet<Long> members, long leaderId) {
        Standing leader = answers.get(leaderId);
        if (leader != null) {
            leaderIsOutside = leader == Standing.OUTSIDE;
        }
        Optional<Long> authority = leaderIsOutside ? smallest(members) : Optional.of(leaderId);
        Standing standing = authority.map(answers::get).orElse(null);
        answers.clear();
        if (standing == Standing.SAME) {
            elsewhereRounds = 0;
        } else if (standing == Standing.ELSEWHERE) {
            elsewhereRounds++;
        }
        if (authority.isEmpty() || elsewhereRounds < ELSEWHERE_ROUNDS_MAX) {
            return OptionalLong.empty();
        }
        elsewhereRounds = 0;
        return OptionalLong.of(authority.get());
    }

    /**
     * The lowest responder that is in a cluster, if it is below this member's id; the lowest of all stays where it is.
     */
    private Optional<Long> smallest(SortedSet<Long> members) {
        return answers.entrySet().stream()
                .filter(answer -> answer.getValue() != Standing.OUTSIDE)
                .map(Map.Entry::getKey)
                .filter(id -> id < selfId && members.contains(id))
                .findFirst();
    }
}
