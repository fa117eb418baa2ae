package dev.akkad.member.watch;

import dev.akkad.machine.mvcc.Event;
import dev.akkad.machine.mvcc.KeyRange;

/**
 * The events that a watcher asked for.
 *
 * @param noPut drop puts
 * @param noDelete drop deletes
 * @param prevKv include the previous key-value with each event that is not a creation
 */
public record EventSelection(KeyRange range, boolean noPut, boolean noDelete, boolean prevKv) {
    public boolean accepts(Event event) {
        return acceptsType(event) && range.contains(event.kv().key());
    }

    /** For an event whose key is known to lie in the range. */
    public boolean acceptsType(Event event) {
        return event.type() == Event.Type.PUT ? !noPut : !noDelete;
    }
}
