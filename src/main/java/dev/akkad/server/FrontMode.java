package dev.akkad.server;

import dev.akkad.machine.request.Response;
import dev.akkad.machine.request.StandbyState.Mode;
import dev.akkad.mvcc.Keyspace;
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
