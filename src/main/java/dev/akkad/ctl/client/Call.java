package dev.akkad.ctl.client;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One call with one request, or the first of several. */
final class Call<A extends MessageLite> extends Exchange {

    private final Rpc<A> rpc;
    private final boolean unary;
    private final List<String> metadata;
    private final Consumer<A> answers;
    private final Consumer<@Nullable RpcException> ended;
    /** Answers that were handed to another thread, which has not dealt with them yet. */
    private final AtomicInteger backlog = new AtomicInteger();

    private Executor listening = Runnable::run;
    private Runnable caughtUp = () -> {};

    private boolean isOver;
    private byte[] request;
    private @Nullable String garbage;

    Call(
            Rpc<A> rpc,
            byte[] request,
            boolean unary,
            List<String> metadata,
            Consumer<A> answers,
            Consumer<@Nullable RpcException> ended) {
        this.rpc = rpc;
        this.request = request;
        this.unary = unary;
        this.metadata = metadata;
        this.answers = answers;
        this.ended = ended;
    }

    /** @param whenCaughtUp run there whenever no answer waits any more */
    void heardOn(Executor executor, Runnable whenCaughtUp) {
        listening = executor;
        caughtUp = whenCaughtUp;
    }

    /** What the next send sends. */
    void request(byte[] next) {
        request = next;
    }

    @Override
    protected String path() {
        return rpc.path();
    }

    @Override
    protected List<String> metadata() {
        return metadata;
    }

    @Override
    protected boolean unary() {
        return unary;
    }

    @Override
    protected int requestLength() {
        return request.length;
    }

    @Override
    protected void writeRequest(ByteBuf out) {
        out.writeBytes(request);
    }

    @Override
    protected void message(ByteBuf buffer, int length) {
        byte[] message = new byte[length];
        buffer.getBytes(buffer.readerIndex(), message);
        try {
            A answer = rpc.parser().parseFrom(message);
            backlog.incrementAndGet();
            listening.execute(() -> {
                answers.accept(answer);
                if (backlog.decrementAndGet() == 0) {
                    caughtUp.run();
                }
            });
        } catch (InvalidProtocolBufferException e) {
            garbage = "the answer to " + rpc.path() + " is none: " + e.getMessage();
        }
    }

    @Override
    protected void ended(int status, String text) {

        if (garbage != null) {
            end(new RpcException(GrpcStatus.INTERNAL, garbage, ""));
        } else {
            end(status == GrpcStatus.OK ? null : new RpcException(status, text, ""));
        }
    }

    @Override
    protected void refused(String text) {
        end(RpcException.refused(text));
    }

    private void end(@Nullable RpcException failure) {
        isOver = true;
        listening.execute(() -> ended.accept(failure));
    }

    @Override
    protected boolean isBehind() {
        return backlog.get() > 0;
    }

    /** A message sent after the end would open another stream. */
    boolean isOver() {
        return isOver;
    }
}
