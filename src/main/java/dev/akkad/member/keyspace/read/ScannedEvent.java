package dev.akkad.member.keyspace.read;

import dev.akkad.machine.kv.History;
import dev.akkad.machine.mvcc.Event;
import dev.akkad.member.client.WatchListener.WatchEvent;
import org.jspecify.annotations.Nullable;

/** An event that a scan has decoded. All batches that take it share it, and its previous value is read once. */
final class ScannedEvent {
    final Event event;
    private final History history;
    private @Nullable WatchEvent plain;
    private @Nullable WatchEvent withPrevKv;
    private long heapBytes;

    ScannedEvent(History history, Event event) {
        this.history = history;
        this.event = event;
    }

    /** @param oldest revisions below it count as compacted */
    WatchEvent watched(boolean prevKv, long oldest) {
        if (prevKv && event.revision().main() > oldest) {
            withPrevKv =
                    withPrevKv == null ? counted(new WatchEvent(event, history.previous(event, oldest))) : withPrevKv;
            return withPrevKv;
        }
        plain = plain == null ? counted(new WatchEvent(event, null)) : plain;
        return plain;
    }

    private WatchEvent counted(WatchEvent made) {
        heapBytes += WatchEvent.OBJECT_BYTES + made.bytes();
        return made;
    }

    /** Of what has been taken so far. */
    long heapBytes() {
        return heapBytes;
    }
}
