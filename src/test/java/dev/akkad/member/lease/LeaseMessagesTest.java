package dev.akkad.member.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.base.SizeLimits;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.health.meter.Drops;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.peer.remote.PeerTransport;
import dev.akkad.member.peer.remote.PeerTransport.Lane;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.time.ManualClock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class LeaseMessagesTest {
    private final ManualClock clock = new ManualClock();
    private final MemberContext member = MemberContexts.of(1, new ArrayList<>(), clock);
    private final LeaseMessages messages = new LeaseMessages(member.env(), member.peerState());
    private final List<Lane> lanes = new ArrayList<>();

    @BeforeEach
    void recordLanes() {
        member.peerState().transport(new PeerTransport() {
            @Override
            public void send(long to, Lane lane, Bytes payload) {
                lanes.add(lane);
            }

            @Override
            public void receiver(Receiver receiver) {}

            @Override
            public void resolve(long memberId, List<String> peerUrls) {}
        });
    }

    private static PeerMessage keys(long correlation, int bytes) {
        return new PeerMessage.TimeToLiveResponse(correlation, true, 5, 9, List.of(Bytes.wrap(new byte[bytes])));
    }

    @Test
    void onlyKeysLeaveTheLaneOfHeartbeats() {
        messages.send(2, new PeerMessage.KeepAliveResponse(1, 5, 0));
        messages.send(2, new PeerMessage.TimeToLiveResponse(2, true, 5, 9, List.of()));
        messages.send(2, keys(3, 1));

        assertThat(lanes).containsExactly(Lane.RAFT, Lane.RAFT, Lane.ENTRIES);
    }

    @Test
    void aRepeatedRequestGetsASmallResponseAgainButNoLargeOne() {
        messages.send(2, keys(1, 1));
        messages.send(2, keys(1, 1));
        assertThat(lanes).hasSize(2);

        messages.send(2, keys(2, LeaseMessages.REPEATED_BYTES_MAX));
        messages.send(2, keys(2, LeaseMessages.REPEATED_BYTES_MAX));
        messages.send(3, keys(2, LeaseMessages.REPEATED_BYTES_MAX));
        assertThat(lanes).hasSize(4);
    }

    @Test
    void aLargeResponseThatMayBeLostIsRepeatedBeforeTheRequestTimesOut() {
        messages.send(2, keys(1, LeaseMessages.REPEATED_BYTES_MAX));

        clock.pass(member.env().settings().timing().requestTimeout().toMillis() / 2);
        messages.send(2, keys(1, LeaseMessages.REPEATED_BYTES_MAX));

        assertThat(lanes).hasSize(2);
    }

    @Test
    void aResponseThatThePeerCannotTakeIsCounted() {
        member.peerState().sizes.told(2, 0);

        messages.send(2, keys(1, SizeLimits.ASSUMED.payloadBytesMax()));

        assertThat(lanes).isEmpty();
        assertThat(member.env().meters().peers().drops.count(Drops.Reason.TOO_LARGE))
                .isOne();
    }
}
