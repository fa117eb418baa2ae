package dev.akkad.tools.backup;

import com.google.protobuf.ByteString;
import dev.akkad.machine.wire.pb.backuppb.Change;
import dev.akkad.machine.wire.pb.mvccpb.Event;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds what one generation of a backup knows of a key, newest first. Snapshots are read only where no changes are
 * stored.
 */
public final class KeyChanges {
    /** A revision's 17 bytes, and etcd's mark. */
    private static final int TOMBSTONE_KEY_BYTES = 18;

    public interface Listener {
        /** @param value null = deleted */
        void onChange(long revision, @Nullable KeyValue value, Optional<Instant> time);

        /** Changes just before this snapshot are not stored. */
        void onSnapshot(Name snapshot, boolean hasKey);

        boolean wantsMore();
    }

    private final ByteString key;
    private final Listener listener;
    private long reportedFrom = Long.MAX_VALUE;

    public KeyChanges(ByteString key, Listener listener) {
        this.key = key;
        this.listener = listener;
    }

    public void in(Replay replay, long generation) throws IOException {
        Deque<Name> snapshots = new ArrayDeque<>(
                replay.catalog().all(Name.Kind.SNAPSHOT, generation).descendingSet());
        NavigableSet<Name> names =
                replay.catalog().all(Name.Kind.CHANGES, generation).descendingSet();
        try (ReadAhead<List<Change>> objects = ReadAhead.changes(replay.repository(), names, false)) {
            int done = 0;
            for (Iterator<Name> all = names.iterator(); all.hasNext() && listener.wantsMore(); ) {
                long first = all.next().revision();
                List<Change> changes = objects.next();
                inSnapshotsAfter(changes.get(changes.size() - 1).getRevision(), snapshots, replay);
                snapshots.removeIf(snapshot -> snapshot.revision() >= first);
                for (int i = changes.size() - 1; i >= 0; i--) {
                    in(changes.get(i));
                }
                replay.workspace().progress("reading changes", ++done, names.size());
            }
        }
        inSnapshotsAfter(0, snapshots, replay);
    }

    private void in(Change change) {
        change.getEventsList().stream()
                .filter(event -> event.getKv().getKey().equals(key))
                .reduce((earlier, later) -> later)
                .ifPresent(event -> report(
                        change.getRevision(),
                        event.getType() == Event.EventType.DELETE ? null : event.getKv(),
                        Optional.of(Instant.ofEpochMilli(change.getTime()))));
    }

    private void inSnapshotsAfter(long revision, Deque<Name> snapshots, Replay replay) throws IOException {
        while (!snapshots.isEmpty() && snapshots.element().revision() > revision && listener.wantsMore()) {
            Name snapshot = snapshots.element();
            snapshots.removeIf(equal -> equal.revision() == snapshot.revision());
            try (History history = replay.open(snapshot, false)) {
                in(history, hasKey -> listener.onSnapshot(snapshot, hasKey));
            }
        }
    }

    /** @param hasKey told first whether the key exists at the end */
    public void in(History history, Consumer<Boolean> hasKey) throws IOException {
        NavigableMap<Long, Optional<KeyValue>> found = new TreeMap<>();
        history.scan("reading a snapshot", new BitSet(), (revision, encoded) -> {
            KeyValue value = KeyValue.parseFrom(encoded);
            if (value.getKey().equals(key)) {
                found.put(
                        ByteBuffer.wrap(revision).getLong(),
                        revision.length == TOMBSTONE_KEY_BYTES ? Optional.empty() : Optional.of(value));
            }
        });
        hasKey.accept(!found.isEmpty() && found.lastEntry().getValue().isPresent());
        found.descendingMap().forEach((revision, value) -> report(revision, value.orElse(null), Optional.empty()));
    }

    private void report(long revision, @Nullable KeyValue value, Optional<Instant> time) {
        if (revision < reportedFrom && listener.wantsMore()) {
            reportedFrom = revision;
            listener.onChange(revision, value, time);
        }
    }
}
