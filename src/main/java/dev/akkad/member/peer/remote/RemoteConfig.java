package dev.akkad.member.peer.remote;

import akka.actor.Address;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Behaviors;
import akka.remote.BoundAddressesExtension;
import akka.remote.artery.tcp.SSLEngineProviderSetup;
import akka.remote.artery.tcp.TcpFraming;
import com.typesafe.config.Config;
import dev.akkad.base.tls.TlsContext;
import dev.akkad.member.runtime.system.SystemConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;

/** The configuration of the ActorSystem that runs Artery: {@link SystemConfig}, and the member's addresses. */
public final class RemoteConfig {
    /** Part of every remote actor's address, so it is the same in all members and releases. */
    public static final String SYSTEM = "akkad";

    /** For Artery, the Akka Cluster, and our actors that use them. */
    public static final String DISPATCHER = "akkad.remote-dispatcher";

    private RemoteConfig() {}

    public static Config of(RemoteSettings settings) {
        String artery = "akka.remote.artery.";
        return SystemConfig.with(Map.of(
                // One pool is enough for this system.
                "akka.loggers-dispatcher",
                DISPATCHER,
                artery + "canonical.hostname",
                PeerHost.forAkka(settings.advertise().host()),
                artery + "canonical.port",
                settings.advertise().port(),
                artery + "transport",
                settings.artery() == ArteryMode.TLS ? "tls-tcp" : "tcp",
                artery + "bind.hostname",
                InetAddress.getLoopbackAddress().getHostAddress(),
                artery + "bind.port",
                0));
    }

    /**
     * Starts an actor system whose Artery listens on loopback, in the {@link ArteryMode} of the settings.
     *
     * @throws UncheckedIOException if Akka's own {@link TcpFraming} was loaded instead of ours
     */
    public static ActorSystem<Void> newSystem(RemoteSettings settings, RelayedOrigins origins) {
        requireOwnFraming();
        ActorSystemSetup setup = SystemConfig.remote(of(settings));
        TlsContext tls = settings.tls();
        if (tls != null) {
            setup = setup.withSetup(SSLEngineProviderSetup.create(system -> new PeerTls(tls, origins, system::uptime)));
        }
        return ActorSystem.apply(Behaviors.empty(), SYSTEM, setup, DispatcherSelector.fromConfig(DISPATCHER));
    }

    /** The port of loopback at which a system's Artery listens, behind the peer port. */
    public static InetSocketAddress boundAddress(ActorSystem<?> system) {
        Address bound = BoundAddressesExtension.get(system.classicSystem())
                .boundAddresses()
                .head()
                ._2()
                .head();
        return new InetSocketAddress(
                InetAddress.getLoopbackAddress(), (Integer) bound.port().get());
    }

    /** With Akka's framing, four bytes from anyone who can reach the peer port would stop the member. */
    public static void requireOwnFraming() {
        try {
            TcpFraming.requireReplaced();
        } catch (NoSuchMethodError e) {
            throw new UncheckedIOException(
                    new IOException("akkad's jar must come before akka-remote on the class path", e));
        }
    }
}
