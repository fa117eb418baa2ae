package dev.akkad.member.peer.codec;

import dev.akkad.raft.Message;

/** Raft's messages without Jackson. A new field goes last, and is read by a method like {@code laterNumber}. */
final class DirectRaftMessages {
    private DirectRaftMessages() {}

    static void write(CborWriter out, Message message) {
        if (message instanceof Message.AppendRequest m) {
            begin(out, "append", m).number(m.prevIndex()).number(m.prevTerm()).number(m.commit());
            out.list(m.entries(), RaftValues::writeEntry).lastNumber(m.announced());
        } else if (message instanceof Message.AppendResponse m) {
            begin(out, "appended", m).bool(m.success()).number(m.index());
            out.number(m.hintIndex()).number(m.hintTerm());
        } else if (message instanceof Message.Heartbeat m) {
            begin(out, "beat", m).number(m.commit()).number(m.round());
        } else if (message instanceof Message.HeartbeatResponse m) {
            begin(out, "beaten", m).number(m.round()).bool(m.loading()).number(m.durable());
        } else if (message instanceof Message.ForwardedProposal m) {
            begin(out, "forward", m).list(m.kinds(), (list, kind) -> list.number(RaftValues.code(kind)));
            out.list(m.payloads(), CborWriter::bytes);
        } else if (message instanceof Message.ReadIndexRequest m) {
            begin(out, "readIndex", m).number(m.context()).bool(m.awaitsCommit());
        } else if (message instanceof Message.ReadIndexResponse m) {
            begin(out, "readIndexed", m).number(m.context()).number(m.index()).lastNumber(m.announced());
        } else if (message instanceof Message.PreVoteRequest m) {
            begin(out, "preVote", m).number(m.lastIndex()).number(m.lastTerm());
        } else if (message instanceof Message.PreVoteResponse m) {
            begin(out, "preVoted", m).bool(m.granted()).bool(m.suspects());
        } else if (message instanceof Message.VoteRequest m) {
            begin(out, "vote", m).number(m.lastIndex()).number(m.lastTerm()).bool(m.transfer());
        } else if (message instanceof Message.VoteResponse m) {
            begin(out, "voted", m).bool(m.granted());
        } else if (message instanceof Message.InstallSnapshot m) {
            begin(out, "install", m).number(m.index()).number(m.snapshotTerm());
            RaftValues.writeMembership(out, m.membership());
        } else if (message instanceof Message.TimeoutNow m) {
            begin(out, "timeoutNow", m);
        } else {
            throw new AssertionError("no encoding for " + message.getClass());
        }
        out.endKind();
    }

    private static CborWriter begin(CborWriter out, String name, Message message) {
        return out.kind(name).number(message.term()).number(message.from()).number(message.to());
    }

    static Message read(CborReader in) {
        String kind = in.kind();
        long term = in.number();
        long from = in.number();
        long to = in.number();
        Message message = switch (kind) {
            case "append" ->
                new Message.AppendRequest(
                        term,
                        from,
                        to,
                        in.number(),
                        in.number(),
                        in.number(),
                        in.list(RaftValues::readEntry),
                        in.laterNumber());
            case "appended" ->
                new Message.AppendResponse(term, from, to, in.bool(), in.number(), in.number(), in.number());
            case "beat" -> new Message.Heartbeat(term, from, to, in.number(), in.number());
            case "beaten" ->
                new Message.HeartbeatResponse(term, from, to, in.number(), in.laterBool(), in.laterNumber());
            case "forward" ->
                new Message.ForwardedProposal(
                        term, from, to, in.list(RaftValues::readKind), in.list(CborReader::slice));
            case "readIndex" -> new Message.ReadIndexRequest(term, from, to, in.number(), in.laterBool());
            case "readIndexed" ->
                new Message.ReadIndexResponse(term, from, to, in.number(), in.number(), in.laterNumber());
            case "preVote" -> new Message.PreVoteRequest(term, from, to, in.number(), in.number());
            case "preVoted" -> new Message.PreVoteResponse(term, from, to, in.bool(), in.laterBool());
            case "vote" -> new Message.VoteRequest(term, from, to, in.number(), in.number(), in.bool());
            case "voted" -> new Message.VoteResponse(term, from, to, in.bool());
            case "install" ->
                new Message.InstallSnapshot(term, from, to, in.number(), in.number(), RaftValues.readMembership(in));
            case "timeoutNow" -> new Message.TimeoutNow(term, from, to);
            default -> throw CborReader.giveUp();
        };
        in.endKind();
        return message;
    }
}
