package dev.akkad.api.service;

import com.google.protobuf.CodedOutputStream;
import dev.akkad.api.call.Frames;
import dev.akkad.machine.wire.Origin;
import dev.akkad.machine.wire.WatchWire;
import dev.akkad.member.client.WatchListener.WatchEvent;
import dev.akkad.member.client.WatchListener.WatchResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * Encodes a run of watch responses as gRPC frames. Watchers of one key get the same events in a row, so header and
 * events are copied from the previous frame where they are the same. It retains that frame: drop it after the run.
 */
final class WatchFrames {
    private final Origin origin;
    private byte[] previous = {};
    private long revision = -1;
    private List<WatchEvent> events = List.of();
    private int headerBytes;
    private int eventsBytes;

    WatchFrames(Origin origin) {
        this.origin = origin;
    }

    /** The caller must not change the array. */
    byte[] of(WatchResponse response) {
        if (response.canceled()) {
            return cancellation(response);
        }
        try {
            previous = encode(response);
        } catch (IOException e) {
            throw new UncheckedIOException("an array has no I/O", e);
        }
        revision = response.revision();
        events = response.events();
        return previous;
    }

    private byte[] encode(WatchResponse response) throws IOException {
        boolean isSameHeader = response.revision() == revision;
        boolean areSameEvents = areSame(response.events());
        headerBytes = isSameHeader ? headerBytes : WatchWire.headerSize(origin, response.revision());
        eventsBytes = areSameEvents ? eventsBytes : size(response.events());
        int size = headerBytes
                + WatchWire.marksSize(response.watchId(), response.created(), response.fragment())
                + eventsBytes;
        byte[] frame = Frames.allocate(size);
        CodedOutputStream out = CodedOutputStream.newInstance(frame, Frames.PREFIX_BYTES, size);
        if (isSameHeader) {
            out.write(previous, Frames.PREFIX_BYTES, headerBytes);
        } else {
            WatchWire.header(out, origin, response.revision());
        }
        WatchWire.marks(out, response.watchId(), response.created(), response.fragment());
        if (areSameEvents) {
            out.write(previous, previous.length - eventsBytes, eventsBytes);
        } else {
            write(response.events(), frame, frame.length - eventsBytes);
        }
        return frame;
    }

    @SuppressWarnings("ReferenceEquality") // comparing bytes would cost as much as encoding them
    private boolean areSame(List<WatchEvent> next) {
        int count = next.size();
        if (count != events.size()) {
            return false;
        }
        for (int i = 0; next != events && i < count; i++) {
            if (next.get(i) != events.get(i)) {
                return false;
            }
        }
        return true;
    }

    /** A frame without a header, for continuing a message. */
    static byte[] ofEventsOnly(List<WatchEvent> events) {
        byte[] frame = Frames.allocate(size(events));
        write(events, frame, Frames.PREFIX_BYTES);
        return frame;
    }

    private static void write(List<WatchEvent> events, byte[] frame, int from) {
        int at = from;
        for (WatchEvent each : events) {
            each.encode(frame, at);
            at += each.encodedSize();
        }
    }

    static int size(List<WatchEvent> all) {
        int size = 0;
        for (WatchEvent each : all) {
            size = Math.addExact(size, each.encodedSize());
        }
        return size;
    }

    private byte[] cancellation(WatchResponse response) {
        return Frames.encode(dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse.newBuilder()
                .setHeader(origin.header(response.revision()))
                .setWatchId(response.watchId())
                .setCreated(response.created())
                .setCanceled(true)
                .setCompactRevision(response.compactRevision())
                .setCancelReason(response.cancelReason())
                .build());
    }
}
