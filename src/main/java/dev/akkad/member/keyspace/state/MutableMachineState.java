package dev.akkad.member.keyspace.state;

import dev.akkad.machine.Applied;
import dev.akkad.machine.Machine;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.wire.EntryCodec;
import dev.akkad.store.records.CheckpointStore;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The writer's side of {@link MachineState}. KeyspaceActor makes the transitions; the guardian does so only between two
 * incarnations, to adopt a snapshot, and the member's host when it stops.
 */
public final class MutableMachineState implements MachineState {
    /** One write may be under way already. The next is sealed later, and so has all that was pending before. */
    private static final int WRITES_TO_DRAIN = 2;

    public final StartupTask initialCorruptionCheck = new StartupTask();
    public final StartupTask bootstrapDefragmentation = new StartupTask();

    private final BooleanSupplier spaceLow;
    private final AppliedTerms terms = new AppliedTerms();
    private final CompletableFuture<Void> lastWrite = new CompletableFuture<>();

    private volatile @Nullable Machine machine;
    private volatile @Nullable Machine opened;
    private volatile long appliedIndex;

    /** Closed when the next store is opened. */
    private volatile @Nullable CheckpointStore store;

    private volatile boolean storeReplaced;
    private volatile Runnable hurryStore = () -> {};
    private volatile BiConsumer<EntryCodec.Decoded, Applied> clusterEntryListener = (command, applied) -> {};
    private volatile ObjLongConsumer<MemberChange> memberChangeListener = (change, requestId) -> {};
    private volatile Runnable standbyListener = () -> {};
    private volatile long lastWanted = Long.MAX_VALUE;
    private final AtomicInteger writesSinceStop = new AtomicInteger();

    public MutableMachineState(BooleanSupplier spaceLow) {
        this.spaceLow = spaceLow;
    }

    public void storeOpened(CheckpointStore next) {
        store = next;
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

    public void machineOpened(Machine next) {
        opened = next;
    }

    /** Call only once {@code next} has reached {@link #appliedIndex}, so that no reader sees the revision go back. */
    public void publishMachine(Machine next) {
        terms.begin(next.appliedTerm(), next.revision());
        machine = next;
    }

    /** Call last: whoever reads the index relies on all effects of its entries having been announced. */
    public void publishApplied(long index) {
        appliedIndex = index;
    }

    /** @param hurry tells the current KeyspaceActor of {@link #storeSoon} */
    public void onStoreSoon(Runnable hurry) {
        hurryStore = hurry;
    }

    /** Call when the published machine, or its standby state, has changed. */
    public void standbyChanged() {
        standbyListener.run();
    }

    @Override
    public void onStandbyChange(Runnable listener) {
        standbyListener = listener;
    }

    @Override
    public void onClusterEntry(BiConsumer<EntryCodec.Decoded, Applied> listener) {
        clusterEntryListener = listener;
    }

    public void clusterEntryApplied(EntryCodec.Decoded command, Applied applied) {
        clusterEntryListener.accept(command, applied);
    }

    @Override
    public void onMemberChange(ObjLongConsumer<MemberChange> listener) {
        memberChangeListener = listener;
    }

    public void memberChangeApplied(MemberChange change, long requestId) {
        memberChangeListener.accept(change, requestId);
    }

    /**
     * For a member that stops: completes when what is applied or removed now is stored; never, if the store is stuck.
     */
    public CompletableFuture<Void> storeBeforeStop() {
        lastWanted = appliedIndex;
        completeIfStored();
        return lastWrite;
    }

    /** Call after each write to the store. */
    public void stored() {
        if (lastWanted != Long.MAX_VALUE) {
            writesSinceStop.incrementAndGet();
            completeIfStored();
        }
    }

    private void completeIfStored() {
        // A compaction's removals have no index, so any pending bytes may be some.
        CheckpointStore open = store();
        boolean mayLackRemovals = open != null && open.pendingBytes() > 0 && writesSinceStop.get() < WRITES_TO_DRAIN;
        if (durableIndex() >= lastWanted && !mayLackRemovals) {
            lastWrite.complete(null);
        } else {
            storeSoon();
        }
    }

    @Override
    public @Nullable Machine machine() {
        return machine;
    }

    @Override
    public @Nullable Machine opened() {
        return opened;
    }

    @Override
    public AppliedTerms terms() {
        return terms;
    }

    @Override
    public long appliedIndex() {
        return appliedIndex;
    }

    @Override
    public @Nullable CheckpointStore store() {
        return storeReplaced ? null : store;
    }

    @Override
    public boolean awaitsInitialCorruptionCheck() {
        return initialCorruptionCheck.isPending();
    }

    @Override
    public boolean spaceLow() {
        return spaceLow.getAsBoolean();
    }

    @Override
    public void storeSoon() {
        hurryStore.run();
    }
}
