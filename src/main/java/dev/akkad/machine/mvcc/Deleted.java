package dev.akkad.machine.mvcc;

import dev.akkad.base.Bytes;

/** Builds delete events, which carry only the key and the revision of the delete. */
final class Deleted {
    private Deleted() {}

    static Event event(Bytes key, Revision revision) {
        KeyValue kv = new KeyValue(key, 0, revision.main(), 0, Bytes.EMPTY, 0);
        return new Event(Event.Type.DELETE, kv, revision);
    }
}
