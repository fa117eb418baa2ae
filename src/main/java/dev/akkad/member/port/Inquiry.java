package dev.akkad.member.port;

import akka.actor.typed.ActorSystem;
import dev.akkad.base.SizeLimits;
import dev.akkad.member.link.Greeting;
import dev.akkad.member.link.PeerLinks;
import dev.akkad.member.meter.Drops;
import dev.akkad.member.remote.ClusterInfo;
import dev.akkad.member.remote.ClusterInfoQuery;
import dev.akkad.member.remote.PeerAddress;
import dev.akkad.member.remote.RemoteSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** A joining member's first question, asked from a temporary ActorSystem at the member's future addresses. */
public final class Inquiry {
    private static final long CLOSE_SECONDS_MAX = 10;

    /** It dials nobody. */
    private static final PeerLinks.Timing TIMING = PeerLinks.Timing.of(1000);

    private Inquiry() {}

    /** Blocks until one of {@code members} has answered, and the addresses are free again; empty if none did. */
    public static Optional<ClusterInfo.Answer> ask(
            RemoteSettings settings, List<PeerAddress> members, Duration patience) throws IOException {
        try (PeerPort port =
                PeerPort.open(Greeting.NO_MEMBER, settings, TIMING, SizeLimits.FORMER, new Drops(), failure -> {})) {
            ActorSystem<Void> system = port.newSystem(settings);
            try {
                port.relayTo(system);
                port.accept();
                return Optional.of(ClusterInfoQuery.ask(system, settings.advertise(), members)
                        .toCompletableFuture()
                        .orTimeout(patience.toNanos(), TimeUnit.NANOSECONDS)
                        .join());
            } catch (CompletionException e) {
                return Optional.empty();
            } finally {
                system.terminate();
                system.getWhenTerminated()
                        .toCompletableFuture()
                        .orTimeout(CLOSE_SECONDS_MAX, TimeUnit.SECONDS)
                        .join();
            }
        }
    }
}
