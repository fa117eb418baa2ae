package dev.akkad.machine.mvcc;

import java.util.ArrayList;
import java.util.List;

/**
 * The hash of the compacted history, in segments of consecutive revisions. The next hash rescans only the segments in
 * which a key was overwritten or deleted, so keys that do not change cost it nothing. Immutable.
 */
final class HashSegments {
    static final HashSegments NONE = new HashSegments(List.of(), 0, Long.MIN_VALUE);

    /** Large enough that a scan of one segment outweighs the cost of starting the scan. */
    static final int REVISIONS_PER_SEGMENT = 8192;

    /** The hashed revisions with {@code fromMain} ≤ main &lt; {@code toMain}. */
    private record Segment(long fromMain, long toMain, long revisions, int checksum, long length) {}

    private final List<Segment> segments;
    private final long toMain;
    private final long seenAt;

    private HashSegments(List<Segment> segments, long toMain, long seenAt) {
        this.segments = segments;
        this.toMain = toMain;
        this.seenAt = seenAt;
    }

    /**
     * Hashes the puts up to {@code compacted} that are visible at {@code nextSeenAt}. No later compaction may delete
     * meanwhile, or the result must be discarded.
     */
    HashSegments next(KeyIndex index, Bumps bumps, RevisionStore store, long compacted, long nextSeenAt) {
        HiddenRevisions hidden = new HiddenRevisions(index, bumps, compacted, nextSeenAt);
        Builder next = new Builder(store, hidden);
        // Otherwise a revision that is hashed here may be gone from the index, and its segment would look unchanged.
        boolean isReusable = toMain <= compacted + 1 && compacted <= seenAt && seenAt <= nextSeenAt;
        if (isReusable) {
            for (Segment segment : segments) {
                next.scanTo(segment.fromMain());
                if (!hidden.anyWithin(segment.fromMain(), segment.toMain())) {
                    next.reuse(segment);
                }
            }
        }
        next.scanTo(compacted + 1);
        return new HashSegments(next.finish(), compacted + 1, nextSeenAt);
    }

    void addTo(JoinedCrc crc) {
        segments.forEach(segment -> crc.add(segment.checksum(), segment.length()));
    }

    /** Joins scanned revisions and reused segments, in order; short segments merge with the next. */
    private static final class Builder {
        private final RevisionStore store;
        private final HiddenRevisions hidden;
        private final List<Segment> segments = new ArrayList<>();
        private JoinedCrc crc = new JoinedCrc();
        private long fromMain;
        private long nextMain;
        private long revisions;

        Builder(RevisionStore store, HiddenRevisions hidden) {
            this.store = store;
            this.hidden = hidden;
        }

        void scanTo(long toMain) {
            if (nextMain < toMain) {
                store.scanChecksums(nextMain, toMain, this::add);
                nextMain = toMain;
            }
        }

        private void add(long main, long sub, boolean tombstone, int checksum, int length) {
            if (!tombstone && !hidden.contains(main, sub)) {
                if (revisions >= REVISIONS_PER_SEGMENT && main >= nextMain) {
                    endSegment();
                }
                crc.add(checksum, length);
                revisions++;
                nextMain = main + 1;
            }
        }

        void reuse(Segment segment) {
            if (revisions >= REVISIONS_PER_SEGMENT) {
                endSegment();
            }
            crc.add(segment.checksum(), segment.length());
            revisions += segment.revisions();
            nextMain = segment.toMain();
        }

        List<Segment> finish() {
            endSegment();
            return List.copyOf(segments);
        }

        private void endSegment() {
            segments.add(new Segment(fromMain, nextMain, revisions, crc.value(), crc.length()));
            crc = new JoinedCrc();
            fromMain = nextMain;
            revisions = 0;
        }
    }
}
