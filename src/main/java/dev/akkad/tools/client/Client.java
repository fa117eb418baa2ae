package dev.akkad.tools.client;

import com.google.protobuf.MessageLite;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthenticateRequest;
import dev.akkad.tools.client.Rpcs.AuthCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A blocking etcd v3 client. Not thread-safe.
 *
 * <p>A call that was never sent is retried at the next endpoint until its deadline, and so is one that a
 * learner refused, and a read that failed with UNAVAILABLE. A write that may have taken effect is never retried.
 */
public final class Client implements AutoCloseable {
    private static final int ATTEMPTS_MAX = 100;
    private static final int PAUSE_MILLIS = 25;
    private static final int PAUSE_MILLIS_MAX = 400;
    private static final int MOVE_MILLIS = 100;
    private static final Duration ATTEMPT = Duration.ofSeconds(5);
    private static final String AUTH_IS_OFF = "etcdserver: authentication is not enabled";
    private static final String WRONG_PASSWORD = "etcdserver: authentication failed, invalid user ID or password";

    private final ClientSettings settings;
    private final Loops loops;
    private final Dialer dialer;
    private @Nullable Connection pinned;
    private String token;
    private boolean dialsOnce;
    private Consumer<String> warnings = warning -> {};
    private String reported = "";

    /** @param loops not closed by the client */
    public Client(ClientSettings settings, Loops loops) {
        this.settings = settings;
        this.loops = loops;
        this.dialer = new Dialer(settings, loops);
        this.token = settings.login().token().current();
    }

    /** Returns a new client with the same settings, for use by another thread. */
    public Client copy() {
        return new Client(settings, loops);
    }

    /** Returns a new client with the same settings but other endpoints. */
    public Client at(List<Address> addresses) {
        return new Client(settings.at(addresses), loops);
    }

    /** Like {@link #at}, but with this client's login: a learner accepts tokens, and issues none. */
    public Client loggedInAt(List<Address> addresses) {
        Client client = at(addresses);
        client.token = token;
        return client;
    }

    /**
     * Returns a client that shares this one's connection and never dials another, so that all its answers come from one
     * member process. It may be used by another thread, and needs no closing.
     */
    public Client pinned(Deadline deadline) throws RpcException, InterruptedException {
        Connection connection = ready(AuthCalls.STATUS, deadline);
        Client client = beside();
        client.pinned = connection;
        return client;
    }

    /** Returns a client with this one's login and a connection of its own, preferably to the same endpoint. */
    public Client beside() {
        Client client = copy();
        client.dialer.beginLike(dialer);
        client.token = token;
        return client;
    }

    /** Makes this client, but not its copies, warn as soon as no endpoint can be reached; returns it. */
    public Client reportingTo(Consumer<String> listener) {
        warnings = listener;
        return this;
    }

    /** Makes this client, but not its copies, fail as soon as no endpoint can be reached; returns it. */
    public Client dialingOnce() {
        dialsOnce = true;
        return this;
    }

    /** Warns of the unreachable endpoints, unless the last warning said the same. */
    void reportUnreachable() {
        if (!reported.equals(dialer.tried())) {
            reported = dialer.tried();
            warnings.accept("no connection, retrying: " + reported);
        }
    }

    public ClientSettings settings() {
        return settings;
    }

    /** Makes a unary call. */
    public <A extends MessageLite> A call(Rpc<A> rpc, MessageLite request, Deadline deadline)
            throws RpcException, InterruptedException {
        try {
            return repeat(rpc, request.toByteArray(), deadline);
        } catch (RpcException e) {
            throw e.from(settings.cluster());
        }
    }

    private <A extends MessageLite> A repeat(Rpc<A> rpc, byte[] bytes, Deadline deadline)
            throws RpcException, InterruptedException {
        int pause = PAUSE_MILLIS;
        boolean mayLogInAgain = true;
        for (int attempt = 1; ; attempt++) {
            Connection connection = ready(rpc, deadline);
            try {
                return once(connection, rpc, bytes, deadline);
            } catch (RpcException e) {
                if (mayLogInAgain && renewsToken(e)) {
                    mayLogInAgain = false;
                    continue;
                }
                boolean mayRepeat = e.isRefused()
                        || e.code() == GrpcCode.UNAVAILABLE && rpc.repeatable()
                        || e.isFromLearner()
                                && pinned == null
                                && settings.addresses().size() > 1;
                if (!mayRepeat || attempt >= ATTEMPTS_MAX) {
                    throw e;
                }
                dialer.next();
                pause = pause(pause, deadline);
            }
        }
    }

    /**
     * Whether the call failed for its token, and the next one will have another: from a new login, or from its file.
     */
    public boolean renewsToken(RpcException failure) {
        if (!failure.isStaleToken()) {
            return false;
        }
        String stale = token;
        token = settings.login().token().current();
        return !settings.user().isEmpty() || !token.equals(stale);
    }

    /** Like {@link #call}, but also retries after timeouts and lost connections: for idempotent requests only. */
    public <A extends MessageLite> A callIdempotent(Rpc<A> rpc, MessageLite request, Deadline deadline)
            throws RpcException, InterruptedException {
        while (true) {
            try {
                return call(rpc, request, deadline.within(ATTEMPT));
            } catch (RpcException e) {
                if (!e.isTransient() || deadline.isOver()) {
                    throw e;
                }
                failOver(deadline);
            }
        }
    }

    /** Pauses, then switches to the next endpoint. Drops the login token, which a restarted member has forgotten. */
    public void failOver(Deadline deadline) throws InterruptedException {
        dialer.next();
        token = settings.login().token().current();
        int unused = pause(MOVE_MILLIS, deadline);
    }

    /** An open stream. */
    public interface Stream {
        /** Sends one more message. */
        void send(MessageLite message);

        /** Cancels the stream; no more responses are read. */
        void cancel();
    }

    /**
     * Opens a stream and sends its first message.
     *
     * @param unary whether the first message is also the last
     * @param callbacks runs the next two in order; if it lags, flow control slows the server, not the event loop
     * @param responses called for each response
     * @param end called once, with null on success
     * @param deadline for connecting only
     */
    public <A extends MessageLite> Stream open(
            Rpc<A> rpc,
            MessageLite first,
            boolean unary,
            List<String> metadata,
            Executor callbacks,
            Consumer<A> responses,
            Consumer<@Nullable RpcException> end,
            Deadline deadline)
            throws RpcException, InterruptedException {
        Connection connection = ready(rpc, deadline);
        List<String> all = new ArrayList<>(metadata);
        all.addAll(tokenMetadata());
        Call<A> call = new Call<>(
                connection,
                rpc,
                unary,
                all,
                responses,
                failure -> end.accept(failure == null ? null : failure.from(settings.cluster())));
        call.runCallbacksOn(callbacks, () -> later(connection, () -> connection.caughtUp(call)));
        byte[] request = first.toByteArray();
        connection.loop().execute(() -> call.open(request));
        return new Stream() {
            @Override
            public void send(MessageLite message) {
                byte[] bytes = message.toByteArray();
                later(connection, () -> {
                    if (!call.isOver()) {
                        call.send(bytes);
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
            // The client is closed, which has ended the call too.
        }
    }

    /** Returns an open connection, after logging in if necessary. */
    private Connection ready(Rpc<?> rpc, Deadline deadline) throws RpcException, InterruptedException {
        if (pinned != null && !pinned.isOpen()) {
            throw new RpcException(GrpcCode.UNAVAILABLE, "the connection is closed", "").from(settings.cluster());
        }
        int pause = PAUSE_MILLIS;
        while (true) {
            Connection connection = pinned == null ? dialer.connection(deadline) : pinned;
            if (connection != null) {
                reported = "";
                boolean mustAuthenticate = !settings.user().isEmpty() && token.isEmpty();
                if (mustAuthenticate && !rpc.path().equals(AuthCalls.AUTHENTICATE.path())) {
                    authenticate(deadline);
                    // The login may have moved on to another endpoint.
                    Connection current = pinned == null ? dialer.connection(deadline) : pinned;
                    return current == null ? connection : current;
                }
                return connection;
            }
            if (dialsOnce || deadline.isOver()) {
                throw RpcException.timedOut(dialer.tried()).from(settings.cluster());
            }
            if (reported.isEmpty()) {
                reportUnreachable();
            }
            pause = pause(pause, deadline);
        }
    }

    private void authenticate(Deadline deadline) throws RpcException, InterruptedException {
        for (Iterator<String> passwords = settings.login().passwordsToTry().iterator(); ; ) {
            AuthenticateRequest request = AuthenticateRequest.newBuilder()
                    .setName(settings.user())
                    .setPassword(passwords.next())
                    .build();
            try {
                token = call(AuthCalls.AUTHENTICATE, request, deadline).getToken();
                return;
            } catch (RpcException e) {
                if (e.text().equals(AUTH_IS_OFF)) {
                    return; // like etcd's client, ignore the credentials
                }
                if (!e.text().equals(WRONG_PASSWORD) || !passwords.hasNext()) {
                    throw e.inLogin().from(settings.cluster());
                }
            }
        }
    }

    /** That of the last login, or the given one; may be empty. */
    public String token() {
        return token;
    }

    private List<String> tokenMetadata() {
        return token.isEmpty() ? List.of() : List.of("token", token);
    }

    private <A extends MessageLite> A once(Connection connection, Rpc<A> rpc, byte[] request, Deadline deadline)
            throws RpcException, InterruptedException {
        CompletableFuture<A> answered = new CompletableFuture<>();
        List<A> answer = new ArrayList<>(1);
        boolean isAuthenticate = rpc.path().equals(AuthCalls.AUTHENTICATE.path());
        Call<A> call = new Call<>(
                connection, rpc, true, isAuthenticate ? List.of() : tokenMetadata(), answer::add, failure -> {
                    if (failure != null) {
                        answered.completeExceptionally(failure);
                    } else if (answer.isEmpty()) {
                        answered.completeExceptionally(new RpcException(GrpcCode.INTERNAL, "no response", ""));
                    } else {
                        answered.complete(answer.get(0));
                    }
                });
        connection.loop().execute(() -> call.open(request));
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
        deadline.within(Duration.ofMillis(millis)).await();
        return Math.min(2 * millis, PAUSE_MILLIS_MAX);
    }

    @Override
    public void close() {
        dialer.close();
    }
}
