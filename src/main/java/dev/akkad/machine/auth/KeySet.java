package dev.akkad.machine.auth;

import dev.akkad.base.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys that a set of permissions covers. Immutable. It refers to the permissions that it need not merge, so it adds
 * only a few bytes to each.
 */
final class KeySet {
    /** The end of an interval that has no upper bound, as requests write it. */
    static final Bytes OPEN_END = Bytes.of(0);

    /** In key order, and no two touch. Their types mean nothing here. */
    private final List<Permission> intervals;

    private KeySet(List<Permission> intervals) {
        this.intervals = List.copyOf(intervals);
    }

    static KeySet of(Collection<Permission> permissions, Permission.Type wanted) {
        return union(permissions.stream().filter(each -> each.type().covers(wanted)));
    }

    static KeySet union(Stream<Permission> permissions) {
        List<Permission> merged = new ArrayList<>();
        permissions.filter(each -> isBelow(each.key(), endOf(each))).sorted().forEachOrdered(next -> {
            Permission last = merged.isEmpty() ? null : merged.get(merged.size() - 1);
            if (last == null || !isAtMost(next.key(), endOf(last))) {
                merged.add(next);
            } else if (!isAtMost(endOf(next), endOf(last))) {
                Bytes end = Objects.requireNonNullElse(endOf(next), OPEN_END);
                merged.set(merged.size() - 1, new Permission(last.type(), last.key(), end));
            }
        });
        return new KeySet(merged);
    }

    /** The same keys as disjoint permissions of one type, in key order. */
    List<Permission> asPermissions(Permission.Type type) {
        return intervals.stream()
                .map(each -> new Permission(
                        type, each.key(), each.key().successor().equals(endOf(each)) ? Bytes.EMPTY : each.end()))
                .toList();
    }

    /**
     * Whether every key of the interval is in the set. As in etcd, both ends of an empty interval must lie in one
     * range.
     */
    boolean covers(Bytes key, Bytes end) {
        int at = lastFrom(key);
        if (at < 0) {
            return false;
        }
        Bytes to = endOf(key, end);
        Bytes coveredTo = endOf(intervals.get(at));
        return isBelow(key, coveredTo) && isBelow(intervals.get(at).key(), to) && isAtMost(to, coveredTo);
    }

    /** The intervals that may help to cover this one. */
    Stream<Permission> around(Bytes key, Bytes end) {
        Bytes to = endOf(key, end);
        int one = lastFrom(key);
        int other = to == null ? intervals.size() - 1 : lastFrom(to);
        return intervals.subList(Math.max(0, Math.min(one, other)), Math.max(one, other) + 1).stream();
    }

    /** The place of the last interval that begins at the key or before it, or −1. */
    private int lastFrom(Bytes key) {
        int found = Collections.binarySearch(
                intervals,
                new Permission(Permission.Type.READ, key, Bytes.EMPTY),
                Comparator.comparing(Permission::key));
        return found >= 0 ? found : -found - 2;
    }

    private static @Nullable Bytes endOf(Permission permission) {
        return endOf(permission.key(), permission.end());
    }

    /** Null means that there is no upper bound. */
    private static @Nullable Bytes endOf(Bytes key, Bytes end) {
        if (end.isEmpty()) {
            return key.successor();
        }
        return end.equals(OPEN_END) ? null : end;
    }

    private static boolean isBelow(Bytes key, @Nullable Bytes end) {
        return end == null || key.compareTo(end) < 0;
    }

    private static boolean isAtMost(@Nullable Bytes bound, @Nullable Bytes end) {
        return end == null || (bound != null && bound.compareTo(end) <= 0);
    }
}
