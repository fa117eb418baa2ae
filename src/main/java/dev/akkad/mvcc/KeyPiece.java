package dev.akkad.mvcc;

import java.util.Arrays;

/**
 * A key with one put or with a longer history, on its way into a leaf. One object is filled again for each key, because
 * a start packs every key twice, which would take six objects for each. Whoever is passed one must copy it to keep it.
 */
final class KeyPiece {
    private static final byte[] NOTHING = {};

    /** Its first {@link #keyLength} bytes are the key. */
    byte[] key = NOTHING;

    int keyLength;

    /** Of the longer history. If there is none, the following numbers are those of the put. */
    int handle;

    long main;
    long sub;
    long create;
    long version;
    int size;

    static KeyPiece ofPut(KeyHistory put) {
        KeyPiece piece = ofKey(put);
        piece.setPut(put);
        return piece;
    }

    /** Gives a handle to a history that needs one. */
    static KeyPiece of(KeyHistory history, UnsettledKeys unsettled) {
        if (history.isSinglePut()) {
            return ofPut(history);
        }
        KeyPiece piece = ofKey(history);
        piece.handle = unsettled.add(history);
        return piece;
    }

    private static KeyPiece ofKey(KeyHistory history) {
        KeyPiece piece = new KeyPiece();
        piece.setKey(0, history.keyBytes(), 0, history.keyBytes().length);
        return piece;
    }

    /** Keeps the key's first {@code kept} bytes, and replaces the rest. */
    void setKey(int kept, byte[] rest, int from, int to) {
        keyLength = kept + to - from;
        if (keyLength > key.length) {
            key = Arrays.copyOf(key, keyLength);
        }
        System.arraycopy(rest, from, key, kept, to - from);
    }

    void setPut(KeyHistory put) {
        setPut(put.firstMain(), put.firstSub(), put.firstCreate(), put.firstVersion(), (int) put.liveBytes());
    }

    void setPut(long main, long sub, long create, long version, int size) {
        this.handle = UnsettledKeys.NONE;
        this.main = main;
        this.sub = sub;
        this.create = create;
        this.version = version;
        this.size = size;
    }

    /** @param recordBytes as {@link RevisionHead#length} */
    void set(KeyVersion put, int recordBytes) {
        setKey(0, put.key().unsafeArray(), 0, put.key().length());
        setPut(
                put.modRevision(),
                put.revision().sub(),
                put.createRevision(),
                put.version(),
                KeyHistory.asKept(recordBytes));
    }

    /** Keeps its handle, if it has one. */
    void setHistory(KeyHistory longer, UnsettledKeys unsettled) {
        if (isPut()) {
            handle = unsettled.add(longer);
        } else {
            unsettled.replace(handle, longer);
        }
    }

    void copyFrom(KeyPiece other) {
        setKey(0, other.key, 0, other.keyLength);
        setPut(other.main, other.sub, other.create, other.version, other.size);
        handle = other.handle;
    }

    byte[] copyOfKey() {
        return Arrays.copyOf(key, keyLength);
    }

    int compareKeys(KeyPiece other) {
        return Arrays.compareUnsigned(key, 0, keyLength, other.key, 0, other.keyLength);
    }

    boolean isPut() {
        return handle == UnsettledKeys.NONE;
    }

    /** Of a put, a new history. */
    KeyHistory history(UnsettledKeys unsettled) {
        return isPut() ? KeyHistory.ofPut(copyOfKey(), main, sub, create, version, size) : unsettled.require(handle);
    }
}
