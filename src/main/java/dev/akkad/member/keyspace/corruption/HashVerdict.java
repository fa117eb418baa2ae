package dev.akkad.member.keyspace.corruption;

import dev.akkad.machine.mvcc.KeyspaceHash;
import dev.akkad.machine.storage.StateHash;
import dev.akkad.member.peer.codec.PeerMessage.HashAnswer;
import dev.akkad.member.peer.codec.PeerMessage.HashState;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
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

    /** @param members the cluster size, including this member */
    static HashVerdict of(KeyspaceHash own, IndependentHashes hashes, int members) {
        return judge(byKeys(own, hashes), hashes, members);
    }

    /** The members that have the hash {@code own}, this one among them. */
    static SortedSet<Long> agreeing(KeyspaceHash own, IndependentHashes hashes) {
        return Objects.requireNonNull(byKeys(own, hashes).get((long) own.hash()));
    }

    private static SortedMap<Long, SortedSet<Long>> byKeys(KeyspaceHash own, IndependentHashes hashes) {
        return byHash(
                own.hash(),
                hashes,
                answer -> answer.state() == HashState.HASHED && answer.compactRevision() == own.compactRevision(),
                HashAnswer::hash);
    }

    /**
     * The same for leases, users, alarms and members. Skips peers whose release has no state hash, and peers that no
     * longer have it for that index.
     */
    static HashVerdict ofStates(StateHash own, IndependentHashes hashes, int members) {
        Predicate<HashAnswer> isComparable = answer -> own.index() != 0 && answer.stateIndex() == own.index();
        return judge(byHash(own.hash(), hashes, isComparable, HashAnswer::stateHash), hashes, members);
    }

    private static SortedMap<Long, SortedSet<Long>> byHash(
            long own, IndependentHashes hashes, Predicate<HashAnswer> isComparable, ToLongFunction<HashAnswer> hash) {
        SortedMap<Long, SortedSet<Long>> byHash = new TreeMap<>();
        byHash.put(own, new TreeSet<>(List.of(hashes.self())));
        hashes.answers().forEach((peer, answer) -> {
            if (isComparable.test(answer)) {
                byHash.computeIfAbsent(hash.applyAsLong(answer), first -> new TreeSet<>())
                        .add(peer);
            }
        });
        return byHash;
    }

    private static HashVerdict judge(SortedMap<Long, SortedSet<Long>> byHash, IndependentHashes hashes, int members) {
        int compared = byHash.values().stream().mapToInt(SortedSet::size).sum() - 1;
        SortedSet<Long> blamed = new TreeSet<>();
        if (byHash.size() == 1) {
            return new HashVerdict(compared, blamed);
        }
        boolean isAnyMajority = false;
        for (SortedSet<Long> alike : byHash.values()) {
            if (hashes.among(alike) > members / 2) {
                isAnyMajority = true;
            } else {
                blamed.addAll(alike);
            }
        }
        return new HashVerdict(compared, isAnyMajority ? blamed : new TreeSet<>(List.of(WHOLE_CLUSTER)));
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
