package dev.akkad.api.call;

import dev.akkad.api.audit.AuditLog;
import dev.akkad.api.limit.Demand;
import dev.akkad.api.usage.KeyPrefix;
import dev.akkad.api.usage.Usage;
import dev.akkad.base.Bytes;
import dev.akkad.machine.Machine;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.RequestKeys;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.GrpcError;
import dev.akkad.member.client.Member;
import dev.akkad.member.client.auth.Credentials;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Who makes a call, and what it costs. Feeds the top clients, the limits, the audit log and the {@link CallTrace}.
 * Used on the call's event loop, except as an {@link AuditLog.Caller}.
 */
public final class CallRecord implements AuditLog.Caller {
    private final Loop loop;
    private final GrpcMethod method;
    private final Transport transport;
    private final Remote remote;
    private @Nullable Credentials credentials;
    private volatile String user = "";

    // Not yet in the usage table.
    private @Nullable Bytes prefix;
    private int calls;
    private int writes;
    private int errors;
    private int limited;
    private long bytesIn;
    private long bytesOut;
    private long readNanos;
    private long delayedNanos;

    private long sentBytes;
    private CallTrace trace = CallTrace.NONE;
    private long revision;
    private long startedNanos;
    private long endedNanos;
    private @Nullable GrpcError error;

    CallRecord(Loop loop, GrpcMethod method, Transport transport) {
        this.loop = loop;
        this.method = method;
        this.transport = transport;
        this.remote = transport.remote();
    }

    void onStart(long nowNanos) {
        startedNanos = nowNanos;
        if (loop.member().isAuthEnabled()) {
            user = loop.member().user(credentials()); // now, because the call may end its own token
        }
        CallTracer tracer = loop.oversight().tracer();
        if (tracer != null) {
            trace = tracer.start(this);
        }
    }

    Credentials credentials() {
        if (credentials == null) {
            String token = transport.header("token");
            String name = transport.peerCommonName();
            Credentials given =
                    Credentials.of(token == null ? transport.header("authorization") : token, name == null ? "" : name);
            credentials = given == Credentials.NOBODY && name != null ? Credentials.NAMELESS : given;
        }
        return credentials;
    }

    /** Call when the member has accepted the token: at the start it may not have applied the login yet. */
    @Override
    public void onIdentified() {
        if (credentials != null && user.isEmpty()) {
            user = loop.member().user(credentials);
        }
    }

    /** The verified user; empty if there is none. */
    public String user() {
        return user;
    }

    /** The verified user, else the name of the connection. */
    @Override
    public String client() {
        String verified = user;
        return verified.isEmpty() ? remote.name() : verified;
    }

    @Override
    public String remote() {
        return remote.address();
    }

    /** The name of the connection, whoever has logged in on it. */
    String origin() {
        return remote.name();
    }

    public String service() {
        return method.service();
    }

    @Override
    public String method() {
        return method.name();
    }

    /** By its lower-case name. */
    public @Nullable String header(String name) {
        return transport.header(name);
    }

    public Demand demand(Demand.Kind kind, List<KeyRange> ranges, int bytes) {
        return new Demand(client(), !user.isEmpty() || !loop.member().isAuthEnabled(), kind, ranges, bytes);
    }

    /** For a call that stands for this request. One that will be denied uses no allowance that clients share. */
    public Demand demand(Demand.Kind kind, Request request, int bytes) {
        Member member = loop.member();
        return new Demand(
                client(),
                !member.isAuthEnabled()
                        || !user.isEmpty() && member.as(credentials()).permits(request),
                kind,
                RequestKeys.ranges(request),
                bytes);
    }

    public Demand watchDemand(KeyRange range) {
        return demand(Demand.Kind.WATCH, KvRequests.read(range), 0);
    }

    boolean isSeat(KeyRange range) {
        return range.isSingle() && loop.member().isSeat(range.key());
    }

    /** From now on the call is this user's, who has proved the password. */
    public void onLogin(String name) {
        user = name;
    }

    public void onRequest(Request parsed) {
        Bytes key = RequestKeys.first(parsed);
        if (key != null) {
            onKey(key);
        }
        trace.onRequest(parsed);
        writes += Machine.isReadOnly(parsed) ? 0 : 1;
    }

    /** What follows is counted under this key's prefix. */
    @SuppressWarnings("ReferenceEquality") // KeyPrefix returns the previous one if it is equal
    public void onKey(Bytes key) {
        Bytes next = KeyPrefix.of(key, prefix);
        if (next != prefix && bytesOut > 0) {
            account();
        }
        prefix = next;
    }

    void onReceived(int bytes) {
        method.metrics().onReceived();
        loop.metrics().onReceivedBytes(bytes);
        calls++;
        bytesIn += bytes;
    }

    void onSent(int bytes) {
        loop.metrics().onSentBytes(bytes);
        bytesOut += bytes;
        sentBytes += bytes;
    }

    void onOutcome(Outcome outcome, long nanosInReader) {
        readNanos += nanosInReader;
        trace.onOutcome(outcome);
        if (outcome instanceof Outcome.Done done) {
            revision = done.response().revision();
            onIdentified();
        }
    }

    /** For a read beyond the first. */
    void onRead(long nanosInReader) {
        readNanos += nanosInReader;
    }

    public void onLimited(long nanos) {
        limited++;
        delayedNanos += nanos;
    }

    /** @param failure null = OK */
    void onEnd(@Nullable GrpcError failure, long nowNanos) {
        error = failure;
        endedNanos = nowNanos;
        // Cancelling is how clients close streams.
        errors = failure != null && (method.isUnary() || failure.code() != GrpcCode.CANCELLED) ? 1 : 0;
        account(nowNanos);
        trace.onEnd();
        trace = CallTrace.NONE;
    }

    /** Passes the cost so far to the top clients, for a stream that may stay open for good. */
    public void account() {
        if (calls > 0 || bytesOut > 0 || readNanos > 0) {
            account(loop.nanos());
        }
    }

    private void account(long nowNanos) {
        loop.usage()
                .add(
                        nowNanos,
                        client(),
                        prefix,
                        new Usage(calls, errors, bytesIn, bytesOut, readNanos, delayedNanos, limited, writes));
        calls = writes = errors = limited = 0;
        bytesIn = bytesOut = readNanos = delayedNanos = 0;
    }

    public long sentBytes() {
        return sentBytes;
    }

    public CallTrace trace() {
        return trace;
    }

    /** Of the response; 0 = none. */
    public long revision() {
        return revision;
    }

    /** Of a call that has ended; null = OK. */
    public @Nullable GrpcError error() {
        return error;
    }

    public long tookNanos() {
        return endedNanos - startedNanos;
    }

    /** The likely cause of a slow unary call; empty for any other. */
    public String cause() {
        return method.isUnary() && tookNanos() > loop.metrics().slowRequestNanos()
                ? SlowRequest.cause(loop.member(), endedNanos, tookNanos())
                : "";
    }
}
