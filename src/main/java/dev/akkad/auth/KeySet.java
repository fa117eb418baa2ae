package dev.akkad.auth;

import dev.akkad.base.Bytes;
import dev.akkad.base.KeyUnion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The keys that a set of permissions covers. Immutable. */
final class KeySet {
    /** The end of an interval that has no upper bound, as requests write it. */
    static final Bytes OPEN_END = Bytes.of(0);

    private final KeyUnion keys = new KeyUnion();

    private KeySet() {}

    static KeySet of(Collection<Permission> permissions, Permission.Type wanted) {
        KeySet set = new KeySet();
        for (Permission permission : permissions) {
            if (permission.type().covers(wanted)) {
                set.keys.add(permission.key(), endOf(permission.key(), permission.end()));
            }
        }
        return set;
    }

    private static @Nullable Bytes endOf(Bytes key, Bytes end) {
        if (end.isEmpty()) {
            return key.successor();
        }
        return end.equals(OPEN_END) ? null : end;
    }

    /** The same keys as disjoint permissions of one type, in key order. */
    List<Permission> asPermissions(Permission.Type type) {
        List<Permission> merged = new ArrayList<>();
        keys.forEach((key, end) -> {
            boolean isSingle = key.successor().equals(end);
            merged.add(new Permission(type, key, isSingle ? Bytes.EMPTY : Objects.requireNonNullElse(end, OPEN_END)));
        });
        return merged;
    }

    /**
     * Whether every key of the interval is in the set. As in etcd, both ends of an empty interval must lie in one
     * range.
     */
    boolean covers(Bytes key, Bytes end) {
        return keys.covers(key, endOf(key, end));
    }
}
