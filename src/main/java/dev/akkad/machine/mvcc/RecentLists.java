package dev.akkad.machine.mvcc;

import dev.akkad.base.Bytes;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lets a list share the records of the last one that began at the same key. Thread-safe.
 *
 * <p>Clients tend to list one range at the same moment, as after a restart. With a copy for each, every garbage
 * collection would move them all.
 */
public interface RecentLists {
    RecentLists NONE = new RecentLists() {
        @Override
        public Records find(Bytes from) {
            return Records.NONE;
        }

        @Override
        public void add(Bytes from, Map<Revision, Bytes> records) {}
    };

    /** The shared records of one list. They may vanish at any time. */
    @FunctionalInterface
    interface Records {
        Records NONE = revision -> null;

        @Nullable
        Bytes get(Revision revision);
    }

    Records find(Bytes from);

    /** @param records immutable; found for as long as their list holds this map */
    void add(Bytes from, Map<Revision, Bytes> records);
}
