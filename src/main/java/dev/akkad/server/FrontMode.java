package dev.akkad.server;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.request.StandbyState;
import dev.akkad.machine.request.StandbyState.Mode;
import dev.akkad.machine.storage.LineageRecords;
import dev.akkad.machine.storage.MachineStore;
import dev.akkad.store.DataDir;
import dev.akkad.store.RestoreArea;
import dev.akkad.store.state.TableStore;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The mode by which a member's fronts act; null while they must accept nothing. Thread-safe.
 *
 * <p>Where the cluster serves but its fronts may not, an empty store relays: it is a wiped standby, and its clients
 * belong to the upstream. With data nobody can tell where they belong, so the member exits.
 */
final class FrontMode implements Supplier<@Nullable Mode> {
    private static final Logger LOG = LoggerFactory.getLogger(FrontMode.class);

    private final Supplier<Response.@Nullable Standby> status;
    private final boolean isToldToServe;
    private final Consumer<String> exit;
    private boolean isDecided;
    private boolean wasEmpty;

    FrontMode(Supplier<Response.@Nullable Standby> status, boolean isToldToServe, Consumer<String> exit) {
        this.status = status;
        this.isToldToServe = isToldToServe;
        this.exit = exit;
    }

    /**
     * Release c37a5dea served its fronts without being told to. Its directories are recognized by their lack of a
     * history id, which they are about to get, so the finding is recorded. Call before the member starts.
     */
    static boolean hasServedBefore(DataDir directory) throws IOException {
        if (!directory.frontsServe() && isServingStoreWithoutId(directory)) {
            directory.letFrontsServe();
        }
        if (directory.frontsServe()) {
            LOG.warn("the fronts serve, as they did under an older release; add"
                    + " --front-serves, which a replaced member needs");
        }
        return directory.frontsServe();
    }

    private static boolean isServingStoreWithoutId(DataDir directory) throws IOException {
        try (TableStore store = directory.openStore()) {
            AtomicBoolean hasKeys = new AtomicBoolean();
            store.scanHeads(0, Long.MAX_VALUE, head -> !hasKeys.compareAndSet(false, true));
            return hasKeys.get()
                    && store.appliedIndex() > RestoreArea.INDEX
                    && LineageRecords.stored(store).equals(Lineage.UNKNOWN)
                    && store.get(MachineStore.Bucket.META, StandbyState.RECORD) == null;
        }
    }

    @Override
    public @Nullable Mode get() {
        Response.Standby current = status.get();
        if (current == null) {
            return null;
        }
        Mode mode = current.state().modeOfFronts(isToldToServe);
        return mode == current.state().mode() || relays(current.revision()) ? mode : null;
    }

    private synchronized boolean relays(long revision) {
        if (!isDecided) {
            isDecided = true;
            wasEmpty = revision == Keyspace.EMPTY_REVISION;
            if (wasEmpty) {
                LOG.warn("the fronts relay: this cluster is empty, and has won no cut-over."
                        + " If it was a standby, seed it again; if it should serve them, pass --front-serves");
            } else {
                exit.accept("--front: this cluster is no standby, and has won no cut-over or promotion."
                        + " If it has the newest writes, pass --front-serves. If the upstream has, restore a new"
                        + " snapshot of the upstream with --standby into another directory");
            }
        }
        return wasEmpty;
    }
}
