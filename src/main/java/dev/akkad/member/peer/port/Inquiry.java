package dev.akkad.member.peer.port;

import dev.akkad.base.SizeLimits;
import dev.akkad.member.health.meter.Drops;
import dev.akkad.member.membership.recovery.Sighting;
import dev.akkad.member.peer.link.Greeting;
import dev.akkad.member.peer.link.PeerLinks;
import dev.akkad.member.peer.remote.RemoteSettings;
import dev.akkad.member.peer.remote.Roster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The questions that a process asks the members by HTTP before it is one of them. */
public final class Inquiry {

    /** It opens no connection for Raft. */
    private static final PeerLinks.Timing TIMING = PeerLinks.Timing.of(1000);

    private Inquiry() {}

    /** Blocks until one of the peers has answered, and the addresses are free again; empty if none did. */
    public static Optional<Roster> ask(RemoteSettings settings, List<String> peerUrls, Duration patience)
            throws IOException {
        try (PeerPort port = open(settings)) {
            return port.askMembers(peerUrls)
                    .thenApply(Optional::of)
                    .completeOnTimeout(Optional.empty(), patience.toNanos(), TimeUnit.NANOSECONDS)
                    .join();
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
        return PeerPort.open(Greeting.NO_MEMBER, settings, TIMING, SizeLimits.ASSUMED, new Drops(), failure -> {});
    }
}
