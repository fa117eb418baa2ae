package dev.akkad.member.peer.codec;

import dev.akkad.base.Bytes;
import dev.akkad.base.SizeLimits;
import dev.akkad.machine.AuthChange;
import dev.akkad.machine.request.Principal;
import dev.akkad.member.peer.codec.PeerMessage.AmIKnown;
import dev.akkad.member.peer.codec.PeerMessage.KeepAliveRequest;
import dev.akkad.member.peer.codec.PeerMessage.KeepAliveResponse;
import dev.akkad.member.peer.codec.PeerMessage.RaftBatch;
import dev.akkad.member.peer.codec.PeerMessage.ReportRequest;
import dev.akkad.member.peer.codec.PeerMessage.ReportResponse;
import dev.akkad.member.peer.codec.PeerMessage.RoundTrip;
import dev.akkad.member.peer.codec.PeerMessage.SnapshotAck;
import dev.akkad.member.peer.codec.PeerMessage.SnapshotChunk;
import dev.akkad.member.peer.codec.PeerMessage.TimeToLiveRequest;
import dev.akkad.member.peer.codec.PeerMessage.TimeToLiveResponse;
import dev.akkad.member.peer.codec.PeerMessage.YouAreKnown;
import dev.akkad.member.peer.codec.PeerMessage.YouAreRemoved;
import java.util.List;
import java.util.Set;

/** The messages that members exchange to start, to idle and to serve, without Jackson. */
final class DirectPeerMessages {
    private static final Set<Class<?>> KINDS = Set.of(
            RaftBatch.class,
            RoundTrip.class,
            KeepAliveRequest.class,
            KeepAliveResponse.class,
            TimeToLiveRequest.class,
            TimeToLiveResponse.class,
            SnapshotAck.class,
            ReportRequest.class,
            PeerMessage.OfPair.class,
            AmIKnown.class,
            YouAreKnown.class,
            YouAreRemoved.class);

    private DirectPeerMessages() {}

    static boolean writes(PeerMessage message) {
        return KINDS.contains(message.getClass());
    }

    /** A lease may have a million keys. */
    static boolean isBulky(String kind, int bytes) {
        return kind.equals("chunk") || (kind.equals("timeLeft") && bytes > SizeLimits.BATCH_BYTES);
    }

    static void write(CborWriter out, PeerMessage message) {
        if (message instanceof RaftBatch m) {
            out.kind("raft").list(m.messages(), DirectRaftMessages::write).lastNumber(m.history());
        } else if (message instanceof RoundTrip m) {
            out.kind("roundTrip").number(m.sentNanos()).bool(m.echo());
            out.number(m.protocol()).number(m.source()).number(m.wallMillis());
            out.number(m.entryBytesMax()).bool(m.stalled()).bool(m.replica());
            writeEndOfRoundTrip(out, m);
        } else if (message instanceof KeepAliveRequest m) {
            out.kind("keepAlive").number(m.correlation()).number(m.leaseId());
            writeCaller(out, m.caller(), m.term());
        } else if (message instanceof KeepAliveResponse m) {
            out.kind("keptAlive").number(m.correlation()).number(m.ttlSeconds()).lastNumber(m.term());
        } else if (message instanceof TimeToLiveRequest m) {
            out.kind("timeToLive").number(m.correlation()).number(m.leaseId()).bool(m.keys());
            writeCaller(out, m.caller(), m.term());
        } else if (message instanceof TimeToLiveResponse m) {
            out.kind("timeLeft").number(m.correlation()).bool(m.leads()).number(m.ttlSeconds());
            out.number(m.grantedTtlSeconds()).list(m.keys(), CborWriter::bytes);
        } else if (message instanceof SnapshotAck m) {
            out.kind("chunkAck").number(m.index()).number(m.nextOffset()).bool(m.rejected());
            out.number(m.transfer()).number(m.gapIn());
        } else if (message instanceof ReportRequest) {
            out.kind("picture");
        } else if (message instanceof PeerMessage.OfPair m) {
            out.kind("pair").bytes(m.report());
        } else if (message instanceof AmIKnown) {
            out.kind("amIKnown");
        } else if (message instanceof YouAreKnown m) {
            out.kind("youAreKnown").bool(m.started());
        } else if (message instanceof YouAreRemoved) {
            out.kind("removed");
        } else {
            throw new AssertionError("no encoding for " + message.getClass());
        }
        out.endKind();
    }

    /** A chunk is not among the {@link #KINDS}, because one with tokens needs Jackson. */
    static void writeWithoutTokens(CborWriter out, SnapshotChunk m) {
        out.kind("chunk").number(m.index()).number(m.term()).number(m.offset()).bool(m.last());
        out.number(m.checksum()).bytes(m.data()).size(0);
        out.number(m.transfer()).number(m.attempt()).endKind();
    }

    private static SnapshotChunk readWithoutTokens(CborReader in) {
        return new SnapshotChunk(
                in.number(),
                in.number(),
                in.number(),
                in.bool(),
                in.smallNumber(),
                in.bytes(),
                in.hasField() ? in.list(DirectPeerMessages::giveUpOnToken) : List.of(),
                in.laterNumber(),
                in.laterSmallNumber());
    }

    private static AuthChange.TokenIssued giveUpOnToken(CborReader in) {
        throw CborReader.giveUp();
    }

    static PeerMessage read(CborReader in) {
        PeerMessage message = switch (in.kind()) {
            case "raft" -> new RaftBatch(in.list(DirectRaftMessages::read), in.laterNumber());
            case "roundTrip" ->
                new RoundTrip(
                        in.number(),
                        in.bool(),
                        in.laterSmallNumber(),
                        in.laterNumber(),
                        in.laterNumber(),
                        in.laterSmallNumber(),
                        in.laterBool(),
                        in.laterBool(),
                        readCandidacy(in),
                        in.laterNumber(),
                        in.laterNumber());
            case "keepAlive" -> new KeepAliveRequest(in.number(), in.number(), readCaller(in), in.laterNumber());
            case "keptAlive" -> new KeepAliveResponse(in.number(), in.number(), in.laterNumber());
            case "timeToLive" ->
                new TimeToLiveRequest(in.number(), in.number(), in.bool(), readCaller(in), in.laterNumber());
            case "timeLeft" ->
                new TimeToLiveResponse(in.number(), in.bool(), in.number(), in.number(), in.list(CborReader::bytes));
            case "chunk" -> readWithoutTokens(in);
            case "chunkAck" ->
                new SnapshotAck(in.number(), in.number(), in.bool(), in.laterNumber(), in.laterSmallNumber());
            case "picture" -> empty(in, new ReportRequest());
            case "pictured" -> new ReportResponse(DirectReports.read(in));
            case "pair" -> new PeerMessage.OfPair(in.bytes());
            case "amIKnown" -> empty(in, new AmIKnown());
            case "youAreKnown" -> new YouAreKnown(in.bool());
            case "removed" -> empty(in, new YouAreRemoved());
            default -> throw CborReader.giveUp();
        };
        in.endKind();
        return message;
    }

    private static void writeCaller(CborWriter out, Principal caller, long term) {
        if (term != 0 || !caller.equals(Principal.SELF)) {
            out.size(2).bytes(Bytes.utf8(caller.user())).number(caller.authRevision());
            out.lastNumber(term);
        }
    }

    private static Principal readCaller(CborReader in) {
        if (!in.hasField()) {
            return Principal.SELF;
        }
        in.expect(CborWriter.LIST | 2);
        return new Principal(in.bytes().utf8(), in.number());
    }

    /** Empty fields at the end are left out. */
    private static void writeEndOfRoundTrip(CborWriter out, RoundTrip m) {
        if (m.majorityMicros() != 0) {
            writeCandidacy(out, m.candidacy());
            out.number(m.history()).number(m.majorityMicros());
        } else if (m.history() != 0 || !m.candidacy().equals(Candidacy.NONE)) {
            writeCandidacy(out, m.candidacy());
            out.lastNumber(m.history());
        }
    }

    private static void writeCandidacy(CborWriter out, Candidacy c) {
        out.size(5).number(c.priority()).number(c.appliedIndex());
        out.number(c.transfers()).number(c.transferAgeMillis()).number(c.waitMillis());
    }

    private static Candidacy readCandidacy(CborReader in) {
        if (!in.hasField()) {
            return Candidacy.NONE;
        }
        in.expect(CborWriter.LIST | 5);
        return new Candidacy(in.smallNumber(), in.number(), in.number(), in.number(), in.number());
    }

    /** Jackson skips later fields only in a record that has fields. */
    private static PeerMessage empty(CborReader in, PeerMessage message) {
        if (in.hasField()) {
            throw CborReader.giveUp();
        }
        return message;
    }
}
