package dev.akkad.member.runtime.system;

import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.akkad.member.runtime.config.ConfigFiles;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * The configuration of a server's actor systems: the libraries' {@code reference.conf}, overridden by {@code
 * akkad-member.conf}.
 */
public final class SystemConfig {
    private static final Config OVERRIDES = ConfigFiles.OVERRIDES.load();
    private static final Config LOCAL = over(ConfigFiles.LOCAL_DEFAULTS);

    /** Loaded when Artery starts, which readiness does not wait for. */
    private static final class Remote {
        static final Config CONFIG = over(ConfigFiles.DEFAULTS);
    }

    private SystemConfig() {}

    private static Config over(ConfigFiles defaults) {
        return OVERRIDES.withFallback(ConfigFactory.systemProperties()).withFallback(defaults.load());
    }

    /** For a system with remoting. */
    public static Config with(Map<String, ?> overrides) {
        return ConfigFactory.parseMap(overrides).withFallback(Remote.CONFIG);
    }

    /** @param config from {@link #with} */
    public static ActorSystemSetup remote(Config config) {
        return ActorSystemSetup.create(BootstrapSetup.create(config).withClassloader(HiddenResources.LOADER));
    }

    /**
     * For the system of the member's own actors, which has no remoting.
     *
     * @param raftThread runs the actors of {@code akkad.raft-dispatcher}
     */
    public static ActorSystemSetup local(Executor raftThread) {
        Config config = ConfigFactory.parseMap(Map.of(
                        "akkad.quick-polls",
                        100,
                        "akka.actor.provider",
                        "local",
                        "akka.actor.internal-dispatcher",
                        "akka.actor.default-dispatcher",
                        "akkad.raft-dispatcher.executor",
                        BorrowedThread.class.getName()))
                .withFallback(LOCAL);
        return ActorSystemSetup.create(
                BootstrapSetup.create(config).withClassloader(HiddenResources.LOADER),
                new BorrowedThread.Lender(raftThread));
    }
}
