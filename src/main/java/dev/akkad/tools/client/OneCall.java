package dev.akkad.tools.client;

import com.google.protobuf.MessageLite;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** One asynchronous unary call on a given connection, without the retries and the login of {@link Client}. */
public final class OneCall {
    private OneCall() {}

    /** Completes with the response, or fails with an {@link RpcException}. */
    public static <A extends MessageLite> CompletableFuture<A> make(
            Connection connection, Rpc<A> rpc, MessageLite request) {
        CompletableFuture<A> result = new CompletableFuture<>();
        List<A> responses = new ArrayList<>();
        Call<A> call = new Call<>(connection, rpc, true, List.of(), responses::add, failure -> {
            if (failure == null && !responses.isEmpty()) {
                result.complete(responses.get(0));
            } else {
                result.completeExceptionally(failure == null ? RpcException.lost() : failure);
            }
        });
        byte[] bytes = request.toByteArray();
        connection.loop().execute(() -> call.open(bytes));
        return result;
    }
}
