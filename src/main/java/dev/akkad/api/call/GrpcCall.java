package dev.akkad.api.call;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.akkad.base.Bytes;
import dev.akkad.machine.EtcdError;
import dev.akkad.machine.Outcome;
import dev.akkad.machine.Response;
import dev.akkad.member.AnswerMemory;
import dev.akkad.member.Member;
import dev.akkad.member.Reply;
import dev.akkad.member.auth.Credentials;
import dev.akkad.wire.GrpcCode;
import dev.akkad.wire.GrpcError;
import dev.akkad.wire.GrpcErrors;
import dev.akkad.wire.Origin;
import io.netty.buffer.ByteBuf;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One call over any transport, confined to the event loop of its connection.
 *
 * <p>It ends exactly once: with a response, an error, its deadline, or a disconnect. Anything that arrives later, such
 * as an outcome from the member, is dropped.
 */
public final class GrpcCall implements Transport.Receiver, LeaderGuard.Guarded {
    private static final Logger LOG = LoggerFactory.getLogger(GrpcCall.class);
    private static final long NO_TIMER = -1;
    private static final long PROMOTION_MILLIS_MAX = 500;

    private final Loop loop;
    private final GrpcMethod method;
    private final Transport transport;
    private final RequestMemory.Loan requestMemory = RequestMemory.OF_HEAP.loan();
    private @Nullable GrpcStream stream;
    private byte @Nullable [] message;
    private @Nullable Runnable onEnd;
    private @Nullable Member authorized;
    private long timer = NO_TIMER;
    /** Bytes reserved in {@link AnswerMemory} until the client has read the response or disconnected. */
    private long heldBytes;

    private long startedNanos;
    /** When a response that is sent in pieces was ready; 0 = at the end of the call. */
    private long answeredNanos;

    private boolean isAwaitedByDrain;

    private boolean isReadOnlyTxn;
    private boolean isUnreadable;
    private int requestBytes;
    /** Kept for the slow-request log, if it is short. */
    private @Nullable Bytes request;

    /** Written on the loop; reader threads check it to skip work for calls that have ended. */
    private volatile boolean ended;

    public GrpcCall(Loop loop, GrpcMethod method, Transport transport) {
        this.loop = loop;
        this.method = method;
        this.transport = transport;
    }

    public Loop loop() {
        return loop;
    }

    /** The member with this client's permissions; the member itself while authentication is off. */
    public Member member() {
        Member member = loop.member();
        if (method.isUnary() && !member.isAuthEnabled()) {
            return member; // not checked again if authentication is enabled before the response
        }
        Member known = authorized;
        if (known == null) {
            known = member.as(caller());
            authorized = known;
        }
        return known;
    }

    private Credentials caller() {
        String token = transport.header("token");
        String name = transport.peerCommonName();
        Credentials caller =
                Credentials.of(token == null ? transport.header("authorization") : token, name == null ? "" : name);
        return caller == Credentials.NOBODY && name != null ? Credentials.NAMELESS : caller;
    }

    /** Address of the client. */
    public String remote() {
        return transport.remote();
    }

    /** By its lower-case name. */
    public @Nullable String header(String name) {
        return transport.header(name);
    }

    public boolean isEnded() {
        return ended;
    }

    public void start() {
        method.metrics().onStarted();
        startedNanos = loop.clock().nanos();
        if (method.isUnary()) {
            isAwaitedByDrain = true;
            loop.drain().onCallStarted();
        }
        transport.receiver(this);
        if (startDeadline() && method.handler() instanceof GrpcMethod.Bidi bidi) {
            openStream(bidi);
        }
    }

    /** @return whether the call goes on */
    private boolean startDeadline() {
        String timeout = transport.header("grpc-timeout");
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
        timer = loop.after(millis, () -> {
            timer = NO_TIMER;
            fail(GrpcErrors.DEADLINE_EXCEEDED);
        });
        return true;
    }

    /**
     * Runs {@code then} if this member turns out to be a voter, else rejects the call. The leader confirms a promotion
     * before the learner has applied it, so a learner catches up first.
     */
    public void ifPromoted(Runnable then) {
        Consumer<Boolean> decide = isFirst -> {
            if (isFirst && !ended) {
                if (loop.member().status().learner()) {
                    refuse(EtcdError.LEARNER_RPC_NOT_SUPPORTED);
                } else {
                    then.run();
                }
            }
        };
        long timeout = loop.after(PROMOTION_MILLIS_MAX, () -> decide.accept(true));
        loop.member().linearize(outcome -> loop.inbox().execute(() -> decide.accept(loop.cancel(timeout))));
    }

    private void openStream(GrpcMethod.Bidi bidi) {
        if (Admission.needsVoter(loop, method)) {
            transport.pause();
            ifPromoted(() -> {
                openStream(bidi);
                if (message != null && !ended) { // the gateway starts a call with its first message
                    deliver(message);
                }
                transport.resume();
            });
            return;
        }
        GrpcError refusal = Admission.refusal(loop, transport, method);
        if (refusal != null) {
            fail(refusal);
            return;
        }
        guardLeader();
        stream = bidi.handler().open(this);
    }

    private void guardLeader() {
        if (Admission.requiresLeader(transport)) {
            loop.leaderGuard().guard(this);
        }
    }

    @Override
    public boolean hasRoomFor(int bytes) {
        if (!ended && !requestMemory.growTo(bytes)) {
            refuse(EtcdError.TOO_MANY_REQUESTS);
        }
        return !ended;
    }

    @Override
    public void onMessage(byte[] received) {
        if (ended) {
            return;
        }
        method.metrics().onReceived();
        loop.metrics().onReceivedBytes(received.length);
        deliver(received);
    }

    private void deliver(byte[] received) {
        GrpcStream open = stream;
        if (open == null) {
            message = received;
            return;
        }
        requestMemory.giveBack(); // a stream may stay open for good
        try {
            open.onMessage(received);
        } catch (InvalidProtocolBufferException malformed) {
            method.metrics().onStreamFailure();
            onMalformed(GrpcErrors.malformedMessage(String.valueOf(malformed.getMessage())));
        }
    }

    @Override
    public void onMalformed(GrpcError error) {
        isUnreadable = true;
        fail(error);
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
        if (Admission.needsVoter(loop, method)) {
            ifPromoted(() -> handle(received));
            return;
        }
        requestBytes = received.length;
        request = received.length <= SlowRequest.SHOWN_BYTES_MAX ? Bytes.wrap(received) : null;
        GrpcError refusal = Admission.refusal(loop, transport, method);
        if (refusal != null) {
            fail(refusal);
            return;
        }
        try {
            if (method.handler() instanceof GrpcMethod.Unary unary) {
                unary.handler().handle(this, received);
            } else if (method.handler() instanceof GrpcMethod.ServerStream serverStream) {
                guardLeader();
                serverStream.handler().handle(this, received);
            }
        } catch (InvalidProtocolBufferException malformed) {
            onMalformed(GrpcErrors.malformedMessage(String.valueOf(malformed.getMessage())));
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
            onEnd = task;
        }
    }

    /** A reply that passes the member's outcome to this loop; an error ends the call. */
    public <T> Reply<Outcome> reply(BiConsumer<GrpcCall, T> onDone, Class<T> type) {
        return new Reply<>() {
            @Override
            public void complete(Outcome outcome) {
                long bytes = AnswerMemory.bytes(outcome);
                if (bytes <= AnswerMemory.SMALL_BYTES) {
                    loop.inbox().execute(() -> onOutcome(outcome, onDone, type));
                } else {
                    // Already in memory, so it cannot be rejected; account for it until it is encoded.
                    answers().takeAnyway(bytes);
                    loop.inbox().execute(() -> onLargeOutcome(outcome, bytes, onDone, type));
                }
            }

            @Override
            public boolean isWanted() {
                return !ended;
            }
        };
    }

    private <T> void onLargeOutcome(Outcome outcome, long bytes, BiConsumer<GrpcCall, T> onDone, Class<T> type) {
        try {
            onOutcome(outcome, onDone, type);
        } finally {
            answers().giveBack(bytes);
        }
    }

    private <T> void onOutcome(Outcome outcome, BiConsumer<GrpcCall, T> onDone, Class<T> type) {
        if (ended) {
            return;
        }
        if (outcome instanceof Outcome.Refused refused) {
            refuse(refused.error());
        } else if (outcome instanceof Outcome.Done done) {
            try {
                onDone.accept(this, type.cast(done.response()));
            } catch (RuntimeException broken) {
                LOG.error("cannot build the response to {}/{}", method.service(), method.name(), broken);
                fail(GrpcErrors.internal(String.valueOf(broken.getMessage())));
            }
        }
    }

    /**
     * Like {@link #reply}, for a range. A large one reserves response memory on the completing thread, or is rejected.
     */
    public Reply<Outcome> rangeReply(BiConsumer<GrpcCall, Response.Range> onDone) {
        return new Reply<>() {
            @Override
            public void complete(Outcome outcome) {
                onLongOutcome(outcome, onDone);
            }

            @Override
            public boolean isWanted() {
                return !ended;
            }
        };
    }

    private void onLongOutcome(Outcome outcome, BiConsumer<GrpcCall, Response.Range> onDone) {
        long bytes = bytes(outcome);
        if (bytes <= AnswerMemory.SMALL_BYTES) {
            loop.inbox().execute(() -> onOutcome(outcome, onDone, Response.Range.class));
        } else if (answers().take(bytes)) {
            loop.inbox().execute(() -> onRange(outcome, bytes, onDone));
        } else {
            loop.inbox().execute(() -> refuse(EtcdError.ANSWERS_TOO_LARGE));
        }
    }

    private static long bytes(Outcome outcome) {
        return outcome instanceof Outcome.Done done && done.response() instanceof Response.Range range
                ? AnswerMemory.bytes(range)
                : 0;
    }

    private void onRange(Outcome outcome, long bytes, BiConsumer<GrpcCall, Response.Range> onDone) {
        if (ended) {
            answers().giveBack(bytes);
        } else {
            heldBytes += bytes;
            onOutcome(outcome, onDone, Response.Range.class);
        }
    }

    private AnswerMemory answers() {
        return loop.member().answers();
    }

    /** Accounts for a response that is large or has to wait for the client. */
    private void hold(long bytes) {
        if (bytes > AnswerMemory.SMALL_BYTES || !transport.isWritable()) {
            answers().takeAnyway(bytes);
            heldBytes += bytes;
        }
    }

    /** Releases the response memory, after the data was written or the client disconnected. */
    public void releaseMemory() {
        if (heldBytes != 0) { // most calls hold nothing, and all loops contend on the counter
            answers().giveBack(heldBytes);
            heldBytes = 0;
        }
    }

    /** Whether the outbound queue has room; writes beyond it are buffered in memory. */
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

    /** Sends one message of a stream. */
    public void send(MessageLite answer) {
        if (!ended) {
            method.metrics().onSent();
            loop.metrics().onSentBytes(answer.getSerializedSize());
            transport.send(answer);
        }
    }

    /** The same for a message in its {@link Frames frame}. */
    public void send(byte[] frame, Parser<? extends MessageLite> type) {
        if (!ended) {
            method.metrics().onSent();
            loop.metrics().onSentBytes(frame.length - Frames.PREFIX_BYTES);
            transport.send(frame, type);
        }
    }

    /** Sends the only message and ends the call. */
    public void complete(MessageLite answer) {
        if (!ended && !isReadOnlyTxn && loop.answerLoss().takes(method, transport)) {
            finish(GrpcCode.CANCELLED);
        }
        if (!ended) {
            method.metrics().onSent();
            loop.metrics().onSentBytes(answer.getSerializedSize());
            hold(answer.getSerializedSize());
            finish(GrpcCode.OK);
            logIfSlow(answer);
            transport.answer(answer);
        }
    }

    /** Sends a range as the only message and ends the call. */
    public void complete(Origin origin, Response.Range range) {
        if (!ended) {
            if (heldBytes == 0 && !transport.isWritable()) {
                hold(AnswerMemory.bytes(range));
            }
            answeredNanos = loop.clock().nanos();
            logIfSlow(range);
            transport.answer(this, origin, range);
        }
    }

    /** Writes one piece of a message; call {@link #onPiecesSent} after the last. */
    void write(ByteBuf piece) {
        if (ended) {
            piece.release();
            return;
        }
        loop.metrics().onSentBytes(piece.readableBytes());
        transport.send(piece);
    }

    void onPiecesSent() {
        method.metrics().onSent();
    }

    /** Ends the call with OK; the transport is about to send its whole answer. */
    void onOnlyPiece(int bytes) {
        method.metrics().onSent();
        loop.metrics().onSentBytes(bytes);
        finish(GrpcCode.OK);
    }

    public void complete() {
        if (!ended) {
            finish(GrpcCode.OK);
            transport.end();
        }
    }

    public void countAsReadOnlyTxn() {
        isReadOnlyTxn = true;
    }

    public void refuse(EtcdError error) {
        method.metrics().onRefused(error);
        fail(GrpcErrors.of(error));
    }

    public void fail(GrpcError error) {
        if (!ended) {
            finish(error.code());

            logIfSlow(error);
            transport.fail(error);
        }
    }

    @Override
    public void onClosed() {
        releaseMemory();
        if (!ended) {
            finish(GrpcCode.CANCELLED);
        }
    }

    /** @param answer a message, a range or an error */
    private void logIfSlow(Object answer) {
        if (method.isUnary() && tookNanos() > loop.metrics().slowRequestNanos()) {
            SlowRequest.log(
                    loop,
                    method,
                    new SlowRequest.CallInfo(transport.remote(), requestBytes, request),
                    answer,
                    tookNanos());
        }
    }

    private long tookNanos() {
        return (answeredNanos != 0 ? answeredNanos : loop.clock().nanos()) - startedNanos;
    }

    private void finish(GrpcCode code) {
        ended = true;
        requestMemory.giveBack();
        if (isAwaitedByDrain) {
            isAwaitedByDrain = false;
            loop.drain().onCallEnded();
        }
        if (!isUnreadable || !method.isUnary()) { // as in etcd: malformed requests must not trigger alerts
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
        Runnable task = onEnd;
        if (task != null) {
            onEnd = null;
            task.run();
        }
    }
}
