package dev.akkad.api.call;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.akkad.base.heap.Budget;
import dev.akkad.base.heap.Reservation;
import dev.akkad.base.heap.WatchMemory;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Releases;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.wire.MessageShape;

/**
 * The one way in for a call, over any transport. It gives the call its {@link Reservation}, and lets that grow before
 * each step takes memory: for the headers, the bytes that arrive, the objects that are parsed from them, and the
 * encoded response. It ends the call when that is reclaimed. On the call's event loop, unless a method says otherwise.
 */
final class Admission implements Reservation.Owner {
    /** A call with its stream, its record and a short message, but without its headers. */
    private static final int CALL_BYTES = 1000;

    /** What the figure for a stream with a session includes of headers. */
    private static final int USUAL_HEAD_BYTES = 1 << 10;

    /** The watch and the seat of a call that waits for a lock. */
    private static final int WAITER_BYTES = 2 << 10;

    /** A request that lasts is in memory as its message, as its fields, and as the keys that are made of those. */
    private static final int COPIES_OF_LASTING_REQUEST = 3;

    /** So much input may wait in a paused stream however full the pool is. */
    private static final int BUFFERED_BYTES_MIN = 4 << 10;

    /** Go's client grants a quarter of its window at a time, so one that reads 128 KiB a second never stalls. */
    private static final int WINDOW_BYTES_PER_SECOND = 512 << 10;

    final Reservation reservation;
    final RequestMemory request;

    private final GrpcCall call;
    private final GrpcMethod method;
    private final Transport transport;
    private final boolean isOpenEnded;
    private Budget budget;
    private long bufferedBytes;

    /** Whether its handler has the request, so that it may have taken effect. */
    private volatile boolean isDispatched;

    Admission(GrpcCall call, GrpcMethod method, Transport transport) {
        this.call = call;
        this.method = method;
        this.transport = transport;
        this.budget = method.policy().budget();
        this.isOpenEnded = method.policy().isOpenEnded();
        Reservation ofRequest = transport.reservation();
        this.reservation = ofRequest == null ? call.loop().hold(transport.connection(), this) : ofRequest;
        this.reservation.passTo(this);
        this.request = new RequestMemory(reservation, method.policy());
    }

    /** Refuses the call if there is no room for it. */
    void admit() {
        long bytes = weigh(transport.headBytes());
        boolean isAdmitted = reservation.take(budget, bytes) || borrow(bytes);
        ClientConnection connection = transport.connection();
        if (connection != null && isAdmitted) {
            connection.onCall();
        } else if (connection != null) {
            connection.logRefused(method.policy().budget());
        }
        if (!isAdmitted) {
            call.refuse(refusal());
        }
    }

    /**
     * Only its message will tell whether a transaction releases a lock, so it may borrow from the deletes while most of
     * their minimum is free.
     */
    private boolean borrow(long bytes) {
        boolean mayBorrow =
                method.policy() == CallPolicy.TXN && reservation.pool().isMostlyFree(Budget.DELETES);
        budget = mayBorrow ? Budget.DELETES : budget;
        return mayBorrow && reservation.take(budget, bytes);
    }

    private long weigh(long headBytes) {
        if (budget != Budget.WATCHES && budget != Budget.WAITERS) {
            return CALL_BYTES + headBytes;
        }
        long streamBytes = WatchMemory.STREAM_BYTES + Math.max(0, headBytes - USUAL_HEAD_BYTES);
        return budget == Budget.WAITERS ? streamBytes + WAITER_BYTES : streamBytes;
    }

    /** Pays for what will be parsed from a message. If that must not happen, it ends the call and returns false. */
    boolean mayParse(byte[] message) {
        try {
            long bytes = MessageShape.objectBytes(
                    method.input(), message, call.loop().member().txnOpsMax());
            return call.passes(bytes == MessageShape.TOO_MANY_OPS ? EtcdError.TOO_MANY_OPS : request.build(bytes));
        } catch (InvalidProtocolBufferException malformed) {
            call.onUnparsable(malformed);
            return false;
        }
    }

    /** A request that still waits in the member stays paid for. */
    void onEnd() {
        if (!reservation.isKept()) {
            request.giveBack();
        }
    }

    /** Counts the piece until the result is run. */
    Runnable onUnsent(Piece piece) {
        Budget unsent = method.policy().unsentBudget();
        reservation.add(unsent, piece.ownBytes());
        piece.values().forEach(reservation::share);
        return () -> {
            piece.values().forEach(reservation::unshare);
            reservation.add(unsent, -piece.ownBytes());
        };
    }

    /** The client has read the response, or is gone. */
    void onClosed() {
        if (transport.reservation() == null) {
            reservation.close();
        }
    }

    @Override
    public boolean sharesValues() {
        return transport.sharesValues();
    }

    /** Whether the request may use the budget from which its call was admitted. */
    boolean permits(Request parsed) {
        return budget == method.policy().budget() || Releases.isRelease(parsed);
    }

    /** Call before the handler gets the whole request. Returns false if there is no room to keep it. */
    boolean onDispatch(int bytes) {
        isDispatched = true;
        if (bytes <= RequestMemory.SMALL_BYTES || method.policy().isKeptByMemberOnly()) {
            return true;
        }
        reservation.set(Budget.ARRIVING, 0);
        return reservation.take(budget, (long) COPIES_OF_LASTING_REQUEST * bytes);
    }

    @Override
    public long progress() {
        return transport.progress(!isDispatched && !isBidi() && !call.isEnded());
    }

    private boolean isBidi() {
        return method.handler() instanceof GrpcMethod.Bidi;
    }

    /** A client tells of its progress only when it has read a part of its window, which takes a slow one long. */
    @Override
    public int stallSeconds() {
        int windowSeconds = transport.windowBytes() / WINDOW_BYTES_PER_SECOND;
        return Math.min(Reservation.STALL_SECONDS_MAX, Reservation.STALL_SECONDS + (isDispatched ? windowSeconds : 0));
    }

    /** Counts the input of a paused stream, which its client may send up to its window. */
    void onBuffered(int change) {
        bufferedBytes += change;
        boolean hasRoom =
                change < 0 || bufferedBytes <= BUFFERED_BYTES_MIN || reservation.hasRoom(Budget.CALLS, change);
        reservation.add(Budget.CALLS, change);
        if (!hasRoom && !call.isEnded()) {
            call.interrupt(refusal());
        }
    }

    @Override
    public void onStalled(int seconds) {
        if (seconds >= Reservation.DOWNLOAD_PATIENCE_SECONDS && (!isOpenEnded || call.isEnded())) {
            Budget largest = reservation.largestBudget();
            reservation.close();
            onReclaimed(largest, Reservation.Reason.STALLED);
        }
    }

    /** On any thread. A download that advances is not, and neither is a request whose outcome is open. */
    @Override
    public boolean isInterruptible() {
        return !call.isEnded() && (isOpenEnded || !isDispatched);
    }

    @Override
    public void onReclaimed(Budget largest, Reservation.Reason reason) {
        call.loop().inbox().execute(() -> {
            if (mustEnd(reason)) {
                ClientConnection connection = transport.connection();
                if (connection != null) {
                    connection.logEnded("call of " + method.name(), largest, reason);
                }
                call.interrupt(isDispatched && !isBidi() ? EtcdError.CALL_RECLAIMED : refusal());
            }
        });
    }

    /** Its client may have gone on since the decision. A write may be in the log by now, and is then answered. */
    private boolean mustEnd(Reservation.Reason reason) {
        if (call.isEnded()) {
            // Its response may say that it has got a lock, and only a stalled client does without that.
            return reason == Reservation.Reason.STALLED && progress() != NOT_WAITING;
        }
        boolean isRead = method.policy() == CallPolicy.RANGE || !method.isUnary();
        return isRead || isInterruptible();
    }

    private EtcdError refusal() {
        return method.policy() == CallPolicy.WATCH ? EtcdError.WATCH_INTERRUPTED : EtcdError.TOO_MANY_REQUESTS;
    }
}
