package dev.akkad.api.call;

import dev.akkad.member.WatchListener.WatchEvent;
import dev.akkad.wire.KeyValues;
import dev.akkad.wire.pb.mvccpb.Event;
import org.jspecify.annotations.Nullable;

/** Caches the protobuf of the latest event, because an event goes to all its watchers in a row. One per loop. */
public final class EventProtos {
    private @Nullable WatchEvent last;
    private Event proto = Event.getDefaultInstance();

    // By identity: comparing bytes would cost as much as the cache saves.
    @SuppressWarnings("ReferenceEquality")
    public Event of(WatchEvent event) {
        if (event != last) {
            proto = KeyValues.proto(event.event(), event.prevKv());
            last = event;
        }
        return proto;
    }
}
