package dev.akkad.member.system;

import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * The configuration of a server's actor systems: the libraries' {@code reference.conf}, overridden by {@code
 * akkad-member.conf}.
 */
public final class SystemConfig {
    private static final ClassLoader LOADER = SystemConfig.class.getClassLoader();
    private static final Config SHARED = ConfigFactory.parseResources(LOADER, "akkad-member.conf")
            .withFallback(ConfigFactory.defaultReference(LOADER))
            .resolve();

    private SystemConfig() {}

    /** Parses the files, unless that is done. */
    public static void load() {}

    public static Config with(Map<String, ?> overrides) {
        return ConfigFactory.parseMap(overrides).withFallback(SHARED);
    }

    /**
     * For the system of the member's own actors, which has no remoting.
     *
     * @param raftThread runs the actors of {@code akkad.raft-dispatcher}
     */
    public static ActorSystemSetup local(Executor raftThread) {
        Config config = with(Map.of(
                "akka.actor.provider", "local",
                "akka.actor.internal-dispatcher", "akka.actor.default-dispatcher",
                "akkad.raft-dispatcher.executor", BorrowedThread.class.getName()));
        return ActorSystemSetup.create(BootstrapSetup.create(config), new BorrowedThread.Lender(raftThread));
    }
}
