package dev.akkad.machine;

import dev.akkad.base.BigEndian;
import dev.akkad.base.Bytes;
import dev.akkad.machine.auth.Accounts;
import dev.akkad.machine.auth.Permission;
import dev.akkad.machine.auth.Role;
import dev.akkad.machine.auth.Tenant;
import dev.akkad.machine.auth.User;
import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Protocol;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.storage.HashedStore;
import dev.akkad.machine.storage.MachineStore.Bucket;
import dev.akkad.machine.tenant.TenantRules;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Applies changes of users, roles and tenants, and stores them in etcd's buckets. One writer; any thread may read
 * {@link #accounts}. A record and the auth revision are staged in the same batch as the applied index.
 */
final class AuthApplier {
    private static final Bytes ENABLED = Bytes.utf8("authEnabled");
    private static final Bytes REVISION = Bytes.utf8("authRevision");

    private final HashedStore store;
    private final Keyspace keyspace;
    private final Supplier<Protocol> protocol;
    private volatile Accounts accounts;
    private long index;
    private List<AuthChange> changes = new ArrayList<>();

    AuthApplier(HashedStore store, Keyspace keyspace, Supplier<Protocol> protocol) {
        this.protocol = protocol;
        this.store = store;
        this.keyspace = keyspace;
        this.accounts = load(store);
    }

    private static Accounts load(HashedStore store) {
        List<User> users = new ArrayList<>();
        store.scan(Bucket.AUTH_USERS, (name, encoded) -> users.add(User.decode(encoded)));
        List<Role> roles = new ArrayList<>();
        store.scan(Bucket.AUTH_ROLES, (name, encoded) -> roles.add(Role.decode(encoded)));
        List<Tenant> tenants = new ArrayList<>();
        store.scan(
                Bucket.AUTH,
                (key, encoded) -> !key.startsWith(Tenant.KEY_PREFIX) || tenants.add(Tenant.decode(encoded)));
        Bytes enabled = store.get(Bucket.AUTH, ENABLED);
        Bytes revision = store.get(Bucket.AUTH, REVISION);
        return Accounts.of(
                        enabled != null && enabled.equals(Bytes.of(1)),
                        revision == null ? Accounts.FIRST_REVISION : BigEndian.number(revision),
                        users,
                        roles)
                .withTenants(tenants);
    }

    Accounts accounts() {
        return accounts;
    }

    /** Sets the index of the entry being applied, which becomes part of a simple token. */
    void at(long entryIndex) {
        index = entryIndex;
    }

    Outcome apply(AuthRequest.Change change) {
        return switch (change) {
            case AuthRequest.Enable _ -> enable();
            case AuthRequest.Disable _ -> disable();
            case AuthRequest.Authenticate request -> authenticate(request);
            case AuthRequest.UserAdd request -> userAdd(request);
            case AuthRequest.UserDelete request -> userDelete(request);
            case AuthRequest.UserChangePassword request -> userChangePassword(request);
            case AuthRequest.UserGrantRole request -> userGrantRole(request);
            case AuthRequest.UserRevokeRole request -> userRevokeRole(request);
            case AuthRequest.RoleAdd request -> roleAdd(request);
            case AuthRequest.RoleDelete request -> roleDelete(request);
            case AuthRequest.RoleGrantPermission request -> roleGrantPermission(request);
            case AuthRequest.RoleRevokePermission request -> roleRevokePermission(request);
            case AuthRequest.TenantChange request -> tenantChange(request);
        };
    }

    /** Returns and clears the changes since the last call. */
    List<AuthChange> drainChanges() {
        if (changes.isEmpty()) {
            return List.of();
        }
        List<AuthChange> drained = List.copyOf(changes);
        changes = new ArrayList<>();
        return drained;
    }

    /** Takes over the users and roles of a standby's source, with their revision, so that its JWTs stay valid. */
    void copy(Accounts source) {
        if (!source.isNewerThan(accounts)) {
            return;
        }
        for (User user : accounts.users()) {
            store.delete(Bucket.AUTH_USERS, Bytes.utf8(user.name()));
            User next = source.user(user.name());
            if (next == null || !next.hash().equals(user.hash()) || !source.isEnabled()) {
                changes.add(new AuthChange.TokensRevoked(user.name()));
            }
        }
        accounts.roleNames().forEach(name -> store.delete(Bucket.AUTH_ROLES, Bytes.utf8(name)));
        List<Tenant> tenants = mayChangeTenants() ? source.tenants() : accounts.tenants();
        if (mayChangeTenants()) {
            accounts.tenants().forEach(tenant -> store.delete(Bucket.AUTH, tenant.key()));
            tenants.forEach(this::stored);
        }
        source.users().forEach(this::stored);
        source.roles().forEach(role -> store.put(Bucket.AUTH_ROLES, Bytes.utf8(role.name()), role.encode()));
        store.put(Bucket.AUTH, ENABLED, Bytes.of(source.isEnabled() ? 1 : 0));
        store.put(Bucket.AUTH, REVISION, Bytes.wrap(BigEndian.of(source.revision())));
        accounts = source.withTenants(tenants);
        changes.add(new AuthChange.RightsChanged());
    }

    // Enabling, disabling and tokens.

    private Outcome enable() {
        if (accounts.isEnabled()) {
            return done();
        }
        User root = accounts.user(User.ROOT);
        if (root == null) {
            return refused(EtcdError.ROOT_USER_MISSING);
        }
        if (!root.isRoot()) {
            return refused(EtcdError.ROOT_ROLE_MISSING);
        }
        store.put(Bucket.AUTH, ENABLED, Bytes.of(1));
        accounts = accounts.enabled(true);
        changes.add(new AuthChange.RightsChanged());
        return done();
    }

    private Outcome disable() {
        if (!accounts.isEnabled()) {
            return done();
        }
        store.put(Bucket.AUTH, ENABLED, Bytes.of(0));
        changes.add(new AuthChange.AllTokensRevoked());
        return changed(accounts.enabled(false));
    }

    /** The proposer has verified the password, and detects a concurrent password change by the auth revision. */
    private Outcome authenticate(AuthRequest.Authenticate request) {
        if (!accounts.isEnabled()) {
            return refused(EtcdError.AUTH_NOT_ENABLED);
        }
        User user = accounts.user(request.name());
        if (user == null || user.noPassword()) {
            return refused(EtcdError.AUTH_FAILED);
        }
        String token = request.token() + "." + index;
        changes.add(new AuthChange.TokenIssued(token, user.name()));
        return new Outcome.Done(new Response.Authenticated(keyspace.writeRevision(), token));
    }

    // Users.

    private Outcome userAdd(AuthRequest.UserAdd request) {
        if (request.name().isEmpty()) {
            return refused(EtcdError.USER_EMPTY);
        }
        if (accounts.user(request.name()) != null) {
            return refused(EtcdError.USER_EXISTS);
        }
        return saved(new User(request.name(), request.hash(), List.of(), request.noPassword()));
    }

    private Outcome userDelete(AuthRequest.UserDelete request) {
        if (accounts.isEnabled() && request.name().equals(User.ROOT)) {
            return refused(EtcdError.INVALID_AUTH_MANAGEMENT);
        }
        if (accounts.user(request.name()) == null) {
            return refused(EtcdError.USER_NOT_FOUND);
        }
        store.delete(Bucket.AUTH_USERS, Bytes.utf8(request.name()));
        changes.add(new AuthChange.TokensRevoked(request.name()));
        disown(request.name(), tenant -> tenant.owning(false, tenant.hasRole()));
        return changed(accounts.withoutUser(request.name()));
    }

    private Outcome userChangePassword(AuthRequest.UserChangePassword request) {
        User user = accounts.user(request.name());
        if (user == null) {
            return refused(EtcdError.USER_NOT_FOUND);
        }
        changes.add(new AuthChange.TokensRevoked(user.name()));
        return saved(user.noPassword() ? user : user.withHash(request.hash()));
    }

    private Outcome userGrantRole(AuthRequest.UserGrantRole request) {
        User user = accounts.user(request.user());
        if (user == null) {
            return refused(EtcdError.USER_NOT_FOUND);
        }
        if (!request.role().equals(Role.ROOT) && accounts.role(request.role()) == null) {
            return refused(EtcdError.ROLE_NOT_FOUND);
        }
        return user.roles().contains(request.role()) ? done() : saved(user.granted(request.role()));
    }

    private Outcome userRevokeRole(AuthRequest.UserRevokeRole request) {
        boolean isRootOfRoot =
                request.user().equals(User.ROOT) && request.role().equals(Role.ROOT);
        if (accounts.isEnabled() && isRootOfRoot) {
            return refused(EtcdError.INVALID_AUTH_MANAGEMENT);
        }
        User user = accounts.user(request.user());
        if (user == null) {
            return refused(EtcdError.USER_NOT_FOUND);
        }
        if (!user.roles().contains(request.role())) {
            return refused(EtcdError.ROLE_NOT_GRANTED);
        }
        return saved(user.revoked(request.role()));
    }

    // Roles.

    private Outcome roleAdd(AuthRequest.RoleAdd request) {
        if (request.name().isEmpty()) {
            return refused(EtcdError.ROLE_EMPTY);
        }
        if (accounts.role(request.name()) != null) {
            return refused(EtcdError.ROLE_EXISTS);
        }
        return saved(new Role(request.name(), List.of()));
    }

    private Outcome roleDelete(AuthRequest.RoleDelete request) {
        if (accounts.isEnabled() && request.name().equals(Role.ROOT)) {
            return refused(EtcdError.INVALID_AUTH_MANAGEMENT);
        }
        if (accounts.role(request.name()) == null) {
            return refused(EtcdError.ROLE_NOT_FOUND);
        }
        store.delete(Bucket.AUTH_ROLES, Bytes.utf8(request.name()));

        for (User user : accounts.users()) {
            if (user.roles().contains(request.name())) {
                stored(user.revoked(request.name()));
            }
        }
        disown(request.name(), tenant -> tenant.owning(tenant.hasUser(), false));
        return changed(accounts.withoutRole(request.name()));
    }

    private Outcome roleGrantPermission(AuthRequest.RoleGrantPermission request) {
        Permission permission = request.permission();
        if (!permission.isValid()) {
            return refused(EtcdError.INVALID_AUTH_MANAGEMENT);
        }
        Role role = accounts.role(request.role());
        return role == null ? refused(EtcdError.ROLE_NOT_FOUND) : saved(role.granting(permission));
    }

    private Outcome roleRevokePermission(AuthRequest.RoleRevokePermission request) {
        Role role = accounts.role(request.role());
        if (role == null) {
            return refused(EtcdError.ROLE_NOT_FOUND);
        }
        Role less = role.revoking(request.key(), request.end());
        return less.equals(role) ? refused(EtcdError.PERMISSION_NOT_GRANTED) : saved(less);
    }

    // Tenants.

    private Outcome tenantChange(AuthRequest.TenantChange change) {
        EtcdError error = TenantRules.refusal(accounts, change);
        if (error != null) {
            return refused(error);
        }
        return switch (change) {
            case AuthRequest.TenantAdd add -> tenantAdd(TenantRules.added(accounts, add));
            case AuthRequest.TenantUpdate update -> {
                Tenant known = Objects.requireNonNull(accounts.tenant(update.name()));
                yield saved(known.withLimits(known.limits().changedBy(update.limits())));
            }
            case AuthRequest.TenantRemove remove ->
                tenantRemove(Objects.requireNonNull(accounts.tenant(remove.name())));
        };
    }

    /** Its user has no password yet, and can get one, unlike a user that is added without. */
    private Outcome tenantAdd(Tenant tenant) {
        String name = tenant.name();
        boolean lacksRole = tenant.hasRole() && accounts.role(name) == null;
        boolean lacksUser = tenant.hasUser() && accounts.user(name) == null;
        if (lacksRole) {
            Bytes prefix = tenant.prefix();
            saved(new Role(name, List.of(new Permission(Permission.Type.READWRITE, prefix, prefix.prefixEnd()))));
        }
        if (lacksUser) {
            saved(new User(name, Bytes.EMPTY, List.of(), false));
        }
        if (lacksRole || lacksUser) {
            userGrantRole(new AuthRequest.UserGrantRole(name, name));
        }
        return saved(tenant);
    }

    private Outcome tenantRemove(Tenant tenant) {
        if (tenant.hasUser()) {
            userDelete(new AuthRequest.UserDelete(tenant.name()));
        }
        if (tenant.hasRole()) {
            roleDelete(new AuthRequest.RoleDelete(tenant.name()));
        }
        store.delete(Bucket.AUTH, tenant.key());
        return changed(accounts.withTenants(accounts.tenants().stream()
                .filter(other -> !other.name().equals(tenant.name()))
                .toList()));
    }

    /** A later user or role of that name is not the tenant's. */
    private void disown(String name, UnaryOperator<Tenant> without) {
        Tenant tenant = accounts.tenant(name);
        if (tenant != null && mayChangeTenants()) {
            accounts = accounts.with(stored(without.apply(tenant)));
        }
    }

    /** A release without tenants may have restored these, and its members would leave their records as they are. */
    private boolean mayChangeTenants() {
        return protocol.get().includes(Protocol.TENANTS);
    }

    // Effects.

    /** A repetition leaves the auth revision as it is, and so disturbs no client. */
    private Outcome saved(Tenant tenant) {
        return tenant.equals(accounts.tenant(tenant.name())) ? done() : changed(accounts.with(stored(tenant)));
    }

    private Tenant stored(Tenant tenant) {
        store.put(Bucket.AUTH, tenant.key(), tenant.encode());
        return tenant;
    }

    private Outcome saved(User user) {
        return changed(accounts.with(stored(user)));
    }

    private User stored(User user) {
        store.put(Bucket.AUTH_USERS, Bytes.utf8(user.name()), user.encode());
        return user;
    }

    private Outcome saved(Role role) {
        store.put(Bucket.AUTH_ROLES, Bytes.utf8(role.name()), role.encode());
        return changed(accounts.with(role));
    }

    /** Every change increments the auth revision, so that callers authorized earlier are checked again. */
    private Outcome changed(Accounts changed) {
        long revision = accounts.revision() + 1;
        store.put(Bucket.AUTH, REVISION, Bytes.wrap(BigEndian.of(revision)));
        accounts = changed.at(revision);
        changes.add(new AuthChange.RightsChanged());
        return done();
    }

    private Outcome done() {
        return new Outcome.Done(new Response.Done(keyspace.writeRevision()));
    }

    private static Outcome refused(EtcdError error) {
        return new Outcome.Refused(error);
    }

    /** Answers an auth query; null if the request is not one. */
    @Nullable
    Outcome query(Request request, Accounts at) {
        long revision = keyspace.revision();
        if (request instanceof AuthRequest.Status) {
            return new Outcome.Done(new Response.AuthStatus(revision, at.isEnabled(), at.revision()));
        }
        if (request instanceof AuthRequest.UserList) {
            return new Outcome.Done(new Response.Names(revision, byBytes(at.userNames())));
        }
        if (request instanceof AuthRequest.RoleList) {
            return new Outcome.Done(new Response.Names(revision, byBytes(at.roleNames())));
        }
        if (request instanceof AuthRequest.UserGet get) {
            User user = at.user(get.name());
            return user == null
                    ? refused(EtcdError.USER_NOT_FOUND)
                    : new Outcome.Done(new Response.Names(revision, byBytes(user.roles())));
        }
        if (request instanceof AuthRequest.RoleGet get) {
            Role role = at.role(get.name());
            return role == null
                    ? refused(EtcdError.ROLE_NOT_FOUND)
                    : new Outcome.Done(new Response.Permissions(revision, shown(role)));
        }
        return null;
    }

    private static List<Permission> shown(Role role) {
        return role.name().equals(Role.ROOT) ? List.of(Permission.EVERYTHING) : role.permissions();
    }

    /** Sorts by UTF-8 bytes, as Go does. Java's string order differs beyond U+FFFF. */
    private static List<String> byBytes(List<String> names) {
        return names.stream()
                .sorted(Comparator.comparing(name -> Bytes.utf8(name)))
                .toList();
    }
}
