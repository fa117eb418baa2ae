package dev.akkad.machine.kv;

import dev.akkad.base.Bytes;
import dev.akkad.base.SizeLimits;
import dev.akkad.machine.mvcc.KeyValueCodec;
import dev.akkad.machine.mvcc.KeyVersion;
import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.mvcc.RecentLists;
import dev.akkad.machine.mvcc.StoredKeyValues;
import dev.akkad.machine.request.Request;

/** Loads the key-values of one list as they are stored, which is also how they are sent. */
final class KeyValueLoader {
    private final Keyspace keyspace;
    private final Request.Range request;
    private final ReadBudget budget;
    private final RecentLists.Records previous;
    private final StoredKeyValues.Builder kvs = new StoredKeyValues.Builder();

    KeyValueLoader(Keyspace keyspace, Request.Range request, ReadBudget budget) {
        this.keyspace = keyspace;
        this.request = request;
        this.budget = budget;
        this.previous = keyspace.recentLists().find(request.range().key());
    }

    /** Returns false if the budget is exceeded. */
    boolean add(KeyVersion version) {
        long before = kvs.heldBytes();
        if (request.options().keysOnly()) {
            kvs.add(KeyValueCodec.encode(RangeReader.withoutValue(version)));
            return budget.take(kvs.heldBytes() - before);
        }
        Bytes shared = previous.get(version.revision());
        Bytes stored = shared != null ? shared : keyspace.stored(version);
        if (stored == null) {
            return true; // A compaction has removed it, so the read will be repeated.
        }
        kvs.add(version.revision(), stored);
        return stored.length() > SizeLimits.COPIED_VALUE_BYTES_MAX
                ? budget.take(KeyValueCodec.decode(stored))
                : budget.take(kvs.heldBytes() - before);
    }

    long heldBytes() {
        return kvs.heldBytes();
    }

    StoredKeyValues finish() {
        StoredKeyValues loaded = kvs.build();
        keyspace.recentLists().add(request.range().key(), loaded.shared());
        return loaded;
    }
}
