package dev.akkad.machine.lease;

import dev.akkad.base.Bytes;
import dev.akkad.base.PrefixCoded;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A sorted map from keys to numbers, in {@link PrefixCoded} chunks. As objects, a leased key would take three times as
 * much heap as all else that a member keeps of it. Thread-safe.
 */
final class PackedKeyMap {
    /** Each lookup scans a chunk, and each change copies one. A long first key allows as much more. */
    private static final int CHUNK_BYTES_MAX = 512;

    private static final int CHUNK_OBJECT_BYTES = 104;
    private static final int UNPACKED_BYTES_MAX = 64 << 10;

    /** By the lowest key that each may hold. None is empty. */
    private final TreeMap<Bytes, byte[]> chunks = new TreeMap<>();

    private long heapBytes;

    /** Returns 0 for a key that is absent. */
    synchronized long get(Bytes key) {
        Map.Entry<Bytes, byte[]> chunk = chunks.floorEntry(key);
        if (chunk == null) {
            return 0;
        }
        PrefixCoded.Reader at = new PrefixCoded.Reader(chunk.getValue());
        return at.seek(key) ? at.number() : 0;
    }

    /** Returns the number that the key had. @param number 0 removes the key */
    synchronized long put(Bytes key, long number) {
        Map.Entry<Bytes, byte[]> chunk = chunks.floorEntry(key);
        if (chunk == null && number == 0) {
            return 0;
        }
        PrefixCoded.Reader at = new PrefixCoded.Reader(chunk == null ? new byte[0] : chunk.getValue());
        long before = at.seek(key) ? at.number() : 0;
        if (before != number) {
            PrefixCoded.Writer writer = at.writerBefore(key);
            if (number != 0) {
                writer.add(key, number);
            }
            if (before != 0) {
                at.next();
            }
            splitOrSet(chunk == null ? Bytes.EMPTY : chunk.getKey(), writer.finishWith(at));
        }
        return before;
    }

    private void splitOrSet(Bytes lowest, byte[] chunk) {
        PrefixCoded.Reader at = new PrefixCoded.Reader(chunk);
        if (chunk.length <= CHUNK_BYTES_MAX || at.next() && 2 * at.remaining() <= CHUNK_BYTES_MAX + chunk.length) {
            set(lowest, chunk);
            return;
        }
        int half = at.remaining() / 2;
        PrefixCoded.Writer left = new PrefixCoded.Writer();
        Bytes last;
        do {
            last = at.key();
            left.add(last, at.number());
        } while (at.next() && at.remaining() > half);
        set(lowest, left.finish());
        Bytes first = at.key();
        set(first.copyOfRange(0, PrefixCoded.sharedBytes(last, first) + 1), new PrefixCoded.Writer().finishWith(at));
    }

    private void set(Bytes lowest, byte[] chunk) {
        byte[] before = chunk.length == 0 ? chunks.remove(lowest) : chunks.put(lowest, chunk);
        heapBytes += chunk.length == 0 ? 0 : CHUNK_OBJECT_BYTES + lowest.length() + chunk.length;
        heapBytes -= before == null ? 0 : CHUNK_OBJECT_BYTES + lowest.length() + before.length;
    }

    /** Some keys that begin with {@code prefix}, from {@code first} on; empty only if there are none. */
    synchronized List<Bytes> someKeys(Bytes prefix, Bytes first) {
        long bytes = 0;
        List<Bytes> keys = new ArrayList<>();
        for (byte[] chunk : chunks.tailMap(Objects.requireNonNullElse(chunks.floorKey(first), first))
                .values()) {
            PrefixCoded.Reader at = new PrefixCoded.Reader(chunk);
            for (at.seek(first); !at.isAtEnd(); at.next()) {
                Bytes key = at.key();
                if (bytes >= UNPACKED_BYTES_MAX || !key.startsWith(prefix)) {
                    return keys;
                }
                keys.add(key);
                bytes += key.length();
            }
            if (!keys.isEmpty()) {
                break;
            }
        }
        return keys;
    }

    synchronized long heapBytes() {
        return heapBytes;
    }
}
