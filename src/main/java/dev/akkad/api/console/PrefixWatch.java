package dev.akkad.api.console;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.akkad.machine.mvcc.Event;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import dev.akkad.member.client.Member;
import dev.akkad.member.client.WatchListener;
import dev.akkad.member.client.WatchStream;
import java.util.ArrayList;
import java.util.List;

/** Streams the changes below a prefix to one viewer: a line a second, with the first 50 and the number of the rest. */
final class PrefixWatch implements WatchListener {
    private static final int EVENTS_A_SECOND = 50;
    private static final int CREDIT = 4096;

    /** Of the keys in one line, which may exceed it by one. */
    private static final int KEY_BYTES_A_SECOND = 16 << 10;

    private final Exchange exchange;
    private final WatchStream watch;

    /** As the line will show them, because an event would retain its value. */
    private final List<ObjectNode> kept = new ArrayList<>();

    private int keptBytes;
    private long more;
    private int spent;
    private boolean isCreated;

    PrefixWatch(Member member, Exchange exchange) {
        KeyRange range = KeyRange.prefixed(exchange.bytes("prefix"));
        this.exchange = exchange;
        this.watch = member.as(exchange.caller()).openWatch(this);
        exchange.onEnd(watch::close);
        watch.request(CREDIT);
        watch.create(new WatchStream.Create(0, range, 0, false, false, false, false, false));
    }

    @Override
    public synchronized void onResponse(WatchResponse response) {
        if (response.canceled()) {
            // A watch that a compaction has overtaken may simply begin again.
            boolean isOvertaken = response.compactRevision() != 0;
            exchange.fail(
                    isOvertaken ? Exchange.UNAVAILABLE : Exchange.FORBIDDEN,
                    isOvertaken ? EtcdError.COMPACTED.text() : response.cancelReason());
        }
        isCreated = true;
        spent += response.credit();
        if (spent >= CREDIT / 2) { // counting is cheap, and a watch that lags would read its events from the store
            watch.request(spent);
            spent = 0;
        }
        int taken = 0;
        while (taken < response.events().size() && kept.size() < EVENTS_A_SECOND && keptBytes < KEY_BYTES_A_SECOND) {
            Event event = response.events().get(taken++).event();
            kept.add(json(event));
            keptBytes += event.kv().key().length();
        }
        more += response.eventCount() - taken;
    }

    private static ObjectNode json(Event event) {
        return Json.object()
                .put("key", Json.key(event.kv().key()))
                .put("cut", Json.isCut(event.kv().key()))
                .put("revision", event.kv().modRevision())
                .put("deleted", event.type() != Event.Type.PUT)
                .put("size", event.kv().value().length());
    }

    @Override
    public void onError(EtcdError error) {
        exchange.refuse(error);
    }

    @Override
    public String client() {
        return "a viewer of the page";
    }

    /** Call once a second, on the loop. The first line tells the viewer that no later change is missed. */
    synchronized void flush() {
        if (!isCreated) {
            return;
        }
        ObjectNode line = Json.object().put("more", more);
        line.putArray("events").addAll(kept);
        boolean isSent = exchange.line(line.toString());
        more = isSent ? 0 : more + kept.size();
        kept.clear();
        keptBytes = 0;
    }
}
