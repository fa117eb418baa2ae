package dev.akkad.member.state;

import dev.akkad.machine.Machine;
import dev.akkad.machine.Protocol;
import dev.akkad.store.CheckpointStore;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The state machine and its store, as KeyspaceActor publishes them to other threads. Outlives every actor. */
public final class MachineState {
    private final BooleanSupplier spaceLow;

    public volatile @Nullable Machine machine;

    /** The state machine of the current KeyspaceActor incarnation; the corruption check uses it before clients do. */
    public volatile @Nullable Machine opened;

    public volatile long appliedIndex;

    /** Whether the initial corruption check has passed in this process, or is not required. */
    public volatile boolean comparedFirst;

    /** Closed when the next store is opened. */
    private volatile @Nullable CheckpointStore store;

    private volatile boolean storeReplaced;

    private volatile Runnable hurryStore = () -> {};
    private volatile long lastWanted = Long.MAX_VALUE;
    private final CompletableFuture<Void> lastWrite = new CompletableFuture<>();

    public MachineState(BooleanSupplier spaceLow) {
        this.spaceLow = spaceLow;
    }

    /** The machine's store, null until KeyspaceActor has opened it, also after a snapshot was adopted. */
    public @Nullable CheckpointStore store() {
        return storeReplaced ? null : store;
    }

    public void store(CheckpointStore opened) {
        store = opened;
        storeReplaced = false;
    }

    /** Marks the store as stale: a snapshot has replaced it on disk and is not open yet. */
    public void storeReplaced() {
        storeReplaced = true;
    }

    public void closeStore() throws IOException {
        CheckpointStore open = store;
        if (open != null) {
            open.close();
        }
    }

    /** Index up to which the store on disk holds the machine, 0 = not open yet. */
    public long durableIndex() {
        CheckpointStore open = store();
        return open == null ? 0 : open.durableIndex();
    }

    /** @param hurry tells the current KeyspaceActor of {@link #storeSoon} */
    public void onStoreSoon(Runnable hurry) {
        hurryStore = hurry;
    }

    /** Asks for what is applied to be written to the store now, instead of within a second. */
    public void storeSoon() {
        hurryStore.run();
    }

    /** For a member that stops: completes when what is applied now is in the store; never, if the store is stuck. */
    public CompletableFuture<Void> storeBeforeStop() {
        lastWanted = appliedIndex;
        storeSoon();
        stored();
        return lastWrite;
    }

    /** Call after each write to the store. */
    public void stored() {
        if (durableIndex() >= lastWanted) {
            lastWrite.complete(null);
        }
    }

    /** Whether the disk has so little space left that nothing may grow. */
    public boolean spaceLow() {
        return spaceLow.getAsBoolean();
    }

    /** Current revision of the store as applied here, 1 = empty. */
    public long revision() {
        Machine current = machine;
        return current == null ? 1 : current.revision();
    }

    /** −1 = never compacted. */
    public long compactRevision() {
        Machine current = machine;
        return current == null ? -1 : current.compactRevision();
    }

    /** The protocol that all members support, according to the log. */
    public Protocol protocol() {
        Machine current = machine;
        return current == null ? Protocol.FIRST : current.protocol();
    }
}
