package dev.akkad.member.keyspace.corruption;

import dev.akkad.machine.mvcc.KeyspaceHash;
import dev.akkad.machine.storage.StateHash;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.peer.codec.PeerMessage.HashAnswer;
import dev.akkad.member.peer.codec.PeerMessage.HashState;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** One request to all peers for their hash at a revision, and the responses so far. */
final class HashRound {
    /**
     * Timeouts of a round.
     *
     * @param silentMillis for peers that do not respond at all
     * @param workingMillis for peers that keep reporting that they are still hashing
     * @param afterMajorityMillis for silent peers, once a majority of all members has responded
     */
    record Timeouts(long silentMillis, long workingMillis, long afterMajorityMillis) {}

    private final long correlation;
    private final KeyspaceHash own;
    private final StateHash ownState;
    private final Timeouts timeouts;
    private final long startedMillis;
    private final int others;
    private final Set<Long> optional;
    private final SortedSet<Long> unanswered;
    /** When each outstanding peer last reported that it is still hashing. */
    private final SortedMap<Long, Long> working = new TreeMap<>();

    private final SortedMap<Long, HashAnswer> answers = new TreeMap<>();
    private long majorityMillis = Long.MAX_VALUE;

    /**
     * @param own the local hash
     * @param optional those of {@code others} that may be replicas; they count only if they take part
     */
    HashRound(
            long correlation,
            KeyspaceHash own,
            StateHash ownState,
            Collection<Long> others,
            Set<Long> optional,
            Timeouts timeouts,
            long nowMillis) {
        this.correlation = correlation;
        this.own = own;
        this.ownState = ownState;
        this.timeouts = timeouts;
        this.startedMillis = nowMillis;
        this.others = others.size();
        this.optional = new TreeSet<>(optional);
        this.unanswered = new TreeSet<>(others);
        noteMajority(nowMillis);
    }

    PeerMessage.HashQuestion question() {
        return new PeerMessage.HashQuestion(correlation, own.revision(), own.compactRevision(), ownState.index());
    }

    /** The peers that have not responded. The caller resends to them, because messages can be lost. */
    SortedSet<Long> unanswered() {
        return new TreeSet<>(unanswered);
    }

    void answered(long from, HashAnswer answer, long nowMillis) {
        if (answer.correlation() != correlation || !unanswered.contains(from)) {
            return;
        }
        if (answer.state() == HashState.UNDER_WAY) {
            working.put(from, nowMillis);
            return;
        }
        unanswered.remove(from);
        working.remove(from);
        if (answer.state() != HashState.UNAVAILABLE || !optional.contains(from)) {
            optional.remove(from);
            answers.put(from, answer);
        }
        noteMajority(nowMillis);
    }

    /**
     * Ignores further responses: a late one may reflect newer state than the local hash it would be checked against.
     */
    void close() {
        unanswered.clear();
    }

    private void noteMajority(long nowMillis) {
        if (answers.size() + 1 > members() / 2) {
            majorityMillis = Math.min(majorityMillis, nowMillis);
        }
    }

    boolean isOver(long nowMillis) {
        if (unanswered.isEmpty()) {
            return true;
        }
        long heardMillis = working.values().stream().reduce(startedMillis, Math::max);
        return nowMillis - startedMillis >= timeouts.workingMillis()
                || nowMillis - heardMillis >= timeouts.silentMillis()
                || majorityMillis != Long.MAX_VALUE
                        && nowMillis - Math.max(majorityMillis, heardMillis) >= timeouts.afterMajorityMillis();
    }

    /** Whether hashes differ without a majority, while some peer, lagging or silent, gave none to compare. */
    boolean isTieWithMissingHash(IndependentHashes hashes) {
        int members = members();
        return Stream.of(HashVerdict.of(own, hashes, members), HashVerdict.ofStates(ownState, hashes, members))
                .anyMatch(verdict ->
                        verdict.blamed().contains(HashVerdict.WHOLE_CLUSTER) && verdict.compared() < members - 1);
    }

    KeyspaceHash own() {
        return own;
    }

    StateHash ownState() {
        return ownState;
    }

    long revision() {
        return own.revision();
    }

    int members() {
        return others + 1 - optional.size();
    }

    SortedMap<Long, HashAnswer> answers() {
        return new TreeMap<>((Map<Long, HashAnswer>) answers);
    }
}
