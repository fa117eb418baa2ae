package dev.akkad.machine.kv;

import dev.akkad.machine.mvcc.KeyValueCodec;
import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.mvcc.StoredKeyValues;
import dev.akkad.machine.mvcc.VersionVisitor;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.RangeParts;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Request.Delivery;
import dev.akkad.machine.request.Response;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.function.LongPredicate;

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

    private boolean isCutShort;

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
            StoredKeyValues part = load(bytes -> bytes < RangeParts.PART_BYTES, ReadBudget.ENDLESS);
            return new Outcome.Done(new Response.Range(current, part, false, 0));
        }

        if (request.delivery() == Delivery.PAGE) {
            // Its keys may be far larger than those that its limit was chosen for, and it must not fail halfway either.
            StoredKeyValues page = load(bytes -> bytes < RangeParts.WHOLE_BYTES_MAX / 2, budget);
            long count = keyspace.count(request.range(), at);
            return new Outcome.Done(new Response.Range(current, page, count > page.size(), count));
        }

        boolean mayHaveParts = request.delivery() == Delivery.WHOLE_OR_PARTS;
        StoredKeyValues kvs = load(mayHaveParts ? new Forecast()::isWhole : _ -> true, budget);
        if (!isCutShort) {
            return new Outcome.Done(new Response.Range(current, kvs, more, count()));
        }
        if (!mayHaveParts) {
            return RangeReader.TOO_LARGE;
        }
        RangeParts parts = measure();
        return new Outcome.Done(new Response.Range(current, List.of(), more, count(), parts));
    }

    /** What is loaded of a response that then goes in parts is wasted, so its beginning predicts its length. */
    private final class Forecast {
        /** Fewer say too little about the rest. */
        private static final int KEYS_MIN = 16;

        private boolean isMade;

        boolean isWhole(long heldBytes) {
            if (heldBytes >= RangeParts.WHOLE_BYTES_MAX) {
                return false;
            }
            if (isMade || heldBytes < RangeParts.PART_BYTES || selected < KEYS_MIN) {
                return true;
            }
            isMade = true;
            double keysThatFit = (double) RangeParts.WHOLE_BYTES_MAX / heldBytes * selected;
            return limit() < keysThatFit
                    || (double) selected / scanned * keyspace.count(request.range(), at) < keysThatFit;
        }
    }

    /** @param goesOn is asked after each key-value, with the bytes that are held so far */
    private StoredKeyValues load(LongPredicate goesOn, ReadBudget budget) {
        KeyValueLoader loader = new KeyValueLoader(keyspace, request, budget);
        scan(version -> {
            isCutShort = !loader.add(version) || !goesOn.test(loader.heldBytes());
            return !isCutShort;
        });
        return loader.finish();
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
        long limit = limit();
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

    private long limit() {
        return options.limit() > 0 ? options.limit() : Long.MAX_VALUE;
    }

    private long count() {
        return more ? keyspace.count(request.range(), at) : scanned;
    }
}
