package dev.akkad.api.service;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.akkad.api.call.GrpcCall;
import dev.akkad.api.limit.ClientLimits;
import dev.akkad.api.limit.Demand;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Response;
import dev.akkad.member.WatchListener.WatchEvent;
import dev.akkad.member.WatchListener.WatchResponse;
import dev.akkad.mvcc.Event;
import dev.akkad.mvcc.KeyRange;
import dev.akkad.mvcc.KeyValue;
import dev.akkad.wire.GrpcErrors;
import dev.akkad.wire.KeyValues;
import dev.akkad.wire.pb.v3electionpb.LeaderRequest;
import dev.akkad.wire.pb.v3electionpb.LeaderResponse;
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
    private boolean hasLeader;
    /** Changes up to this revision have been sent. */
    private long sentRevision;

    private @Nullable KeyValue lastSent;
    private @Nullable LoopWatch watch;

    private ObserveCall(GrpcCall call, CandidateQueue queue) {
        this.call = call;
        this.queue = queue;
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
        call.member()
                .submit(
                        queue.oldest(revision),
                        outcome -> call.loop().inbox().execute(() -> onRead(revision, outcome)));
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
                follow(LoopWatch.open(
                        call.loop(), call.member(), LoopWatch.puts(queue.keys(), sentRevision + 1), this));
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
        if (!leader.equals(lastSent)) {
            send(leader, sentRevision);
        }
        KeyRange seat = KeyRange.single(leader.key());
        whenWritable(() ->
                follow(LoopWatch.open(call.loop(), call.member(), LoopWatch.changes(seat, sentRevision + 1), this)));
    }

    private void follow(LoopWatch opened) {
        watch = opened;
    }

    @Override
    public void onEvents(WatchResponse response) {
        for (WatchEvent event : response.events()) {
            sentRevision = event.event().revision().main();
            if (!hasLeader || event.event().type() == Event.Type.DELETE) {
                closeWatch();
                readLeader(sentRevision);
                return;
            }
            send(event.event().kv(), response.revision());
        }
        whenWritable(this::next);
    }

    private void next() {
        if (watch != null) {
            watch.next();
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

    private void send(KeyValue leader, long revision) {
        lastSent = leader;
        call.send(LeaderResponse.newBuilder()
                .setHeader(Origins.of(call).header(revision))
                .setKv(KeyValues.proto(leader))
                .build());
    }

    private void whenWritable(Runnable task) {
        if (call.isWritable()) {
            task.run();
        } else {
            call.onWritable(task);
        }
    }

    private void closeWatch() {
        if (watch != null) {
            watch.close();
            watch = null;
        }
    }
}
