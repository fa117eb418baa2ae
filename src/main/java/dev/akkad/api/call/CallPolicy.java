package dev.akkad.api.call;

import dev.akkad.base.heap.Budget;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.GrpcError;
import dev.akkad.machine.wire.GrpcErrors;

/**
 * What the client port does with a method besides running it. Each method must name one, and no switch has a default.
 */
public enum CallPolicy {
    RANGE,
    PUT,
    DELETE,
    TXN,
    COMPACT,
    LEASE_GRANT,
    LEASE_READ,
    LOCK,
    CAMPAIGN,
    PROCLAIM,
    LEADER,
    OBSERVE,
    /** Gives something up, and so is never limited. */
    RELEASE,
    /** Its handler limits each watch. */
    WATCH,
    /** Never limited. */
    KEEP_ALIVE,
    /** Never limited, because each stream of a client with a password needs one. */
    LOGIN,
    /** A stream of the member's health. Never limited. */
    HEALTH_WATCH,
    /** Also health checks. Never limited. */
    ADMINISTRATION;

    /** Whether it may change keys or leases. */
    public boolean writes() {
        return switch (this) {
            case PUT, DELETE, TXN, COMPACT, LEASE_GRANT, LOCK, CAMPAIGN, PROCLAIM, RELEASE -> true;
            case RANGE, LEASE_READ, LEADER, OBSERVE, WATCH, KEEP_ALIVE, LOGIN, HEALTH_WATCH, ADMINISTRATION -> false;
        };
    }

    /** The part of the heap from which its calls are admitted. */
    public Budget budget() {
        return switch (this) {
            case DELETE, RELEASE -> Budget.DELETES;
            case KEEP_ALIVE -> Budget.KEEP_ALIVES;
            case LOGIN -> Budget.LOGINS;
            case WATCH -> Budget.WATCHES;
            case LOCK, CAMPAIGN, OBSERVE, HEALTH_WATCH -> Budget.WAITERS;
            case RANGE, PUT, TXN, COMPACT, LEASE_GRANT, LEASE_READ, PROCLAIM, LEADER, ADMINISTRATION -> Budget.CALLS;
        };
    }

    /** The part of the heap in which its responses count once they are encoded. */
    Budget unsentBudget() {
        return this == WATCH ? Budget.WATCH_RESPONSES : Budget.RESPONSES;
    }

    /** Whether its calls last for as long as their client likes. */
    boolean isOpenEnded() {
        return this == WATCH || this == KEEP_ALIVE || budget() == Budget.WAITERS;
    }

    /** Whether only the member keeps its request, and only once. */
    boolean isKeptByMemberOnly() {
        return this == PUT || this == DELETE || this == TXN;
    }

    /** Clients give up a watch, a session or the wait for a lock after any code but UNAVAILABLE. */
    public GrpcError statusOf(EtcdError error) {
        boolean isOverload = error == EtcdError.TOO_MANY_REQUESTS;
        boolean isRetried = switch (this) {
            case RANGE, OBSERVE, WATCH, KEEP_ALIVE -> isOverload;
            case LOGIN ->
                isOverload
                        || error != EtcdError.NO_LEADER
                                && (error.code() == EtcdError.Code.UNAVAILABLE
                                        || error.code() == EtcdError.Code.DEADLINE_EXCEEDED);
            case PUT,
                    DELETE,
                    TXN,
                    COMPACT,
                    LEASE_GRANT,
                    LEASE_READ,
                    LOCK,
                    CAMPAIGN,
                    PROCLAIM,
                    LEADER,
                    RELEASE,
                    HEALTH_WATCH,
                    ADMINISTRATION -> false;
        };
        // Go's client drops the code of a text that it knows.
        return isRetried ? new GrpcError(GrpcCode.UNAVAILABLE, error.text() + "; try again") : GrpcErrors.of(error);
    }
}
