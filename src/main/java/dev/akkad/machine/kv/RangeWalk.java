package dev.akkad.machine.kv;

import dev.akkad.base.Bytes;
import dev.akkad.base.SizeLimits;
import dev.akkad.machine.mvcc.KeyValueCodec;
import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.mvcc.RecentLists;
import dev.akkad.machine.mvcc.StoredKeyValues;
import dev.akkad.machine.mvcc.VersionVisitor;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.RangeParts;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Request.Delivery;
import dev.akkad.machine.request.Response;
import java.util.IntSummaryStatistics;
import java.util.List;

/**
 * Reads one range in key order. Key-values are loaded during the scan of the index, so they are in memory only once. Of
 * a response that goes in {@link RangeParts}, only the length is taken, which needs no disk.
 */
final class RangeWalk {
    private final Keyspace keyspace;
    private final Request.Range request;
    private final Request.RangeOptions options;
    private final long at;

    // Of the last scan.
    private long scanned;
    private long selected;
    private boolean more;

    private boolean isRefused;

    RangeWalk(Keyspace keyspace, Request.Range request, long at) {
        this.keyspace = keyspace;
        this.request = request;
        this.options = request.options();
        this.at = at;
    }

    /** @param current the revision for the header */
    Outcome read(long current, ReadBudget budget) {
        if (request.delivery() == Delivery.PART) {
            // The call has reserved the memory of one part, and must not fail for memory halfway.
            StoredKeyValues part = load(RangeParts.PART_BYTES, ReadBudget.ENDLESS);
            return new Outcome.Done(new Response.Range(current, part, false, 0));
        }

        if (request.delivery() == Delivery.PAGE) {
            // Its keys may be far larger than those that its limit was chosen for, and it must not fail halfway either.
            StoredKeyValues page = load(RangeParts.WHOLE_BYTES_MAX / 2, budget);
            long count = keyspace.count(request.range(), at);
            return new Outcome.Done(new Response.Range(current, page, count > page.size(), count));
        }

        long bytesMax = request.delivery() == Delivery.WHOLE ? Long.MAX_VALUE : RangeParts.WHOLE_BYTES_MAX;
        StoredKeyValues kvs = load(bytesMax, budget);
        if (isRefused && request.delivery() != Delivery.WHOLE_OR_PARTS) {
            return RangeReader.TOO_LARGE;
        }
        if (!isRefused && kvs.heldBytes() < bytesMax) {
            return new Outcome.Done(new Response.Range(current, kvs, more, count()));
        }
        RangeParts parts = measure();
        return new Outcome.Done(new Response.Range(current, List.of(), more, count(), parts));
    }

    /** Stops after the key-value that reaches {@code bytesMax}. */
    private StoredKeyValues load(long bytesMax, ReadBudget budget) {
        StoredKeyValues.Builder kvs = new StoredKeyValues.Builder();
        RecentLists.Records previous =
                keyspace.recentLists().find(request.range().key());
        scan(version -> {
            long before = kvs.heldBytes();
            Bytes stored = null;
            if (options.keysOnly()) {
                kvs.add(KeyValueCodec.encode(RangeReader.withoutValue(version)));
            } else {
                Bytes shared = previous.get(version.revision());
                stored = shared != null ? shared : keyspace.stored(version);
                if (stored != null) { // else a compaction has removed it, and the read will be repeated
                    kvs.add(version.revision(), stored);
                }
            }
            isRefused = !(stored != null && stored.length() > SizeLimits.COPIED_VALUE_BYTES_MAX
                    ? budget.take(KeyValueCodec.decode(stored))
                    : budget.take(kvs.heldBytes() - before));
            return !isRefused && kvs.heldBytes() < bytesMax;
        });

        StoredKeyValues loaded = kvs.build();
        keyspace.recentLists().add(request.range().key(), loaded.shared());
        return loaded;
    }

    private RangeParts measure() {
        IntSummaryStatistics lengths = new IntSummaryStatistics();
        scan(version -> {
            lengths.accept(KeyValueCodec.listedSize(
                    options.keysOnly()
                            ? KeyValueCodec.encodedSize(RangeReader.withoutValue(version))
                            : keyspace.storedLength(version)));
            return true;
        });
        return new RangeParts(
                new Request.Range(request.range(), at, true, options), selected, lengths.getSum(), lengths.getMax());
    }

    /** Visits the versions that pass the filter, up to the limit. */
    private void scan(VersionVisitor visitor) {
        long limit = options.limit() > 0 ? options.limit() : Long.MAX_VALUE;
        scanned = 0;
        selected = 0;
        keyspace.visit(request.range(), at, version -> {
            scanned++;
            if (!options.filter().passes(version)) {
                return true;
            }
            more = selected == limit;
            if (more) {
                return false;
            }
            selected++;
            return visitor.visit(version);
        });
    }

    private long count() {
        return more ? keyspace.count(request.range(), at) : scanned;
    }
}
