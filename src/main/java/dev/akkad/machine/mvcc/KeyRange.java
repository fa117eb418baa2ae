package dev.akkad.machine.mvcc;

import dev.akkad.base.Bytes;
import java.util.Optional;

/**
 * A key interval as in etcd's requests: an empty {@code end} means the single key, one zero byte means all keys from
 * {@code key} on, anything else the half-open [key, end). If the end is not above the key, the interval is empty.
 */
public record KeyRange(Bytes key, Bytes end) {
    /** The {@code range_end} that means no upper bound. */
    public static final Bytes OPEN_END = Bytes.of(0);

    public static KeyRange single(Bytes key) {
        return new KeyRange(key, Bytes.EMPTY);
    }

    /** The keys that begin with {@code prefix}; all keys if it is empty. */
    public static KeyRange prefixed(Bytes prefix) {
        return new KeyRange(prefix.isEmpty() ? Bytes.of(0) : prefix, prefix.prefixEnd());
    }

    public boolean isSingle() {
        return end.isEmpty();
    }

    public boolean isOpenEnded() {
        return end.equals(OPEN_END);
    }

    public boolean isEmpty() {
        return !isSingle() && !isOpenEnded() && key.compareTo(end) >= 0;
    }

    /** The keys that are in both; empty if there are none. */
    public Optional<KeyRange> intersection(KeyRange other) {
        Bytes first = key.compareTo(other.key) >= 0 ? key : other.key;
        if (!contains(first) || !other.contains(first)) {
            return Optional.empty();
        }
        if (isSingle() || other.isSingle()) {
            return Optional.of(single(first));
        }
        boolean endsFirst = other.isOpenEnded() || !isOpenEnded() && end.compareTo(other.end) < 0;
        return Optional.of(new KeyRange(first, endsFirst ? end : other.end));
    }

    /** Whether all its keys begin with {@code prefix}. */
    public boolean isUnder(Bytes prefix) {
        if (!key.startsWith(prefix) || isSingle()) {
            return key.startsWith(prefix);
        }
        KeyRange all = prefixed(prefix);
        return all.isOpenEnded() || !isOpenEnded() && end.compareTo(all.end) <= 0;
    }

    public boolean contains(Bytes candidate) {
        if (isSingle()) {
            return key.equals(candidate);
        }
        return candidate.compareTo(key) >= 0 && (isOpenEnded() || candidate.compareTo(end) < 0);
    }
}
