package dev.akkad.api.service;

import dev.akkad.api.call.GrpcCall;
import dev.akkad.base.heap.WatchMemory;
import dev.akkad.machine.mvcc.Event;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import dev.akkad.member.client.WatchListener;
import dev.akkad.member.client.WatchStream;
import org.jspecify.annotations.Nullable;

/**
 * An internal watch for locks and elections. Events arrive on the loop one at a time, each after {@link #next}, and
 * none after {@link #close}.
 */
final class LoopWatch implements WatchListener {
    private final GrpcCall call;
    private final WatchMemory.Share memory;
    private final WatchCredit credit;
    private final Watcher watcher;
    private @Nullable WatchStream session;

    /** The response whose events are being passed on, and the place of the next. */
    private @Nullable WatchResponse current;

    private int nextEvent;

    /** Called on the loop. */
    interface Watcher {
        /** @param revision for the header */
        void onEvent(Event event, long revision);

        /** The watch closed because of a compaction or a dead session. Read the keys to catch up. */
        void onBroken();

        /** The watch was rejected, and a new one would be too. */
        void onRefused(String reason);
    }

    private LoopWatch(GrpcCall call, WatchMemory.Share memory, Watcher watcher) {
        this.call = call;
        this.memory = memory;
        this.credit = new WatchCredit(call, memory, 1);
        this.watcher = watcher;
    }

    static LoopWatch open(GrpcCall call, WatchMemory.Share memory, WatchStream.Create create, Watcher watcher) {
        LoopWatch watch = new LoopWatch(call, memory, watcher);
        WatchStream session = call.member().openWatch(watch);
        watch.session = session;
        watch.credit.grant(session, 1);
        session.create(create);
        return watch;
    }

    static WatchStream.Create deletes(KeyRange range, long startRevision) {
        return create(range, startRevision, true, false);
    }

    static WatchStream.Create puts(KeyRange range, long startRevision) {
        return create(range, startRevision, false, true);
    }

    static WatchStream.Create changes(KeyRange range, long startRevision) {
        return create(range, startRevision, false, false);
    }

    private static WatchStream.Create create(KeyRange range, long startRevision, boolean noPut, boolean noDelete) {
        return new WatchStream.Create(0, range, startRevision, false, noPut, noDelete, false, false);
    }

    /** Passes on the next event, as soon as there is one and the client has room. */
    void next() {
        if (session == null || current == null || !credit.hasRoomOrAwait(this::next)) {
            return;
        }
        if (nextEvent < current.events().size()) {
            watcher.onEvent(current.events().get(nextEvent++).event(), current.revision());
        } else {
            int cost = credit.onSent(current);
            current = null;
            credit.grant(session, cost);
        }
    }

    /** The same for the last event once more. */
    void repeat() {
        nextEvent--;
        next();
    }

    @Override
    public WatchMemory.Share memory() {
        return memory;
    }

    void close() {
        if (session != null) {
            session.close();
            session = null;
            current = null;
            credit.close();
        }
    }

    @Override
    public void onResponse(WatchResponse response) {
        credit.onResponse(response);
        call.loop().inbox().execute(() -> take(response));
    }

    @Override
    public void onError(EtcdError error) {
        call.loop().inbox().execute(this::onSessionDied);
    }

    private void onSessionDied() {
        if (session != null) {
            close();
            watcher.onBroken();
        }
    }

    private void take(WatchResponse response) {
        if (session == null) {
            return;
        }
        if (!response.canceled()) {
            current = response;
            nextEvent = 0;
            next();
            return;
        }
        close();
        if (response.compactRevision() != 0) {
            watcher.onBroken();
        } else {
            watcher.onRefused(response.cancelReason());
        }
    }
}
