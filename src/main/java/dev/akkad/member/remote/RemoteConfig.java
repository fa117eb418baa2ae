package dev.akkad.member.remote;

import akka.actor.Address;
import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorSystem;
import akka.remote.BoundAddressesExtension;
import akka.remote.artery.tcp.SSLEngineProviderSetup;
import akka.remote.artery.tcp.TcpFraming;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import dev.akkad.member.system.BorrowedThread;
import dev.akkad.tls.TlsContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * The configuration of a member's ActorSystem: the libraries' {@code reference.conf}, overridden by {@code
 * akkad-member.conf}, overridden by the member's addresses. System properties and other files are ignored.
 */
public final class RemoteConfig {
    /** Name of every member's ActorSystem; part of every actor's address, so it is the same everywhere. */
    public static final String SYSTEM = "akkad";

    /** For Artery, the Akka Cluster, and our actors that use them. */
    static final String DISPATCHER = "akkad.remote-dispatcher";

    private RemoteConfig() {}

    public static Config of(RemoteSettings settings) {
        ClassLoader loader = RemoteConfig.class.getClassLoader();
        String artery = "akka.remote.artery.";
        Config addresses = ConfigFactory.parseMap(Map.of(
                artery + "canonical.hostname",
                        PeerHost.forAkka(settings.advertise().host()),
                artery + "canonical.port", settings.advertise().port(),
                artery + "transport", settings.tls() == null ? "tcp" : "tls-tcp",
                artery + "bind.hostname", InetAddress.getLoopbackAddress().getHostAddress(),
                artery + "bind.port", 0));
        return addresses
                .withFallback(ConfigFactory.parseResources(loader, "akkad-member.conf"))
                .withFallback(ConfigFactory.defaultReference(loader))
                .resolve();
    }

    /**
     * The configuration and, if there is any, the TLS of the peer port. Every ActorSystem with a peer port is created
     * from this.
     *
     * @param raftThread runs the actors of {@code akkad.raft-dispatcher}
     * @throws UncheckedIOException if Akka's own {@link TcpFraming} was loaded instead of ours
     */
    public static ActorSystemSetup setup(RemoteSettings settings, RelayedOrigins origins, Executor raftThread) {
        requireOwnFraming();
        Config config = of(settings)
                .withValue(
                        "akkad.raft-dispatcher.executor",
                        ConfigValueFactory.fromAnyRef(BorrowedThread.class.getName()));
        ActorSystemSetup setup =
                ActorSystemSetup.create(BootstrapSetup.create(config), new BorrowedThread.Lender(raftThread));
        TlsContext tls = settings.tls();
        return tls == null
                ? setup
                : setup.withSetup(SSLEngineProviderSetup.create(system -> new PeerTls(tls, origins, system::uptime)));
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
    private static void requireOwnFraming() {
        try {
            TcpFraming.requireReplaced();
        } catch (NoSuchMethodError e) {
            throw new UncheckedIOException(
                    new IOException("akkad's jar must come before akka-remote on the class path", e));
        }
    }
}
