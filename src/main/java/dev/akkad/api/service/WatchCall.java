package dev.akkad.api.service;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.akkad.api.call.DelayedWatches;
import dev.akkad.api.call.GrpcCall;
import dev.akkad.api.call.GrpcStream;
import dev.akkad.api.limit.Demand;
import dev.akkad.base.heap.WatchMemory;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.wire.Requests;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchCreateRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import dev.akkad.member.client.WatchListener;
import dev.akkad.member.client.WatchStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * {@code Watch/Watch}: the client's stream on one side, a session of the member on the other.
 *
 * <p>The session may send as many responses as it has credit for. Credit comes back in batches while the client reads;
 * when its window is full it is held until there is room. A response costs credit by its size, so a slow client costs
 * at most a megabyte and one response. Responses are encoded only when the client has room for them: until then their
 * events are shared with other watchers, so a hundred slow clients do not cost a hundred copies.
 */
public final class WatchCall implements GrpcStream, WatchListener {
    /** Enough for one event to reach a hundred watchers without a round trip between the session and the loop. */
    static final int CREDIT = 128;

    /** While a stream gets short batches. More would let it send a second, nearly empty round after each pause. */
    static final int PACED_CREDIT = 32;

    private static final ByteString FIRST_KEY = ByteString.copyFrom(new byte[1]);

    /** A refusal takes memory until it is sent, and there is none, so the stream reads no more while so many wait. */
    private static final int REFUSING_MAX = 256;

    /** A watch that waits for a crowd is in no budget, so one with a longer range starts at once. */
    private static final int DELAYED_KEY_BYTES_MAX = 1 << 10;

    private static final long LIMIT_RETRY_MILLIS = 10;

    /** After half a minute the stream fails, so that its other watchers learn that they hear nothing. */
    private static final int LIMIT_RETRIES_MAX = 3000;

    /**
     * @param handOverNanos how long it took from the session to the event loop
     * @param charged the watch whose limits it must pass; null = none
     */
    private record Waiting(
            WatchResponse response,
            long frameBytes,
            long handOverNanos,
            @Nullable Demand charged) {}

    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private final GrpcCall call;
    private final OpenWatches watches;
    private final WatchSendMeter meter;
    private final WatchMemory.Share memory;
    private final WatchCredit credit;
    private final String client;
    private final boolean wantsBatches;
    private final WatchPace pace = new WatchPace();
    private final long openedNanos;

    /** In a crowd, it is opened only when the first request is processed. */
    private @Nullable WatchStream session;

    /** The stream's latest request, while that is a watch that waits for a crowd to pass. */
    private DelayedWatches.@Nullable Delay delayed;

    /** Of the response that is being sent, if that is read in parts. */
    private @Nullable LargeRevisionSender large;

    private boolean isHalfClosed;
    private boolean isInputPaused;
    private boolean isPaused;

    private boolean awaitsLimit;
    private int limitRetries;

    /** Of the next response while it is over a limit; else 0. */
    private int limitedBytes;
    /** Responses on their way to the loop, which takes them all with one task. Guarded by {@code this}. */
    private List<WatchResponse> arrived = new ArrayList<>();

    public WatchCall(GrpcCall call) {
        this.call = call;
        this.openedNanos = call.loop().nanos();
        String name = call.record().client();
        String remote = call.record().remote();
        this.client = remote.contains(name) ? remote : name + " at " + remote;
        this.memory = call.loop().member().heap().watches().of(call.reservation());
        this.credit = new WatchCredit(call, memory, CREDIT);
        this.watches = new OpenWatches(call, memory);
        this.wantsBatches = "true".equals(call.header("akkad-watch-batches"));
        this.meter = new WatchSendMeter(call.loop().member().meters().watches());
        if (!call.loop().delayedWatches().areDelayed()) {
            var unused = session();
        }
    }

    private WatchStream session() {
        WatchStream open = session;
        if (open == null) {
            open = call.member().openWatch(this);
            session = open;
            credit.grant(open, CREDIT);
        }
        return open;
    }

    @Override
    public void onMessage(byte[] message) throws InvalidProtocolBufferException {
        WatchRequest request = WatchRequest.parseFrom(message);
        startDelayed();
        if (call.isEnded()) {
            return;
        }
        switch (request.getRequestUnionCase()) {
            case CREATE_REQUEST -> openOrDelay(create(request.getCreateRequest()));
            case CANCEL_REQUEST -> cancel(request.getCancelRequest().getWatchId());
            case PROGRESS_REQUEST -> progress();
            case REQUESTUNION_NOT_SET -> {}
        }
    }

    private void openOrDelay(WatchStream.Create create) {
        DelayedWatches queue = call.loop().delayedWatches();
        if (queue.areDelayed() && canWait(create)) {
            delayed = queue.delay(openedNanos, () -> openAfterDelay(create)).orElse(null);
        }
        if (delayed == null) {
            open(create);
        }
    }

    /** A watch without a start revision never waits, because it begins at the revision of its arrival. */
    private boolean canWait(WatchStream.Create create) {
        KeyRange range = create.range();
        return create.startRevision() > 0
                && range.key().length() + range.end().length() <= DELAYED_KEY_BYTES_MAX
                && call.member().permitsWatch(range);
    }

    /** The token may have expired meanwhile. Clients give up a refused watch, but log in again for a new stream. */
    private void openAfterDelay(WatchStream.Create create) {
        delayed = null;
        if (call.member().permitsWatch(create.range())) {
            open(create);
        } else {
            call.interrupt(EtcdError.WATCH_INTERRUPTED);
        }
    }

    /** Requests are processed in order. */
    private void startDelayed() {
        if (delayed != null) {
            delayed.startNow();
        }
    }

    private void open(WatchStream.Create create) {
        call.record().trace().onWatch(create);
        boolean hasRoom = memory.hasRoomForWatcher();
        // Clients give up a watch that is refused, but try a stream again.
        if (!hasRoom && memory.isCrowdedOut() && (create.startRevision() > 0 || watches.isEmpty())) {
            call.interrupt(EtcdError.WATCH_INTERRUPTED);
            return;
        }
        String refusal = watches.admit(create.range(), hasRoom);
        if (refusal == null) {
            session().create(create);
        } else {
            session().refuse(create, refusal);
        }
        if (!isInputPaused && watches.refusing() >= REFUSING_MAX) {
            isInputPaused = true;
            call.pauseRequest();
        }
    }

    private void cancel(long watchId) {
        watches.onCancelAsked(watchId);
        memory.countRequest(1);
        session().cancel(watchId);
    }

    private void progress() {
        memory.countRequest(1);
        session().progress();
    }

    /** An empty key means the first key there is. */
    private static WatchStream.Create create(WatchCreateRequest request) {
        ByteString key = request.getKey().isEmpty() ? FIRST_KEY : request.getKey();
        return new WatchStream.Create(
                request.getWatchId(),
                Requests.keyRange(key, request.getRangeEnd()),
                request.getStartRevision(),
                request.getProgressNotify(),
                request.getFiltersList().contains(WatchCreateRequest.FilterType.NOPUT),
                request.getFiltersList().contains(WatchCreateRequest.FilterType.NODELETE),
                request.getPrevKv(),
                request.getFragment());
    }

    @Override
    public void onResponse(WatchResponse response) {
        credit.onResponse(response);
        if (addArrived(response)) {
            long sinceNanos = System.nanoTime();
            call.loop().inbox().execute(() -> onArrived(sinceNanos));
        }
    }

    /** Returns whether it is the first. */
    private synchronized boolean addArrived(WatchResponse response) {
        arrived.add(response);
        return arrived.size() == 1;
    }

    private synchronized List<WatchResponse> takeArrived() {
        List<WatchResponse> taken = arrived;
        arrived = new ArrayList<>();
        return taken;
    }

    private void onArrived(long sinceNanos) {
        long handOverNanos = System.nanoTime() - sinceNanos;
        for (WatchResponse response : takeArrived()) {
            waiting.add(new Waiting(
                    response,
                    WatchFrames.size(response.events()),
                    handOverNanos,
                    call.isEnded() ? null : watches.onResponse(response)));
        }
        flush();
        if (isInputPaused && watches.refusing() == 0) {
            isInputPaused = false;
            call.resumeRequest();
        }
    }

    @Override
    public boolean wantsBatches() {
        return wantsBatches;
    }

    @Override
    public String client() {
        return client;
    }

    @Override
    public WatchMemory.Share memory() {
        return memory;
    }

    @Override
    public void onError(EtcdError error) {
        call.loop().inbox().execute(() -> {
            WatchFrames frames = new WatchFrames(Origins.of(call));
            while (large == null
                    && !waiting.isEmpty()
                    && waiting.element().response().rest() == null
                    && passes(waiting.element(), frames)) {
                send(waiting.remove(), frames);
            }
            call.refuse(error);
        });
    }

    /** Sends responses and returns credit as far as the client reads, and continues when it reads more. */
    private void flush() {
        if (call.isEnded()) {
            waiting.clear();
            return;
        }
        if (large != null && large.isFinished()) {
            large = null;
        }
        WatchFrames frames = new WatchFrames(Origins.of(call));
        while (large == null
                && !waiting.isEmpty()
                && call.isWritable()
                && credit.admits(waiting.element().frameBytes())
                && passes(waiting.element(), frames)) {
            send(waiting.remove(), frames);
        }
        call.record().account();
        endIfDead();
        if (large != null && large.isReading() || !credit.hasRoomOrAwait(this::flush)) {
            return;
        }
        if (large != null && credit.admits(UnreadEvents.PART_BYTES)) {
            large.sendNext(this::flush);
        } else if (large != null || !waiting.isEmpty()) {
            awaitLimit();
        } else if (!isPaused && returnableCredit() >= creditMax() / 2) {
            returnCredit();
        }
    }

    private boolean passes(Waiting next, WatchFrames frames) {
        if (next.charged() == null) {
            return true;
        }
        int bytes = limitedBytes > 0 ? limitedBytes : length(next.response(), frames);
        limitedBytes = watches.passes(next.charged(), bytes) ? 0 : bytes;
        limitRetries = limitedBytes == 0 ? 0 : limitRetries;
        return limitedBytes == 0;
    }

    private static int length(WatchResponse response, WatchFrames frames) {
        long rest = response.rest() == null ? 0 : response.rest().bytes();
        return (int) Math.min(Integer.MAX_VALUE, frames.of(response).length + rest);
    }

    /** For a limit of the client, or for memory. */
    private void awaitLimit() {
        if (limitRetries > LIMIT_RETRIES_MAX) {
            call.refuse(EtcdError.TOO_MANY_REQUESTS);
        } else if (!awaitsLimit) {
            limitRetries += limitedBytes > 0 ? 1 : 0;
            awaitsLimit = true;
            call.loop().after(LIMIT_RETRY_MILLIS, () -> {
                awaitsLimit = false;
                flush();
            });
        }
    }

    private int creditMax() {
        return pace.isPacing() ? PACED_CREDIT : CREDIT;
    }

    private int returnableCredit() {
        return credit.unspent() - (CREDIT - creditMax());
    }

    private void returnCredit() {
        if (pace.takePause()) {
            isPaused = true;
            call.loop().after(pace.pauseMillis(), () -> {
                isPaused = false;
                flush();
            });
        } else {
            credit.grant(session(), returnableCredit());
        }
    }

    private void send(Waiting next, WatchFrames frames) {
        long beginNanos = System.nanoTime();
        if (!next.response().events().isEmpty()) {
            call.record().onKey(next.response().events().get(0).event().kv().key());
        }
        UnreadEvents rest = next.response().rest();
        if (rest == null) {
            call.send(frames.of(next.response()), dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse.parser());
        } else {
            large = new LargeRevisionSender(call, next.response(), rest);
        }
        pace.onSent(next.response(), credit.onSent(next.response()));
        meter.onSent(next.response(), next.handOverNanos() + System.nanoTime() - beginNanos);
    }

    /** A client that has half-closed its stream still receives events. */
    @Override
    public void onHalfClose() {
        startDelayed();
        isHalfClosed = true;
        endIfDead();
    }

    /** Nothing can create a watch on a half-closed stream, so without one it can never deliver again. */
    private void endIfDead() {
        if (isHalfClosed && watches.isOver() && waiting.isEmpty() && large == null) {
            call.refuse(EtcdError.WATCH_STREAM_DEAD);
        }
    }

    @Override
    public void onEnd() {
        if (delayed != null) {
            delayed.cancel();
        }
        if (session != null) {
            session.close();
        }
        watches.close();
        credit.close();
        memory.close();
        waiting.clear();
    }
}
