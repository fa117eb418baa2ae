package dev.akkad.sim.world;

import dev.akkad.base.Bytes;
import dev.akkad.member.MemberStatus;
import dev.akkad.member.codec.CodecException;
import dev.akkad.member.codec.PeerCodec;
import dev.akkad.member.codec.PeerMessage;
import dev.akkad.member.node.HostedMember;
import dev.akkad.member.state.LogTail;
import dev.akkad.raft.Message;
import dev.akkad.sim.network.Network;
import dev.akkad.sim.report.Trace;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Tells a trace what the page needs to play a run: Raft's messages, cut links, and each member's role and log. */
final class RaftTrace implements Network.Observer {
    private final World world;
    private final Trace trace;
    private final Map<String, Map<String, Object>> states = new HashMap<>();

    RaftTrace(World world, Trace trace) {
        this.world = world;
        this.trace = trace;
    }

    /** Call after each step of a member. */
    void stepped(String name, HostedMember member) {
        MemberStatus status = member.node().status();
        LogTail tail = member.tail();
        Map<String, Object> state = Map.of(
                "role",
                tail.roleText(status.learner()),
                "term",
                status.raft().term(),
                "commit",
                status.raft().committed(),
                "last",
                tail.lastIndex(),
                "terms",
                tail.lastTerms());
        if (!state.equals(states.put(name, state))) {
            show("state", name, state);
        }
    }

    @Override
    public void sent(long packet, Network.Link link, Bytes payload) {
        Message first = firstMessage(payload);
        if (first != null) {
            show(
                    "send",
                    name(link.from()),
                    Map.of("packet", packet, "to", name(link.to()), "kind", kind(first), "term", first.term()));
        }
    }

    @Override
    public void delivered(long packet, Network.Link link, Bytes payload) {
        if (firstMessage(payload) != null) {
            show("receive", name(link.to()), Map.of("packet", packet));
        }
    }

    @Override
    public void changed(Network.Link link, boolean isCut) {
        show(isCut ? "cut" : "mend", name(link.from()), Map.of("to", name(link.to())));
    }

    /** Null if the payload is not Raft's. */
    private static @Nullable Message firstMessage(Bytes payload) {
        try {
            return PeerCodec.decode(payload) instanceof PeerMessage.RaftBatch batch
                            && !batch.messages().isEmpty()
                    ? batch.messages().get(0)
                    : null;
        } catch (CodecException e) {
            throw new IllegalStateException("a member sent an undecodable message", e);
        }
    }

    private static String kind(Message message) {
        boolean isRefusal = message instanceof Message.PreVoteResponse asked && !asked.granted()
                || message instanceof Message.VoteResponse vote && !vote.granted()
                || message instanceof Message.AppendResponse append && !append.success();
        return isRefusal ? "Refusal" : message.getClass().getSimpleName();
    }

    private String name(long id) {
        return world.members().stream()
                .filter(member -> member.id() == id)
                .map(SimMember::name)
                .findFirst()
                .orElse(Long.toHexString(id));
    }

    private void show(String what, String who, Map<String, Object> fields) {
        trace.show(world.loop().nowNanos(), what, who, fields);
    }
}
