package dev.akkad.api.service;

import dev.akkad.api.audit.AuditLog;
import dev.akkad.api.call.CallRecord;
import dev.akkad.api.call.GrpcCall;
import dev.akkad.api.call.Loop;
import dev.akkad.api.limit.ClientLimits;
import dev.akkad.api.limit.Demand;
import dev.akkad.base.heap.WatchMemory;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.member.client.WatchListener.WatchResponse;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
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

    /** The watches that the client has cancelled, until the session says so. */
    private final Set<Long> cancelling = new HashSet<>();

    private int refusing;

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

    /** How many refused watches wait for their responses. */
    int refusing() {
        return refusing;
    }

    /** Whether no watch is left, and every cancellation has been answered. */
    boolean isOver() {
        return isEmpty() && cancelling.isEmpty();
    }

    /** Returns why one more watch is refused, or null. Either way, the session must respond to it. */
    @Nullable
    String admit(KeyRange range, boolean hasRoom) {
        record.onKey(range.key());
        Demand watch = record.watchDemand(range);
        if (!hasRoom) {
            creating.add(new Creation(watch, false));
            refusing++;
            memory.countRefusal(bytesOf(range), 1);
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
            refusing++;
            memory.countRefusal(bytesOf(range), 1);
            return TOO_MANY;
        }
        memory.countWatcher(bytesOf(range), 1);
        return null;
    }

    /** Returns the watch to charge the response to; null if it is free. */
    @Nullable
    Demand onResponse(WatchResponse response) {
        if (response.created()) {
            onCreated(creating.remove(), response);
        } else if (response.canceled()) {
            cancelling.remove(response.watchId());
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

    /** The watch counts no longer, so that the client can replace it without waiting for the response. */
    void onCancelAsked(long watchId) {
        if (open.containsKey(watchId)) {
            cancelling.add(watchId);
        }
        onCancel(watchId);
    }

    private void onCancel(long watchId) {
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

    private static long bytesOf(KeyRange range) {
        return (long) range.key().length() + range.end().length();
    }

    private void release(Creation creation) {
        if (creation.isAdmitted()) {
            memory.countWatcher(bytesOf(creation.watch().ranges().get(0)), -1);
        } else {
            refusing--;
            memory.countRefusal(bytesOf(creation.watch().ranges().get(0)), -1);
        }
        ClientLimits limits = loop.oversight().limits();
        if (limits != null && creation.isAdmitted()) {
            limits.closeWatch(creation.watch());
        }
    }
}
