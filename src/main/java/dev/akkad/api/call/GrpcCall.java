package dev.akkad.api.call;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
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
 * One call, on the event loop of its connection, whatever carries it.
 *
 * <p>It ends exactly once: by an answer, a refusal, its deadline, or the client going away. Whatever arrives
 * afterwards, an outcome from the member above all, is dropped.
 */
public final class GrpcCall implements Transport.Receiver, LeaderGuard.Guarded {
    private static final Logger LOG = LoggerFactory.getLogger(GrpcCall.class);
    private static final long NO_TIMER = -1;
    private static final long PROMOTION_MILLIS_MAX = 500;

    private final Loop loop;
    private final GrpcMethod method;
    private final Transport transport;
    private @Nullable GrpcStream stream;
    private byte @Nullable [] message;
    private @Nullable Runnable onEnd;
    private @Nullable Member asked;
    private long timer = NO_TIMER;
    /** What the answer takes of the member's memory for answers, until the client is gone or has taken it. */
    private long heldBytes;

    private long startedNanos;
    /** When the answer was there, if sending it takes longer; 0 = it ends with the call. */
    private long answeredNanos;

    /** Whether the port waits for it before it closes. */
    private boolean isAnsweredSoon;

    private boolean isReadOnlyTxn;
    private boolean isUnreadable;
    private int requestBytes;
    /** For the log, if it is short. */
    private @Nullable Bytes request;

    /** Written on the loop; readers look at it too, before they read for nobody. */
    private volatile boolean ended;

    public GrpcCall(Loop loop, GrpcMethod method, Transport transport) {
        this.loop = loop;
        this.method = method;
        this.transport = transport;
    }

    public Loop loop() {
        return loop;
    }

    /** The member as this call's client may use it; without authentication the member itself. */
    public Member member() {
        Member member = loop.member();
        if (method.isUnary() && !member.isAuthEnabled()) {
            return member; // and nobody asks, should it be enabled before the answer
        }
        Member known = asked;
        if (known == null) {
            known = member.as(caller());
            asked = known;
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

    public boolean isEnded() {
        return ended;
    }

    public void start() {
        method.metrics().onStarted();
        startedNanos = loop.clock().nanos();
        if (method.isUnary()) {
            isAnsweredSoon = true;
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
        timer = loop.vertx().setTimer(millis, id -> {
            timer = NO_TIMER;
            fail(GrpcErrors.DEADLINE_EXCEEDED);
        });
        return true;
    }

    /** The leader answers a promotion before the learner has heard of it, so a learner asks before it refuses. */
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
        long patience = loop.vertx().setTimer(PROMOTION_MILLIS_MAX, id -> decide.accept(true));
        loop.member()
                .linearize(outcome ->
                        loop.inbox().execute(() -> decide.accept(loop.vertx().cancelTimer(patience))));
    }

    private void openStream(GrpcMethod.Bidi bidi) {
        if (Admission.needsVoter(loop, method)) {
            transport.pause();
            ifPromoted(() -> {
                openStream(bidi);
                if (message != null) {
                    onMessage(message);
                } // the gateway begins a call with its first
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
    public void onMessage(byte[] received) {
        if (ended) {
            return;
        }
        method.metrics().onReceived();
        loop.metrics().onReceivedBytes(received.length);
        GrpcStream open = stream;
        if (open == null) {
            message = received;
            return;
        }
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

    /** The answer depends on what others do, and may take any time: a lock, an election. */
    public void waitForOthers() {
        if (isAnsweredSoon) {
            isAnsweredSoon = false;
            loop.drain().onCallEnded();
        }
    }

    /** What to let go of when the call is over, whoever ended it; at once if it is. */
    public void onEnd(Runnable task) {
        if (ended) {
            task.run();
        } else {
            onEnd = task;
        }
    }

    /** A handle for the member that brings its outcome back to this loop; a refusal ends the call there. */
    public <T> Reply<Outcome> reply(BiConsumer<GrpcCall, T> onDone, Class<T> type) {
        return new Reply<>() {
            @Override
            public void complete(Outcome outcome) {
                long bytes = AnswerMemory.bytes(outcome);
                if (bytes <= AnswerMemory.SMALL_BYTES) {
                    loop.inbox().execute(() -> onOutcome(outcome, onDone, type));
                } else {
                    // It is there and was let in; until it is a message nobody else may have this memory.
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
                LOG.error("call {}/{} could not be answered", method.service(), method.name(), broken);
                fail(GrpcErrors.internal(String.valueOf(broken.getMessage())));
            }
        }
    }

    /**
     * As {@link #reply}, for a range. A long one counts against the memory for answers from here on, on the thread that
     * brings it, or is refused.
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

    /** Counts what is there already, if it will have to wait for the client. */
    private void hold(long bytes) {
        if (bytes > AnswerMemory.SMALL_BYTES || !transport.isWritable()) {
            answers().takeAnyway(bytes);
            heldBytes += bytes;
        }
    }

    /** What was sent is on its way to the client, or the client is gone. */
    public void letGo() {
        if (heldBytes != 0) { // nearly every call holds nothing, and the count is shared by all loops
            answers().giveBack(heldBytes);
            heldBytes = 0;
        }
    }

    /** Room in the outgoing queue; writing on regardless costs memory. */
    public boolean isWritable() {
        return transport.isWritable();
    }

    /** Runs {@code task} once when there is room again. */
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

    /** One message of several. */
    public void send(MessageLite answer) {
        if (!ended) {
            method.metrics().onSent();
            loop.metrics().onSentBytes(answer.getSerializedSize());
            transport.send(answer);
        }
    }

    /** The only message, and the end. */
    public void complete(MessageLite answer) {
        if (!ended) {
            method.metrics().onSent();
            loop.metrics().onSentBytes(answer.getSerializedSize());
            hold(answer.getSerializedSize());
            finish(GrpcCode.OK);
            tellIfSlow(answer);
            transport.answer(answer);
        }
    }

    /** A range as the only message, and the end. */
    public void complete(Origin origin, Response.Range range) {
        if (!ended) {
            if (heldBytes == 0 && !transport.isWritable()) {
                hold(AnswerMemory.bytes(range));
            }
            answeredNanos = loop.clock().nanos();
            tellIfSlow(range);
            transport.answer(this, origin, range);
        }
    }

    /** Bytes of one message that is sent in pieces; {@link #onPiecesSent} follows the last. */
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

            tellIfSlow(error);
            transport.fail(error);
        }
    }

    @Override
    public void onClosed() {
        letGo();
        if (!ended) {
            finish(GrpcCode.CANCELLED);
        }
    }

    /** @param answer what the client is told */
    private void tellIfSlow(Object answer) {
        if (method.isUnary() && tookNanos() > loop.metrics().slowRequestNanos()) {
            SlowRequest.tell(
                    loop,
                    method,
                    new SlowRequest.Asked(transport.remote(), requestBytes, request),
                    answer,
                    tookNanos());
        }
    }

    private long tookNanos() {
        return (answeredNanos != 0 ? answeredNanos : loop.clock().nanos()) - startedNanos;
    }

    private void finish(GrpcCode code) {
        ended = true;
        if (isAnsweredSoon) {
            isAnsweredSoon = false;
            loop.drain().onCallEnded();
        }
        if (!isUnreadable || !method.isUnary()) { // as in etcd: a client's garbage must not page the operator
            method.metrics().onHandled(code, tookNanos(), isReadOnlyTxn);
        }
        if (timer != NO_TIMER) {
            loop.vertx().cancelTimer(timer);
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
