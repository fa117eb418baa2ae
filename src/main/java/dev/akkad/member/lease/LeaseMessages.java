package dev.akkad.member.lease;

import dev.akkad.base.Bytes;
import dev.akkad.member.health.meter.Drops;
import dev.akkad.member.peer.codec.PeerCodec;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.peer.remote.PeerTransport.Lane;
import dev.akkad.member.peer.state.PeerState;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Sends the messages about leases. The keys of a lease can be megabytes, so they keep off the lane of heartbeats. A
 * follower repeats its request while they are under way; a large response is repeated only after half a request
 * timeout, or its copies would hold up the entries.
 */
final class LeaseMessages {
    static final int REPEATED_BYTES_MAX = 64 * 1024;

    private static final int REMEMBERED_MAX = 1024;

    private record Asked(long from, long correlation) {}

    private final MemberEnvironment env;
    private final PeerState peers;
    /** When each request got a large response, oldest first. */
    private final Map<Asked, Long> answeredMillis = new LinkedHashMap<>();

    LeaseMessages(MemberEnvironment env, PeerState peers) {
        this.env = env;
        this.peers = peers;
    }

    void send(long to, PeerMessage message) {
        if (message instanceof PeerMessage.TimeToLiveResponse response
                && !response.keys().isEmpty()) {
            sendKeys(to, response);
        } else {
            peers.send(to, message);
        }
    }

    private void sendKeys(long to, PeerMessage.TimeToLiveResponse response) {
        Asked asked = new Asked(to, response.correlation());
        long now = env.clock().monotonicMillis();
        Long last = answeredMillis.get(asked);
        if (last != null
                && now - last < env.settings().timing().requestTimeout().toMillis() / 2) {
            return;
        }
        Bytes payload = PeerCodec.encode(response);
        if (payload.length() > REPEATED_BYTES_MAX) {
            answeredMillis.put(asked, now);
        }
        if (answeredMillis.size() > REMEMBERED_MAX) {
            answeredMillis.remove(answeredMillis.keySet().iterator().next());
        }
        if (peers.sizes.mayTake(to, payload.length())) {
            peers.transport().send(to, Lane.ENTRIES, payload);
        } else {
            env.dropped(Drops.Reason.TOO_LARGE, to);
        }
    }
}
