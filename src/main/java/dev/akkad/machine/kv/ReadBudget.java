package dev.akkad.machine.kv;

import dev.akkad.machine.mvcc.KeyValue;

/** The memory budget of a response, so that a few large ranges cannot exhaust the heap. */
public interface ReadBudget {
    /** Overhead per key-value: three objects, a list slot, and its framing on the wire. */
    long OBJECT_BYTES = 128;

    /** No limit. */
    ReadBudget ENDLESS = new ReadBudget() {
        @Override
        public boolean take(long bytes) {
            return true;
        }

        @Override
        public void giveBack() {}
    };

    /** No client waits for the response, so nothing needs to be read. */
    ReadBudget NOBODY = new ReadBudget() {
        @Override
        public boolean take(long bytes) {
            return false;
        }

        @Override
        public void giveBack() {}
    };

    /** Reserves memory. @return false if not enough is left; the read then fails */
    boolean take(long bytes);

    /** The same for a key-value that has been loaded. Other responses may hold its value already. */
    default boolean take(KeyValue kv) {
        return take(bytes(kv));
    }

    /** Releases everything reserved so far. */
    void giveBack();

    /** The approximate heap size of a key-value in a response. */
    static long bytes(KeyValue kv) {
        return OBJECT_BYTES + kv.key().length() + kv.value().length();
    }
}
