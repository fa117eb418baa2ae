package dev.akkad.member.client;

import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Privilege;
import dev.akkad.machine.request.Request;
import dev.akkad.member.client.auth.Credentials;
import java.util.List;

/**
 * The calls of one caller, which can be authorized and audited. Every method is thread-safe and returns at once.
 * Results, including errors and timeouts, arrive through a {@link Reply}, so callers need no timers.
 */
public interface MemberAccess {
    /**
     * This member's calls with the caller's permissions. Without it calls are anonymous, and almost all of them are
     * refused while authentication is enabled.
     */
    MemberAccess as(Credentials caller);

    /**
     * Carries out any request: a Range or a read-only Txn as a read (linearizable unless serializable), everything else
     * through the log. Timeouts are etcd's: 5 s + 2 × election timeout.
     */
    void submit(Request request, Reply<Outcome> reply);

    /** Completes with a {@code Response.Done} if the caller has this privilege; for calls that involve no keys. */
    void authorize(Privilege privilege, Reply<Outcome> reply);

    /** Verifies a password: {@code Response.Authenticated} with a token. */
    void authenticate(String name, String password, Reply<Outcome> reply);

    /** Adds a user; the password is hashed here, off the caller's thread, and only the hash is proposed. */
    void addUser(String name, String password, boolean noPassword, Reply<Outcome> reply);

    /** As {@link #addUser}; invalidates the user's tokens. */
    void changePassword(String name, String password, Reply<Outcome> reply);

    /** Completes with a {@code Response.Done} once a linearizable read may be answered here; for MemberList. */
    void linearize(Reply<Outcome> reply);

    /** Renews a lease through the leader: {@code Response.LeaseKeepAlive}, TTL 0 for an unknown lease. */
    void keepAlive(long leaseId, Reply<Outcome> reply);

    /** {@code Response.LeaseTimeToLive} from the leader; TTL −1 for an unknown lease. */
    void timeToLive(long leaseId, boolean keys, Reply<Outcome> reply);

    /** {@code Response.LeaseLeases} from local state, sorted by remaining time. */
    void leases(Reply<Outcome> reply);

    /** {@code Response.HashKv} at {@code revision} (0 = current) of the local store. */
    void hashKv(long revision, Reply<Outcome> reply);

    /** {@code Response.Hash} over the whole local store. */
    void hash(Reply<Outcome> reply);

    /**
     * Frees the disk space of compacted revisions. Returns {@code Response.Done} when finished, or after two seconds if
     * it is still running in the background. Other requests are not blocked.
     */
    void defragment(Reply<Outcome> reply);

    /**
     * Changes the membership: {@code Response.Members} once the change is applied here. Works on any member. As in
     * etcd, only the client's own deadline applies.
     *
     * @param memberId the affected member; a new member is assigned an ID if this is 0
     * @param peerUrls as in {@link MemberChange}
     */
    void changeMembers(MemberChange.Kind kind, long memberId, List<String> peerUrls, Reply<Outcome> reply);

    /** Transfers leadership, if this member is the leader: {@code Response.Done} once the target is the leader. */
    void moveLeader(long memberId, Reply<Outcome> reply);

    /** The same with the successor that a stopping leader would choose; done at once on any other member. */
    void resign(Reply<Outcome> reply);

    /** Opens a session for one client stream; see {@link WatchStream}. */
    WatchStream openWatch(WatchListener listener);

    /** Streams the store as an etcd snapshot file, as of now or a little later; see {@link SnapshotStream}. */
    SnapshotStream openSnapshotStream(SnapshotStreamListener listener);

    /**
     * After {@link #as}: whether its caller has the permissions for a request on keys, by the users and
     * roles as applied here.
     */
    default boolean permits(Request request) {
        return true;
    }

    /** Likewise for a new watch, which also needs a token that is still valid. */
    default boolean permitsWatch(KeyRange range) {
        return true;
    }
}
