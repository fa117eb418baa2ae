package dev.akkad.ctl.client;

import com.google.protobuf.MessageLite;
import dev.akkad.ctl.client.Rpcs.AuthCalls;
import dev.akkad.wire.pb.etcdserverpb.AuthenticateRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A client of etcd v3 that waits for its answers.
 *
 * <p>A call that could not be sent is tried at the next endpoint until its time is over, and so is a read that the
 * server was not available for; a write that may have taken effect is not repeated. Used by one thread at a time.
 */
public final class Client implements AutoCloseable {
    private static final int ATTEMPTS_MAX = 100;
    private static final int PAUSE_MILLIS = 25;
    private static final int PAUSE_MILLIS_MAX = 400;
    private static final int MOVE_MILLIS = 100;
    private static final Duration ATTEMPT = Duration.ofSeconds(5);
    private static final String AUTH_IS_OFF = "etcdserver: authentication is not enabled";

    private final ClientSettings settings;
    private final Loops loops;
    private final Dialer dialer;
    private String token;

    /** @param loops which the client does not close */
    public Client(ClientSettings settings, Loops loops) {
        this.settings = settings;
        this.loops = loops;
        this.dialer = new Dialer(settings, loops);
        this.token = settings.token();
    }

    /** One of the same kind, for another thread. */
    public Client another() {
        return new Client(settings, loops);
    }

    /** One of the same kind for other addresses. */
    public Client at(List<Address> addresses) {
        return new Client(settings.at(addresses), loops);
    }

    public ClientSettings settings() {
        return settings;
    }

    /** One request, one answer. */
    public <A extends MessageLite> A call(Rpc<A> rpc, MessageLite request, Deadline deadline)
            throws RpcException, InterruptedException {
        byte[] bytes = request.toByteArray();
        int pause = PAUSE_MILLIS;
        boolean mayAuthenticateAnew = true;
        for (int attempt = 1; ; attempt++) {
            Connection connection = ready(rpc, deadline);
            try {
                return once(connection, rpc, bytes, deadline);
            } catch (RpcException e) {
                if (mayAuthenticateAnew && !settings.user().isEmpty() && e.isOfStaleToken()) {
                    mayAuthenticateAnew = false;
                    token = "";
                    continue;
                }
                boolean mayRepeat = e.isRefused() || e.code() == GrpcStatus.UNAVAILABLE && rpc.repeatable();
                if (!mayRepeat || attempt >= ATTEMPTS_MAX) {
                    throw e;
                }
                dialer.next();
                pause = pause(pause, deadline);
            }
        }
    }

    /** For a request that does no harm when it is carried out twice: it outlasts members that hang or restart. */
    public <A extends MessageLite> A insist(Rpc<A> rpc, MessageLite request, Deadline deadline)
            throws RpcException, InterruptedException {
        while (true) {
            try {
                return call(rpc, request, deadline.within(ATTEMPT));
            } catch (RpcException e) {
                if (!e.isTransient() || deadline.isOver()) {
                    throw e;
                }
                moveOn(deadline);
            }
        }
    }

    /** After a failure: pauses, and tries the next endpoint, with a new token, for a restarted member knows none. */
    public void moveOn(Deadline deadline) throws InterruptedException {
        dialer.next();
        token = settings.token();
        int unused = pause(MOVE_MILLIS, deadline);
    }

    /** A stream under way. */
    public interface Stream {
        /** Sends one more message. */
        void send(MessageLite message);

        /** Ends it from this side; nothing more is heard. */
        void cancel();
    }

    /**
     * Opens a stream with its first message.
     *
     * @param unary whether the first message is the last one that is sent
     * @param listening runs the next two, in order; the server is held up while it lags, the event loop is not
     * @param answers hears each answer
     * @param end hears the end, absent if all went well
     * @param deadline for getting a connection
     */
    public <A extends MessageLite> Stream open(
            Rpc<A> rpc,
            MessageLite first,
            boolean unary,
            List<String> metadata,
            Executor listening,
            Consumer<A> answers,
            Consumer<@Nullable RpcException> end,
            Deadline deadline)
            throws RpcException, InterruptedException {
        Connection connection = ready(rpc, deadline);
        List<String> all = new ArrayList<>(metadata);
        all.addAll(tokenMetadata());
        Call<A> call = new Call<>(rpc, first.toByteArray(), unary, all, answers, end);
        call.heardOn(listening, () -> later(connection, () -> connection.caughtUp(call)));
        connection.loop().execute(() -> connection.open(call));
        return new Stream() {
            @Override
            public void send(MessageLite message) {
                byte[] bytes = message.toByteArray();
                later(connection, () -> {
                    if (!call.isOver()) {
                        call.request(bytes);
                        connection.send(call);
                    }
                });
            }

            @Override
            public void cancel() {
                later(connection, () -> connection.cancel(call));
            }
        };
    }

    private static void later(Connection connection, Runnable task) {
        try {
            connection.loop().execute(task);
        } catch (RejectedExecutionException e) {
            // The client is closed, and with its connection the call has ended.
        }
    }

    /** A connection on which a call may be made, the user known to the server. */
    private Connection ready(Rpc<?> rpc, Deadline deadline) throws RpcException, InterruptedException {
        int pause = PAUSE_MILLIS;
        while (true) {
            Connection connection = dialer.connection(deadline);
            if (connection != null) {
                boolean mustAuthenticate = !settings.user().isEmpty() && token.isEmpty();
                if (mustAuthenticate && !rpc.path().equals(AuthCalls.AUTHENTICATE.path())) {
                    authenticate(deadline);
                }
                return connection;
            }
            if (deadline.isOver()) {
                throw RpcException.timedOut(dialer.tried());
            }
            pause = pause(pause, deadline);
        }
    }

    private void authenticate(Deadline deadline) throws RpcException, InterruptedException {
        AuthenticateRequest request = AuthenticateRequest.newBuilder()
                .setName(settings.user())
                .setPassword(settings.password())
                .build();
        try {
            token = call(AuthCalls.AUTHENTICATE, request, deadline).getToken();
        } catch (RpcException e) {
            // Who names a user where nobody is asked for one is let in, as by etcd's client.
            if (!e.text().equals(AUTH_IS_OFF)) {
                throw e.ofAuthentication();
            }
        }
    }

    private List<String> tokenMetadata() {
        return token.isEmpty() ? List.of() : List.of("token", token);
    }

    private <A extends MessageLite> A once(Connection connection, Rpc<A> rpc, byte[] request, Deadline deadline)
            throws RpcException, InterruptedException {
        CompletableFuture<A> answered = new CompletableFuture<>();
        List<A> answer = new ArrayList<>(1);
        boolean isAuthenticate = rpc.path().equals(AuthCalls.AUTHENTICATE.path());
        Call<A> call =
                new Call<>(rpc, request, true, isAuthenticate ? List.of() : tokenMetadata(), answer::add, failure -> {
                    if (failure != null) {
                        answered.completeExceptionally(failure);
                    } else if (answer.isEmpty()) {
                        answered.completeExceptionally(new RpcException(GrpcStatus.INTERNAL, "no answer", ""));
                    } else {
                        answered.complete(answer.get(0));
                    }
                });
        connection.loop().execute(() -> connection.open(call));
        try {
            return answered.get(deadline.atMost(Long.MAX_VALUE), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RpcException failure) {
                throw failure;
            }
            throw new IllegalStateException(e.getCause());
        } catch (TimeoutException e) {
            connection.loop().execute(() -> connection.cancel(call));
            throw RpcException.timedOut("");
        }
    }

    private static int pause(int millis, Deadline deadline) throws InterruptedException {
        // Nobody counts it down: a wait that an interrupt ends.
        boolean unused = new CountDownLatch(1).await(deadline.atMost(millis), TimeUnit.MILLISECONDS);
        return Math.min(2 * millis, PAUSE_MILLIS_MAX);
    }

    @Override
    public void close() {
        dialer.close();
    }
}
