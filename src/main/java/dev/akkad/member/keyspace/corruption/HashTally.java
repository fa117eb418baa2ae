package dev.akkad.member.keyspace.corruption;

import dev.akkad.machine.mvcc.KeyspaceHash;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.peer.codec.PeerMessage.HashAnswer;
import dev.akkad.member.peer.codec.PeerMessage.HashState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What follows from the answers of one finished {@link HashRound}. */
record HashTally(HashRound round, IndependentHashes hashes, List<MemberRecord> members) {
    private static final Logger LOG = LoggerFactory.getLogger(CorruptionChecks.class);

    /** Compares the keys, then all else, and logs a difference. */
    HashVerdict verdict() {
        HashVerdict keys = HashVerdict.of(round.own(), hashes, electorate());
        if (!keys.blamed().isEmpty()) {
            LOG.error(
                    "members differ at revision {}: local hash {}, peers {}",
                    round.revision(),
                    round.own(),
                    round.answers());
            return keys;
        }
        HashVerdict states = HashVerdict.ofStates(round.ownState(), hashes, electorate());
        if (!states.blamed().isEmpty()) {
            LOG.error(
                    "members differ in leases, users, alarms or members: local hash {}, peers {}",
                    round.ownState(),
                    round.answers());
        }
        return new HashVerdict(keys.compared(), states.blamed());
    }

    /** A learner that is still a copy has no hash of its own, so it must not raise the majority either. */
    private int electorate() {
        return round.members()
                - (int) members.stream()
                        .filter(member -> member.learner() && hashes.isCopy(member.id()))
                        .count();
    }

    boolean confirmsOwnCopy() {
        return hashes.confirmOwnCopy(HashVerdict.agreeing(round.own(), hashes), voters());
    }

    /**
     * Whether most voters confirm this member's hash. A learner may be the very member that is to be replaced.
     *
     * @param absent the member of a pair that has no vote now; 0 = none
     */
    boolean hasMajority(long absent) {
        List<Long> voting = voters().stream().filter(id -> id != absent).toList();
        Set<Long> agreeing = HashVerdict.agreeing(round.own(), hashes);
        return 2 * hashes.among(voting.stream().filter(agreeing::contains).toList()) > voting.size();
    }

    private List<Long> voters() {
        return MemberRecord.voters(members);
    }

    /** Autopilot rebuilds the member that an alarm names, and it may be this one that lacks revisions. */
    long outvoted(long suspect, KeyspaceHash after) {
        if (2 * hashes.among(ahead(after)) > electorate()) {
            return hashes.self();
        }
        List<Long> level =
                new ArrayList<>(peers(answer -> answer.state() == HashState.HASHED && !isAhead(answer, after)));
        level.add(hashes.self());
        return 2 * hashes.among(level) > electorate() ? suspect : HashVerdict.WHOLE_CLUSTER;
    }

    /** @param after this member's hash after a read barrier */
    List<Long> ahead(KeyspaceHash after) {
        return peers(answer -> isAhead(answer, after));
    }

    static boolean isAhead(HashAnswer answer, KeyspaceHash after) {
        return answer.state() == HashState.HASHED
                && (answer.revision() > after.revision() || answer.compactRevision() > after.compactRevision());
    }

    private List<Long> peers(Predicate<HashAnswer> condition) {
        return round.answers().entrySet().stream()
                .filter(peer -> condition.test(peer.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
