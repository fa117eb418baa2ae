package dev.akkad.member.keyspace;

import dev.akkad.machine.StateHash;
import dev.akkad.member.codec.PeerMessage.HashAnswer;
import dev.akkad.member.codec.PeerMessage.HashState;
import dev.akkad.mvcc.KeyspaceHash;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Decides from the hashes at one revision which members diverge. Only hashes computed with the same compact revision
 * are comparable.
 *
 * @param compared the number of peers whose hash was comparable
 * @param blamed members that differ from a majority of all members; contains 0 if hashes differ and none has a majority
 */
record HashVerdict(int compared, SortedSet<Long> blamed) {
    /** The member id by which an alarm refers to the whole cluster. */
    static final long WHOLE_CLUSTER = 0;

    /** @param answers of the peers that responded; @param members the cluster size, including this member */
    static HashVerdict of(long self, KeyspaceHash own, SortedMap<Long, HashAnswer> answers, int members) {
        SortedMap<Long, SortedSet<Long>> byHash = new TreeMap<>();
        byHash.computeIfAbsent((long) own.hash(), hash -> new TreeSet<>()).add(self);
        int compared = 0;
        for (Map.Entry<Long, HashAnswer> peer : answers.entrySet()) {
            HashAnswer answer = peer.getValue();
            if (answer.state() == HashState.HASHED && answer.compactRevision() == own.compactRevision()) {
                compared++;
                byHash.computeIfAbsent((long) answer.hash(), hash -> new TreeSet<>())
                        .add(peer.getKey());
            }
        }
        return new HashVerdict(compared, blamed(byHash, members));
    }

    /**
     * The same for leases, users, alarms and members. Skips peers whose release has no state hash, and peers that no
     * longer have it for that index.
     */
    static HashVerdict ofStates(long self, StateHash own, SortedMap<Long, HashAnswer> answers, int members) {
        SortedMap<Long, SortedSet<Long>> byHash = new TreeMap<>();
        byHash.computeIfAbsent(own.hash(), hash -> new TreeSet<>()).add(self);
        int compared = 0;
        for (Map.Entry<Long, HashAnswer> peer : answers.entrySet()) {
            if (own.index() != 0 && peer.getValue().stateIndex() == own.index()) {
                compared++;
                byHash.computeIfAbsent(peer.getValue().stateHash(), hash -> new TreeSet<>())
                        .add(peer.getKey());
            }
        }
        return new HashVerdict(compared, blamed(byHash, members));
    }

    private static SortedSet<Long> blamed(SortedMap<Long, SortedSet<Long>> byHash, int members) {
        SortedSet<Long> blamed = new TreeSet<>();
        if (byHash.size() == 1) {
            return blamed;
        }
        boolean isAnyMajority = false;
        for (SortedSet<Long> alike : byHash.values()) {
            if (alike.size() > members / 2) {
                isAnyMajority = true;
            } else {
                blamed.addAll(alike);
            }
        }
        return isAnyMajority ? blamed : new TreeSet<>(List.of(WHOLE_CLUSTER));
    }

    /** Whether a majority of the voters agree on other keys, or on another state, than the replica that asked them. */
    static boolean outvotesReplica(HashRound round) {
        KeyspaceHash own = round.own();
        StateHash state = round.ownState();
        Stream<Long> keys = round.answers().values().stream()
                .filter(answer ->
                        answer.state() == HashState.HASHED && answer.compactRevision() == own.compactRevision())
                .map(answer -> (long) answer.hash());
        Stream<Long> states = round.answers().values().stream()
                .filter(answer -> state.index() != 0 && answer.stateIndex() == state.index())
                .map(HashAnswer::stateHash);
        int voters = round.members() - 1;
        return agreeOnOther(keys, own.hash(), voters) || agreeOnOther(states, state.hash(), voters);
    }

    private static boolean agreeOnOther(Stream<Long> hashes, long own, int voters) {
        List<Long> others = hashes.filter(hash -> hash != own).toList();
        return others.stream().anyMatch(hash -> 2 * Collections.frequency(others, hash) > voters);
    }

    /** Whether {@code member} may be corrupt. */
    boolean isSuspect(long member) {
        return blamed.contains(member) || blamed.contains(WHOLE_CLUSTER);
    }

    /** Whether all members were compared and none differs. */
    boolean isComplete(int members) {
        return blamed.isEmpty() && compared == members - 1;
    }
}
