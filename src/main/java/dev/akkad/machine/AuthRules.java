package dev.akkad.machine;

import dev.akkad.auth.Accounts;
import dev.akkad.auth.Permission;
import dev.akkad.auth.User;
import dev.akkad.base.Bytes;
import dev.akkad.lease.Leases;
import dev.akkad.mvcc.KeyRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Who may do what (semantics 11.4): each check gives null, or why not.
 *
 * <p>It is asked when an entry is applied, and when a read is answered; the same rules for both. Not final: tests break
 * one rule at a time, to see that its test notices.
 */
class AuthRules {
    private final Leases leases;
    private boolean isForLog;

    AuthRules(Leases leases) {
        this.leases = leases;
    }

    /** Entries are judged as by the first release: an empty range needs a permission around both its ends. */
    final AuthRules forLog() {
        isForLog = true;
        return this;
    }

    /** Whether {@code principal} has shown a name: that of a certificate or of an old token will do, as in etcd. */
    @Nullable
    EtcdError named(Accounts accounts, Principal principal) {
        return accounts.isEnabled() && !principal.isSelf() && principal.authRevision() == 0
                ? EtcdError.USER_EMPTY
                : null;
    }

    /**
     * In whose name a request goes into the log. Members of all releases must decide alike when they apply it, so what
     * touches no key, and only earlier releases refuse, goes in the name of the cluster.
     */
    final Principal proposer(Accounts accounts, Principal principal, Request request) {
        boolean isHarmless = request instanceof Request.LeaseGrant
                ? named(accounts, principal) == null && somebody(accounts, principal) != null
                : request instanceof Request.DeleteRange delete
                        && delete.range().isEmpty()
                        && op(accounts, principal, delete) == null;
        return isHarmless ? Principal.SELF : principal;
    }

    /** Whether {@code principal} may renew a lease. */
    final @Nullable EtcdError renew(Accounts accounts, Principal principal, long leaseId) {
        EtcdError error = leaseWrite(accounts, principal, leaseId);
        return error != null && leases.keys(leaseId).isEmpty() ? named(accounts, principal) : error;
    }

    /** Whether {@code principal} is a user, known at the present revision. */
    @Nullable
    EtcdError somebody(Accounts accounts, Principal principal) {
        if (!accounts.isEnabled() || principal.isSelf()) {
            return null;
        }
        EtcdError error = known(accounts, principal);
        return error == null && accounts.user(principal.user()) == null ? EtcdError.PERMISSION_DENIED : error;
    }

    /** Whether {@code principal} may administer. */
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

    /** Whether rights may have changed since it was found out who asks. */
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

    /** A watch tells what a read would. */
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
        if (request instanceof Request.SetDowngrade) {
            return root(accounts, principal);
        }
        return null; // members speak of themselves: no client can ask for it
    }

    @Nullable
    EtcdError leaseGrant(Accounts accounts, Principal principal) {
        return somebody(accounts, principal);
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
            // Who could not revoke the lease must not attach more keys to it.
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

    /** Whichever branch runs, both must be allowed: else the outcome would tell what may not be read. */
    private @Nullable EtcdError branch(Accounts accounts, Principal principal, List<Request.Op> ops) {
        for (Request.Op op : ops) {
            EtcdError error = inTxn(accounts, principal, op);
            if (error != null) {
                return error;
            }
        }
        return null;
    }

    /** Inside a transaction an op needs all that it needs alone. */
    @Nullable
    EtcdError inTxn(Accounts accounts, Principal principal, Request.Op op) {
        return op(accounts, principal, op);
    }

    /** To revoke or renew a lease, or to attach to it, is to decide about its keys. */
    @Nullable
    EtcdError leaseWrite(Accounts accounts, Principal principal, long leaseId) {
        if (root(accounts, principal) == null) {
            return null;
        }
        EtcdError error = somebody(accounts, principal);
        for (Bytes key : error == null ? leases.keys(leaseId) : List.<Bytes>of()) {
            error = error == null ? write(accounts, principal, KeyRange.single(key)) : error;
        }
        return error;
    }

    /** Whether {@code principal} may hear of these keys, as of those on a lease. */
    @Nullable
    EtcdError hear(Accounts accounts, Principal principal, List<Bytes> keys) {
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
