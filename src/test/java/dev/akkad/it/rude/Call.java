package dev.akkad.it.rude;

import com.google.protobuf.MessageLite;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** One call, which reads nothing until it is told to. Its end goes to the {@link Outcomes}. */
final class Call<A extends MessageLite> extends ClientCall.Listener<A> {
    private final Connection connection;
    private final Api.Method<A> method;
    private final ClientCall<MessageLite, A> call;
    private final Outcomes outcomes;
    private final CompletableFuture<Status> end = new CompletableFuture<>();
    private volatile Consumer<A> reader = response -> {};
    private volatile BooleanSupplier isWhole = () -> false;
    private volatile boolean hasStalled;

    Call(Connection connection, Api.Method<A> method, ClientCall<MessageLite, A> call, Outcomes outcomes) {
        this.connection = connection;
        this.method = method;
        this.call = call;
        this.outcomes = outcomes;
    }

    /** Without this, the call must never end as a success. */
    Call<A> wholeIf(BooleanSupplier condition) {
        isWhole = condition;
        return this;
    }

    /** The member may then reset the call, because a status would wait behind what the client has not read. */
    Call<A> stalling() {
        hasStalled = true;
        return this;
    }

    Call<A> send(MessageLite request) {
        call.sendMessage(request);
        return this;
    }

    Call<A> halfClose() {
        call.halfClose();
        return this;
    }

    /** @param each runs on the connection's thread */
    Call<A> read(Consumer<A> each) {
        reader = each;
        call.request(Integer.MAX_VALUE);
        return this;
    }

    Call<A> read() {
        return read(response -> {});
    }

    Call<A> readOne(Consumer<A> first) {
        reader = first;
        call.request(1);
        return this;
    }

    boolean hasEnded() {
        return end.isDone();
    }

    CompletableFuture<Status> end() {
        return end;
    }

    @Override
    public void onMessage(A response) {
        if (response instanceof WatchResponse watch && watch.getCanceled()) {
            outcomes.onCancelled(watch);
        }
        reader.accept(response);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        if (status.isOk()) {
            outcomes.onSuccess(method.name(), isWhole.getAsBoolean());
        } else if (!connection.isClosed()) {
            outcomes.onFailure(method.name(), status, hasStalled);
        }
        end.complete(status);
    }
}
