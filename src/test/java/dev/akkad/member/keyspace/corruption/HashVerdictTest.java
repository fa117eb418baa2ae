package dev.akkad.member.keyspace.corruption;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.mvcc.KeyspaceHash;
import dev.akkad.machine.storage.StateHash;
import dev.akkad.member.peer.codec.PeerMessage.HashAnswer;
import dev.akkad.member.peer.codec.PeerMessage.HashState;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class HashVerdictTest {
    private static final long SELF = 1;
    private static final KeyspaceHash OWN = new KeyspaceHash(0xabc, 5, 9);

    private final SortedMap<Long, HashAnswer> answers = new TreeMap<>();
    private long ownOrigin;

    private HashVerdictTest answer(long from, int hash, long compactRevision) {
        answers.put(from, HashAnswer.ofKeys(0, HashState.HASHED, 9, hash, compactRevision));
        return this;
    }

    private HashVerdict of(int members) {
        return HashVerdict.of(OWN, witnesses(), members);
    }

    private IndependentHashes witnesses() {
        return new IndependentHashes(SELF, ownOrigin, answers);
    }

    @Test
    void noMemberIsBlamedWhenAllAgree() {
        HashVerdict verdict = answer(2, 0xabc, 5).answer(3, 0xabc, 5).of(3);

        assertThat(verdict.blamed()).isEmpty();
        assertThat(verdict.isComplete(3)).isTrue();
        assertThat(verdict.isSuspect(SELF)).isFalse();
    }

    @Test
    void aMemberThatDiffersFromTheMajorityIsBlamed() {
        HashVerdict verdict = answer(2, 0xabc, 5).answer(3, 0xdef, 5).of(3);

        assertThat(verdict.blamed()).containsExactly(3L);
        assertThat(verdict.isSuspect(SELF)).isFalse();
    }

    @Test
    void aMajorityOfOthersBlamesTheOneThatAsks() {
        HashVerdict verdict = answer(2, 0xdef, 5).answer(3, 0xdef, 5).of(3);

        assertThat(verdict.blamed()).containsExactly(SELF);
        assertThat(verdict.isSuspect(SELF)).isTrue();
    }

    @Test
    void withoutAnAgreeingMajorityTheWholeClusterIsBlamed() {
        assertThat(answer(2, 0xdef, 5).of(3).blamed()).containsExactly(HashVerdict.WHOLE_CLUSTER);
        assertThat(answer(3, 0x123, 5).of(3).blamed()).containsExactly(HashVerdict.WHOLE_CLUSTER);
        assertThat(of(3).isSuspect(SELF)).isTrue();
    }

    @Test
    void ofFiveTwoMayBeBlamedAndEachIsNamed() {
        HashVerdict verdict = answer(2, 0xabc, 5)
                .answer(3, 0xdef, 5)
                .answer(4, 0x123, 5)
                .answer(5, 0xabc, 5)
                .of(5);

        assertThat(verdict.blamed()).containsExactly(3L, 4L);
    }

    @Test
    void hashesComputedWithAnotherCompactionAreIgnored() {
        HashVerdict verdict = answer(2, 0xdef, 4).of(3);

        assertThat(verdict.blamed()).isEmpty();
        assertThat(verdict.compared()).isZero();
        assertThat(verdict.isComplete(3)).isFalse();
    }

    @Test
    void aMemberWithoutAHashIsNotCompared() {
        answers.put(2L, HashAnswer.ofKeys(0, HashState.FUTURE, 3, 0, 0));
        answers.put(3L, HashAnswer.ofKeys(0, HashState.COMPACTED, 12, 0, 0));

        assertThat(of(3)).isEqualTo(new HashVerdict(0, new java.util.TreeSet<>()));
    }

    /** A member of the first release does not know this request, and returns no index. */
    @Test
    void differentLeasesAreBlamedAndUnreportedOnesAreNot() {
        StateHash own = new StateHash(12, 7);
        HashAnswer keys = HashAnswer.ofKeys(0, HashState.HASHED, 9, 1, -1);
        answers.put(2L, keys.with(own));
        answers.put(3L, keys);
        answers.put(4L, keys.with(new StateHash(12, 8)));

        HashVerdict verdict = HashVerdict.ofStates(own, witnesses(), 3);

        assertThat(verdict.blamed()).containsExactly(4L);
        assertThat(verdict.compared()).isEqualTo(2);
        assertThat(HashVerdict.ofStates(StateHash.NONE, witnesses(), 3).blamed())
                .isEmpty();
    }

    private void copy(long member, int hash, long origin) {
        answer(member, hash, OWN.compactRevision());
        answers.put(member, answers.get(member).from(0, origin));
    }

    @Test
    void aCopyDoesNotOutvoteAThirdTogetherWithItsSender() {
        copy(2, OWN.hash(), SELF);
        copy(3, 0xbad, 3);
        assertThat(of(3).blamed()).containsExactly(HashVerdict.WHOLE_CLUSTER);

        copy(2, OWN.hash(), 2);
        assertThat(of(3).blamed()).containsExactly(3L);
    }

    @Test
    void aCopyIsConfirmedByAThirdOrByAllVotersButNotByItsSenderOrItsSibling() {
        ownOrigin = 2;
        copy(2, OWN.hash(), 2);
        copy(3, OWN.hash(), 2);
        copy(4, OWN.hash(), 4);
        List<Long> voters = List.of(SELF, 2L, 3L, 4L, 5L);

        assertThat(witnesses().confirmOwnCopy(List.of(SELF, 2L, 3L), voters)).isFalse();
        assertThat(witnesses().confirmOwnCopy(List.of(SELF, 4L), voters)).isTrue();
        assertThat(witnesses().confirmOwnCopy(List.of(SELF, 2L, 3L), voters.subList(0, 3)))
                .isTrue();
    }
}
