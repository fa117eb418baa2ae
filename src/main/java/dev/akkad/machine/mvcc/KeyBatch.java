package dev.akkad.machine.mvcc;

import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Collects pieces and sorts them by key, while the index is rebuilt. They are held in a few arrays that are
 * used again and again, because the garbage collector would copy objects several times before they are packed.
 */
final class KeyBatch {
    /**
     * Of a packed key: main, sub, create revision, version, size or the sub of its delete, and the main of that. Of a
     * longer history: 0 and its handle.
     */
    private static final int NUMBERS = 6;

    private static final int FIRST_CAPACITY = 64;

    private byte[] keys = new byte[FIRST_CAPACITY];

    /** Key i is from {@code bounds[i]} to {@code bounds[i + 1]}. */
    private int[] bounds = new int[FIRST_CAPACITY + 1];

    private long[] numbers = new long[FIRST_CAPACITY * NUMBERS];
    private int count;

    void add(KeyPiece piece) {
        makeRoom(piece.keyLength);
        System.arraycopy(piece.key, 0, keys, bounds[count], piece.keyLength);
        bounds[count + 1] = bounds[count] + piece.keyLength;
        int at = NUMBERS * count++;
        if (piece.isPacked()) {
            numbers[at] = piece.main;
            numbers[at + 1] = piece.sub;
            numbers[at + 2] = piece.create;
            numbers[at + 3] = piece.version;
            numbers[at + 4] = piece.isDeleted() ? piece.deleteSub : piece.size;
            numbers[at + 5] = piece.deleteMain;
        } else {
            numbers[at] = 0;
            numbers[at + 1] = piece.handle;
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

    /** Passes on all pieces by key, those of one key in the order of their arrival, and is empty afterwards. */
    void drain(Consumer<KeyPiece> sink) {
        KeyPiece piece = new KeyPiece();
        for (int index : KeySort.order(keys, bounds, count)) {
            read(index, piece);
            sink.accept(piece);
        }
        count = 0;
    }

    private void read(int index, KeyPiece into) {
        int at = NUMBERS * index;
        into.setKey(0, keys, bounds[index], bounds[index + 1]);
        if (numbers[at] == 0) {
            into.handle = (int) numbers[at + 1];
        } else {
            into.setPut(numbers[at], numbers[at + 1], numbers[at + 2], numbers[at + 3], (int) numbers[at + 4]);
            if (numbers[at + 5] != 0) {
                into.setDelete(numbers[at + 5], numbers[at + 4]);
            }
        }
    }
}
