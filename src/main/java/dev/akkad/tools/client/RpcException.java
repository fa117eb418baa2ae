package dev.akkad.tools.client;

import dev.akkad.machine.wire.GrpcCode;

/** A failed call: the server's error, or the reason why the call did not reach it. */
public final class RpcException extends Exception {
    private static final long serialVersionUID = 1L;
    private static final String ETCD = "etcdserver: ";
    private static final String TIMED_OUT = "context deadline exceeded";

    private final GrpcCode code;
    private final String text;
    private final String tried;
    private boolean inLogin;
    private boolean isRefused;
    private String cluster = "";

    RpcException(GrpcCode code, String text, String tried) {
        super(text, null, false, false);
        this.code = code;
        this.text = text;
        this.tried = tried;
    }

    /** The server ended a stream without an error. */
    public static RpcException lost() {
        return new RpcException(GrpcCode.UNAVAILABLE, "the server has ended the stream", "");
    }

    /** The deadline passed; {@code tried} lists the unreachable endpoints and may be empty. */
    public static RpcException timedOut(String tried) {
        return new RpcException(GrpcCode.DEADLINE_EXCEEDED, TIMED_OUT, tried);
    }

    /** A call that the server has not processed, and that is therefore safe to retry. */
    static RpcException refused(String text) {
        RpcException refusal = new RpcException(GrpcCode.UNAVAILABLE, text, "");
        refusal.isRefused = true;
        return refusal;
    }

    boolean isRefused() {
        return isRefused;
    }

    /** Whether the call may succeed later or at another endpoint. */
    public boolean isTransient() {
        return code == GrpcCode.UNAVAILABLE
                || code == GrpcCode.DEADLINE_EXCEEDED
                || code == GrpcCode.CANCELLED
                || text.equals(TIMED_OUT)
                || text.equals(ETCD + "too many requests");
    }

    /** A voter would have answered. */
    public boolean isFromLearner() {
        return text.equals(ETCD + "rpc not supported for learner");
    }

    /** Whether the requested revision has been compacted. */
    public boolean isCompacted() {
        return text.equals(ETCD + "mvcc: required revision has been compacted");
    }

    /** Whether logging in again helps. */
    public boolean isStaleToken() {
        return text.equals(ETCD + "invalid auth token")
                || text.equals(ETCD + "user name is empty")
                || text.equals(ETCD + "revision of auth store is old");
    }

    /** gRPC's status. */
    public GrpcCode code() {
        return code;
    }

    /** The server's message without the status code. */
    public String text() {
        return text;
    }

    /** Returns a copy marked as a failure of the login that precedes the actual call. */
    RpcException inLogin() {
        RpcException same = new RpcException(code, text, tried);
        same.inLogin = true;
        return same;
    }

    RpcException from(String name) {
        cluster = name;
        return this;
    }

    /** See {@link ClientSettings#cluster}. */
    public String cluster() {
        return cluster;
    }

    /** Whether the login failed rather than the call itself. */
    public boolean isLoginFailure() {
        return inLogin;
    }

    /** Whether connecting or logging in failed, so that any other call would fail too. */
    public boolean isUnconnected() {
        return inLogin || !tried.isEmpty();
    }

    /** The unreachable endpoints with their reasons; empty for other failures. */
    public String tried() {
        return tried;
    }

    /** Worded like etcd's Go client: etcd's own errors as plain text, all others with their code. */
    @Override
    public String getMessage() {
        boolean isKnown = text.startsWith(ETCD) || code == GrpcCode.DEADLINE_EXCEEDED && text.equals(TIMED_OUT);
        return isKnown ? text : "rpc error: code = " + code.spelling() + " desc = " + text;
    }
}
