package dev.akkad.member.keyspace.corruption;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.mvcc.KeyspaceHash;
import dev.akkad.machine.storage.StateHash;
import dev.akkad.member.peer.codec.PeerMessage.HashAnswer;
import dev.akkad.member.peer.codec.PeerMessage.HashState;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class HashRoundTest {
    private static final HashRound.Timeouts TIMEOUTS = new HashRound.Timeouts(7_000, 60_000, 1_000);

    private static final KeyspaceHash OWN = new KeyspaceHash(1, -1, 9);

    private final HashRound round = new HashRound(42, OWN, new StateHash(5, 7), List.of(2L, 3L), Set.of(), TIMEOUTS, 0);

    private static HashAnswer answer(long correlation, HashState state) {
        return HashAnswer.ofKeys(correlation, state, 9, 1, -1);
    }

    @Test
    void theRoundEndsWhenAllHaveAnswered() {
        round.answered(2, answer(42, HashState.HASHED), 10);
        assertThat(round.isOver(10)).isFalse();
        assertThat(round.unanswered()).containsExactly(3L);
        round.answered(3, answer(42, HashState.COMPACTED), 20);
        assertThat(round.isOver(20)).isTrue();
        assertThat(round.answers()).containsOnlyKeys(2L, 3L);
    }

    @Test
    void afterAMajoritySilentPeersGetOnlyAShortWait() {
        round.answered(2, answer(42, HashState.HASHED), 10);
        assertThat(round.isOver(1_009)).isFalse();
        assertThat(round.isOver(1_010)).isTrue();
    }

    @Test
    void withoutAMajorityTheWaitIsLonger() {
        assertThat(round.isOver(6_999)).isFalse();
        assertThat(round.isOver(7_000)).isTrue();
    }

    @Test
    void aPeerThatIsStillHashingGetsMoreTime() {
        round.answered(2, answer(42, HashState.UNDER_WAY), 59_000);
        assertThat(round.isOver(59_999)).isFalse();
        assertThat(round.isOver(60_000)).isTrue();
    }

    /** They may be for a later revision, which this member has not reached yet. */
    @Test
    void answersAfterTheEndAreIgnored() {
        round.close();
        round.answered(2, answer(42, HashState.HASHED), 60_001);
        assertThat(round.answers()).isEmpty();
    }

    @Test
    void answersToOtherRequestsAndFromUnknownMembersAreIgnored() {
        round.answered(2, answer(41, HashState.HASHED), 10);
        round.answered(9, answer(42, HashState.HASHED), 10);
        assertThat(round.answers()).isEmpty();
    }

    @Test
    void aLoneMemberDoesNotWait() {
        assertThat(new HashRound(1, OWN, new StateHash(5, 7), List.of(), Set.of(), TIMEOUTS, 0).isOver(0))
                .isTrue();
    }

    @Test
    void aPeerThatFallsSilentWhileHashingGetsOnlyAShortWait() {
        round.answered(2, answer(42, HashState.HASHED), 10);
        round.answered(3, answer(42, HashState.UNDER_WAY), 500);
        assertThat(round.isOver(1_499)).isFalse();
        assertThat(round.isOver(1_500)).isTrue();
    }
}
