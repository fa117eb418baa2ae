package dev.akkad.machine;

import dev.akkad.base.Bytes;
import dev.akkad.machine.auth.Accounts;
import dev.akkad.machine.auth.Permission;
import dev.akkad.machine.auth.User;
import dev.akkad.machine.lease.Leases;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.StandbyRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The permission rules. Each check returns null if the operation is allowed, otherwise the error.
 *
 * <p>The same rules apply to log entries and to reads. Not final, because tests override one rule at a time to verify
 * that its test fails.
 */
class AuthRules {
    private final Leases leases;
    private boolean isForLog;

    AuthRules(Leases leases) {
        this.leases = leases;
    }

    /** Checks entries as the first release did: an empty range needs a permission that covers both its ends. */
    final AuthRules forLog() {
        isForLog = true;
        return this;
    }

    /** Requires a user name. As in etcd, one from a certificate or an outdated token is enough. */
    @Nullable
    EtcdError named(Accounts accounts, Principal principal) {
        return accounts.isEnabled() && !principal.isSelf() && principal.authRevision() == 0
                ? EtcdError.USER_EMPTY
                : null;
    }

    /**
     * The principal to record in the log entry. Members of all releases must apply an entry alike, so a permitted
     * request that touches no key, but that earlier releases would reject, is proposed as {@link Principal#SELF}.
     */
    final Principal proposer(Accounts accounts, Principal principal, Request request) {
        boolean isHarmless = request instanceof Request.LeaseGrant
                ? named(accounts, principal) == null && existingUser(accounts, principal) != null
                : request instanceof Request.DeleteRange delete
                        && delete.range().isEmpty()
                        && op(accounts, principal, delete) == null;
        return isHarmless ? Principal.SELF : principal;
    }

    /** Checks that {@code principal} may renew a lease. */
    final @Nullable EtcdError renew(Accounts accounts, Principal principal, long leaseId) {
        EtcdError error = leaseWrite(accounts, principal, leaseId);
        return error != null && leases.keys(leaseId).isEmpty() ? named(accounts, principal) : error;
    }

    /** Requires an existing user, authenticated at the current auth revision. */
    @Nullable
    EtcdError existingUser(Accounts accounts, Principal principal) {
        if (!accounts.isEnabled() || principal.isSelf()) {
            return null;
        }
        EtcdError error = known(accounts, principal);
        return error == null && accounts.user(principal.user()) == null ? EtcdError.PERMISSION_DENIED : error;
    }

    /** Requires the root role. */
    final @Nullable EtcdError root(Accounts accounts, Principal principal) {
        if (!accounts.isEnabled() || principal.isSelf()) {
            return null;
        }
        if (principal.user().isEmpty()) {
            return EtcdError.USER_EMPTY;
        }
        User user = accounts.user(principal.user());
        if (user == null) {
            return EtcdError.USER_NOT_FOUND;
        }
        return user.isRoot() ? null : EtcdError.PERMISSION_DENIED;
    }

    private @Nullable EtcdError known(Accounts accounts, Principal principal) {
        if (principal.authRevision() == 0) {
            return EtcdError.USER_EMPTY;
        }
        return isOld(accounts, principal) ? EtcdError.AUTH_OLD_REVISION : null;
    }

    /** Whether permissions may have changed since {@code principal} was authenticated. */
    boolean isOld(Accounts accounts, Principal principal) {
        return principal.authRevision() < accounts.revision();
    }

    private @Nullable EtcdError permitted(
            Accounts accounts, Principal principal, KeyRange range, Permission.Type wanted) {
        if (!accounts.isEnabled() || principal.isSelf()) {
            return null;
        }
        EtcdError error = known(accounts, principal);
        if (error != null) {
            return error;
        }
        User user = accounts.user(principal.user());
        Bytes end = !isForLog && range.isEmpty() ? Bytes.EMPTY : range.end();
        boolean permits = user != null && accounts.permits(user, range.key(), end, wanted);
        return permits ? null : EtcdError.PERMISSION_DENIED;
    }

    @Nullable
    EtcdError read(Accounts accounts, Principal principal, KeyRange range) {
        return permitted(accounts, principal, range, Permission.Type.READ);
    }

    @Nullable
    EtcdError write(Accounts accounts, Principal principal, KeyRange range) {
        return permitted(accounts, principal, range, Permission.Type.WRITE);
    }

    /** A watch reveals as much as a read. */
    @Nullable
    EtcdError watch(Accounts accounts, Principal principal, KeyRange range) {
        return read(accounts, principal, range);
    }

    @Nullable
    EtcdError request(Accounts accounts, Principal principal, Request request) {
        if (!accounts.isEnabled()) {
            return null;
        }
        if (request instanceof Request.Op op) {
            return op(accounts, principal, op);
        }
        if (request instanceof AuthRequest auth) {
            return auth(accounts, principal, auth);
        }
        if (request instanceof Request.LeaseRevoke revoke) {
            return leaseWrite(accounts, principal, revoke.id());
        }
        if (request instanceof Request.LeaseGrant) {
            return leaseGrant(accounts, principal);
        }
        if (request instanceof Request.Compact) {
            return compact(accounts, principal);
        }
        if (request instanceof Request.Alarm alarm) {
            return alarm(accounts, principal, alarm);
        }
        if (request instanceof Request.SetDowngrade
                || request instanceof Request.ReportBackup
                || request instanceof Request.PauseAutopilot
                || request instanceof Request.SetHistory
                || request instanceof StandbyRequest) {
            return root(accounts, principal);
        }
        return null; // internal requests, which no client can send
    }

    @Nullable
    EtcdError leaseGrant(Accounts accounts, Principal principal) {
        return existingUser(accounts, principal);
    }

    @Nullable
    EtcdError compact(Accounts accounts, Principal principal) {
        return root(accounts, principal);
    }

    @Nullable
    EtcdError alarm(Accounts accounts, Principal principal, Request.Alarm alarm) {
        return alarm.action() == Request.Alarm.Action.GET ? named(accounts, principal) : root(accounts, principal);
    }

    private @Nullable EtcdError op(Accounts accounts, Principal principal, Request.Op op) {
        if (op instanceof Request.Range range) {
            return read(accounts, principal, range.range());
        }
        if (op instanceof Request.Put put) {
            return put(accounts, principal, put);
        }
        if (op instanceof Request.DeleteRange delete) {
            EtcdError error = write(accounts, principal, delete.range());
            return error == null && delete.prevKv() ? read(accounts, principal, delete.range()) : error;
        }
        return op instanceof Request.Txn txn ? txn(accounts, principal, txn) : null;
    }

    private @Nullable EtcdError put(Accounts accounts, Principal principal, Request.Put put) {
        KeyRange key = KeyRange.single(put.key());
        EtcdError error = write(accounts, principal, key);
        if (error == null && put.lease() != 0) {
            // Attaching a key to a lease needs the same permissions as revoking the lease.
            error = leaseWrite(accounts, principal, put.lease());
        }
        return error == null && put.prevKv() ? read(accounts, principal, key) : error;
    }

    private @Nullable EtcdError txn(Accounts accounts, Principal principal, Request.Txn txn) {
        for (Request.Compare compare : txn.compares()) {
            EtcdError error = read(accounts, principal, compare.range());
            if (error != null) {
                return error;
            }
        }
        EtcdError error = branch(accounts, principal, txn.success());
        return error == null ? branch(accounts, principal, txn.failure()) : error;
    }

    /** Both branches must be permitted, or the outcome could reveal data that the caller may not read. */
    private @Nullable EtcdError branch(Accounts accounts, Principal principal, List<Request.Op> ops) {
        for (Request.Op op : ops) {
            EtcdError error = inTxn(accounts, principal, op);
            if (error != null) {
                return error;
            }
        }
        return null;
    }

    /** An op needs the same permissions inside a transaction as on its own. */
    @Nullable
    EtcdError inTxn(Accounts accounts, Principal principal, Request.Op op) {
        return op(accounts, principal, op);
    }

    /** Revoking, renewing or attaching to a lease affects its keys, so it needs write permission on all of them. */
    @Nullable
    EtcdError leaseWrite(Accounts accounts, Principal principal, long leaseId) {
        if (root(accounts, principal) == null) {
            return null;
        }
        EtcdError error = existingUser(accounts, principal);
        for (Bytes key : error == null ? leases.keys(leaseId) : List.<Bytes>of()) {
            error = error == null ? write(accounts, principal, KeyRange.single(key)) : error;
        }
        return error;
    }

    /** Checks that {@code principal} may see these key names, such as those attached to a lease. */
    @Nullable
    EtcdError listKeys(Accounts accounts, Principal principal, Iterable<Bytes> keys) {
        if (root(accounts, principal) == null) {
            return null;
        }
        EtcdError error = named(accounts, principal);
        for (Bytes key : error == null ? keys : List.<Bytes>of()) {
            error = error == null ? read(accounts, principal, KeyRange.single(key)) : error;
        }
        return error;
    }

    private @Nullable EtcdError auth(Accounts accounts, Principal principal, AuthRequest request) {
        if (request instanceof AuthRequest.Authenticate || request instanceof AuthRequest.Status) {
            return null;
        }
        EtcdError error = root(accounts, principal);
        if (request instanceof AuthRequest.UserGet get && get.name().equals(principal.user())) {
            return named(accounts, principal);
        }
        if (error != null && request instanceof AuthRequest.RoleGet get) {
            User user = accounts.user(principal.user());
            return user != null && user.roles().contains(get.name()) ? named(accounts, principal) : error;
        }
        return error;
    }
}
