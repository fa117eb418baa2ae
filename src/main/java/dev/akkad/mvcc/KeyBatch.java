package dev.akkad.mvcc;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * Collects histories and sorts them by key, while the index is rebuilt. Single puts are held in a few arrays that are
 * used again and again, because the garbage collector would copy objects several times before they are packed.
 */
final class KeyBatch {
    /** Of a single put: main, sub, create revision, version and size. Of a longer history: 0 and its position. */
    private static final int NUMBERS = 5;

    private static final int FIRST_CAPACITY = 64;

    private final List<KeyHistory> longer = new ArrayList<>();
    private byte[] keys = new byte[FIRST_CAPACITY];

    /** Key i is from {@code bounds[i]} to {@code bounds[i + 1]}. */
    private int[] bounds = new int[FIRST_CAPACITY + 1];

    private long[] numbers = new long[FIRST_CAPACITY * NUMBERS];
    private int count;

    void add(KeyHistory history) {
        byte[] key = history.keyBytes();
        makeRoom(key.length);
        System.arraycopy(key, 0, keys, bounds[count], key.length);
        bounds[count + 1] = bounds[count] + key.length;

        int at = NUMBERS * count++;
        if (history.isSinglePut()) {
            numbers[at] = history.firstMain();
            numbers[at + 1] = history.firstSub();
            numbers[at + 2] = history.firstCreate();
            numbers[at + 3] = history.firstVersion();
            numbers[at + 4] = history.liveBytes();
        } else {
            numbers[at] = 0;
            numbers[at + 1] = longer.size();
            longer.add(history);
        }
    }

    private void makeRoom(int keyBytes) {
        if (keyBytes > keys.length - bounds[count]) {
            keys = Arrays.copyOf(keys, Math.max(bounds[count] + keyBytes, 2 * keys.length));
        }
        if (count + 1 == bounds.length) {
            bounds = Arrays.copyOf(bounds, 2 * count + 1);
            numbers = Arrays.copyOf(numbers, 2 * count * NUMBERS);
        }
    }

    long bytes() {
        return bounds[count] + (long) count * NUMBERS * Long.BYTES;
    }

    /** Passes on all histories by key, those of one key in the order of their arrival, and is empty afterwards. */
    void drain(Consumer<KeyHistory> sink) {
        for (int index : KeySort.order(keys, bounds, count)) {
            sink.accept(history(index));
        }
        count = 0;
        longer.clear();
    }

    private KeyHistory history(int index) {
        int at = NUMBERS * index;
        if (numbers[at] == 0) {
            return longer.get((int) numbers[at + 1]);
        }
        byte[] key = Arrays.copyOfRange(keys, bounds[index], bounds[index + 1]);
        return KeyHistory.ofPut(
                key, numbers[at], numbers[at + 1], numbers[at + 2], numbers[at + 3], (int) numbers[at + 4]);
    }
}
