package dev.akkad.api.call;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.akkad.api.audit.AuditLog;
import dev.akkad.api.audit.AuditedMember;
import dev.akkad.api.limit.ClientLimits;
import dev.akkad.api.limit.Demand;
import dev.akkad.base.Bytes;
import dev.akkad.base.heap.Reservation;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.GrpcError;
import dev.akkad.machine.wire.GrpcErrors;
import dev.akkad.machine.wire.Origin;
import dev.akkad.member.client.MemberAccess;
import dev.akkad.member.client.Reply;
import dev.akkad.member.client.ResponseBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One call over any transport, confined to the event loop of its connection.
 *
 * <p>It ends exactly once: with a response, an error, its deadline, or a disconnect. Anything that arrives later, such
 * as an outcome from the member, is dropped.
 */
public final class GrpcCall implements Transport.Receiver, LeaderGuard.Guarded {
    private static final GrpcError CANCELLED = new GrpcError(GrpcCode.CANCELLED, "context canceled");
    private static final long NO_TIMER = -1;

    private final Loop loop;
    private final GrpcMethod method;
    private final Transport transport;
    private final CallRecord record;
    private final Admission admission;
    private @Nullable GrpcStream stream;
    private byte @Nullable [] message;
    private final List<Runnable> onEnd = new ArrayList<>(0);
    private @Nullable MemberAccess authorized;
    private @Nullable AuditedMember audited;
    private @Nullable LimitedCall limited;
    private long deadlineMillis = Long.MAX_VALUE;
    private long timer = NO_TIMER;

    private long startedNanos;
    /** When a response that is sent in pieces was ready; 0 = at the end of the call. */
    private long answeredNanos;

    private boolean isAdmitted;
    private boolean isStarted;
    private boolean isAwaitedByDrain;
    private boolean isReadOnlyTxn;
    private boolean isUnreadable;
    private boolean isInsideMessage;
    private boolean isSendingRange;
    private int requestBytes;
    /** Kept for the slow-request log, if it is short. */
    private @Nullable Bytes request;

    /** Written on the loop; reader threads check it to skip work for calls that have ended. */
    private volatile boolean ended;

    public GrpcCall(Loop loop, GrpcMethod method, Transport transport) {
        this.loop = loop;
        this.method = method;
        this.transport = transport;
        this.record = new CallRecord(loop, method, transport);
        this.admission = new Admission(this, method, transport);
    }

    public Loop loop() {
        return loop;
    }

    public CallRecord record() {
        return record;
    }

    /** What the call holds of the heap. It is closed when the client has read the response or is gone. */
    public Reservation reservation() {
        return admission.reservation;
    }

    /** The member with this client's permissions, and audited if there is an audit log. */
    public MemberAccess member() {
        MemberAccess member = loop.member();
        // A unary call is not checked again if authentication is enabled before the response.
        if (!method.isUnary() || loop.member().isAuthEnabled()) {
            if (authorized == null) {
                authorized = member.as(record.credentials());
            }
            member = authorized;
        }
        AuditLog audit = loop.oversight().audit();
        if (audit == null) {
            return member;
        }
        audited = new AuditedMember(member, audit, record);
        return audited;
    }

    /** Submits the request that this call stands for. */
    public void submit(Request parsed, Reply<Outcome> reply) {
        record.onRequest(parsed);
        if (admission.permits(parsed)) {

            member().submit(parsed, reply);
        } else {
            refuse(EtcdError.TOO_MANY_REQUESTS);
        }
    }

    /** By its lower-case name. */
    public @Nullable String header(String name) {
        return transport.header(name);
    }

    /** The user that the caller's certificate names, even while authentication is off; empty if none. */
    public String certifiedName() {
        return record.credentials().commonName();
    }

    public boolean isEnded() {
        return ended;
    }

    /** For a transport that has to read the first message before the call can start. Returns whether it goes on. */
    public boolean admit() {
        if (!isAdmitted) {
            isAdmitted = true;
            if (method.isUnary() || !method.policy().isOpenEnded()) {
                isAwaitedByDrain = true;
                loop.drain().onCallStarted();
            }
            transport.receiver(this);
            admission.admit();
        }
        return !ended;
    }

    public void start() {
        isStarted = true;
        method.metrics().onStarted();
        startedNanos = loop.clock().nanos();
        record.onStart(startedNanos);
        if (admit() && startDeadline() && method.handler() instanceof GrpcMethod.Bidi bidi) {
            openStream(bidi);
        }
    }

    /** @return whether the call goes on */
    private boolean startDeadline() {
        String timeout = transport.header(Transport.TIMEOUT);
        if (timeout == null) {
            return true;
        }
        long millis = Deadline.millis(timeout);
        if (millis == Deadline.MALFORMED) {
            onMalformed(GrpcErrors.internal("malformed grpc-timeout: " + timeout));
            return false;
        }
        if (millis == 0) {
            fail(GrpcErrors.DEADLINE_EXCEEDED);
            return false;
        }
        deadlineMillis = millis;
        timer = loop.after(millis, () -> {
            timer = NO_TIMER;
            fail(GrpcErrors.DEADLINE_EXCEEDED);
        });
        return true;
    }

    private void openStream(GrpcMethod.Bidi bidi) {
        if (Preconditions.needsVoter(loop, method)) {
            transport.pause();
            Preconditions.ifPromoted(this, () -> {
                openStream(bidi);
                if (message != null) { // the gateway starts a call with its first message
                    deliver(message);
                }
                transport.resume();
            });
            return;
        }
        GrpcError refusal = Preconditions.refusal(loop, transport, method);
        if (refusal != null) {
            fail(refusal);
            return;
        }
        Preconditions.guardLeader(this, transport);
        stream = bidi.handler().open(this);
    }

    @Override
    public boolean hasRoomFor(int bytes) {
        return passes(ended || admission.request.growTo(bytes) ? null : EtcdError.TOO_MANY_REQUESTS);
    }

    /**
     * For a transport that makes each message of a text. Pays for the objects of that step, until
     * {@link #giveBackInput}. Returns whether the call goes on.
     */
    public boolean hasRoomToConvert(long objectBytes) {
        return passes(ended ? null : admission.request.build(objectBytes));
    }

    public void giveBackInput() {
        admission.request.giveBack();
    }

    /** Refuses the call if there is a reason, and returns whether it goes on. */
    boolean passes(@Nullable EtcdError refusal) {
        if (refusal != null) {
            refuse(refusal);
        }
        return !ended;
    }

    @Override
    public void onMessage(byte[] received) {
        if (ended) {
            return;
        }
        record.onReceived(received.length);
        deliver(received);
    }

    private void deliver(byte[] received) {
        GrpcStream open = stream;
        message = open == null ? received : null;
        if (open == null || !admission.mayParse(received)) {
            return;
        }
        admission.request.giveBack(); // a stream may stay open for good
        try {
            open.onMessage(received);
            record.account();
        } catch (InvalidProtocolBufferException malformed) {
            onUnparsable(malformed);
        }
    }

    void onUnparsable(InvalidProtocolBufferException malformed) {
        if (stream != null) {
            method.metrics().onStreamFailure();
        }
        onMalformed(GrpcErrors.malformedMessage(String.valueOf(malformed.getMessage())));
    }

    @Override
    public void onMalformed(GrpcError error) {
        isUnreadable = true;
        fail(error);
    }

    @Override
    public void onBuffered(int change) {
        admission.onBuffered(change);
    }

    @Override
    public Runnable onUnsent(Piece piece) {
        return admission.onUnsent(piece);
    }

    @Override
    public void onNoLeader() {
        refuse(EtcdError.NO_LEADER);
    }

    @Override
    public void onRequestEnd() {
        if (ended) {
            return;
        }
        if (stream != null) {
            stream.onHalfClose();
        } else if (message == null) {
            onMalformed(GrpcErrors.internal("a request of one message came without any"));
        } else {
            handle(message);
        }
    }

    private void handle(byte[] received) {
        message = null;
        if (Preconditions.needsVoter(loop, method)) {
            Preconditions.ifPromoted(this, () -> handle(received));
            return;
        }
        requestBytes = received.length;
        request = received.length <= SlowRequest.SHOWN_BYTES_MAX ? Bytes.wrap(received) : null;
        GrpcError refusal = Preconditions.refusal(loop, transport, method);
        if (refusal != null) {
            fail(refusal);
            return;
        }
        if (!admission.mayParse(received)) {
            return;
        }
        ClientLimits limits = loop.oversight().limits();
        Demand demand = limits != null && limits.hasRules() ? Demands.of(method, record, received) : null;
        if (limits == null || demand == null) {
            dispatch(received);
        } else {
            limited = new LimitedCall(this, limits, demand);
            limited.admit(deadlineMillis, () -> dispatch(received));
        }
    }

    private void dispatch(byte[] received) {
        if (!passes(admission.onDispatch(received.length) ? null : EtcdError.TOO_MANY_REQUESTS)) {
            return;
        }
        try {
            if (method.handler() instanceof GrpcMethod.Unary unary) {
                unary.handler().handle(this, received);
            } else if (method.handler() instanceof GrpcMethod.ServerStream serverStream) {
                Preconditions.guardLeader(this, transport);
                serverStream.handler().handle(this, received);
            }
        } catch (InvalidProtocolBufferException malformed) {
            onUnparsable(malformed);
        }
    }

    /** For a call that may wait indefinitely (a lock, an election): shutdown does not wait for it. */
    public void excludeFromDrain() {
        if (isAwaitedByDrain) {
            isAwaitedByDrain = false;
            loop.drain().onCallEnded();
        }
    }

    /** Registers cleanup for when the call ends, for any reason; runs it at once if the call has ended. */
    public void onEnd(Runnable task) {
        if (ended) {
            task.run();
        } else {
            onEnd.add(task);
        }
    }

    /** A reply that passes the member's outcome to this loop; an error ends the call. */
    public <T> Reply<Outcome> reply(BiConsumer<GrpcCall, T> onDone, Class<T> type) {
        // A reader has cut a later page of a stream to the memory that was left.
        boolean isRefusable = (isReadOnlyTxn || !method.policy().writes()) && record.sentBytes() == 0;
        return CallReply.endingOnRefusal(this, response -> onDone.accept(this, type.cast(response)), isRefusable);
    }

    /** For one of several requests that the call makes. {@code then} runs on this loop, even if the call has ended. */
    public Reply<Outcome> innerReply(Consumer<Outcome> then) {
        return new CallReply(this, then, !method.policy().writes(), true);
    }

    /** Runs {@code task} when the transport has the whole response, which for a list takes many turns. */
    void afterSending(Runnable task) {
        if (isSendingRange) {
            onEnd(task);
        } else {
            task.run();
        }
    }

    /** Whether the outbound queue has room; writes beyond it are buffered in admission. */
    public boolean isWritable() {
        return transport.isWritable();
    }

    /** Runs {@code task} once when the call is writable again. */
    public void onWritable(Runnable task) {
        transport.onRoom(() -> {
            if (!ended) {
                task.run();
            }
        });
    }

    public void pauseRequest() {
        transport.pause();
    }

    public void resumeRequest() {
        transport.resume();
    }

    /** Whether a message of this size can be sent now. If it cannot, sending it ends the call. */
    public boolean hasRoomToSend(MessageLite answer) {
        return ResponseBudget.fits(reservation(), answer.getSerializedSize());
    }

    /** Sends one message of a stream. */
    public void send(MessageLite answer) {
        if (passes(ended || hasRoomToSend(answer) ? null : EtcdError.ANSWERS_TOO_LARGE)) {
            method.metrics().onSent();
            record.onSent(answer.getSerializedSize());
            record.account();
            transport.send(answer);
        }
    }

    /** The same for a message in its {@link Frames frame}. After a batch, call {@link CallRecord#account}. */
    public void send(byte[] frame, Parser<? extends MessageLite> type) {
        if (!ended) {
            method.metrics().onSent();
            record.onSent(frame.length - Frames.PREFIX_BYTES);
            transport.send(frame, type);
        }
    }

    /** See {@link Transport#measuresParts}. */
    public boolean measuresParts() {
        return transport.measuresParts();
    }

    /** See {@link Transport#measurePart}. */
    public void measurePart(byte[] frame, Parser<? extends MessageLite> type, boolean isFirst, long restBytes) {
        if (!ended) {
            transport.measurePart(frame, type, isFirst, restBytes);
        }
    }

    /** See {@link Transport#sendPart}. */
    public void sendPart(byte[] frame, Parser<? extends MessageLite> type, boolean isFirst, long restBytes) {
        if (!ended) {
            record.onSent(frame.length - Frames.PREFIX_BYTES);
            isInsideMessage = true;
            transport.sendPart(frame, type, isFirst, restBytes);
            if (restBytes == 0) {
                onPiecesSent();
            }
        }
    }

    /** Sends the only message and ends the call. */
    public void complete(MessageLite answer) {
        if (!ended && !isReadOnlyTxn && loop.answerLoss().takes(method, transport)) {
            finish(CANCELLED);
        }
        if (passes(ended || method.policy().writes() || hasRoomToSend(answer) ? null : EtcdError.ANSWERS_TOO_LARGE)) {
            method.metrics().onSent();
            record.onSent(answer.getSerializedSize());
            finish(null);
            logIfSlow(answer);
            transport.answer(answer);
        }
    }

    /** Sends a range as the only message and ends the call. */
    public void complete(Origin origin, Response.Range range) {
        if (!ended) {

            isSendingRange = true;
            answeredNanos = loop.clock().nanos();
            logIfSlow(range);
            transport.answer(this, origin, range);
        }
    }

    /** Writes one piece of a message; call {@link #onPiecesSent} after the last. */
    void write(Piece piece) {
        if (!ended) {
            record.onSent(piece.bytes().readableBytes());
            isInsideMessage = true;
            transport.send(piece);
        }
    }

    void onPiecesSent() {
        isInsideMessage = false;
        method.metrics().onSent();
    }

    /** Ends the call with OK; the transport is about to send its whole answer. */
    void onOnlyPiece(int bytes) {
        method.metrics().onSent();
        record.onSent(bytes);
        finish(null);
    }

    public void complete() {
        if (!ended) {
            finish(null);
            transport.end();
        }
    }

    public void countAsReadOnlyTxn() {
        isReadOnlyTxn = true;
    }

    public void refuse(EtcdError error) {
        method.metrics().onRefused(error);
        fail(method.policy().statusOf(error));
    }

    /** With a code that clients do not retry, since that is what the limit is for. */
    void refuseOverLimit() {
        method.metrics().onRefused(EtcdError.TOO_MANY_REQUESTS);
        fail(GrpcErrors.of(EtcdError.TOO_MANY_REQUESTS));
    }

    /** Like {@link #refuse}, and drops what the client has not read. */
    public void abort(EtcdError error) {
        isInsideMessage = true;
        refuse(error);
    }

    /** Ends it with an error now, even if its response is complete and only waits for the client. */
    public void interrupt(EtcdError error) {
        if (!ended && !isInsideMessage && !transport.hasUnread()) {
            refuse(error);
        } else {
            abort(error);
            transport.drop();
        }
    }

    public void fail(GrpcError error) {
        if (!ended) {
            finish(error);
            logIfSlow(error);
            if (isInsideMessage) {
                transport.abort(error);
            } else {
                transport.fail(error);
            }
        }
    }

    @Override
    public void onClosed() {
        if (!ended) {
            finish(CANCELLED);
        }
        admission.onClosed();
    }

    /** @param answer a message, a range or an error */
    private void logIfSlow(Object answer) {
        if (isStarted && method.isUnary() && tookNanos() > loop.metrics().slowRequestNanos()) {
            SlowRequest.log(
                    loop,
                    method,
                    new SlowRequest.CallInfo(record.remote(), requestBytes, request),
                    answer,
                    tookNanos());
        }
    }

    /** Without the wait for a limit, which says nothing about the member's speed. */
    private long tookNanos() {
        long nanos = (answeredNanos != 0 ? answeredNanos : loop.clock().nanos()) - startedNanos;
        return limited == null ? nanos : Math.max(0, nanos - limited.delayedNanos());
    }

    /** @param error null = OK */
    private void finish(@Nullable GrpcError error) {
        ended = true;
        GrpcCode code = error == null ? GrpcCode.OK : error.code();
        if (limited != null) {
            limited.onEnd(code);
        }
        if (audited != null) {
            audited.onCallEnd();
        }
        record.onEnd(error, loop.clock().nanos());
        message = null;
        admission.onEnd();
        excludeFromDrain();
        if (isStarted
                && (!isUnreadable || !method.isUnary())) { // as in etcd: malformed requests must not trigger alerts
            method.metrics().onHandled(code, tookNanos(), isReadOnlyTxn);
        }
        if (timer != NO_TIMER) {
            loop.cancel(timer);
            timer = NO_TIMER;
        }
        if (!method.isUnary()) {
            loop.leaderGuard().release(this);
        }
        GrpcStream open = stream;
        if (open != null) {
            stream = null;
            open.onEnd();
        }
        onEnd.forEach(Runnable::run);
        onEnd.clear();
    }
}
