package dev.akkad.machine.auth;

import dev.akkad.base.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * All users, roles and tenants at one auth revision. Immutable, so that a permission check sees one consistent state.
 * A backup and a standby notice a change of any of them by that revision.
 *
 * <p>A role's rights are computed on first use and cached in this instance. All its users share them.
 */
public final class Accounts {
    /** The auth revision of a cluster in which no user or role was ever changed. */
    public static final long FIRST_REVISION = 1;

    private final boolean enabled;
    private final long revision;
    private final SortedMap<String, User> users;
    private final SortedMap<String, Role> roles;
    private final SortedMap<String, Tenant> tenants;

    private final Map<String, Rights> rightsOfRole = new ConcurrentHashMap<>();

    private record Rights(KeySet read, KeySet write) {
        Rights(List<Permission> permissions) {
            this(KeySet.of(permissions, Permission.Type.READ), KeySet.of(permissions, Permission.Type.WRITE));
        }
    }

    private Accounts(
            boolean enabled,
            long revision,
            SortedMap<String, User> users,
            SortedMap<String, Role> roles,
            SortedMap<String, Tenant> tenants) {
        this.enabled = enabled;
        this.revision = revision;
        this.users = users;
        this.roles = roles;
        this.tenants = tenants;
    }

    public static Accounts of(boolean enabled, long revision, List<User> users, List<Role> roles) {
        SortedMap<String, User> userByName = new TreeMap<>();
        users.forEach(user -> userByName.put(user.name(), user));
        SortedMap<String, Role> roleByName = new TreeMap<>();
        roles.forEach(role -> roleByName.put(role.name(), role));
        return new Accounts(enabled, revision, userByName, roleByName, new TreeMap<>());
    }

    public boolean isEnabled() {
        return enabled;
    }

    public long revision() {
        return revision;
    }

    public @Nullable User user(String name) {
        return users.get(name);
    }

    public @Nullable Role role(String name) {
        return roles.get(name);
    }

    /** Sorted. */
    public List<String> userNames() {
        return List.copyOf(users.keySet());
    }

    /** Sorted. */
    public List<String> roleNames() {
        return List.copyOf(roles.keySet());
    }

    public List<User> users() {
        return List.copyOf(users.values());
    }

    public List<Role> roles() {
        return List.copyOf(roles.values());
    }

    public @Nullable Tenant tenant(String name) {
        return tenants.get(name);
    }

    /** Lists them by name. */
    public List<Tenant> tenants() {
        return List.copyOf(tenants.values());
    }

    /** Within one cluster's history. Enabling is the only change that leaves the revision as it is. */
    public boolean isNewerThan(Accounts other) {
        return revision > other.revision || revision == other.revision && enabled && !other.enabled;
    }

    /** Whether a user has {@code wanted} on every key of the interval; {@code end} as in {@link Permission}. */
    public boolean permits(User user, Bytes key, Bytes end, Permission.Type wanted) {
        return user.isRoot()
                || ((wanted.equals(Permission.Type.WRITE) || cover(keysOf(user, Rights::read), key, end))
                        && (wanted.equals(Permission.Type.READ) || cover(keysOf(user, Rights::write), key, end)));
    }

    /** The permissions of several roles may cover an interval only together. */
    private static boolean cover(List<KeySet> sets, Bytes key, Bytes end) {
        for (KeySet keys : sets) {
            if (keys.covers(key, end)) {
                return true;
            }
        }
        return !end.isEmpty()
                && KeySet.union(sets.stream().flatMap(keys -> keys.around(key, end)))
                        .covers(key, end);
    }

    /** What the permissions of a user's roles let it read: disjoint, in key order. Root needs none of them. */
    public List<Permission> readable(String userName) {
        User user = users.get(userName);
        List<KeySet> sets = user == null ? List.of() : keysOf(user, Rights::read);
        return KeySet.union(sets.stream().flatMap(keys -> keys.around(Bytes.EMPTY, KeySet.OPEN_END)))
                .asPermissions(Permission.Type.READ);
    }

    private List<KeySet> keysOf(User user, Function<Rights, KeySet> kind) {
        List<KeySet> sets = new ArrayList<>(user.roles().size());
        for (String name : user.roles()) {
            Role role = roles.get(name);
            if (role != null) {
                sets.add(kind.apply(rightsOfRole.computeIfAbsent(name, same -> new Rights(role.permissions()))));
            }
        }
        return sets;
    }

    // Modified copies.

    public Accounts enabled(boolean changed) {
        return new Accounts(changed, revision, users, roles, tenants);
    }

    public Accounts at(long changed) {
        return new Accounts(enabled, changed, users, roles, tenants);
    }

    public Accounts with(User user) {
        SortedMap<String, User> changed = new TreeMap<>(users);
        changed.put(user.name(), user);
        return new Accounts(enabled, revision, changed, roles, tenants);
    }

    public Accounts withoutUser(String name) {
        SortedMap<String, User> changed = new TreeMap<>(users);
        changed.remove(name);
        return new Accounts(enabled, revision, changed, roles, tenants);
    }

    public Accounts with(Role role) {
        SortedMap<String, Role> changed = new TreeMap<>(roles);
        changed.put(role.name(), role);
        return new Accounts(enabled, revision, users, changed, tenants);
    }

    public Accounts with(Tenant tenant) {
        SortedMap<String, Tenant> changed = new TreeMap<>(tenants);
        changed.put(tenant.name(), tenant);
        return new Accounts(enabled, revision, users, roles, changed);
    }

    /** Replaces all tenants. */
    public Accounts withTenants(List<Tenant> all) {
        SortedMap<String, Tenant> changed = new TreeMap<>();
        all.forEach(tenant -> changed.put(tenant.name(), tenant));
        return new Accounts(enabled, revision, users, roles, changed);
    }

    /** Its users lose it too. */
    public Accounts withoutRole(String name) {
        SortedMap<String, Role> changed = new TreeMap<>(roles);
        changed.remove(name);
        SortedMap<String, User> revoked = new TreeMap<>(users);
        revoked.replaceAll((same, user) -> user.roles().contains(name) ? user.revoked(name) : user);
        return new Accounts(enabled, revision, revoked, changed, tenants);
    }
}
