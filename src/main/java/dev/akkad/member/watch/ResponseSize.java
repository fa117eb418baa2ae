package dev.akkad.member.watch;

import dev.akkad.member.client.WatchListener.WatchEvent;
import java.util.List;

/** The size of watch responses in protobuf's encoding, computed without encoding them. */
final class ResponseSize {
    /** Upper bound for header, watch id and flags. */
    static final int FRAME_BYTES = 64;

    private ResponseSize() {}

    static long ofEvents(List<WatchEvent> events) {
        long size = FRAME_BYTES;
        for (WatchEvent event : events) {
            size += ofEvent(event);
        }
        return size;
    }

    /** One element of the response's list of events, its tag and length included. */
    static long ofEvent(WatchEvent event) {
        return event.encodedSize();
    }
}
