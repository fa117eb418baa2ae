package dev.akkad.member.watch;

import dev.akkad.member.client.WatchListener.WatchEvent;
import dev.akkad.member.client.WatchListener.WatchResponse;
import java.util.ArrayList;
import java.util.List;

/** Splits an oversized response: same header and id, and all parts but the last marked as fragments. */
final class Fragments {
    private Fragments() {}

    static List<WatchResponse> split(WatchResponse whole, long bytesMax) {
        List<WatchEvent> events = whole.events();
        if (events.size() < 2 || ResponseSize.ofEvents(events) < bytesMax) {
            return List.of(whole);
        }
        List<WatchResponse> parts = new ArrayList<>();
        List<WatchEvent> part = new ArrayList<>();
        long size = ResponseSize.FRAME_BYTES;
        for (WatchEvent event : events) {
            long eventSize = ResponseSize.ofEvent(event);
            if (!part.isEmpty() && size + eventSize >= bytesMax) {
                parts.add(part(whole, true, part));
                part = new ArrayList<>();
                size = ResponseSize.FRAME_BYTES;
            }
            part.add(event);
            size += eventSize;
        }
        parts.add(part(whole, false, part));
        return parts;
    }

    private static WatchResponse part(WatchResponse whole, boolean fragment, List<WatchEvent> events) {
        return new WatchResponse(
                whole.watchId(),
                whole.revision(),
                whole.created(),
                whole.canceled(),
                whole.compactRevision(),
                whole.cancelReason(),
                fragment,
                events);
    }
}
