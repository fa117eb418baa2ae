package dev.akkad.api.service;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.akkad.api.call.GrpcCall;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.member.client.WatchListener;
import dev.akkad.member.client.WatchListener.WatchEvent;
import dev.akkad.member.client.WatchListener.WatchResponse;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a watch response whose events are read part by part: as one message, or as a fragment for each part if the
 * client has asked for fragments. For a transport that measures the parts, they are read twice. On the call's loop.
 */
final class LargeRevisionSender {
    private static final Logger LOG = LoggerFactory.getLogger(LargeRevisionSender.class);
    private static final Parser<? extends MessageLite> TYPE =
            dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse.parser();

    private final GrpcCall call;
    private final WatchResponse first;
    private final WatchListener.UnreadEvents rest;

    /** Encoded once, because a new term in its header could change the length that was measured. */
    private final byte[] head;

    private Revision last;
    private long unsentBytes;
    private boolean isReading;
    private boolean isMeasuring;

    /** Sends the beginning. */
    LargeRevisionSender(GrpcCall call, WatchResponse first, WatchListener.UnreadEvents rest) {
        this.call = call;
        this.first = first;
        this.rest = rest;
        this.head = new WatchFrames(Origins.of(call)).of(first);
        this.last = lastOf(first.events());
        this.isMeasuring = !first.fragment() && call.measuresParts();
        begin();
    }

    private void begin() {
        last = lastOf(first.events());
        unsentBytes = rest.bytes();
        if (first.fragment()) {
            call.send(head, TYPE);
        } else if (isMeasuring) {
            call.measurePart(head, TYPE, true, unsentBytes);
        } else {
            call.sendPart(head, TYPE, true, unsentBytes);
        }
    }

    boolean isFinished() {
        return unsentBytes == 0;
    }

    boolean isReading() {
        return isReading;
    }

    /** Reads and sends the next part, and then runs {@code then}. */
    void sendNext(Runnable then) {
        isReading = true;
        rest.readAfter(
                last,
                part -> call.loop().inbox().execute(() -> {
                    isReading = false;
                    send(part);
                    then.run();
                }));
    }

    private void send(List<WatchEvent> part) {
        unsentBytes -= WatchFrames.size(part);
        if (part.isEmpty() || unsentBytes < 0) {
            LOG.warn(
                    "broke off a watch stream for {}: the rest of revision {} is gone",
                    call.record().remote(),
                    last.main());
            call.refuse(EtcdError.WATCH_INTERRUPTED);
            return;
        }
        last = lastOf(part);
        if (first.fragment()) {
            WatchResponse fragment =
                    new WatchResponse(first.watchId(), first.revision(), false, false, 0, "", !isFinished(), part);
            call.send(new WatchFrames(Origins.of(call)).of(fragment), TYPE);
        } else if (isMeasuring) {
            call.measurePart(WatchFrames.ofEventsOnly(part), TYPE, false, unsentBytes);
            if (unsentBytes == 0) {
                isMeasuring = false;
                begin();
            }
        } else {
            call.sendPart(WatchFrames.ofEventsOnly(part), TYPE, false, unsentBytes);
        }
    }

    private static Revision lastOf(List<WatchEvent> events) {
        return events.get(events.size() - 1).event().revision();
    }
}
