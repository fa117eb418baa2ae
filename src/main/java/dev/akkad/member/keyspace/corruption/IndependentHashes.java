package dev.akkad.member.keyspace.corruption;

import dev.akkad.member.peer.codec.PeerMessage.HashAnswer;
import java.util.Collection;
import java.util.SortedMap;

/**
 * Counts the independent hashes among the members of one comparison. A member that took a snapshot only repeats its
 * sender's word, so the two count as one until the copy is confirmed.
 *
 * @param ownOrigin as in {@link HashAnswer#origin}
 * @param answers by member
 */
record IndependentHashes(long self, long ownOrigin, SortedMap<Long, HashAnswer> answers) {
    long among(Collection<Long> members) {
        return members.stream().map(this::origin).distinct().count();
    }

    boolean isCopy(long member) {
        return origin(member) != member;
    }

    private long origin(long member) {
        HashAnswer answer = answers.get(member);
        long origin = member == self ? ownOrigin : answer == null ? 0 : answer.origin();
        return origin == 0 ? member : origin;
    }

    /**
     * Whether this member is a copy that may count from now on: a third has its hash, or every voter has, so that no
     * other version of the data is left.
     *
     * @param agreeing the members with this one's hash, itself included
     */
    boolean confirmOwnCopy(Collection<Long> agreeing, Collection<Long> voters) {
        return isCopy(self) && (among(agreeing) > 1 || agreeing.containsAll(voters));
    }
}
