package dev.akkad.tools.training.member;

import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.tools.client.Connection;
import dev.akkad.tools.client.Endpoint;
import dev.akkad.tools.client.Loops;
import dev.akkad.tools.client.QueuedExchange;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Makes the calls of a training run. It parses no response, so that few classes of clients enter the archive. */
final class TrainingConnection implements AutoCloseable {
    static final int TIMEOUT_MILLIS = 60_000;

    /** Most clients send a deadline, so the archive needs the code that handles one. */
    private static final List<String> METADATA = List.of("grpc-timeout", TIMEOUT_MILLIS + "m");

    private final Connection connection;

    /** @param tls null for plain text */
    TrainingConnection(Loops loops, @Nullable SSLContext tls, EtcdUrl url) throws IOException {
        connection = await(loops.connect(new Endpoint(url.host(), url.port()), tls, loops.next()));
    }

    /** Makes a call and waits for its end, whatever its status. */
    void call(TrainingCall call) throws IOException {
        await(begin(call, true).end);
    }

    /** Begins a call that stays open and that nothing waits for. */
    Stream open(TrainingCall call) {
        return begin(call, false);
    }

    private Stream begin(TrainingCall call, boolean unary) {
        Stream stream = new Stream(connection, call.path(), unary);
        connection.loop().execute(() -> stream.open(call.bytes()));
        return stream;
    }

    private static <T> T await(CompletableFuture<T> step) throws IOException {
        try {
            return step.orTimeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS).join();
        } catch (CompletionException e) {
            throw new IOException(e.getCause());
        }
    }

    @Override
    public void close() {
        connection.close();
    }

    static final class Stream extends QueuedExchange {
        private final CompletableFuture<GrpcCode> end = new CompletableFuture<>();

        private Stream(Connection connection, String path, boolean unary) {
            super(connection, path, unary, METADATA);
        }

        /** Sends a further request. */
        void add(TrainingCall call) {
            connection().loop().execute(() -> send(call.bytes()));
        }

        @Override
        protected void message(ByteBuf buffer, int length) {}

        @Override
        protected void ended(GrpcCode status, String text) {
            if (connection().isOpen()) {
                end.complete(status);
            } else {
                end.completeExceptionally(new IOException(text));
            }
        }
    }
}
