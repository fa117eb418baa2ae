package dev.akkad.member.remote.legacy;

import static dev.akkad.member.remote.PeerTransport.Lane.RAFT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.member.meter.Drops;
import dev.akkad.member.remote.PeerTraffic;
import dev.akkad.member.remote.PeerTransport;
import dev.akkad.member.system.SystemClock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DeferredTransportTest {
    private final List<String> calls = new ArrayList<>();
    private final Drops drops = new Drops();
    private boolean isDemanded;
    private final DeferredTransport deferred =
            new DeferredTransport(new PeerTraffic(drops, new SystemClock()), () -> isDemanded = true);

    @Test
    void onlyAPayloadDemandsTheTransport() {
        deferred.resolve(2, List.of("a"));
        deferred.receiver((from, payload) -> {});
        assertThat(isDemanded).isFalse();

        deferred.send(2, RAFT, Bytes.utf8("x"));

        assertThat(isDemanded).isTrue();
        assertThat(deferred.isHolding()).isTrue();
    }

    @Test
    void theTransportKnowsOfRemovalsBeforeItReceivesAndSendsInOrder() {
        deferred.receiver((from, payload) -> {});
        deferred.resolve(2, List.of("old"));
        deferred.send(2, RAFT, Bytes.utf8("first"));
        deferred.resolve(2, List.of("new"));
        deferred.resolve(2, List.of());

        deferred.attach(new Recording());
        deferred.send(2, RAFT, Bytes.utf8("second"));

        assertThat(calls).containsExactly("2 at [new]", "2 at []", "receiver", "first", "second");
        assertThat(deferred.isHolding()).isFalse();
    }

    @Test
    void payloadsBeyondTheLimitAreDroppedAndCounted() {
        for (int i = 0; i < DeferredTransport.WAITING_MAX + 3; i++) {
            deferred.send(2, RAFT, Bytes.utf8("x"));
        }

        deferred.attach(new Recording());

        assertThat(calls).hasSize(DeferredTransport.WAITING_MAX);
        assertThat(drops.count(Drops.Reason.UNREACHABLE)).isEqualTo(3);
    }

    private final class Recording implements PeerTransport {
        @Override
        public void send(long to, Lane lane, Bytes payload) {
            calls.add(payload.utf8());
        }

        @Override
        public void receiver(Receiver receiver) {
            calls.add("receiver");
        }

        @Override
        public void resolve(long memberId, List<String> peerUrls) {
            calls.add(memberId + " at " + peerUrls);
        }
    }
}
