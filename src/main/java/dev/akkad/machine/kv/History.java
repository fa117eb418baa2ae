package dev.akkad.machine.kv;

import dev.akkad.machine.mvcc.Event;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.KeyVersion;
import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.mvcc.RevisionPart;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Past changes, for watchers. Any thread may read them, and must then check {@link #retainedRevision}. */
public final class History {
    /** The applying thread asks, so it must be quick. */
    private static final int QUIET_KEYS_MAX = 64;

    private final Keyspace keyspace;

    public History(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    /** See {@link Keyspace#retainedRevision}. */
    public long retainedRevision() {
        return keyspace.retainedRevision();
    }

    /** See {@link Keyspace#events}. */
    public void events(Revision from, long toMain, Predicate<Event> visitor) {
        keyspace.events(from, toMain, visitor);
    }

    /** The version that an event replaced; null if there was none, or only below the revision {@code oldest}. */
    public @Nullable KeyValue previous(Event event, long oldest) {
        KeyVersion replaced = keyspace.replaced(event, oldest);
        return replaced == null ? null : keyspace.load(replaced);
    }

    /** Its encoded length, which needs no disk; 0 = none. */
    public int previousLength(Event event, long oldest) {
        KeyVersion replaced = keyspace.replaced(event, oldest);
        return replaced == null ? 0 : keyspace.storedLength(replaced);
    }

    /** See {@link Keyspace#changedParts}. */
    public Optional<Collection<RevisionPart>> changedParts(
            KeyRange range, long from, long to, long keysMax, int revisionsMax) {
        return keyspace.changedParts(range, from, to, keysMax, revisionsMax);
    }

    /** Whether a small range is known to have no change from that revision on. */
    public boolean isQuietSince(KeyRange range, long from) {
        return from > keyspace.compactRevision()
                && changedParts(range, from, keyspace.revision() + 1, QUIET_KEYS_MAX, 0)
                        .isPresent();
    }
}
