package dev.akkad.machine.mvcc;

import dev.akkad.base.Bytes;

/**
 * One version of one key, as etcd's {@code mvccpb.KeyValue}.
 *
 * @param createRevision main revision of the put that began this lifetime
 * @param modRevision main revision of this version
 * @param version 1 at creation, one more for each put of the lifetime
 * @param lease lease attached by this put, 0 = none
 */
public record KeyValue(Bytes key, long createRevision, long modRevision, long version, Bytes value, long lease) {
    public KeyValue withoutValue() {
        return new KeyValue(key, createRevision, modRevision, version, Bytes.EMPTY, lease);
    }
}
