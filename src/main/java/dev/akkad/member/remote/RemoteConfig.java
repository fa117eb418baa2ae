package dev.akkad.member.remote;

import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.remote.artery.tcp.SSLEngineProviderSetup;
import akka.remote.artery.tcp.TcpFraming;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.akkad.tls.TlsContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;

/**
 * The configuration of a member's ActorSystem: the libraries' {@code reference.conf}, overridden by {@code
 * akkad-member.conf}, overridden by the member's addresses. System properties and other files are ignored.
 */
public final class RemoteConfig {
    /** Name of every member's ActorSystem; part of every actor's address, so it is the same everywhere. */
    public static final String SYSTEM = "akkad";

    private RemoteConfig() {}

    public static Config of(RemoteSettings settings) {
        ClassLoader loader = RemoteConfig.class.getClassLoader();
        String artery = "akka.remote.artery.";
        Config addresses = ConfigFactory.parseMap(Map.of(
                artery + "canonical.hostname",
                        PeerHost.forAkka(settings.advertise().host()),
                artery + "canonical.port", settings.advertise().port(),
                artery + "transport", settings.tls() == null ? "tcp" : "tls-tcp",
                artery + "bind.hostname", settings.bindHost(),
                artery + "bind.port", settings.bindPort()));
        return addresses
                .withFallback(ConfigFactory.parseResources(loader, "akkad-member.conf"))
                .withFallback(ConfigFactory.defaultReference(loader))
                .resolve();
    }

    /**
     * The configuration and, if there is any, the TLS of the peer port. Every ActorSystem with a peer port is created
     * from this.
     *
     * @throws UncheckedIOException if Akka's own {@link TcpFraming} was loaded instead of ours
     */
    public static ActorSystemSetup setup(RemoteSettings settings) {
        requireOwnFraming();
        ActorSystemSetup setup = ActorSystemSetup.create(BootstrapSetup.create(of(settings)));
        TlsContext tls = settings.tls();
        return tls == null
                ? setup
                : setup.withSetup(SSLEngineProviderSetup.create(system -> new PeerTls(tls, system::uptime)));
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
