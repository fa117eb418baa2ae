package dev.akkad.tools.client;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import dev.akkad.machine.wire.GrpcCode;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A gRPC call with protobuf messages, unary or streaming. */
final class Call<A extends MessageLite> extends QueuedExchange {
    private final Rpc<A> rpc;
    private final Consumer<A> responses;
    private final Consumer<@Nullable RpcException> ended;
    /** Responses handed to the callback executor and not yet processed. */
    private final AtomicInteger backlog = new AtomicInteger();

    private Executor callbacks = Runnable::run;
    private Runnable caughtUp = () -> {};

    private boolean isOver;
    private @Nullable String parseError;

    Call(
            Connection connection,
            Rpc<A> rpc,
            boolean unary,
            List<String> metadata,
            Consumer<A> responses,
            Consumer<@Nullable RpcException> ended) {
        super(connection, rpc.path(), unary, metadata);
        this.rpc = rpc;
        this.responses = responses;
        this.ended = ended;
    }

    /** Runs the callbacks on {@code executor}, and {@code whenCaughtUp} there each time the backlog empties. */
    void runCallbacksOn(Executor executor, Runnable whenCaughtUp) {
        callbacks = executor;
        caughtUp = whenCaughtUp;
    }

    @Override
    protected int responseBytesMax() {
        return rpc.responseBytesMax();
    }

    @Override
    protected void message(ByteBuf buffer, int length) {
        byte[] message = new byte[length];
        buffer.getBytes(buffer.readerIndex(), message);
        try {
            A answer = rpc.parser().parseFrom(message);
            backlog.incrementAndGet();
            callbacks.execute(() -> {
                responses.accept(answer);
                if (backlog.decrementAndGet() == 0) {
                    caughtUp.run();
                }
            });
        } catch (InvalidProtocolBufferException e) {
            parseError = "the response to " + rpc.path() + " is malformed: " + e.getMessage();
        }
    }

    @Override
    protected void ended(GrpcCode status, String text) {
        if (parseError != null) {
            end(new RpcException(GrpcCode.INTERNAL, parseError, ""));
        } else {
            end(status == GrpcCode.OK ? null : new RpcException(status, text, ""));
        }
    }

    @Override
    protected void refused(String text) {
        end(RpcException.refused(text));
    }

    private void end(@Nullable RpcException failure) {
        isOver = true;
        callbacks.execute(() -> ended.accept(failure));
    }

    @Override
    protected boolean isBehind() {
        return backlog.get() > 0;
    }

    /** Check before sending: a message sent after the end would open a new stream. */
    boolean isOver() {
        return isOver;
    }
}
