package dev.akkad.machine.mvcc;

import java.util.Arrays;

/**
 * A key with a packable history or with a longer one, on its way into a leaf. One object is filled again for each key,
 * because a start packs every key twice, which would take six objects for each. Whoever is passed one must copy it to
 * keep it.
 */
final class KeyPiece {
    private static final byte[] NOTHING = {};

    /** Its first {@link #keyLength} bytes are the key. */
    byte[] key = NOTHING;

    int keyLength;

    /** Of the longer history. If there is none, the following numbers are those of the put. */
    int handle = UnsettledKeys.NONE;

    long main;
    long sub;
    long create;
    long version;
    int size;

    /** Of the tombstone after the put; 0 = none. If the put is compacted, its version is 0. */
    long deleteMain;

    long deleteSub;

    static KeyPiece ofPackable(KeyHistory history) {
        KeyPiece piece = ofKey(history);
        piece.setPackable(history);
        return piece;
    }

    /** Gives a handle to a history that needs one. */
    static KeyPiece of(KeyHistory history, UnsettledKeys unsettled) {
        KeyPiece piece = ofKey(history);
        piece.setHistory(history, unsettled);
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

    void setPackable(KeyHistory history) {
        setPut(history.firstMain(), history.firstSub(), history.firstCreate(), history.firstVersion(), (int)
                history.liveBytes());
        if (!history.isLive()) {
            setDelete(history.lastMain(), history.lastSub());
        }
    }

    void setDelete(long tombstoneMain, long tombstoneSub) {
        size = 0;
        deleteMain = tombstoneMain;
        deleteSub = tombstoneSub;
    }

    void setPut(long main, long sub, long create, long version, int size) {
        this.handle = UnsettledKeys.NONE;
        this.main = main;
        this.sub = sub;
        this.create = create;
        this.version = version;
        this.size = size;
        this.deleteMain = 0;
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

    /** Keeps its handle, if it has one. A history that has one is never packable. */
    void setHistory(KeyHistory longer, UnsettledKeys unsettled) {
        if (longer.isPackable()) {
            setPackable(longer);
        } else if (isPacked()) {
            handle = unsettled.add(longer);
        } else {
            unsettled.replace(handle, longer);
        }
    }

    /** Frees its handle, if it has one. */
    void detach(UnsettledKeys unsettled) {
        if (!isPacked()) {
            unsettled.remove(handle);
            handle = UnsettledKeys.NONE;
        }
    }

    void copyFrom(KeyPiece other) {
        setKey(0, other.key, 0, other.keyLength);
        setPut(other.main, other.sub, other.create, other.version, other.size);
        handle = other.handle;
        deleteMain = other.deleteMain;
        deleteSub = other.deleteSub;
    }

    byte[] copyOfKey() {
        return Arrays.copyOf(key, keyLength);
    }

    int compareKeys(KeyPiece other) {
        return Arrays.compareUnsigned(key, 0, keyLength, other.key, 0, other.keyLength);
    }

    boolean isPacked() {
        return handle == UnsettledKeys.NONE;
    }

    /** Of a packed key. */
    boolean isDeleted() {
        return deleteMain != 0;
    }

    /** Of a packed key, a new history. */
    KeyHistory history(UnsettledKeys unsettled) {
        if (!isPacked()) {
            return unsettled.require(handle);
        }
        return isDeleted()
                ? KeyHistory.ofDeleted(copyOfKey(), main, sub, create, version, deleteMain, deleteSub)
                : KeyHistory.ofPut(copyOfKey(), main, sub, create, version, size);
    }
}
