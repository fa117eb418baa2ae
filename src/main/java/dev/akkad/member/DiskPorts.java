package dev.akkad.member;

import dev.akkad.member.peer.state.DeleteRoom;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.environment.MemberPorts;
import dev.akkad.store.DataDir;
import dev.akkad.store.journal.JournalLog;
import dev.akkad.store.journal.LevelJournal;
import dev.akkad.store.level.NoSpaceException;
import dev.akkad.store.records.CheckpointStore;
import dev.akkad.store.state.TableStore;
import java.io.Closeable;
import java.io.IOException;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A member's ports to its data directory. */
public final class DiskPorts
        implements MemberPorts.Incoming, MemberPorts.StoreSource, MemberPorts.Upkeep, DeleteRoom.Disk, Closeable {
    private final DataDir directory;
    private final LevelJournal journal;
    private final MemberContext member;
    /** The store opened last, undecorated; the machine may hold a wrapper around it. */
    private volatile @Nullable TableStore opened;

    private volatile Consumer<IOException> damaged = failure -> {};

    public DiskPorts(DataDir directory, LevelJournal journal, HostedMember hosted) {
        this.directory = directory;
        this.journal = journal;
        this.member = hosted.context();
        directory.space().keepRoomFor(this::owedBytes);
        member.peerState().deleteRoom.bind(this);
    }

    /** A proposal is written twice: to the journal, and to the store. */
    private long owedBytes() {
        TableStore store = opened;
        return 2 * member.inFlight().pending.bytes() + (store == null ? 0 : store.pendingBytes());
    }

    public JournalLog journal() {
        return journal;
    }

    @Override
    public CheckpointStore open() throws IOException {
        TableStore store = directory.openStore();
        store.onDamage(failure -> damaged.accept(failure));
        opened = store;
        return store;
    }

    @Override
    public void adopt(long index) throws IOException {
        try {
            directory.adopt(index);
        } catch (IOException e) {
            throw NoSpaceException.ifFull(e);
        }
    }

    @Override
    public CheckpointStore.Incoming open(long index) throws IOException {
        return directory.incoming(index);
    }

    @Override
    public void discard(Set<Long> wanted) throws IOException {
        directory.discardReceived(wanted);
    }

    @Override
    public void measure() throws IOException {
        directory.requireNotReplaced();
        directory.space().refresh();
        member.env().meters().autopilot().filesAside(directory.hasFilesAside());
    }

    @Override
    public long roomBytes() {
        return directory.space().roomBytes();
    }

    @Override
    public long headroomBytes() {
        return directory.space().marks().headroomBytes();
    }

    @Override
    public boolean isFull() {
        return directory.space().isFull();
    }

    @Override
    public boolean hasAmpleSpace() {
        return directory.space().isAmple();
    }

    @Override
    public boolean reclaim() throws IOException {
        TableStore store = opened;
        return store != null && store.reclaim(member.env().settings().limits().quotaBytes());
    }

    @Override
    public TableStore.Steps defragment() {
        TableStore store = opened;
        return store == null ? () -> false : store.defragment();
    }

    /** Before the store is open, the pass has yet to begin. */
    @Override
    public boolean scrub(long bytesMax) throws IOException {
        TableStore store = opened;
        return store == null || store.scrub(bytesMax);
    }

    @Override
    public void onDamage(Consumer<IOException> listener) {
        damaged = listener;
    }

    /** Releases the data directory; call once the actors have stopped. */
    @Override
    public void close() throws IOException {
        journal.close();
        member.machineState().closeStore();
        directory.close();
    }
}
