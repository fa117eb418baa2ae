package dev.akkad.machine.request;

/**
 * Every error that a client can see, with its code and exact text. Clients match errors by their text, so etcd's texts
 * must not change.
 */
public enum EtcdError {
    EMPTY_KEY(Code.INVALID_ARGUMENT, "etcdserver: key is not provided"),
    KEY_NOT_FOUND(Code.INVALID_ARGUMENT, "etcdserver: key not found"),
    VALUE_PROVIDED(Code.INVALID_ARGUMENT, "etcdserver: value is provided"),
    LEASE_PROVIDED(Code.INVALID_ARGUMENT, "etcdserver: lease is provided"),
    TOO_MANY_OPS(Code.INVALID_ARGUMENT, "etcdserver: too many operations in txn request"),
    DUPLICATE_KEY(Code.INVALID_ARGUMENT, "etcdserver: duplicate key given in txn request"),
    INVALID_SORT_OPTION(Code.INVALID_ARGUMENT, "etcdserver: invalid sort option"),
    INVALID_CLIENT_API_VERSION(Code.INVALID_ARGUMENT, "etcdserver: invalid client api version"),
    REQUEST_TOO_LARGE(Code.INVALID_ARGUMENT, "etcdserver: request is too large"),
    COMPACTED(Code.OUT_OF_RANGE, "etcdserver: mvcc: required revision has been compacted"),
    FUTURE_REVISION(Code.OUT_OF_RANGE, "etcdserver: mvcc: required revision is a future revision"),
    NO_SPACE(Code.RESOURCE_EXHAUSTED, "etcdserver: mvcc: database space exceeded"),
    /** akkad only: a delete writes a tombstone for each key. */
    NO_SPACE_TO_DELETE(
            Code.RESOURCE_EXHAUSTED,
            "akkad: no disk space to record this delete; delete fewer keys at a time, and compact in between"),
    /** akkad only: each tombstone takes heap until it is compacted. */
    NO_HEAP_TO_DELETE(
            Code.RESOURCE_EXHAUSTED,
            "akkad: not enough heap to record this delete; delete fewer keys at a time, and compact in between"),
    /** akkad only. Clients open the stream again, and miss nothing. */
    WATCH_INTERRUPTED(Code.UNAVAILABLE, "akkad: the member cannot keep this watch stream; resume its watches"),
    /** akkad only. Clients open the stream again, and are then told which watch is refused, and why. */
    WATCH_PERMISSION_LOST(
            Code.UNAVAILABLE, "akkad: a watch of this stream has lost its permission; resume the other watches"),
    /** akkad only: the call or connection was ended. Nothing of a download that it had begun is valid. */
    CALL_RECLAIMED(Code.UNAVAILABLE, "akkad: the member needs the memory of a client that stalls or holds too much"),
    /** akkad only: etcd keeps such a stream, although it can never deliver again. */
    WATCH_STREAM_DEAD(Code.FAILED_PRECONDITION, "akkad: this watch stream is half-closed, and has no watch left"),
    /** akkad only: its promotion would stop the cluster's writes. */
    LEARNER_HEAP_TOO_SMALL(
            Code.FAILED_PRECONDITION,
            "akkad: the learner's heap is too small for the data; its log names the -Xmx that it needs"),
    /** akkad only: etcd continues until it runs out of memory. */
    ANSWERS_TOO_LARGE(
            Code.RESOURCE_EXHAUSTED, "akkad: response exceeds available memory; request fewer keys or retry later"),
    /** akkad only: the request took effect on every member, but this one has no memory for the response. */
    DONE_WITHOUT_ANSWER(
            Code.RESOURCE_EXHAUSTED, "akkad: the request was applied, but its response exceeds available memory"),
    /** akkad only: etcd returns its database's error text. */
    NOT_DEFRAGMENTED(Code.UNKNOWN, "akkad: defragmentation failed; see the member's log"),
    /** akkad only: a disk error while streaming a snapshot. */
    COPY_FAILED(Code.INTERNAL, "akkad: snapshot failed; see the member's log"),
    TOO_MANY_REQUESTS(Code.UNKNOWN, "etcdserver: too many requests"),

    LEASE_NOT_FOUND(Code.NOT_FOUND, "etcdserver: requested lease not found"),
    LEASE_EXISTS(Code.FAILED_PRECONDITION, "etcdserver: lease already exists"),
    LEASE_TTL_TOO_LARGE(Code.OUT_OF_RANGE, "etcdserver: too large lease TTL"),

    NO_LEADER(Code.UNAVAILABLE, "etcdserver: no leader"),
    NOT_LEADER(Code.FAILED_PRECONDITION, "etcdserver: not leader"),
    LEADER_CHANGED(Code.UNAVAILABLE, "etcdserver: leader changed"),
    TIMEOUT(Code.UNAVAILABLE, "etcdserver: request timed out"),
    TIMEOUT_LEADER_FAIL(Code.UNAVAILABLE, "etcdserver: request timed out, possibly due to previous leader failure"),
    STOPPED(Code.UNAVAILABLE, "etcdserver: server stopped"),
    DEADLINE_EXCEEDED(Code.DEADLINE_EXCEEDED, "context deadline exceeded"),
    CORRUPT(Code.DATA_LOSS, "etcdserver: corrupt cluster"),
    LEARNER_RPC_NOT_SUPPORTED(Code.FAILED_PRECONDITION, "etcdserver: rpc not supported for learner"),
    BAD_TRANSFEREE(Code.FAILED_PRECONDITION, "etcdserver: bad leader transferee"),
    TIMEOUT_LEADER_TRANSFER(Code.UNKNOWN, "etcdserver: request timed out, leader transfer took too long"),
    MEMBER_URLS_INVALID(Code.INVALID_ARGUMENT, "etcdserver: given member URLs are invalid"),
    NOT_ENOUGH_STARTED(Code.UNKNOWN, "etcdserver: re-configuration failed due to not enough started members"),
    UNHEALTHY(Code.UNAVAILABLE, "etcdserver: unhealthy cluster"),
    LEARNER_NOT_READY(
            Code.FAILED_PRECONDITION, "etcdserver: can only promote a learner member which is in sync with leader"),
    MEMBER_NOT_FOUND(Code.NOT_FOUND, "etcdserver: member not found"),
    MEMBER_ID_EXISTS(Code.FAILED_PRECONDITION, "etcdserver: member ID already exist"),
    PEER_URL_EXISTS(Code.FAILED_PRECONDITION, "etcdserver: Peer URLs already exists"),
    MEMBER_NOT_LEARNER(Code.FAILED_PRECONDITION, "etcdserver: can only promote a learner member"),
    TOO_MANY_LEARNERS(Code.FAILED_PRECONDITION, "etcdserver: too many learner members in cluster"),
    UNKNOWN_METHOD(Code.UNKNOWN, "etcdserver: unknown method"),
    WRONG_DOWNGRADE_FORMAT(Code.INVALID_ARGUMENT, "etcdserver: wrong downgrade target version format"),
    INVALID_DOWNGRADE_TARGET(Code.INVALID_ARGUMENT, "etcdserver: invalid downgrade target version"),
    CLUSTER_VERSION_UNAVAILABLE(Code.FAILED_PRECONDITION, "etcdserver: cluster version not found during downgrade"),
    DOWNGRADE_IN_PROCESS(Code.FAILED_PRECONDITION, "etcdserver: cluster has a downgrade job in progress"),

    ROOT_USER_MISSING(Code.FAILED_PRECONDITION, "etcdserver: root user does not exist"),
    ROOT_ROLE_MISSING(Code.FAILED_PRECONDITION, "etcdserver: root user does not have root role"),
    USER_EXISTS(Code.FAILED_PRECONDITION, "etcdserver: user name already exists"),
    USER_EMPTY(Code.INVALID_ARGUMENT, "etcdserver: user name is empty"),
    USER_NOT_FOUND(Code.FAILED_PRECONDITION, "etcdserver: user name not found"),
    ROLE_EXISTS(Code.FAILED_PRECONDITION, "etcdserver: role name already exists"),
    ROLE_NOT_FOUND(Code.FAILED_PRECONDITION, "etcdserver: role name not found"),
    ROLE_EMPTY(Code.INVALID_ARGUMENT, "etcdserver: role name is empty"),
    AUTH_FAILED(Code.INVALID_ARGUMENT, "etcdserver: authentication failed, invalid user ID or password"),
    NO_PASSWORD_USER(Code.UNKNOWN, "auth: authentication failed, password was given for no password user"),
    PASSWORD_TOO_LONG(Code.UNKNOWN, "bcrypt: password length exceeds 72 bytes"),
    TOKEN_UNSIGNED(Code.UNKNOWN, "auth: token signing attempted with verify-only key"),
    PERMISSION_NOT_GIVEN(Code.INVALID_ARGUMENT, "etcdserver: permission not given"),
    PERMISSION_DENIED(Code.PERMISSION_DENIED, "etcdserver: permission denied"),
    ROLE_NOT_GRANTED(Code.FAILED_PRECONDITION, "etcdserver: role is not granted to the user"),
    PERMISSION_NOT_GRANTED(Code.FAILED_PRECONDITION, "etcdserver: permission is not granted to the role"),
    AUTH_NOT_ENABLED(Code.FAILED_PRECONDITION, "etcdserver: authentication is not enabled"),
    INVALID_TOKEN(Code.UNAUTHENTICATED, "etcdserver: invalid auth token"),
    INVALID_AUTH_MANAGEMENT(Code.INVALID_ARGUMENT, "etcdserver: invalid auth management"),
    AUTH_OLD_REVISION(Code.INVALID_ARGUMENT, "etcdserver: revision of auth store is old"),
    /** akkad only, like the next three. */
    STANDBY(
            Code.FAILED_PRECONDITION,
            "akkad: this cluster is a standby; it serves only serializable reads and watches"),
    CUTTING_OVER(Code.UNAVAILABLE, "akkad: a cut-over is in progress"),
    STANDBY_CHANGED(Code.FAILED_PRECONDITION, "akkad: the cluster's standby state has changed"),
    /** Only a member of release 0.3.0 sends it. */
    STANDBY_UNSUPPORTED(Code.FAILED_PRECONDITION, "akkad: a member is down, or its release is too old for a cut-over"),

    PAIR_NEEDS_LEARNER(
            Code.FAILED_PRECONDITION,
            "akkad: this cluster has a witness; add the member as a learner, then promote it"),
    PAIR_MEMBER_ABSENT(
            Code.FAILED_PRECONDITION,
            "akkad: a member of the pair is absent; wait until it has rejoined, or remove it"),
    PAIR_MEMBER_SILENT(Code.UNAVAILABLE, "akkad: a member of the pair does not answer; try again after the takeover"),
    TENANTS_UNSUPPORTED(Code.FAILED_PRECONDITION, "akkad: a member is down, or its release is too old for tenants"),
    TENANT_NOT_FOUND(Code.NOT_FOUND, "akkad: there is no such tenant"),
    TENANT_EXISTS(Code.FAILED_PRECONDITION, "akkad: the tenant exists, with another prefix or other limits"),
    TENANT_OVERLAPS(Code.FAILED_PRECONDITION, "akkad: the prefix overlaps that of another tenant"),
    TENANT_NAME_TAKEN(
            Code.FAILED_PRECONDITION,
            "akkad: a user or a role has that name; choose another, or add the tenant with --no-user"),
    TENANT_NEEDS_USER(
            Code.FAILED_PRECONDITION,
            "akkad: a limit on leases counts the grants of the tenant's own user, so it needs authentication"),
    TOO_MANY_TENANTS(Code.FAILED_PRECONDITION, "akkad: a cluster has at most 10,000 tenants"),
    NOTHING_COMPACTS(
            Code.FAILED_PRECONDITION,
            "akkad: nothing compacts periodically, so the tenant's history would fill its limit; set"
                    + " --auto-compaction-retention on every member, or use --force if another program compacts"),
    TENANTS_EXCEED_QUOTA(
            Code.FAILED_PRECONDITION,
            "akkad: the limits of all tenants would exceed the quota; lower one, raise --quota-backend-bytes, or use"
                    + " --force"),
    TENANTS_EXCEED_HEAP(
            Code.FAILED_PRECONDITION,
            "akkad: the limits of all tenants would exceed the heap; lower one, raise -Xmx, or use --force");

    /** The gRPC codes by name; their numbers are in {@code machine.wire}. */
    public enum Code {
        UNKNOWN,
        INVALID_ARGUMENT,
        DEADLINE_EXCEEDED,
        NOT_FOUND,
        PERMISSION_DENIED,
        RESOURCE_EXHAUSTED,
        FAILED_PRECONDITION,
        OUT_OF_RANGE,
        UNIMPLEMENTED,
        INTERNAL,
        UNAVAILABLE,
        DATA_LOSS,
        UNAUTHENTICATED
    }

    private final Code code;
    private final String text;

    EtcdError(Code code, String text) {
        this.code = code;
        this.text = text;
    }

    public Code code() {
        return code;
    }

    public String text() {
        return text;
    }
}
