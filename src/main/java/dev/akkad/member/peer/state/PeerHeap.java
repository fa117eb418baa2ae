package dev.akkad.member.peer.state;

import dev.akkad.base.SizeLimits;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.member.peer.codec.MemberReport;
import java.util.Optional;

/**
 * A member's heap, as far as this member knows it.
 *
 * @param reportedBytes what the data take there; 0 = unknown. Members hold the same data, but pack them differently,
 *     and finish a compaction at different times
 */
public record PeerHeap(long memberId, HeapPlan plan, long reportedBytes) {
    /** Empty for a peer that has not been heard. */
    public static Optional<PeerHeap> of(PeerState peers, long id, long nowMillis) {
        PeerReports.Received last = peers.reports.of(id);
        if (last == null || !last.isCurrent(nowMillis)) {
            // A report takes a second or two, but the first ping tells the size of all but the largest heaps.
            return peers.sizes
                    .of(id)
                    .filter(sizes ->
                            !sizes.equals(SizeLimits.ASSUMED) && sizes.entryBytesMax() < SizeLimits.REQUEST_BYTES_MAX)
                    .map(sizes ->
                            new PeerHeap(id, new HeapPlan((long) HeapPlan.HEAP_PER_ENTRY * sizes.entryBytesMax()), 0));
        }
        MemberReport report = last.report();
        // A member that applies nothing would report a full heap however much the others free.
        boolean isMoving = !report.stuck() && !report.storeStuck() && !report.starting();
        return Optional.of(new PeerHeap(id, report.heapPlan(), isMoving ? report.heapDataBytes() : 0));
    }

    /** @param ownBytes what the data take on this member */
    public long dataBytes(long ownBytes) {
        return Math.max(ownBytes, reportedBytes);
    }

    /** Up to the limit; negative beyond it. */
    public long roomBytes(long ownBytes) {
        return plan.limitBytes() - dataBytes(ownBytes);
    }
}
