package dev.akkad.member.client.admission;

import dev.akkad.base.ByteCounts;
import dev.akkad.base.Bytes;
import dev.akkad.base.LogThrottle;
import dev.akkad.base.SizeLimits;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.machine.Machine;
import dev.akkad.machine.browse.KeyBrowser;
import dev.akkad.machine.heap.HeapCosts;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.StandbyRequest;
import dev.akkad.member.client.pending.PendingRequests;
import dev.akkad.member.peer.state.PeerHeap;
import dev.akkad.member.peer.state.PeerState;
import dev.akkad.member.peer.state.VoterHeaps;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether the heaps of all voters have room for a write. Every member applies what is committed, so this is the last
 * moment to refuse it. Nothing is recorded, and a refusal ends as soon as there is room. Thread-safe.
 */
public final class HeapRoom {
    /** A write up to this cost may be part of the way out, and a delete gets the end of the reserve. */
    static final long SMALL_BYTES = 8 << 10;

    /** Between two compactions, so many writes of each kind that prepare the next one pass beyond the limit. */
    static final int PASSES_MAX = 64;

    private static final Logger LOG = LoggerFactory.getLogger(HeapRoom.class);
    static final Bytes KUBERNETES_COMPACTION_KEY = Bytes.utf8("compact_rev_key");
    private static final long VOTERS_KEPT_MILLIS = 100;

    /** What a request may add to the account. @param copyBytes the room that it needs only on its way */
    record Cost(long growthBytes, long deleteBytes, long copyBytes) {

        long bytes() {
            return growthBytes + deleteBytes;
        }
    }

    private final MemberEnvironment env;
    private final PeerState peers;
    private final PendingRequests pending;
    private final LogThrottle lines = LogThrottle.perMinute(1);
    private volatile @Nullable VoterHeaps voters;

    // Guarded by this.
    private long passesSince;
    private int kubernetesPasses;
    private int tombstonePasses;

    HeapRoom(MemberContext member) {
        this.env = member.env();
        this.peers = member.peerState();
        this.pending = member.inFlight().pending;
    }

    public boolean isEnforced() {
        return env.settings().limits().heap().isEnforced();
    }

    private VoterHeaps voters(Machine machine) {
        VoterHeaps known = voters;
        if (known == null || env.clock().monotonicMillis() - known.atMillis() >= VOTERS_KEPT_MILLIS) {
            known = VoterHeaps.of(env, peers, machine.members());
            voters = known;
        }
        return known;
    }

    /** It may visit a million keys, so it holds no lock. */
    Cost cost(Machine machine, Request request, int entryBytes) {
        HeapCosts costs = machine.heap().costs();
        long growthBytes = costs.ofGrowth(request);
        // A request above the usual size is copied more often on its way than a full heap has room for.
        long copyBytes = 3L * Math.max(0, entryBytes - SizeLimits.ENTRY_BYTES_MIN);
        PeerHeap fullest = KeyBrowser.mayDelete(request) && isEnforced()
                ? voters(machine).fullest(machine.heap().bytes())
                : null;
        long room = fullest == null ? Long.MAX_VALUE : deleteRoom(machine, fullest, false);
        // All deletes in flight on all members together cannot cost more than deleting every key.
        if (costs.ofDeletingAll() <= room) {
            return new Cost(growthBytes, 0, copyBytes);
        }
        long bytesMax = Math.max(
                request instanceof StandbyRequest ? env.heap().plan().heapBytes() : room,
                env.settings().limits().requestBytesMax() + SMALL_BYTES);
        long counted = costs.ofDeletes(request, bytesMax);
        // A count that has stopped early must not fit, even if the room has grown since.
        return new Cost(growthBytes, counted > bytesMax ? HeapPlan.UNLIMITED.heapBytes() : counted, copyBytes);
    }

    /** Null if it fits, beside the writes that are pending. */
    @Nullable
    EtcdError refusal(Machine machine, Principal principal, Request request, Cost cost) {
        VoterHeaps heaps = voters(machine);
        // In this order: a write leaves the pending ones only after it is in the account.
        long inFlight = pending.growthBytes();
        long own = machine.heap().bytes();
        PeerHeap fullest = heaps.fullest(own);
        if (fullest == null || !isEnforced()) {
            return null;
        }
        if (request instanceof StandbyRequest) {
            return fitsStandby(fullest, own, inFlight, cost)
                    ? null
                    : refusalOfStandby(machine, principal, request, fullest);
        }
        int shares = heaps.members();
        long needed = cost.growthBytes() + cost.copyBytes() + marginBytes(machine, request, fullest);
        boolean growthFits = needed == 0 || shares * inFlight + needed <= fullest.roomBytes(own);
        boolean deletesFit = cost.deleteBytes() == 0
                || deletesFit(machine, fullest, request, shares * (inFlight + cost.deleteBytes()), cost);
        if (growthFits && deletesFit) {
            return null;
        }
        EtcdError unauthorized = machine.refusal(principal, request);
        if (unauthorized != null || deletesFit && passes(machine, request, cost, inFlight)) {
            return unauthorized;
        }
        if (deletesFit && !fullest.plan().isNearLimit(fullest.dataBytes(own) + needed)) {
            return EtcdError.TOO_MANY_REQUESTS; // only the writes in flight are too many
        }
        log(request, fullest, own);
        return growthFits ? EtcdError.NO_HEAP_TO_DELETE : EtcdError.NO_SPACE;
    }

    private static long marginBytes(Machine machine, Request request, PeerHeap fullest) {
        return request instanceof Request.LeaseGrant grant
                ? fullest.plan().grantMarginBytes(machine.heap().leaseBytesOf(grant.owner()))
                : 0;
    }

    /** What the voter with the smallest heap holds before it refuses a grant. */
    long grantableBytes(Machine machine) {
        return voters(machine).heaps().stream()
                .mapToLong(heap -> heap.plan().grantableBytes())
                .min()
                .orElse(env.heap().plan().grantableBytes());
    }

    /**
     * A standby's one writer repeats what its source has admitted, also into the reserve, and can split no revision. It
     * copies each compaction a little later, so it needs more room still.
     */
    private static boolean fitsStandby(PeerHeap fullest, long ownBytes, long inFlight, Cost cost) {
        return cost.bytes() == 0
                || inFlight + cost.bytes() + cost.copyBytes()
                        <= fullest.roomBytes(ownBytes) + fullest.plan().standbyReserveBytes();
    }

    private EtcdError refusalOfStandby(Machine machine, Principal principal, Request request, PeerHeap fullest) {
        log(request, fullest, machine.heap().bytes());
        return Objects.requireNonNullElse(machine.refusal(principal, request), EtcdError.NO_SPACE);
    }

    /** One key can always be deleted after a compaction, however long it is. */
    private static boolean deletesFit(Machine machine, PeerHeap fullest, Request request, long allBytes, Cost cost) {
        boolean isOneKey =
                request instanceof Request.DeleteRange delete && delete.range().isSingle();
        long room = deleteRoom(machine, fullest, isOneKey || cost.deleteBytes() <= SMALL_BYTES);
        return isOneKey ? room > 0 : allBytes <= room;
    }

    /** Even a store far beyond the limit has some room, which each compaction gives back. */
    private static long deleteRoom(Machine machine, PeerHeap fullest, boolean isSmall) {
        HeapPlan plan = fullest.plan();
        long room = Math.max(
                fullest.roomBytes(machine.heap().bytes()) + plan.reserveBytes(),
                plan.deleteRoomBytesMin() - machine.heap().costs().ofPastDeletes());
        return isSmall ? room : room - plan.smallDeletesReserveBytes();
    }

    /** Whether it is one of the writes without which no compaction can free the heap. */
    private synchronized boolean passes(Machine machine, Request request, Cost cost, long inFlight) {
        if (cost.growthBytes() + cost.copyBytes() > SMALL_BYTES || !(request instanceof Request.Op)) {
            return false;
        }
        if (passesSince != machine.compactRevision()) {
            passesSince = machine.compactRevision();
            kubernetesPasses = 0;
            tombstonePasses = 0;
        }
        if (beginsCompaction(request) && kubernetesPasses < PASSES_MAX) {
            kubernetesPasses++;
            return true;
        }
        if (!machine.heap().costs().needsWrite() || inFlight > SMALL_BYTES) {
            return false;
        }
        // Transactions that fail make no revision, and must not use up the passes while no compaction is possible.
        tombstonePasses = Math.min(tombstonePasses + 1, PASSES_MAX + 1);
        return tombstonePasses <= PASSES_MAX || machine.compactRevision() == machine.revision();
    }

    private static boolean beginsCompaction(Request request) {
        return request instanceof Request.Txn txn
                ? txn.success().size() == 1 && beginsCompaction(txn.success().get(0))
                : request instanceof Request.Put put && put.key().equals(KUBERNETES_COMPACTION_KEY);
    }

    private void log(Request request, PeerHeap fullest, long ownBytes) {
        if (lines.admits(env.clock().monotonicMillis())) {
            LOG.warn(
                    "refused a write for lack of heap on member {}, where the data take {} and their limit is {};"
                            + " {}, or start that member with {}",
                    Long.toHexString(fullest.memberId()),
                    ByteCounts.text(fullest.dataBytes(ownBytes)),
                    ByteCounts.text(fullest.plan().limitBytes()),
                    request instanceof Request.LeaseGrant
                            ? "lease grants are refused before puts, so see akkadctl lease owners"
                            : "compact, delete keys in parts",
                    HeapPlan.advisedOption(
                            Math.max(fullest.dataBytes(ownBytes), fullest.plan().limitBytes())));
        }
    }
}
