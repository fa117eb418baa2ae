package dev.akkad.member.port;

import akka.actor.typed.ActorSystem;
import dev.akkad.base.SizeLimits;
import dev.akkad.member.link.Greeting;
import dev.akkad.member.link.PeerLinks;
import dev.akkad.member.meter.Drops;
import dev.akkad.member.recovery.Sighting;
import dev.akkad.member.remote.ClusterInfo;
import dev.akkad.member.remote.PeerAddress;
import dev.akkad.member.remote.RemoteSettings;
import dev.akkad.member.remote.legacy.ClusterInfoQuery;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A joining member's first question: by HTTP, and for former releases from a temporary ActorSystem. */
public final class Inquiry {
    private static final long CLOSE_SECONDS_MAX = 10;

    /** Spares the ActorSystem where a peer answers by HTTP. */
    private static final Duration HEAD_START = Duration.ofSeconds(1);

    /** It opens no connection for Raft. */
    private static final PeerLinks.Timing TIMING = PeerLinks.Timing.of(1000);

    private Inquiry() {}

    /** Blocks until one of the peers has answered, and the addresses are free again; empty if none did. */
    public static Optional<ClusterInfo.Answer> ask(RemoteSettings settings, List<String> peerUrls, Duration patience)
            throws IOException {
        try (PeerPort port = open(settings)) {
            CompletableFuture<ClusterInfo.Answer> answer = port.askMembers(peerUrls);
            List<PeerAddress> addresses = settings.arteryAddresses(peerUrls);
            if (addresses.isEmpty() || await(answer, HEAD_START).isPresent()) {
                return await(answer, patience);
            }
            ActorSystem<Void> system = port.newSystem(settings, true);
            try {
                port.relayTo(system);
                port.accept();
                ClusterInfoQuery.ask(system, settings.advertise(), addresses).thenAccept(answer::complete);
                return await(answer, patience);
            } finally {
                system.terminate();
                system.getWhenTerminated()
                        .toCompletableFuture()
                        .orTimeout(CLOSE_SECONDS_MAX, TimeUnit.SECONDS)
                        .join();
            }
        }
    }

    /** Blocks while it asks these members whether they serve, for a process that has no peer port. */
    public static List<Sighting> sight(RemoteSettings settings, List<List<String>> peerUrlsOfEach) throws IOException {
        try (PeerPort port = open(settings)) {
            return port.sight(peerUrlsOfEach).join();
        }
    }

    /** Lends a probe to a process that has no peer port yet. */
    public static void withProbe(RemoteSettings settings, Consumer<Probe> user) throws IOException {
        try (PeerPort port = open(settings)) {
            port.accept(); // a URL may lead to this process
            user.accept(port.probe());
        }
    }

    /** The port of a process that is no member yet. */
    public static PeerPort open(RemoteSettings settings) throws IOException {
        return PeerPort.open(Greeting.NO_MEMBER, settings, TIMING, SizeLimits.FORMER, new Drops(), failure -> {});
    }

    private static Optional<ClusterInfo.Answer> await(CompletableFuture<ClusterInfo.Answer> answer, Duration limit) {
        return answer.thenApply(Optional::of)
                .completeOnTimeout(Optional.empty(), limit.toNanos(), TimeUnit.NANOSECONDS)
                .join();
    }
}
