package dev.akkad.machine.kv;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.KeyVersion;
import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.mvcc.VersionVisitor;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Request.RangeOptions;
import dev.akkad.machine.request.Request.RevisionFilter;
import dev.akkad.machine.request.Request.SortOrder;
import dev.akkad.machine.request.Request.SortTarget;
import dev.akkad.machine.request.Response;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Executes one range request at a fixed revision.
 *
 * <p>A range in key order is a {@link RangeWalk}. Otherwise the versions are collected, filtered, sorted and truncated
 * first. That needs only the index, except for sorting by value, so only the returned values are loaded.
 */
final class RangeReader {
    static final Outcome TOO_LARGE = new Outcome.Refused(EtcdError.ANSWERS_TOO_LARGE);

    private final Keyspace keyspace;

    RangeReader(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    /**
     * @param current the latest revision, also used in the header
     * @param oldest revisions below it count as compacted
     * @param budget charged for the response's memory
     */
    Outcome read(Request.Range request, long current, long oldest, ReadBudget budget) {
        if (request.revision() > current) {
            return new Outcome.Refused(EtcdError.FUTURE_REVISION);
        }
        long at = request.revision() <= 0 ? current : request.revision();
        if (at < oldest) {
            return new Outcome.Refused(EtcdError.COMPACTED);
        }
        if (request.options().countOnly()) {
            return new Outcome.Done(new Response.Range(current, List.of(), false, keyspace.count(request.range(), at)));
        }
        if (!isInKeyOrder(request.options())) {
            return list(request, at, current, budget);
        }
        return request.range().isSingle()
                ? single(request.range(), at, current, request.options(), budget)
                : new RangeWalk(keyspace, request, at).read(current, budget);
    }

    private static boolean isInKeyOrder(RangeOptions options) {
        return options.target() == SortTarget.KEY && options.order() != SortOrder.DESCEND;
    }

    private Outcome single(KeyRange range, long at, long current, RangeOptions options, ReadBudget budget) {
        KeyVersion version = keyspace.find(range.key(), at);
        List<KeyValue> kvs = version == null || !options.filter().passes(version)
                ? List.of()
                : load(List.of(version), options.keysOnly() ? RangeReader::withoutValue : keyspace::load, budget);
        return kvs == null
                ? TOO_LARGE
                : new Outcome.Done(new Response.Range(current, kvs, false, version == null ? 0 : 1));
    }

    private Outcome list(Request.Range request, long at, long current, ReadBudget budget) {
        KeyRange range = request.range();
        RangeOptions options = request.options();
        long fetchMax = fetchMax(options);
        Candidates candidates = new Candidates(options, fetchMax, budget);
        keyspace.visit(range, at, candidates);
        if (candidates.isRefused) {
            return TOO_LARGE;
        }
        // The rest of the interval is only counted.
        long count = candidates.scanned < fetchMax ? candidates.scanned : keyspace.count(range, at);
        List<KeyVersion> found = candidates.found;
        boolean byValue = options.target() == SortTarget.VALUE;
        List<KeyValue> kvs =
                byValue ? sortedByValue(found, options, budget) : cut(sorted(found, options), request, budget);
        boolean more = options.limit() > 0 && found.size() > options.limit();
        return kvs == null ? TOO_LARGE : new Outcome.Done(new Response.Range(current, kvs, more, count));
    }

    /**
     * Collects what may be in a sorted or filtered response. Each version is a copy, of which the index has millions.
     */
    private static final class Candidates implements VersionVisitor {
        /** So much is not worth charging to the budget, or thinning out. */
        private static final int FEW_BYTES = 1 << 20;

        private final List<KeyVersion> found = new ArrayList<>();
        private final RangeOptions options;
        private final long fetchMax;
        private final ReadBudget budget;
        private long heldBytes;
        private long chargedBytes = 2 * FEW_BYTES;
        private long scanned;
        private boolean isRefused;

        Candidates(RangeOptions options, long fetchMax, ReadBudget budget) {
            this.options = options;
            this.fetchMax = fetchMax;
            this.budget = budget;
        }

        @Override
        public boolean visit(KeyVersion version) {
            scanned++;
            if (options.filter().passes(version)) {
                found.add(version);
                heldBytes += bytes(version);
                if (heldBytes > chargedBytes) {
                    isRefused = !budget.take(heldBytes - chargedBytes);
                    chargedBytes = heldBytes;
                }
                dropLosers();
            }
            return !isRefused && scanned < fetchMax;
        }

        /**
         * The sort is stable, so the result is that of one sort at the end. One more than the limit sets {@code more}.
         */
        private void dropLosers() {
            long limit = options.limit();
            if (limit > 0
                    && heldBytes >= FEW_BYTES
                    && found.size() / 2 > limit
                    && options.target() != SortTarget.VALUE) {
                sorted(found, options).subList((int) limit + 1, found.size()).clear();
                heldBytes = found.stream().mapToLong(Candidates::bytes).sum();
            }
        }

        private static long bytes(KeyVersion version) {
            return ReadBudget.OBJECT_BYTES + version.key().length();
        }
    }

    /**
     * How many versions to fetch before sorting; one more than the limit, to set {@code more}. Without a sort order
     * etcd truncates before it sorts, whatever the sort target. Clients can observe that, so we do the same.
     */
    private static long fetchMax(RangeOptions options) {
        boolean limited = options.limit() > 0 && options.limit() < Long.MAX_VALUE;
        return limited && options.order() == SortOrder.NONE && options.filter().equals(RevisionFilter.NONE)
                ? options.limit() + 1
                : Long.MAX_VALUE;
    }

    private static List<KeyVersion> sorted(List<KeyVersion> found, RangeOptions options) {
        Comparator<KeyVersion> ascending = switch (options.target()) {
            case KEY -> Comparator.comparing(KeyVersion::key);
            case VERSION -> Comparator.comparingLong(KeyVersion::version);
            case CREATE -> Comparator.comparingLong(KeyVersion::createRevision);
            default -> Comparator.comparingLong(KeyVersion::modRevision);
        };
        found.sort(options.order() == SortOrder.DESCEND ? ascending.reversed() : ascending);
        return found;
    }

    /** Returns null if the budget is exceeded. */
    private @Nullable List<KeyValue> cut(List<KeyVersion> sorted, Request.Range request, ReadBudget budget) {
        KeyValueLoader loader = new KeyValueLoader(keyspace, request, budget);
        for (KeyVersion version : sorted.subList(0, size(sorted, request.options()))) {
            if (!loader.add(version)) {
                return null;
            }
        }
        return loader.finish();
    }

    private @Nullable List<KeyValue> sortedByValue(List<KeyVersion> found, RangeOptions options, ReadBudget budget) {
        List<KeyValue> kvs = load(found, keyspace::load, budget);
        if (kvs == null) {
            return null;
        }
        Comparator<KeyValue> ascending = Comparator.comparing(KeyValue::value);
        kvs.sort(options.order() == SortOrder.DESCEND ? ascending.reversed() : ascending);
        List<KeyValue> cut = kvs.subList(0, size(kvs, options));
        return options.keysOnly() ? cut.stream().map(KeyValue::withoutValue).toList() : List.copyOf(cut);
    }

    private static int size(List<?> list, RangeOptions options) {
        return options.limit() > 0 ? (int) Math.min(list.size(), options.limit()) : list.size();
    }

    /**
     * Skips versions removed by a concurrent compaction; the read is then retried.
     *
     * @return null if the budget is exceeded
     */
    private static @Nullable List<KeyValue> load(List<KeyVersion> versions, Loader loader, ReadBudget budget) {
        List<KeyValue> kvs = new ArrayList<>(versions.size());
        for (KeyVersion version : versions) {
            KeyValue kv = loader.load(version);
            if (kv == null) {
                continue;
            }
            if (!budget.take(kv)) {
                return null;
            }
            kvs.add(kv);
        }
        return kvs;
    }

    @FunctionalInterface
    private interface Loader {
        @Nullable
        KeyValue load(KeyVersion version);
    }

    /** Built from the index alone, which has no leases; etcd omits the lease here too. */
    static KeyValue withoutValue(KeyVersion version) {
        return new KeyValue(
                version.key(), version.createRevision(), version.modRevision(), version.version(), Bytes.EMPTY, 0);
    }
}
