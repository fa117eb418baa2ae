package dev.akkad.member.peer.remote;

import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * Decides whether to join, found or wait. Pure: it sees only probe answers.
 *
 * <p>If a member is in a cluster, join through it. The leader's cluster is authoritative, so wait for the leader's
 * answer, or for some rounds if it is silent or unknown. If no member is in a cluster, only the Raft leader founds one,
 * so that there are never two. It does so at once when all others have reported, since its election, that they are in
 * none. Silent members may be in a cluster, so otherwise a majority must report that for several rounds.
 */
final class JoinPolicy {
    /** Rounds for which a majority must report no cluster before the leader founds one despite silent members. */
    static final int NO_CLUSTER_ROUNDS = 3;
    /** Rounds without an answer from the leader before joining through another member. */
    static final int LEADER_SILENT_ROUNDS = 3;

    private final long selfId;
    private final SortedMap<Long, Boolean> answers = new TreeMap<>();
    private int noClusterRounds;
    private int leaderSilentRounds;

    sealed interface Decision {}

    record JoinThrough(long memberId) implements Decision {}

    enum Plain implements Decision {
        FOUND,
        WAIT
    }

    JoinPolicy(long selfId) {
        this.selfId = selfId;
    }

    void answered(long from, boolean inCluster) {
        answers.put(from, inCluster);
    }

    /** Earlier answers are stale: the previous leader may have founded a cluster since. */
    void leaderChanged() {
        answers.clear();
        noClusterRounds = 0;
        leaderSilentRounds = 0;
    }

    Decision decide(SortedSet<Long> members, long leaderId, boolean selfIsLeader) {
        if (answers.getOrDefault(leaderId, false) && members.contains(leaderId)) {
            return new JoinThrough(leaderId);
        }
        boolean mayJoinAnyone =
                selfIsLeader || answers.containsKey(leaderId) || leaderSilentRounds >= LEADER_SILENT_ROUNDS;
        for (Map.Entry<Long, Boolean> answer : answers.entrySet()) {
            if (answer.getValue() && members.contains(answer.getKey())) {
                return mayJoinAnyone ? new JoinThrough(answer.getKey()) : Plain.WAIT;
            }
        }
        if (!selfIsLeader || !members.contains(selfId)) {
            return Plain.WAIT;
        }
        long without = without(members);
        boolean allHeard = without == members.size();
        boolean found = allHeard || noClusterRounds >= NO_CLUSTER_ROUNDS;
        return found ? Plain.FOUND : Plain.WAIT;
    }

    /** Ends a round and discards its answers. */
    void roundEnded(SortedSet<Long> members, long leaderId, boolean selfIsLeader) {
        leaderSilentRounds = answers.containsKey(leaderId) ? 0 : leaderSilentRounds + 1;
        boolean majorityWithout = without(members) > members.size() / 2;
        noClusterRounds = selfIsLeader && majorityWithout && !answers.containsValue(true) ? noClusterRounds + 1 : 0;
        answers.clear();
    }

    /** Counts the members known to be in no cluster. That includes this one, or it would not be probing. */
    private long without(SortedSet<Long> members) {
        return members.stream()
                .filter(id -> id == selfId || !answers.getOrDefault(id, true))
                .count();
    }
}
