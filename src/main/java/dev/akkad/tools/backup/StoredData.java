package dev.akkad.tools.backup;

import dev.akkad.base.Bytes;
import dev.akkad.machine.lineage.Position;
import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.storage.CompactionRecords;
import dev.akkad.machine.storage.LineageRecords;
import dev.akkad.machine.storage.MachineStore;
import dev.akkad.member.peer.codec.CodecException;
import dev.akkad.member.peer.codec.EventCodec;
import dev.akkad.raft.Entry;
import dev.akkad.raft.RaftEvent;
import dev.akkad.store.OfflineStore;
import java.io.IOException;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** How far a stopped member has come, for a comparison with a backup. */
public final class StoredData {
    private StoredData() {}

    public static Position positionOf(MachineStore store) {
        // A compaction may have taken the last revision's only record.
        long[] revision = {
            Math.max(
                    Keyspace.EMPTY_REVISION, new CompactionRecords(store).load().revision())
        };
        store.scanRevisions(revision[0], Long.MAX_VALUE, (at, isTombstone, encoded) -> {
            revision[0] = at.main();
            return true;
        });
        return Position.of(LineageRecords.stored(store), revision[0]);
    }

    /** The commands that only the journal has. Each makes at most one revision. */
    public static int unstoredCommands(OfflineStore offline) throws IOException {
        NavigableSet<Long> commands = new TreeSet<>();
        offline.replay(record -> entriesOf(record.payload()).forEach(entry -> {
            commands.tailSet(entry.index(), true).clear();
            if (entry.index() > offline.index()
                    && entry.kind() == Entry.Kind.COMMAND
                    && !entry.data().isEmpty()) {
                commands.add(entry.index());
            }
        }));
        return commands.size();
    }

    private static Stream<Entry> entriesOf(Bytes record) {
        try {
            return EventCodec.decode(record).stream()
                    .flatMap(event -> event instanceof RaftEvent.EntriesAppended appended
                            ? appended.entries().stream()
                            : Stream.empty());
        } catch (CodecException e) {
            throw new IllegalStateException("unreadable journal record: " + e.getMessage(), e);
        }
    }
}
