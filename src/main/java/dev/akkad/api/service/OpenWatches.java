package dev.akkad.api.service;

import dev.akkad.api.audit.AuditLog;
import dev.akkad.api.call.CallRecord;
import dev.akkad.api.call.GrpcCall;
import dev.akkad.api.call.Loop;
import dev.akkad.api.limit.ClientLimits;
import dev.akkad.api.limit.Demand;
import dev.akkad.member.WatchListener.WatchResponse;
import dev.akkad.member.WatchMemory;
import dev.akkad.mvcc.KeyRange;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Counts, limits and audits the watches of one stream. On the stream's event loop. */
final class OpenWatches {
    static final String TOO_MANY = "akkad: too many watches; see --client-limits";
    static final String NO_HEAP = "akkad: too many watches for this member's heap; use another member, or raise -Xmx";

    private final Loop loop;
    private final CallRecord record;
    private final WatchMemory.Share memory;

    /** Null without limits. */
    private final @Nullable Replays replays;

    /** The session responds to creations in their order. */
    private final Queue<Creation> creating = new ArrayDeque<>();

    private final Map<Long, Demand> open = new HashMap<>();

    private record Creation(Demand watch, boolean isAdmitted) {}

    OpenWatches(GrpcCall call, WatchMemory.Share memory) {
        this.memory = memory;
        this.loop = call.loop();
        this.record = call.record();
        ClientLimits limits = loop.oversight().limits();
        this.replays = limits == null ? null : new Replays(limits, record);
    }

    boolean isEmpty() {
        return open.isEmpty() && creating.isEmpty();
    }

    /** Returns why one more watch is refused, or null. Either way, the session must respond to it. */
    @Nullable
    String admit(KeyRange range) {
        record.onKey(range.key());
        Demand watch = record.watchDemand(range);
        if (!memory.hasRoomForWatcher()) {
            creating.add(new Creation(watch, false));
            memory.countRefusal(range, 1);
            return NO_HEAP;
        }
        ClientLimits limits = loop.oversight().limits();
        var decision = limits == null ? ClientLimits.WatchDecision.ALLOWED : limits.openWatch(watch, loop.nanos());
        if (decision != ClientLimits.WatchDecision.ALLOWED) {
            record.onLimited(0);
        }
        boolean isAdmitted = decision != ClientLimits.WatchDecision.REFUSED;
        creating.add(new Creation(watch, isAdmitted));
        if (!isAdmitted) {
            memory.countRefusal(range, 1);
            return TOO_MANY;
        }
        memory.countWatcher(range, 1);
        return null;
    }

    /** Returns the watch to charge the response to; null if it is free. */
    @Nullable
    Demand onResponse(WatchResponse response) {
        if (response.created()) {
            onCreated(creating.remove(), response);
        } else if (response.canceled()) {
            onCancel(response.watchId());
        }
        return replays == null || response.created() ? null : replays.demandOf(response);
    }

    boolean passes(Demand watch, int bytes) {
        return replays == null || replays.passes(watch, bytes, loop.nanos());
    }

    private void onCreated(Creation creation, WatchResponse response) {
        record.onIdentified();
        record.trace().onWatchCreated();
        Demand watch = creation.watch();
        AuditLog audit = loop.oversight().audit();
        if (audit != null) {
            audit.watch(record, watch.ranges().get(0), response.cancelReason());
        }
        if (response.canceled()) {
            release(creation);
        } else {
            open.put(response.watchId(), watch);
            if (replays != null) {
                replays.onCreated(watch, response);
            }
            loop.usage().addWatches(watch.client(), 1);
        }
    }

    /** Also at the client's request, so that it can replace a watch without waiting for the response. */
    void onCancel(long watchId) {
        Demand watch = open.remove(watchId);
        if (watch != null) {
            loop.usage().addWatches(watch.client(), -1);
            release(new Creation(watch, true));
        }
    }

    void close() {
        List.copyOf(open.keySet()).forEach(this::onCancel);
        creating.forEach(this::release);
        creating.clear();
        if (replays != null) {
            replays.close(loop.nanos());
        }
    }

    private void release(Creation creation) {
        if (creation.isAdmitted()) {
            memory.countWatcher(creation.watch().ranges().get(0), -1);
        } else {
            memory.countRefusal(creation.watch().ranges().get(0), -1);
        }
        ClientLimits limits = loop.oversight().limits();
        if (limits != null && creation.isAdmitted()) {
            limits.closeWatch(creation.watch());
        }
    }
}
