package akka.remote.artery.tcp;

import akka.actor.AbstractExtensionId;
import akka.actor.ExtendedActorSystem;
import akka.actor.Extension;
import dev.akkad.base.PendingConnections;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Unidentified connections to the peer port of one ActorSystem: those that are in the TLS handshake or have not sent
 * Artery's header. {@link PendingConnections} decides which to close when there are too many.
 */
final class PendingPeers implements Extension {
    /** Up to this many, no connection is closed to make room. */
    static final int SOFT_LIMIT = 256;
    /** Never exceeded, because each TLS connection holds 90 KiB of buffers. */
    static final int HARD_LIMIT = 1_024;

    static final Duration GRACE = Duration.ofSeconds(1);
    static final Id ID = new Id();

    private final LongSupplier nanos;
    private final PendingConnections<Runnable> waiting =
            new PendingConnections<>(new PendingConnections.Limits(SOFT_LIMIT, HARD_LIMIT, GRACE.toNanos()));

    static final class Id extends AbstractExtensionId<PendingPeers> {
        @Override
        public PendingPeers createExtension(ExtendedActorSystem system) {
            return new PendingPeers(System::nanoTime);
        }
    }

    /** @param nanos a monotonic clock */
    PendingPeers(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** @param close closes the connection; called at most once, from any thread */
    void add(Runnable close) {
        Optional<Runnable> tooMany;
        synchronized (waiting) {
            tooMany = waiting.add(close, nanos.getAsLong());
        }
        tooMany.ifPresent(Runnable::run);
    }

    /** The connection has identified itself or is closed. */
    void remove(Runnable close) {
        synchronized (waiting) {
            waiting.remove(close);
        }
    }
}
