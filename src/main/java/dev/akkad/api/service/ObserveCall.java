package dev.akkad.api.service;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.akkad.api.call.GrpcCall;
import dev.akkad.api.limit.ClientLimits;
import dev.akkad.api.limit.Demand;
import dev.akkad.base.heap.WatchMemory;
import dev.akkad.machine.mvcc.Event;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.GrpcErrors;
import dev.akkad.machine.wire.KeyValues;
import dev.akkad.machine.wire.pb.v3electionpb.LeaderRequest;
import dev.akkad.machine.wire.pb.v3electionpb.LeaderResponse;
import dev.akkad.member.client.WatchStream;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * {@code Election/Observe}: sends the leader, then every change of leader or value, in order, at the client's pace.
 *
 * <p>It reads the leader at one revision. If there is one, it sends it and watches its seat until that is deleted;
 * otherwise it watches for the first candidate. It then reads again, locally and at exactly that event's revision, so
 * even the shortest leadership is seen. If that revision is compacted, it reads the latest instead.
 */
public final class ObserveCall implements LoopWatch.Watcher {
    private final GrpcCall call;
    private final CandidateQueue queue;
    private final WatchMemory.Share memory;
    private boolean hasLeader;
    /** Changes up to this revision have been sent. */
    private long sentRevision;

    /** Without its value, which would stay in memory for as long as the call. */
    private @Nullable KeyValue lastSent;

    private @Nullable LoopWatch watch;

    private ObserveCall(GrpcCall call, CandidateQueue queue) {
        this.call = call;
        this.queue = queue;
        this.memory = call.loop().member().heap().watches().of(call.reservation());
    }

    public static void open(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        LeaderRequest request = LeaderRequest.parseFrom(message);
        ObserveCall observer = new ObserveCall(call, CandidateQueue.named(request.getName()));
        ClientLimits limits = call.loop().oversight().limits();
        Demand counted = call.record().watchDemand(observer.queue.keys());
        if (limits != null && limits.openWatch(counted, call.loop().nanos()) == ClientLimits.WatchDecision.REFUSED) {
            call.record().onLimited(0);
            call.fail(GrpcErrors.textOnly(OpenWatches.TOO_MANY));
            return;
        }
        call.onEnd(() -> {
            observer.closeWatch();
            if (limits != null) {
                limits.closeWatch(counted);
            }
        });
        observer.readLeader(CandidateQueue.LATEST);
    }

    private void readLeader(long revision) {
        call.member().submit(queue.oldest(revision), call.innerReply(outcome -> onRead(revision, outcome)));
    }

    private void onRead(long revision, Outcome outcome) {
        if (call.isEnded()) {
            return;
        }
        if (outcome instanceof Outcome.Done done) {
            Response.Range range = (Response.Range) done.response();
            sentRevision = revision == CandidateQueue.LATEST ? range.revision() : revision;
            hasLeader = !range.kvs().isEmpty();
            if (hasLeader) {
                onLeader(range.kvs().get(0));
            } else {
                follow(LoopWatch.puts(queue.keys(), sentRevision + 1));
            }
        } else if (InnerCalls.isOverload(outcome)) {
            call.loop().after(InnerCalls.OVERLOAD_PAUSE_MILLIS, () -> readLeader(revision));
        } else if (outcome instanceof Outcome.Refused refused) {
            onRefused(revision, refused.error());
        }
    }

    private void onRefused(long revision, EtcdError error) {
        if (error == EtcdError.LEADER_CHANGED || error == EtcdError.COMPACTED && revision != CandidateQueue.LATEST) {
            readLeader(CandidateQueue.LATEST);
        } else {
            call.fail(GrpcErrors.textOnly(error.text()));
        }
    }

    private void onLeader(KeyValue leader) {
        // A read after a broken watch may find the leader that was already sent.
        if (!leader.withoutValue().equals(lastSent)) {
            send(leader, response(leader, sentRevision));
        }
        follow(LoopWatch.changes(KeyRange.single(leader.key()), sentRevision + 1));
    }

    private void follow(WatchStream.Create changes) {
        if (!call.isEnded()) {
            watch = LoopWatch.open(call, memory, changes, this);
        }
    }

    @Override
    public void onEvent(Event event, long revision) {
        if (!hasLeader || event.type() == Event.Type.DELETE) {
            sentRevision = event.revision().main();
            closeWatch();
            readLeader(sentRevision);
            return;
        }
        LoopWatch source = Objects.requireNonNull(watch);
        LeaderResponse response = response(event.kv(), revision);
        if (call.hasRoomToSend(response)) {
            sentRevision = event.revision().main();
            send(event.kv(), response);
            call.loop().inbox().execute(source::next);
        } else {
            call.loop().after(InnerCalls.OVERLOAD_PAUSE_MILLIS, source::repeat);
        }
    }

    @Override
    public void onBroken() {
        readLeader(sentRevision);
    }

    @Override
    public void onRefused(String reason) {
        call.fail(GrpcErrors.textOnly(reason));
    }

    private LeaderResponse response(KeyValue leader, long revision) {
        return LeaderResponse.newBuilder()
                .setHeader(Origins.of(call).header(revision))
                .setKv(KeyValues.proto(leader))
                .build();
    }

    private void send(KeyValue leader, LeaderResponse response) {
        lastSent = leader.withoutValue();
        call.send(response);
    }

    private void closeWatch() {
        if (watch != null) {
            watch.close();
            watch = null;
        }
    }
}
