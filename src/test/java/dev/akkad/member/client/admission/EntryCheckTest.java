package dev.akkad.member.client.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.SizeLimits;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.peer.state.PeerState;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class EntryCheckTest {
    private static final int LIMIT = 50 << 20;
    private static final int ASSUMED = SizeLimits.ASSUMED.entryBytesMax();
    private static final long LEARNER = 4;
    private static final List<MemberRecord> MEMBERS = List.of(member(1), member(2), member(3), member(LEARNER));

    private final PeerState peers = new PeerState(0, () -> 0);
    private final EntryCheck check = new EntryCheck(1, LIMIT, peers, MemberContexts.STANDING);

    private static MemberRecord member(long id) {
        return new MemberRecord(id, "m" + id, List.of(), List.of(), id == LEARNER);
    }

    private Optional<EtcdError> refusal(int bytes) {
        return check.refusalOfSize(bytes, () -> MEMBERS);
    }

    @Test
    void theSmallestHeapSetsTheLimit() {
        peers.sizes.told(2, LIMIT);
        peers.sizes.told(3, ASSUMED);
        assertThat(refusal(ASSUMED)).isEmpty();
        assertThat(refusal(ASSUMED + 1)).contains(EtcdError.REQUEST_TOO_LARGE);

        peers.sizes.told(3, LIMIT + 1);
        assertThat(refusal(LIMIT)).isEmpty();
        assertThat(refusal(LIMIT + 1)).contains(EtcdError.REQUEST_TOO_LARGE);
    }

    @Test
    void aLearnerWithASmallHeapCountsToo() {
        peers.sizes.told(LEARNER, 8 << 20);

        assertThat(refusal(8 << 20)).isEmpty();
        assertThat(refusal((8 << 20) + 1)).contains(EtcdError.REQUEST_TOO_LARGE);
    }

    @Test
    void aReplicaWithASmallHeapDoesNotCountUntilItVotes() {
        peers.replicas.told(LEARNER, true);
        peers.sizes.told(LEARNER, 8 << 20);
        assertThat(refusal((8 << 20) + 1)).isEmpty();

        peers.replicas.told(2, true);
        peers.sizes.told(2, 8 << 20);
        assertThat(refusal((8 << 20) + 1)).contains(EtcdError.REQUEST_TOO_LARGE);
    }

    @Test
    void whatAnUnheardMemberMayNotTakeNeedsAMajorityThatIsKnownToTakeIt() {
        peers.sizes.told(LEARNER, LIMIT);
        assertThat(refusal(ASSUMED)).isEmpty();
        assertThat(refusal(ASSUMED + 1)).contains(EtcdError.UNHEALTHY);

        peers.sizes.told(2, LIMIT);
        assertThat(refusal(ASSUMED + 1)).isEmpty();
    }
}
