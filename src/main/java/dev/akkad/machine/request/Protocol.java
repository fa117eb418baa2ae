package dev.akkad.machine.request;

import dev.akkad.base.Bytes;
import java.util.Optional;

/**
 * The version of the log entries and messages that members exchange. A member reads its own protocol and all earlier
 * ones. Each member announces its protocol once a second; when all support a newer one, the leader records that in the
 * log, where it never decreases.
 *
 * <p>To add something that an older member cannot read or would apply differently, append a constant that is named
 * after the feature, and use it only if {@code PeerProtocols.lowest} includes it. A new last field of an existing
 * message needs no check if it is marked {@code @LaterField}: older members skip it, and it reads as 0, false or empty
 * when they omit it.
 */
public enum Protocol {
    /** The first release, whose members announce no protocol. */
    FIRST("3.7.0"),
    /** Adds protocol announcements and their log record, transactions nested 128 deep, and lease checkpoints. */
    SECOND("3.7.0"),

    /** Adds permissions of unknown types. */
    UNKNOWN_PERMISSIONS("3.7.0"),
    /** Adds the reports that a member's page asks the others for. */
    REPORTS("3.7.0"),
    /**
     * Adds the client's name to the calls that a member forwards to the leader. A follower also reports in its
     * heartbeat responses whether it is loading its store.
     */
    FORWARDED_CALLERS("3.7.0"),
    /** Adds the standby's state and entries. It is recorded only in a cluster that has used them. */
    STANDBY("3.7.0"),
    /** Adds the request for the leader's order of leases. */
    LEASE_ORDER("3.7.0"),
    /** Adds the history's id and the pause of autopilot. Older members skip both entries, so it is never recorded. */
    HISTORY_ID("3.7.0"),
    /** Adds a standby's mode ABORTING, and is recorded only then. HashKV omits superseded bumps of the revision. */
    ABORTING_MODE("3.7.0"),
    /** Adds the account of the heap to the reports, and refusals at its limit. It is never recorded. */
    HEAP_ACCOUNT("3.7.0"),
    /** Adds the entries and reports of a pair. It is recorded only in a cluster that has had a witness. */
    PAIR("3.7.0"),

    /** Adds the entries of tenants. It is recorded only in a cluster that has used them. */
    TENANTS("3.7.0");

    /** The protocol of this release. */
    public static final Protocol CURRENT = values()[values().length - 1];

    /** The protocol of release 0.3.0. A member refuses a peer that announces an earlier one. */
    public static final Protocol OLDEST_PEER = PAIR;

    /** The key in {@code MachineStore.Bucket.META} of the protocol that all members support. Not in etcd. */
    public static final Bytes RECORD = Bytes.utf8("akkad_protocol");

    private final String clusterVersion;

    Protocol(String clusterVersion) {
        this.clusterVersion = clusterVersion;
    }

    /** The version of etcd's API that members with this protocol serve, such as {@code 3.7.0}. */
    public String clusterVersion() {
        return clusterVersion;
    }

    /** The number on the wire and on disk; 0 also means the first. */
    public int number() {
        return ordinal() + 1;
    }

    /** The name in log lines. A protocol that earlier releases could record keeps the name that they printed. */
    public String displayName() {
        return switch (this) {
            case STANDBY -> "SIXTH";
            case ABORTING_MODE -> "NINTH";
            default -> name();
        };
    }

    /** The value of {@link #RECORD}. */
    public Bytes encode() {
        return Bytes.utf8(Integer.toString(number()));
    }

    /** Empty if the number belongs to a newer release. */
    public static Optional<Protocol> of(int number) {
        return number > CURRENT.number() ? Optional.empty() : Optional.of(values()[Math.max(number, 1) - 1]);
    }

    /** The first whose members can all apply this request. */
    public static Protocol neededFor(Request request) {
        boolean hasTenants = request instanceof AuthRequest.TenantChange
                || (request instanceof StandbyRequest.CopyAccounts copy
                        && !copy.accounts().tenants().isEmpty());
        return hasTenants ? TENANTS : FIRST;
    }

    /** The protocol to record in the log. The later ones are rarely needed, and recording them prevents rollbacks. */
    public Protocol logged() {
        return includes(UNKNOWN_PERMISSIONS) ? SECOND : this;
    }

    public boolean includes(Protocol other) {
        return compareTo(other) >= 0;
    }
}
