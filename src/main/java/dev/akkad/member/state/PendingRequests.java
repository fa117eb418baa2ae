package dev.akkad.member.state;

import dev.akkad.machine.EtcdError;
import dev.akkad.machine.Outcome;
import dev.akkad.member.QueueLimits;
import dev.akkad.member.Reply;
import java.util.ArrayList;
import java.util.List;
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
 * Requests of this member's clients that are not answered yet, by request id.
 *
 * <p>It outlives every actor: a request whose entry was committed is answered by whichever incarnation of KeyspaceActor
 * applies it. An answer is given once, by whoever removes the request first: the apply, a read, or the time-out.
 *
 * <p>A read that has begun, or that waits only for long lists before it, does not expire: as in etcd, the time-out
 * covers what comes before the reading, not the reading itself, which takes as long as the answer is large.
 */
public final class PendingRequests {
    /** Requests about leases are counted apart, so that a flood of others ends no lease that is kept alive. */
    static final int LEASE_REQUESTS_MAX = 50_000;

    private static final Reply<Outcome> ANSWERED = outcome -> {};

    /**
     * Which way a request goes: through the log, to the local machine, to the leader's leases, or it moves the leader.
     * Or none yet, for the machine is still being opened.
     */
    public enum Kind {
        OPENING,
        PROPOSAL,
        READ,
        LEASE,
        TRANSFER
    }

    /** A request that waits; what happened to it decides the text of its time-out. */
    public static final class Waiting {
        private final long id;
        private final Kind kind;
        private final long startedMillis;
        private final int bytes;
        private volatile Reply<Outcome> reply;
        private volatile @Nullable Handed handed;
        private volatile boolean running;
        private boolean aside; // taken from the queue of ages while it ran; guarded by this

        public Waiting(long id, Kind kind, long startedMillis, Reply<Outcome> reply) {
            this(id, kind, startedMillis, 0, reply);
        }

        /** @param bytes of its log entry */
        public Waiting(long id, Kind kind, long startedMillis, int bytes, Reply<Outcome> reply) {
            this.bytes = bytes;
            this.id = id;
            this.kind = kind;
            this.startedMillis = startedMillis;
            this.reply = reply;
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

        /** Whether Raft was given it: from then on its outcome is unknown until it is answered. */
        public boolean handedOver() {
            return handed != null;
        }

        @Nullable
        Handed handed() {
            return handed;
        }
    }

    /**
     * What Raft was given.
     *
     * @param term in which it was proposed: an entry can have no other
     * @param after index that was known to be committed then: an entry can only stand after it
     */
    public record Handed(Proposal proposal, long term, long after) {}

    private final ConcurrentHashMap<Long, Waiting> byId = new ConcurrentHashMap<>();
    private final Queue<Waiting> byAge = new ConcurrentLinkedQueue<>();
    private final AtomicInteger leaseRequests = new AtomicInteger();
    private final AtomicInteger givenUp = new AtomicInteger();
    private final AtomicLong bytes = new AtomicLong();
    private final QueueLimits limits;

    public PendingRequests(QueueLimits limits) {
        this.limits = limits;
    }

    /** Takes a request in, or answers it at once when there are too many. */
    public boolean register(Waiting waiting) {
        if (!hasRoomFor(waiting)) {
            waiting.reply().complete(new Outcome.Refused(EtcdError.TOO_MANY_REQUESTS));
            return false;
        }
        count(waiting, 1);
        byId.put(waiting.id(), waiting);
        byAge.add(waiting);
        return true;
    }

    private boolean hasRoomFor(Waiting waiting) {
        if (waiting.kind() == Kind.LEASE) {
            return leaseRequests.get() < LEASE_REQUESTS_MAX;
        }
        return size() - leaseRequests() < limits.requests() && (waiting.bytes == 0 || bytes() < limits.proposalBytes());
    }

    private void count(Waiting waiting, int change) {
        if (waiting.kind() == Kind.LEASE) {
            leaseRequests.addAndGet(change);
        } else if (waiting.bytes > 0) {
            bytes.addAndGet((long) change * waiting.bytes);
        }
    }

    /** @return where its answer goes; null when somebody else has removed it first */
    private @Nullable Reply<Outcome> remove(long id) {
        Waiting waiting = byId.remove(id);
        if (waiting == null) {
            return null;
        }
        count(waiting, -1);
        Reply<Outcome> reply = waiting.reply;
        if (waiting.kind() == Kind.PROPOSAL && !reply.isWanted()) {
            givenUp.incrementAndGet();
        }
        // It stays in the queue of ages while an older request waits, and must hold neither its call nor its entry.
        waiting.reply = ANSWERED;
        waiting.handed = null;
        return reply;
    }

    public boolean isWaiting(long id) {
        return byId.containsKey(id);
    }

    /** Whether there is still somebody to read an answer for. */
    public boolean isWanted(long id) {
        Waiting waiting = id == 0 ? null : byId.get(id);
        return waiting != null && waiting.reply().isWanted();
    }

    /**
     * Marks a request as given to Raft. Whoever has given up while there was no leader may have asked another member
     * since: as in etcd, what it asked first does not come after that.
     *
     * @return false when nobody waits for it any more: leave it out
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
        return true;
    }

    /** Raft has not taken it, or has lost it. @return the proposal, null when nobody waits for it any more */
    public @Nullable Proposal takeBack(long id) {
        Waiting waiting = byId.get(id);
        Handed handed = waiting == null ? null : waiting.handed;
        if (waiting == null || handed == null) {
            return null;
        }
        waiting.handed = null;
        return handed.proposal();
    }

    /** What Raft was given before {@code term} and nobody has answered, by id, oldest first. */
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

    /** Marks a read as begun. @return false when nobody waits for it any more: leave it out */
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

    /** Takes back a read that ended without an answer: from now on it can expire, at the latest when its juniors do. */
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

    /** No reader runs: reads that were handed to one can expire again. */
    public void putBackAll() {
        byId.keySet().forEach(this::putBack);
    }

    /** Answers a request; one that is unknown here (another member's, or timed out) is ignored. */
    public void complete(long id, Outcome outcome) {
        Reply<Outcome> reply = remove(id);
        if (reply != null) {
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
     * Refuses what has waited since {@code startedBefore}. All requests wait equally long, so the oldest stand first.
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

    /** Answers everything: the member stops. */
    public void failAll(EtcdError error) {
        for (Waiting waiting; (waiting = byAge.poll()) != null; ) {
            complete(waiting.id(), new Outcome.Refused(error));
        }
        byId.keySet().forEach(id -> complete(id, new Outcome.Refused(error))); // reads that run
    }

    public int size() {
        return byId.size();
    }

    /** Writes that wait; looks at every request. */
    public long proposals() {
        return byId.values().stream()
                .filter(waiting -> waiting.kind() == Kind.PROPOSAL)
                .count();
    }

    /** Writes that have ended since the last call, after their clients had gone. */
    public int takeGivenUp() {
        return givenUp.getAndSet(0);
    }

    public int leaseRequests() {
        return leaseRequests.get();
    }

    /** Size of the entries of all writes that wait. */
    public long bytes() {
        return bytes.get();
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
