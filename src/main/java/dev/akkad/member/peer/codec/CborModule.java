package dev.akkad.member.peer.codec;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.module.SimpleModule;
import dev.akkad.base.Bytes;
import dev.akkad.base.Checks;
import dev.akkad.machine.AuthChange;
import dev.akkad.machine.request.Principal;
import dev.akkad.raft.Entry;
import dev.akkad.raft.HardState;
import dev.akkad.raft.Membership;
import dev.akkad.raft.Message;
import dev.akkad.raft.RaftEvent;
import dev.akkad.raft.WitnessState;
import java.util.Arrays;
import java.util.Map;

/**
 * Teaches Jackson all serialized records: positional fields, explicit type names.
 *
 * <p>The names below are part of the disk and wire format. Add to them, but never rename one.
 */
final class CborModule extends SimpleModule {
    private static final long serialVersionUID = 1L;

    private static final Map<Class<?>, String> EVENTS = Map.of(
            RaftEvent.Bootstrapped.class, "boot",
            RaftEvent.TermStarted.class, "term",
            RaftEvent.VoteCast.class, "vote",
            RaftEvent.EntriesAppended.class, "entries",
            RaftEvent.Committed.class, "config",
            RaftEvent.LogCompacted.class, "compact",
            RaftEvent.SnapshotInstalled.class, "snapshot");

    private static final Map<Class<?>, String> MESSAGES = Map.ofEntries(
            Map.entry(Message.PreVoteRequest.class, "preVote"),
            Map.entry(Message.PreVoteResponse.class, "preVoted"),
            Map.entry(Message.VoteRequest.class, "vote"),
            Map.entry(Message.VoteResponse.class, "voted"),
            Map.entry(Message.AppendRequest.class, "append"),
            Map.entry(Message.AppendResponse.class, "appended"),
            Map.entry(Message.Heartbeat.class, "beat"),
            Map.entry(Message.HeartbeatResponse.class, "beaten"),
            Map.entry(Message.InstallSnapshot.class, "install"),
            Map.entry(Message.ForwardedProposal.class, "forward"),
            Map.entry(Message.ReadIndexRequest.class, "readIndex"),
            Map.entry(Message.ReadIndexResponse.class, "readIndexed"),
            Map.entry(Message.TimeoutNow.class, "timeoutNow"));

    private static final Map<Class<?>, String> PEER_MESSAGES = Map.ofEntries(
            Map.entry(PeerMessage.AmIKnown.class, "amIKnown"),
            Map.entry(PeerMessage.YouAreKnown.class, "youAreKnown"),
            Map.entry(PeerMessage.RoundTrip.class, "roundTrip"),
            Map.entry(PeerMessage.RaftBatch.class, "raft"),
            Map.entry(PeerMessage.KeepAliveRequest.class, "keepAlive"),
            Map.entry(PeerMessage.KeepAliveResponse.class, "keptAlive"),
            Map.entry(PeerMessage.TimeToLiveRequest.class, "timeToLive"),
            Map.entry(PeerMessage.TimeToLiveResponse.class, "timeLeft"),
            Map.entry(PeerMessage.LeaseCallRefused.class, "leaseCallRefused"),
            Map.entry(PeerMessage.LeaseOrderRequest.class, "leaseOrder"),
            Map.entry(PeerMessage.LeaseOrderResponse.class, "leasesOrdered"),
            Map.entry(PeerMessage.ChangeAsked.class, "change"),
            Map.entry(PeerMessage.ChangeRefused.class, "changeRefused"),
            Map.entry(PeerMessage.YouAreRemoved.class, "removed"),
            Map.entry(PeerMessage.RemovedByForce.class, "forced"),
            Map.entry(PeerMessage.OfPair.class, "pair"),
            Map.entry(PeerMessage.HashQuestion.class, "hash"),
            Map.entry(PeerMessage.HashAnswer.class, "hashed"),
            Map.entry(PeerMessage.ReportRequest.class, "picture"),
            Map.entry(PeerMessage.ReportResponse.class, "pictured"),
            Map.entry(PeerMessage.SnapshotChunk.class, "chunk"),
            Map.entry(PeerMessage.SnapshotAck.class, "chunkAck"));

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.WRAPPER_ARRAY)
    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    private interface Kinds {}

    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    private interface Positional {}

    CborModule() {
        super("akkad");
        kinds(RaftEvent.class, EVENTS);
        kinds(Message.class, MESSAGES);
        kinds(PeerMessage.class, PEER_MESSAGES);
        for (Class<?> plain : Arrays.asList(
                HardState.class,
                Membership.class,
                WitnessState.class,
                Candidacy.class,
                EventCodec.Envelope.class,
                AuthChange.TokenIssued.class,
                MemberReport.class)) {
            setMixInAnnotation(plain, Positional.class);
        }
        addSerializer(Bytes.class, new ValueCodecs.BytesWriter());
        addDeserializer(Bytes.class, new ValueCodecs.BytesReader());
        addDeserializer(Entry.class, new ValueCodecs.EntryReader());
        addSerializer(Principal.class, new ValueCodecs.PrincipalWriter());
        addDeserializer(Principal.class, new ValueCodecs.PrincipalReader());
        addDeserializer(Entry.Kind.class, new ValueCodecs.KindReader());
    }

    private void kinds(Class<?> sealed, Map<Class<?>, String> names) {
        setMixInAnnotation(sealed, Kinds.class);
        for (Class<?> kind : sealed.getPermittedSubclasses()) {
            String name = names.get(kind);
            Checks.check(name != null, "no name for %s", kind);
            registerSubtypes(new NamedType(kind, name));
        }
    }
}
