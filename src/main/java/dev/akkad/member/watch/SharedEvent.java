package dev.akkad.member.watch;

import dev.akkad.member.WatchListener.WatchEvent;
import dev.akkad.mvcc.Event;
import dev.akkad.mvcc.KeyValue;
import dev.akkad.mvcc.KeyValueCodec;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One event, shared by all its watchers. The previous value is looked up at most once, and only on demand. */
final class SharedEvent {
    private final Event event;
    private final Function<Event, @Nullable KeyValue> prevKvs;

    /** Made on demand, because each young collection copies the recent events. */
    private @Nullable List<WatchEvent> plain;

    private @Nullable List<WatchEvent> withPrevKv;

    SharedEvent(Event event, Function<Event, @Nullable KeyValue> prevKvs) {
        this.event = event;
        this.prevKvs = prevKvs;
    }

    Event event() {
        return event;
    }

    /** The memory that it retains, including the previous value once that is loaded. */
    long bytes() {
        KeyValue prevKv = withPrevKv == null ? null : withPrevKv.get(0).prevKv();
        return (long) KeyValueCodec.encodedSize(event.kv()) + (prevKv == null ? 0 : KeyValueCodec.encodedSize(prevKv));
    }

    /** The event with as much as has been loaded; looks nothing up. */
    WatchEvent retained() {
        return withPrevKv == null ? new WatchEvent(event, null) : withPrevKv.get(0);
    }

    /** The event as a singleton list, the same instance for all watchers. */
    List<WatchEvent> asList(boolean prevKv) {
        if (!prevKv || event.isCreate()) {
            if (plain == null) {
                plain = List.of(new WatchEvent(event, null));
            }
            return plain;
        }
        if (withPrevKv == null) {
            withPrevKv = List.of(new WatchEvent(event, prevKvs.apply(event)));
        }
        return withPrevKv;
    }
}
