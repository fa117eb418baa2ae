package dev.akkad.api.service;

import static dev.akkad.base.Checks.check;

import dev.akkad.api.call.GrpcCall;
import dev.akkad.base.Bytes;
import dev.akkad.base.heap.WatchMemory;
import dev.akkad.machine.mvcc.Event;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.GrpcError;
import dev.akkad.machine.wire.GrpcErrors;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One candidate in a {@link CandidateQueue}, from creating its seat until that is the oldest. On its call's loop.
 *
 * <pre>
 *   take ──► oldest? ──yes──► held
 *              │no
 *              ▼
 *            read ──no predecessor──► held
 *            ▲  │predecessor
 *            │  ▼
 *            watch the predecessor until it is deleted
 * </pre>
 *
 * <p>Each waiter watches only its predecessor, so a release wakes one waiter. Every read also checks that the own seat
 * still exists, because its lease may expire while it waits. Waiting holds a watch session but no thread.
 *
 * <p>Unless it ends with {@link Listener#onHeld}, the seat is deleted and a lease granted for it is revoked. If
 * a write to the seat timed out, its outcome is unknown, and the seat may remain until its lease expires.
 *
 * <p>Calls with one lease share a seat. A client may repeat a failed call at another member, and get the lock before
 * the first member's delete is applied. So a call deletes the seat only if its own write is still the last one, and
 * holds it only after a write of its own: one that finds the seat written by another call claims it with a put.
 */
final class QueueSeat implements LoopWatch.Watcher {
    private static final long FRESH_LEASE_TTL_SECONDS = 60;
    /** Without a leader each try takes a full request time-out; after the last, lease expiry cleans up. */
    private static final int LEAVE_TRIES_MAX = 5;

    private final GrpcCall call;
    private final Candidacy candidacy;
    private final Listener listener;

    private long lease;
    private boolean leaseIsOurs;
    private Bytes key = Bytes.EMPTY;
    private long createRevision;
    /** Of this call's last write to the seat; 0 = none is known. */
    private long writeRevision;

    private boolean over;
    private @Nullable LoopWatch watch;

    /** What the oldest seat stands for. */
    enum Kind {
        LOCK,
        ELECTION;

        private GrpcError lost() {
            return this == LOCK ? GrpcErrors.SESSION_EXPIRED : GrpcErrors.NOT_ELECTED;
        }
    }

    /**
     * @param lease 0 = grant a new one for 60 seconds
     * @param value of the seat; in an election it replaces the value of an existing seat
     */
    record Candidacy(CandidateQueue queue, Kind kind, long lease, Bytes value) {}

    /** Called once with the result, unless {@link #leave} comes first. */
    interface Listener {
        /** @param revision for the header */
        void onHeld(QueueSeat seat, long revision);

        void onRefused(GrpcError error);
    }

    private QueueSeat(GrpcCall call, Candidacy candidacy, Listener listener) {
        this.call = call;
        this.candidacy = candidacy;
        this.listener = listener;
    }

    static QueueSeat take(GrpcCall call, Candidacy candidacy, Listener listener) {
        call.record().onKey(candidacy.queue().keys().key());
        QueueSeat seat = new QueueSeat(call, candidacy, listener);
        if (candidacy.lease() == 0) {
            seat.submit(new Request.LeaseGrant(0, FRESH_LEASE_TTL_SECONDS), Response.LeaseGrant.class, seat::onGranted);
        } else {
            seat.enqueue(candidacy.lease());
        }
        return seat;
    }

    long lease() {
        return lease;
    }

    Bytes key() {
        return key;
    }

    long createRevision() {
        return createRevision;
    }

    private void onGranted(Response.LeaseGrant granted) {
        leaseIsOurs = true;
        lease = granted.id();
        if (over) {
            cleanUp();
        } else {
            enqueue(granted.id());
        }
    }

    private void enqueue(long leaseId) {
        lease = leaseId;
        key = candidacy.queue().seat(leaseId);
        submit(candidacy.queue().take(key, candidacy.value(), leaseId), Response.Txn.class, this::onTaken);
    }

    private void onTaken(Response.Txn answer) {
        if (answer.succeeded()) {
            createRevision = answer.revision();
            onWritten(answer);
        } else if (!over) {
            createRevision = only(answer, 0).createRevision();
            claim(
                    candidacy.kind() == Kind.ELECTION
                            ? CandidateQueue.put(key, candidacy.value(), lease)
                            : CandidateQueue.touch(key));
        }
    }

    private void claim(Request.Put write) {
        submit(candidacy.queue().claim(write, createRevision), Response.Txn.class, answer -> {
            if (answer.succeeded()) {
                onWritten(answer);
            } else if (!over && writeRevision == 0) {
                // The other call has just deleted its seat, and this one has never had any.
                enqueue(lease);
            } else if (!over) {
                refuse(candidacy.kind().lost());
            }
        });
    }

    private void onWritten(Response.Txn answer) {
        writeRevision = answer.revision();
        boolean isOldest = only(answer, 1).createRevision() == createRevision;
        if (over) {
            boolean mayBeHeldByAnotherCall = isOldest && writeRevision != createRevision;
            if (!leaseIsOurs && !mayBeHeldByAnotherCall) {
                cleanUp();
            }
        } else if (isOldest) {
            hold(writeRevision);
        } else {
            readPredecessor();
        }
    }

    private void readPredecessor() {
        submit(candidacy.queue().predecessor(key, createRevision), Response.Txn.class, this::onPredecessorRead);
    }

    private void onPredecessorRead(Response.Txn answer) {
        if (over) {
            return;
        }
        List<KeyValue> before = kvs(answer, 0);
        List<KeyValue> own = kvs(answer, 1);
        if (own.isEmpty() || own.get(0).createRevision() != createRevision) {
            refuse(candidacy.kind().lost());
        } else if (!before.isEmpty()) {
            call.excludeFromDrain();
            KeyRange right = KeyRange.single(before.get(0).key());
            // It waits for one event without a value, so a lock need not wait for the budget of slow watchers.
            watch = LoopWatch.open(
                    call, WatchMemory.unlimited(), LoopWatch.deletes(right, answer.revision() + 1), this);
        } else if (own.get(0).modRevision() == writeRevision) {
            hold(answer.revision());
        } else {
            claim(CandidateQueue.touch(key));
        }
    }

    /** The predecessor's seat was deleted; older ones may remain. */
    @Override
    public void onEvent(Event event, long revision) {
        check(event.type() == Event.Type.DELETE, "a watch for deletes delivered no delete: %s", event);
        closeWatch();
        readPredecessor();
    }

    /** The next read covers the missed events. */
    @Override
    public void onBroken() {
        readPredecessor();
    }

    @Override
    public void onRefused(String reason) {
        refuse(GrpcErrors.textOnly(reason));
    }

    private void hold(long revision) {
        over = true;
        listener.onHeld(this, candidacy.kind() == Kind.ELECTION ? writeRevision : revision);
    }

    private void refuse(GrpcError error) {
        leave();
        listener.onRefused(error);
    }

    /** Cleans up when the call ends; does nothing once the listener has been called. */
    void leave() {
        if (!over) {
            over = true;
            closeWatch();
            cleanUp();
        }
    }

    private void closeWatch() {
        if (watch != null) {
            watch.close();
            watch = null;
        }
    }

    private void cleanUp() {
        if (leaseIsOurs) {
            submitWithRetries(new Request.LeaseRevoke(lease), LEAVE_TRIES_MAX);
        } else if (writeRevision != 0) {
            submitWithRetries(CandidateQueue.deleteIfUnchanged(key, writeRevision), LEAVE_TRIES_MAX);
        }
    }

    /** Both requests are safe to repeat: neither affects a seat that another call has written since. */
    private void submitWithRetries(Request request, int tries) {
        call.member().submit(request, call.innerReply(outcome -> {
            if (InnerCalls.isOverload(outcome)) {
                // An abandoned seat would block the queue for as long as its lease is kept alive.
                call.loop().after(InnerCalls.OVERLOAD_PAUSE_MILLIS, () -> submitWithRetries(request, tries));
            } else if (tries > 1 && outcome instanceof Outcome.Refused refused && isTransient(refused.error())) {
                submitWithRetries(request, tries - 1);
            }
        }));
    }

    private static boolean isTransient(EtcdError error) {
        return error != EtcdError.STOPPED
                && (error.code() == EtcdError.Code.UNAVAILABLE || error.code() == EtcdError.Code.DEADLINE_EXCEEDED);
    }

    private <T extends Response> void submit(Request request, Class<T> type, Consumer<T> onDone) {
        call.member().submit(request, call.innerReply(outcome -> {
            if (outcome instanceof Outcome.Done done) {
                onDone.accept(type.cast(done.response()));
            } else if (InnerCalls.isOverload(outcome) && createRevision != 0 && !over) { // A candidate keeps its place.
                call.loop().after(InnerCalls.OVERLOAD_PAUSE_MILLIS, () -> {
                    if (!over) {
                        submit(request, type, onDone);
                    }
                });
            } else if (outcome instanceof Outcome.Refused refused) {
                onRefused(refused.error());
            }
        }));
    }

    private void onRefused(EtcdError error) {
        if (over) {
            return;
        }
        if (error == EtcdError.LEADER_CHANGED) {
            // Only reads fail with this, and the seat is unaffected: read again.
            readPredecessor();
        } else {
            refuse(GrpcErrors.textOnly(error.text()));
        }
    }

    private static List<KeyValue> kvs(Response.Txn answer, int op) {
        return ((Response.Range) answer.responses().get(op)).kvs();
    }

    private static KeyValue only(Response.Txn answer, int op) {
        return kvs(answer, op).get(0);
    }
}
