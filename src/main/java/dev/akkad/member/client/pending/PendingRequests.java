package dev.akkad.member.client.pending;

import dev.akkad.base.heap.Budget;
import dev.akkad.base.heap.HeapPool;
import dev.akkad.base.heap.Reservation;
import dev.akkad.machine.Applied;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.member.client.Reply;
import dev.akkad.member.client.ResponseBudget;
import dev.akkad.member.runtime.settings.QueueLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Unanswered requests of this member's clients, by request ID.
 *
 * <p>Outlives every actor: a committed request is answered by whichever incarnation of KeyspaceActor applies it. Each
 * request is answered once, by the first to remove it: the apply, a read, or the timeout.
 *
 * <p>A request keeps its call's {@link Reservation}, because it stays in memory if its client gives up.
 *
 * <p>A read that has started, or is queued only behind long range reads, does not expire. As in etcd, the timeout
 * covers the wait before the read, not the read itself, whose duration depends on the size of the response.
 */
public final class PendingRequests {
    /** Lease requests have their own limit, so that a flood of other requests cannot starve keep-alives. */
    static final int LEASE_REQUESTS_MAX = 50_000;

    /** A request in the tables and queues. Its call is counted already. */
    static final int WAITING_BYTES = 450;

    /** A write up to this size counts with its call, so that a flood of large ones does not refuse it. */
    private static final int SMALL_WRITE_BYTES = 1 << 10;

    /** A longer delete counts as any other write. */
    private static final int DELETE_BYTES_MAX = 8 << 10;

    private static final Reply<Outcome> ANSWERED = outcome -> {};

    /**
     * The route of a request: waiting for a whole state, through the log, a local read, to the leader's
     * leases, or a leadership transfer.
     */
    public enum Kind {
        OPENING,
        PROPOSAL,
        READ,
        LEASE,
        TRANSFER
    }

    /** Is told once that a request is no longer pending, for whatever reason. */
    public interface Ending {
        void onEnded(boolean mayStillCommit);
    }

    /** A pending request; its progress decides which timeout error it gets. */
    public static final class Waiting {
        private final long id;
        private final Kind kind;
        private final long startedMillis;
        private final int bytes;
        private long growthBytes;
        private boolean isDelete;
        private boolean isRenewal;
        private boolean isPaced;
        private @Nullable Ending ending;
        private volatile Reply<Outcome> reply;
        private volatile @Nullable Reservation reservation;
        private volatile @Nullable Handed handed;
        private volatile boolean running;
        private boolean aside; // removed from byAge while it was running; guarded by this

        public Waiting(long id, Kind kind, long startedMillis, Reply<Outcome> reply) {
            this(id, kind, startedMillis, 0, reply);
        }

        /** @param bytes size of its log entry */
        public Waiting(long id, Kind kind, long startedMillis, int bytes, Reply<Outcome> reply) {
            this.bytes = bytes;
            this.id = id;
            this.kind = kind;
            this.startedMillis = startedMillis;
            this.reply = reply;
        }

        /** Call before it is registered. @param heapBytes what its entry may add to the account of the heap */
        public Waiting growing(long heapBytes) {
            growthBytes = heapBytes;
            return this;
        }

        /** Call before it is registered. */
        public Waiting endingWith(Ending listener) {
            ending = listener;
            return this;
        }

        /** Call before it is registered, for a delete or a revocation, which other requests cannot crowd out. */
        public Waiting releasing() {
            isDelete = bytes <= DELETE_BYTES_MAX;
            return this;
        }

        /**
         * Call before it is registered, for a keep-alive. The heap never refuses one, because its stream paces them.
         */
        public Waiting renewing() {
            isRenewal = true;
            return paced();
        }

        /** The same for the next part of a list, which its call asks for only after the last has been sent. */
        public Waiting paced() {
            isPaced = true;
            return this;
        }

        private Budget budget() {
            if (isRenewal) {
                return Budget.KEEP_ALIVES;
            }
            return isDelete ? Budget.DELETES : Budget.CALLS;
        }

        /** The part of its bytes that counts in {@link Budget#WRITES}. */
        private int writeBytes() {
            return !isDelete && bytes > SMALL_WRITE_BYTES ? bytes : 0;
        }

        /** The rest, which counts in its own budget. */
        private int ownBytes() {
            return WAITING_BYTES + bytes - writeBytes();
        }

        long id() {
            return id;
        }

        public Kind kind() {
            return kind;
        }

        public long startedMillis() {
            return startedMillis;
        }

        Reply<Outcome> reply() {
            return reply;
        }

        /** Whether it was passed to Raft; from then on its outcome is unknown until it is answered. */
        public boolean handedOver() {
            return handed != null;
        }

        @Nullable
        Handed handed() {
            return handed;
        }
    }

    /**
     * A proposal that was passed to Raft.
     *
     * @param term the term in which it was proposed, the only one that its entry can have
     * @param after the commit index at that time; its entry can only come later
     */
    public record Handed(Proposal proposal, long term, long after) {}

    private final ConcurrentHashMap<Long, Waiting> byId = new ConcurrentHashMap<>();
    private final Queue<Waiting> byAge = new ConcurrentLinkedQueue<>();
    private final AtomicInteger leaseRequests = new AtomicInteger();
    private final AtomicInteger givenUp = new AtomicInteger();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong growthBytes = new AtomicLong();
    private final AtomicInteger deletes = new AtomicInteger();
    private final QueueLimits limits;
    private final HeapPool heap;

    public PendingRequests(QueueLimits limits, HeapPool heap) {
        this.limits = limits;
        this.heap = heap;
    }

    /** Like {@link #register}, for a client's request, which is also refused if the heap has no room for it. */
    public boolean admit(Waiting waiting) {
        // A write may exceed its budget by its own size, so that one of any size is taken while few wait.
        boolean hasRoom = (waiting.isPaced || heap.hasRoom(waiting.budget(), waiting.ownBytes()))
                && (waiting.writeBytes() == 0 || heap.hasRoom(Budget.WRITES, 0));
        if (!hasRoom) {
            waiting.reply().complete(new Outcome.Refused(EtcdError.TOO_MANY_REQUESTS));
        }
        return hasRoom && register(waiting);
    }

    /** Registers a request, or refuses it at once if there are too many. */
    public boolean register(Waiting waiting) {
        if (!hasRoomFor(waiting)) {
            waiting.reply().complete(new Outcome.Refused(EtcdError.TOO_MANY_REQUESTS));
            return false;
        }
        Reservation call = waiting.reply.reservation();
        Reservation reservation = call == null ? heap.reserve() : call.keep();
        waiting.reservation = reservation;
        count(waiting, reservation, 1);
        if (waiting.writeBytes() > 0) {
            reservation.set(Budget.ARRIVING, 0); // The entry has taken the place of the message.
        }
        byId.put(waiting.id(), waiting);
        byAge.add(waiting);
        return true;
    }

    private boolean hasRoomFor(Waiting waiting) {
        if (waiting.kind() == Kind.LEASE) {
            return leaseRequests.get() < LEASE_REQUESTS_MAX;
        }
        if (waiting.isDelete && deletes.get() < limits.reservedDeletes()) {
            return true;
        }
        // Calls that wait for a whole state leave room for the publication that completes it.
        int share = waiting.kind() == Kind.OPENING ? 2 : 1;
        return size() - leaseRequests() < limits.requests() / share
                && (waiting.bytes == 0 || bytes() < limits.proposalBytes() / share);
    }

    private void count(Waiting waiting, Reservation reservation, int change) {
        reservation.add(waiting.budget(), (long) change * waiting.ownBytes());
        reservation.add(Budget.WRITES, (long) change * waiting.writeBytes());
        if (waiting.isDelete) {
            deletes.addAndGet(change);
        }
        if (waiting.kind() == Kind.LEASE) {
            leaseRequests.addAndGet(change);
        } else if (waiting.bytes > 0) {
            bytes.addAndGet((long) change * waiting.bytes);
            growthBytes.addAndGet(change * waiting.growthBytes);
        }
    }

    /** @return the request's reply handle; null if it was already removed */
    private @Nullable Reply<Outcome> remove(long id) {
        return remove(id, false);
    }

    private @Nullable Reply<Outcome> remove(long id, boolean isApplied) {
        Waiting waiting = byId.remove(id);
        if (waiting == null) {
            return null;
        }
        Reservation reservation = Objects.requireNonNull(waiting.reservation);
        count(waiting, reservation, -1);
        reservation.letGo();
        Reply<Outcome> reply = waiting.reply;
        if (waiting.kind() == Kind.PROPOSAL && !reply.isWanted()) {
            givenUp.incrementAndGet();
        }
        // It stays in byAge while an older request is pending, and must not retain its call or its entry.
        waiting.reply = ANSWERED;
        waiting.reservation = null;
        boolean mayStillCommit = waiting.handedOver() && !isApplied;
        waiting.handed = null;
        Ending ending = waiting.ending;
        if (ending != null) {
            waiting.ending = null;
            ending.onEnded(mayStillCommit);
        }
        return reply;
    }

    /** For loading the response to that request, at its call's cost. */
    public ResponseBudget budget(long id, @Nullable Request request) {
        return ResponseBudget.forLoading(request, () -> {
            Waiting waiting = byId.get(id);
            Reservation reservation = waiting == null ? null : waiting.reservation;
            return reservation == null ? heap.reserve() : reservation.keep();
        });
    }

    public boolean isWaiting(long id) {
        return byId.containsKey(id);
    }

    /** Whether a client is still waiting for the response. */
    public boolean isWanted(long id) {
        Waiting waiting = id == 0 ? null : byId.get(id);
        return waiting != null && waiting.reply().isWanted();
    }

    /**
     * Marks a request as passed to Raft. A client that gave up while there was no leader may have written through
     * another member since; as in etcd, its earlier request must not take effect after that.
     *
     * @return false if the client is no longer waiting: skip the request
     */
    public boolean handOver(Handed handed) {
        Waiting waiting = byId.get(handed.proposal().id());
        if (waiting == null) {
            return false;
        }
        if (!waiting.reply().isWanted()) {
            remove(waiting.id());
            return false;
        }
        waiting.handed = handed;
        // A time-out that came in between has missed the hand-over, and has said that the request cannot commit.
        if (waiting.reply.equals(ANSWERED)) {
            waiting.handed = null;
            return false;
        }
        return true;
    }

    /**
     * Reverts {@link #handOver} after Raft dropped or lost it.
     *
     * @return null if the request is no longer pending
     */
    public @Nullable Proposal takeBack(long id) {
        Waiting waiting = byId.get(id);
        Handed handed = waiting == null ? null : waiting.handed;
        if (waiting == null || handed == null) {
            return null;
        }
        waiting.handed = null;
        return handed.proposal();
    }

    /** The unanswered proposals made before {@code term}, by ID, oldest first. */
    public SortedMap<Long, Handed> handedBefore(long term) {
        SortedMap<Long, Handed> found = new TreeMap<>();
        for (Waiting waiting : byId.values()) {
            Handed handed = waiting.handed;
            if (handed != null && handed.term() < term) {
                found.put(waiting.id(), handed);
            }
        }
        return found;
    }

    /**
     * Marks a read, or the deletions of a physical compaction, as started.
     *
     * @return false if the client is no longer waiting: skip the read
     */
    public boolean begin(long id) {
        Waiting waiting = byId.get(id);
        if (waiting == null) {
            return false;
        }
        if (!waiting.reply().isWanted()) {
            remove(id);
            return false;
        }
        waiting.running = true;
        return true;
    }

    /** Reverts {@link #begin}: the request expires again, at the latest together with newer requests. */
    public void putBack(long id) {
        Waiting waiting = byId.get(id);
        if (waiting == null) {
            return;
        }
        synchronized (waiting) {
            waiting.running = false;
            if (waiting.aside) {
                waiting.aside = false;
                byAge.add(waiting);
            }
        }
    }

    /** Answers a request; one that is unknown here (another member's, or timed out) is ignored. */
    public void complete(long id, Outcome outcome) {
        Reply<Outcome> reply = remove(id);
        if (reply != null) {
            reply.complete(outcome);
        }
    }

    /** The same for a proposal that was applied. */
    public void completeApplied(long id, Applied applied) {
        Reply<Outcome> reply = remove(id, true);
        if (reply != null) {
            reply.onApplied(applied);
            reply.complete(applied.outcome());
        }
    }

    /** The same for a read that took this long. */
    public void completeRead(long id, Outcome outcome, long nanos) {
        Reply<Outcome> reply = remove(id);
        if (reply != null) {
            reply.onRead(nanos);
            reply.complete(outcome);
        }
    }

    void completeAll(Kind kind, Outcome outcome) {
        for (Waiting waiting : byId.values()) {
            if (waiting.kind() == kind) {
                complete(waiting.id(), outcome);
            }
        }
    }

    /**
     * Fails the requests that started at or before {@code startedBefore}. All have the same timeout, so the oldest
     * expire first.
     *
     * @return the kind of each request that was refused while its client waited
     */
    public synchronized List<Kind> expire(long startedBefore, Function<Waiting, EtcdError> reason) {
        List<Kind> failed = new ArrayList<>();
        for (Waiting oldest; (oldest = oldestWaiting()) != null && oldest.startedMillis() <= startedBefore; ) {
            byAge.poll();
            Outcome refusal = new Outcome.Refused(reason.apply(oldest));
            Reply<Outcome> reply = setAside(oldest) ? null : remove(oldest.id());
            if (reply != null) {
                if (reply.isWanted()) {
                    failed.add(oldest.kind());
                }
                reply.complete(refusal);
            }
        }
        return failed;
    }

    /** Fails every request, because the member is stopping. */
    public void failAll(EtcdError error) {
        for (Waiting waiting; (waiting = byAge.poll()) != null; ) {
            complete(waiting.id(), new Outcome.Refused(error));
        }
        byId.keySet().forEach(id -> complete(id, new Outcome.Refused(error))); // running reads
    }

    public int size() {
        return byId.size();
    }

    /** The number of pending writes; takes linear time. */
    public long proposals() {
        return byId.values().stream()
                .filter(waiting -> waiting.kind() == Kind.PROPOSAL)
                .count();
    }

    /** The number of writes that finished after their clients had gone, since the last call. */
    public int takeGivenUp() {
        return givenUp.getAndSet(0);
    }

    public int leaseRequests() {
        return leaseRequests.get();
    }

    /** Size of the entries of all pending writes. */
    public long bytes() {
        return bytes.get();
    }

    /** What all pending writes may add to the account of the heap. */
    public long growthBytes() {
        return growthBytes.get();
    }

    private static boolean setAside(Waiting waiting) {
        synchronized (waiting) {
            waiting.aside = waiting.running;
            return waiting.running;
        }
    }

    private @Nullable Waiting oldestWaiting() {
        for (Waiting head; (head = byAge.peek()) != null; byAge.poll()) {
            if (byId.containsKey(head.id())) {
                return head;
            }
        }
        return null;
    }
}
