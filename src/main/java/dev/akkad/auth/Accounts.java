package dev.akkad.auth;

import dev.akkad.base.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * All users and roles at one auth revision. Immutable, so that a permission check sees one consistent state.
 *
 * <p>A user's effective permissions are computed on first use and cached in this instance.
 */
public final class Accounts {
    /** The auth revision of a cluster in which no user or role was ever changed. */
    public static final long FIRST_REVISION = 1;

    private final boolean enabled;
    private final long revision;
    private final SortedMap<String, User> users;
    private final SortedMap<String, Role> roles;

    /** Users with the same roles share them, or their size would be that of users times permissions. */
    private final Map<List<String>, Rights> rightsOfRoles = new ConcurrentHashMap<>();

    private record Rights(KeySet read, KeySet write) {}

    private Accounts(boolean enabled, long revision, SortedMap<String, User> users, SortedMap<String, Role> roles) {
        this.enabled = enabled;
        this.revision = revision;
        this.users = users;
        this.roles = roles;
    }

    public static Accounts of(boolean enabled, long revision, List<User> users, List<Role> roles) {
        SortedMap<String, User> userByName = new TreeMap<>();
        users.forEach(user -> userByName.put(user.name(), user));
        SortedMap<String, Role> roleByName = new TreeMap<>();
        roles.forEach(role -> roleByName.put(role.name(), role));
        return new Accounts(enabled, revision, userByName, roleByName);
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

    /** Within one cluster's history. Enabling is the only change that leaves the revision as it is. */
    public boolean isNewerThan(Accounts other) {
        return revision > other.revision || revision == other.revision && enabled && !other.enabled;
    }

    /** Whether a user has {@code wanted} on every key of the interval; {@code end} as in {@link Permission}. */
    public boolean permits(User user, Bytes key, Bytes end, Permission.Type wanted) {
        if (user.isRoot()) {
            return true;
        }
        Rights rights = rightsOfRoles.computeIfAbsent(user.roles(), names -> rights(user));
        return (wanted.equals(Permission.Type.WRITE) || rights.read().covers(key, end))
                && (wanted.equals(Permission.Type.READ) || rights.write().covers(key, end));
    }

    /** What the permissions of a user's roles let it read: disjoint, in key order. Root needs none of them. */
    public List<Permission> readable(String userName) {
        User user = users.get(userName);
        return user == null
                ? List.of()
                : rightsOfRoles
                        .computeIfAbsent(user.roles(), names -> rights(user))
                        .read()
                        .asPermissions(Permission.Type.READ);
    }

    private Rights rights(User user) {
        List<Permission> all = new ArrayList<>();
        for (String name : user.roles()) {
            Role role = roles.get(name);
            if (role != null) {
                all.addAll(role.permissions());
            }
        }
        return new Rights(KeySet.of(all, Permission.Type.READ), KeySet.of(all, Permission.Type.WRITE));
    }

    // Modified copies.

    public Accounts enabled(boolean changed) {
        return new Accounts(changed, revision, users, roles);
    }

    public Accounts at(long changed) {
        return new Accounts(enabled, changed, users, roles);
    }

    public Accounts with(User user) {
        SortedMap<String, User> changed = new TreeMap<>(users);
        changed.put(user.name(), user);
        return new Accounts(enabled, revision, changed, roles);
    }

    public Accounts withoutUser(String name) {
        SortedMap<String, User> changed = new TreeMap<>(users);
        changed.remove(name);
        return new Accounts(enabled, revision, changed, roles);
    }

    public Accounts with(Role role) {
        SortedMap<String, Role> changed = new TreeMap<>(roles);
        changed.put(role.name(), role);
        return new Accounts(enabled, revision, users, changed);
    }

    public Accounts withoutRole(String name) {
        SortedMap<String, Role> changed = new TreeMap<>(roles);
        changed.remove(name);
        return new Accounts(enabled, revision, users, changed);
    }
}
