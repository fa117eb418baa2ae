package dev.akkad.raft;

import static dev.akkad.base.Checks.check;
import static dev.akkad.base.Checks.violation;

import dev.akkad.base.SizeLimits;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * Consecutive entries with constant-time access by index. Grows at the end and shrinks at both ends, in time
 * proportional to the number of entries dropped.
 *
 * <p>A ring buffer whose size is a power of two: the entry at {@code index} is in slot {@code index & mask}. A slot
 * holds an {@link Entry}, or after {@link #pack} the place of its payload in a {@link PayloadQueue}.
 */
final class EntryRing {
    private static final int SLOTS_MIN = 64;

    /** One call of {@link #pack} copies at most about this much, so that it holds up no heartbeat. */
    private static final int PACK_BYTES_MAX = 4 << 20;

    /** A command whose payload is in {@link #payloads}. */
    private record Packed(long term, long position, int length) {}

    private Object[] slots = new Object[SLOTS_MIN];
    private PayloadQueue payloads = new PayloadQueue();
    private long packedThrough;
    private long first = 1;
    private long last;
    private long bytes;

    boolean isEmpty() {
        return last < first;
    }

    /** Index of the first entry, or where it would be. */
    long first() {
        return first;
    }

    /** Index of the last entry; {@code first() - 1} when empty. */
    long last() {
        return last;
    }

    /** Sum of {@link Entry#sizeBytes}. */
    long bytes() {
        return bytes;
    }

    /** Copies the payload of a packed entry; {@link #term}, {@link #kind} and {@link #sizeBytes} do not. */
    Entry get(long index) {
        Object slot = at(index);
        return slot instanceof Packed packed
                ? new Entry(index, packed.term, Entry.Kind.COMMAND, payloads.get(packed.position, packed.length))
                : (Entry) slot;
    }

    long term(long index) {
        Object slot = at(index);
        return slot instanceof Packed packed ? packed.term : ((Entry) slot).term();
    }

    Entry.Kind kind(long index) {
        return at(index) instanceof Entry entry ? entry.kind() : Entry.Kind.COMMAND;
    }

    int sizeBytes(long index) {
        Object slot = at(index);
        return slot instanceof Packed packed ? Entry.OVERHEAD_BYTES + packed.length : ((Entry) slot).sizeBytes();
    }

    private Object at(long index) {
        if (index < first || index > last) {
            throw violation("entry %d is outside the log [%d, %d]", index, first, last);
        }
        return slots[slot(index)];
    }

    void add(Entry entry) {
        if (entry.index() != last + 1) {
            throw violation("entry %d does not follow the last index %d", entry.index(), last);
        }
        if (last - first + 1 == slots.length) {
            grow();
        }
        last++;
        slots[slot(last)] = entry;
        bytes += entry.sizeBytes();
    }

    /** Moves the payloads of the commands up to {@code index}, or of the oldest of them, into {@link #payloads}. */
    void pack(long index, long spareBytesMax) {
        long next = Math.max(packedThrough + 1, first);
        for (long copied = 0; next <= Math.min(index, last) && copied < PACK_BYTES_MAX; next++) {
            Entry entry = get(next);
            int length = entry.data().length();
            // A larger one is rare, and a second copy of it might not fit into the heap.
            if (entry.kind() == Entry.Kind.COMMAND && length <= SizeLimits.ENTRY_BYTES_MIN) {
                slots[slot(next)] = new Packed(entry.term(), payloads.add(entry.data()), length);
                copied += entry.sizeBytes();
            }
            packedThrough = next;
        }
        payloads.limitSpares(spareBytesMax);
    }

    /** Drops everything; the next entry has {@code index}. */
    void restart(long index) {
        slots = new Object[SLOTS_MIN];
        payloads = new PayloadQueue();
        packedThrough = 0;
        first = index;
        last = index - 1;
        bytes = 0;
    }

    void truncateAfter(long index) {
        check(index >= first - 1, "truncation after %d, but the log starts at %d", index, first);
        while (last > index) {
            clear(last);
            last--;
        }
        packedThrough = Math.min(packedThrough, last);
    }

    void dropThrough(long index) {
        check(index <= last, "drop through %d, but the log ends at %d", index, last);
        long droppedEnd = 0;
        while (first <= index) {
            if (at(first) instanceof Packed packed) {
                droppedEnd = packed.position + packed.length;
            }
            clear(first);
            first++;
        }
        if (droppedEnd > 0) {
            payloads.dropBefore(droppedEnd);
        }
        shrink();
    }

    /**
     * Entries in [{@code from}, {@code to}] up to a total of {@code bytesMax}, but at least one unless the range is
     * empty.
     */
    List<Entry> slice(long from, long to, long bytesMax) {
        if (from > to) {
            return List.of();
        }
        if (from < first || to > last) {
            throw violation("slice [%d, %d] is outside the log [%d, %d]", from, to, first, last);
        }
        long end = from;
        long taken = sizeBytes(from);
        while (end < to) {
            taken += sizeBytes(end + 1);
            if (taken > bytesMax) {
                break;
            }
            end++;
        }
        Entry[] copy = new Entry[(int) (end - from + 1)];
        for (long index = from; index <= end; index++) {
            copy[(int) (index - from)] = get(index);
        }
        return Collections.unmodifiableList(Arrays.asList(copy));
    }

    private int slot(long index) {
        return (int) (index & (slots.length - 1));
    }

    private void clear(long index) {
        bytes -= sizeBytes(index);
        slots[slot(index)] = null;
    }

    private void grow() {
        resize(slots.length * 2);
    }

    /** Frees the slots left over from a burst. Waiting until only a quarter is used avoids resizing back and forth. */
    private void shrink() {
        int size = slots.length;
        while (size > SLOTS_MIN && last - first + 1 < size / 4) {
            size /= 2;
        }
        if (size != slots.length) {
            resize(size);
        }
    }

    private void resize(int size) {
        Object[] resized = new Object[size];
        for (long index = first; index <= last; index++) {
            resized[(int) (index & (size - 1))] = slots[slot(index)];
        }
        slots = resized;
    }
}
