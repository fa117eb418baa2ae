package dev.akkad.member.remote.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import dev.akkad.base.Bytes;
import dev.akkad.member.remote.PeerAddress;
import dev.akkad.member.remote.PeerFrame;
import dev.akkad.member.remote.PeerTransport.Lane;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class PeerRouteTest {
    private final PeerRoute.Inboxes log = inboxes("log");
    private final PeerRoute.Inboxes elsewhere = inboxes("elsewhere");

    private static PeerRoute.Inboxes inboxes(String host) {
        return new PeerRoute.Inboxes(
                new PeerAddress(host, 1),
                TestInbox.<PeerFrame>create(host + "-raft").getRef(),
                TestInbox.<PeerFrame>create(host + "-bulk").getRef());
    }

    private static Set<ActorRef<PeerFrame>> used(PeerRoute route, Lane lane) {
        return LongStream.range(0, 100)
                .mapToObj(payload -> route.inbox(payload, lane))
                .collect(Collectors.toSet());
    }

    /** Half a snapshot is useless. */
    @Test
    void snapshotsTakeOneRouteAndOtherMessagesBoth() {
        PeerRoute moving = new PeerRoute(log, elsewhere, Bytes.utf8("elsewhere:1"));

        assertThat(used(moving, Lane.BULK)).containsExactly(elsewhere.bulk());
        assertThat(used(moving, Lane.RAFT)).containsExactlyInAnyOrder(log.raft(), elsewhere.raft());
    }

    @Test
    void aSilentPeerIsReachedAtItsRegisteredAddress() {
        PeerRoute silent = new PeerRoute(log, null, Bytes.EMPTY);

        assertThat(used(silent, Lane.BULK)).containsExactly(log.bulk());
        assertThat(used(silent, Lane.RAFT)).containsExactly(log.raft());
    }
}
