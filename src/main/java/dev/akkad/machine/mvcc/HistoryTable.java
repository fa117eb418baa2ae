package dev.akkad.machine.mvcc;

import dev.akkad.base.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Finds histories by key while the index is rebuilt: a hash table with open addressing. Its slots are numbers, because
 * a {@code HashMap} of a million keys doubles the garbage collector's work during a start.
 */
final class HistoryTable {
    /** What a key takes here, also while the table grows. */
    static final int ENTRY_BYTES = 48;

    /** Keys that collide more often go to a tree, so that chosen keys cannot make a start quadratic. */
    private static final int PROBES_MAX = 64;

    private final CRC32C crc = new CRC32C();
    private final List<KeyHistory> histories = new ArrayList<>();
    private final Map<Bytes, KeyHistory> overflow = new TreeMap<>();
    /** The key's hash in the upper half, its position in {@link #histories} plus one in the lower; 0 = empty. */
    private long[] slots = new long[PROBES_MAX];

    @Nullable
    KeyHistory find(Bytes key) {
        if (histories.isEmpty()) {
            return null;
        }
        int hash = hash(key);
        for (int probe = 0; probe < PROBES_MAX; probe++) {
            long slot = slots[place(hash, probe)];
            if (slot == 0) {
                break;
            }
            if ((int) (slot >>> Integer.SIZE) == hash && history(slot).key().equals(key)) {
                return history(slot);
            }
        }
        return overflow.get(key);
    }

    /** Adds the history of a key that is not in the table. */
    void add(KeyHistory history) {
        histories.add(history);
        if (histories.size() > slots.length / 2) {
            grow();
        }
        insert((long) hash(history.key()) << Integer.SIZE | histories.size());
    }

    /** Passes on all histories and lets go of them; in the order of allocation, which is the fastest to traverse. */
    void drain(Consumer<KeyHistory> sink) {
        slots = new long[PROBES_MAX];
        overflow.clear();
        histories.forEach(sink);
        histories.clear();
    }

    private void grow() {
        long[] before = slots;
        slots = new long[2 * before.length];
        for (long slot : before) {
            if (slot != 0) {
                insert(slot);
            }
        }
    }

    private void insert(long slot) {
        for (int probe = 0; probe < PROBES_MAX; probe++) {
            int place = place((int) (slot >>> Integer.SIZE), probe);
            if (slots[place] == 0) {
                slots[place] = slot;
                return;
            }
        }
        overflow.put(history(slot).key(), history(slot));
    }

    /** By the hash's upper bits, so that growing writes the new table in order. */
    private int place(int hash, int probe) {
        int mask = slots.length - 1;
        return ((hash >>> Integer.numberOfLeadingZeros(mask)) + probe) & mask;
    }

    private KeyHistory history(long slot) {
        return histories.get((int) slot - 1);
    }

    private int hash(Bytes key) {
        crc.reset();
        crc.update(key.unsafeArray(), 0, key.length());
        return (int) crc.getValue() * 0x9E3779B9;
    }
}
