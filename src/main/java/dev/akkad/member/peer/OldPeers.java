package dev.akkad.member.peer;

import dev.akkad.base.Bytes;
import dev.akkad.machine.request.Protocol;
import dev.akkad.member.health.meter.Drops.Reason;
import dev.akkad.member.peer.codec.PeerCodec;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.runtime.MemberContext;

/**
 * Refuses the peers whose release is older than {@link Protocol#OLDEST_PEER}. They get no answer, so they count for no
 * majority, until a ping shows that they have been upgraded. Thread-safe.
 */
record OldPeers(MemberContext member) {
    /** Notes the protocol that a ping announces, and returns whether the message must be dropped. */
    boolean refuses(long from, PeerMessage message) {
        if (message instanceof PeerMessage.RoundTrip ping) {
            member.peerState().protocols.told(from, ping.protocol());
        }
        boolean isTooOld = member.peerState().protocols.isTooOld(from);
        if (isTooOld) {
            member.env().dropped(Reason.OLD_RELEASE, from);
        }
        return isTooOld;
    }

    /**
     * Nothing that takes this way is delivered. Release 0.3.0 uses it only until this member has dialled it, but 0.1.0
     * has no other, so its operator must be told.
     */
    void onArteryPayload(long from, Bytes payload) {
        if (PeerCodec.decodeQuickly(payload) instanceof PeerMessage.RoundTrip ping) {
            boolean unused = refuses(from, ping);
        }
    }
}
