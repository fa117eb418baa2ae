package dev.akkad.member.peer.codec;

import dev.akkad.base.Bytes;
import dev.akkad.raft.Message;
import java.util.Optional;

/**
 * How a trace and the playground name a payload between members: by its first Raft message.
 *
 * @param kind the message's type, or {@code Refusal} for a negative response
 */
public record RaftLabel(String kind, long term) {
    /** Empty if the payload is not Raft's. @param payload one that a member of this release has encoded */
    public static Optional<RaftLabel> of(Bytes payload) {
        try {
            return PeerCodec.decode(payload) instanceof PeerMessage.RaftBatch batch
                    ? batch.messages().stream().findFirst().map(RaftLabel::of)
                    : Optional.empty();
        } catch (CodecException e) {
            throw new IllegalStateException("a member sent an undecodable message", e);
        }
    }

    private static RaftLabel of(Message message) {
        boolean isRefusal = (message instanceof Message.PreVoteResponse asked && !asked.granted())
                || (message instanceof Message.VoteResponse vote && !vote.granted())
                || (message instanceof Message.AppendResponse append && !append.success());
        return new RaftLabel(isRefusal ? "Refusal" : message.getClass().getSimpleName(), message.term());
    }
}
