package dev.akkad.sim.network;

import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.raft.Message;

/** Turns a member into one of release 0.3.0, as far as its peers can tell: it neither sends nor sees later fields. */
final class OlderRelease {
    private OlderRelease() {}

    static PeerMessage withoutLaterFields(PeerMessage message) {
        return switch (message) {
            case PeerMessage.RaftBatch batch ->
                new PeerMessage.RaftBatch(
                        batch.messages().stream()
                                .map(OlderRelease::withoutLaterFields)
                                .toList(),
                        batch.history());
            case PeerMessage.KeepAliveRequest m ->
                new PeerMessage.KeepAliveRequest(m.correlation(), m.leaseId(), m.caller(), 0);
            case PeerMessage.KeepAliveResponse m ->
                new PeerMessage.KeepAliveResponse(m.correlation(), m.ttlSeconds(), 0);
            case PeerMessage.TimeToLiveRequest m ->
                new PeerMessage.TimeToLiveRequest(m.correlation(), m.leaseId(), m.keys(), m.caller(), 0);
            default -> message;
        };
    }

    private static Message withoutLaterFields(Message message) {
        return switch (message) {
            case Message.AppendRequest m ->
                new Message.AppendRequest(
                        m.term(), m.from(), m.to(), m.prevIndex(), m.prevTerm(), m.commit(), m.entries());
            case Message.HeartbeatResponse m ->
                new Message.HeartbeatResponse(m.term(), m.from(), m.to(), m.round(), m.loading(), 0);
            case Message.ReadIndexRequest m ->
                new Message.ReadIndexRequest(m.term(), m.from(), m.to(), m.context(), false);
            case Message.ReadIndexResponse m ->
                new Message.ReadIndexResponse(m.term(), m.from(), m.to(), m.context(), m.index(), 0);
            default -> message;
        };
    }
}
