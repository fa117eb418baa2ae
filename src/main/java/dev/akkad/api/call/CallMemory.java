package dev.akkad.api.call;

import dev.akkad.heap.Budget;
import dev.akkad.heap.Holding;
import dev.akkad.heap.WatchMemory;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Releases;
import dev.akkad.machine.request.Request;

/**
 * What one call holds of the heap, from its headers until its client has read the response or is gone. It ends the call
 * when that is reclaimed. On the call's event loop, unless a method says otherwise.
 */
final class CallMemory implements Holding.Owner {
    /** A call with its stream, its record and a short message, but without its headers. */
    private static final int CALL_BYTES = 1000;

    /** What the figure for a stream with a session includes of headers. */
    private static final int USUAL_HEAD_BYTES = 1 << 10;

    /** The watch and the seat of a call that waits for a lock. */
    private static final int WAITER_BYTES = 2 << 10;

    /** A request that lasts is in memory as its message, as its fields, and as the keys that are made of those. */
    private static final int COPIES_OF_LASTING_REQUEST = 3;

    /** Go's client grants a quarter of its window at a time, so one that reads 128 KiB a second never stalls. */
    private static final int WINDOW_BYTES_PER_SECOND = 512 << 10;

    final Holding holding;
    final RequestMemory request;

    private final GrpcCall call;
    private final GrpcMethod method;
    private final Transport transport;
    private final boolean isOpenEnded;
    private Budget budget;
    private volatile boolean isCountedByMember;

    /** Whether its handler has the request, so that it may have taken effect. */
    private volatile boolean isDispatched;

    CallMemory(GrpcCall call, GrpcMethod method, Transport transport) {
        this.call = call;
        this.method = method;
        this.transport = transport;
        this.budget = method.policy().budget();
        this.isOpenEnded = method.policy().isOpenEnded();
        this.holding = call.loop().hold(transport.connection(), this);
        this.request = new RequestMemory(holding, call.loop().member().heap().plan(), method.policy());
    }

    /** Returns whether the call goes on. If there is no room for it, it is refused. */
    boolean admit() {
        Budget granted = method.policy().admit(call.loop().member().heap(), holding, weigh(transport.headBytes()));
        boolean isAdmitted = granted != null;
        budget = granted == null ? budget : granted;
        ClientConnection connection = transport.connection();
        if (connection != null && isAdmitted) {
            connection.onCall();
        } else if (connection != null) {
            connection.logRefused(method.policy().budget());
        }
        if (!isAdmitted) {
            call.refuse(refusal());
        }
        return isAdmitted;
    }

    private long weigh(long headBytes) {
        if (budget != Budget.WATCHES && budget != Budget.WAITERS) {
            return CALL_BYTES + headBytes;
        }
        long streamBytes = WatchMemory.STREAM_BYTES + Math.max(0, headBytes - USUAL_HEAD_BYTES);
        return budget == Budget.WAITERS ? streamBytes + WAITER_BYTES : streamBytes;
    }

    /** The member counts a request that waits there with its call, which it keeps even if the client gives up. */
    void onSubmitted() {
        if (!isCountedByMember && method.isUnary() && !isOpenEnded) {
            isCountedByMember = true;
            holding.add(budget, -CALL_BYTES);
        }
    }

    /**
     * On any thread. The member counts the call no longer, but thousands that time out together wait long for a busy
     * event loop, which would admit as many new ones meanwhile.
     */
    void onAnswered() {
        if (isCountedByMember) {
            isCountedByMember = false;
            holding.add(budget, CALL_BYTES);
        }
    }

    /** Call when the member has answered, and the response waits for the client. */
    void onUnread(long responseBytes) {
        holding.add(Budget.RESPONSES, responseBytes + (isCountedByMember ? CALL_BYTES : 0));
    }

    /** Whether the request may use the budget from which its call was admitted. */
    boolean permits(Request parsed) {
        return budget == method.policy().budget() || Releases.isRelease(parsed);
    }

    /** Call before the handler gets the whole request. Returns false if there is no room to keep it. */
    boolean onDispatch(int bytes) {
        isDispatched = true;
        if (bytes <= RequestMemory.SMALL_BYTES) {
            return true;
        }
        request.onArrived();
        return method.policy().isKeptByMemberOnly() || holding.take(budget, (long) COPIES_OF_LASTING_REQUEST * bytes);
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
        return Math.min(Holding.STALL_SECONDS_MAX, Holding.STALL_SECONDS + (isDispatched ? windowSeconds : 0));
    }

    /** Counts the input of a paused stream, which its client may send up to its window. */
    void onBuffered(int change) {
        holding.add(budget, change);
    }

    @Override
    public void onStalled(int seconds) {
        if (seconds >= Holding.DOWNLOAD_PATIENCE_SECONDS && (!isOpenEnded || call.isEnded())) {
            Budget largest = holding.largestBudget();
            holding.close();
            onReclaimed(largest, Holding.Reason.STALLED);
        }
    }

    /** On any thread. A download that advances is not, and neither is a request whose outcome is open. */
    @Override
    public boolean isInterruptible() {
        return !call.isEnded() && (isOpenEnded || !isDispatched);
    }

    @Override
    public void onReclaimed(Budget largest, Holding.Reason reason) {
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
    private boolean mustEnd(Holding.Reason reason) {
        if (call.isEnded()) {
            // Its response may say that it has got a lock, and only a stalled client does without that.
            return reason == Holding.Reason.STALLED && progress() != NOT_WAITING;
        }
        boolean isRead = method.policy() == CallPolicy.RANGE || !method.isUnary();
        return isRead || isInterruptible();
    }

    private EtcdError refusal() {
        return method.policy() == CallPolicy.WATCH ? EtcdError.WATCH_INTERRUPTED : EtcdError.TOO_MANY_REQUESTS;
    }
}
