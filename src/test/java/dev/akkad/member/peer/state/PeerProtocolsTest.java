package dev.akkad.member.peer.state;

import static dev.akkad.machine.request.Protocol.FIRST;
import static dev.akkad.machine.request.Protocol.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.request.Protocol;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PeerProtocolsTest {
    private static final int NONE = 0;

    private final PeerProtocols protocols = new PeerProtocols();

    @Test
    void theLowestIsKnownOnceEveryPeerHasAnnounced() {
        assertThat(protocols.lowest(List.of())).contains(Protocol.CURRENT);
        protocols.told(2, SECOND.number());
        assertThat(protocols.lowest(List.of(2L, 3L))).isEmpty();
        protocols.told(3, NONE);
        assertThat(protocols.lowest(List.of(2L, 3L))).contains(FIRST);
        assertThat(protocols.lowest(List.of(2L))).contains(SECOND);
    }

    @Test
    void aPeerWithALaterProtocolSupportsOursToo() {
        protocols.told(2, Protocol.CURRENT.number() + 1);

        assertThat(protocols.lowest(List.of(2L))).contains(Protocol.CURRENT);
        assertThat(protocols.isTooOld(2)).isFalse();
    }
}
