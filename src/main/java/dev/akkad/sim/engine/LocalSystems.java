package dev.akkad.sim.engine;

import akka.actor.BootstrapSetup;
import akka.actor.typed.ActorSystem;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.akkad.member.HostedMember;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.Optional;

/** Makes actor systems with a server's settings, but without remoting. */
final class LocalSystems {
    private static final ClassLoader LOADER = LocalSystems.class.getClassLoader();
    private static final Config CONFIG = config();

    private LocalSystems() {}

    static ActorSystem<GuardianCommand> create(String name) {
        return ActorSystem.create(
                HostedMember.root(),
                name,
                BootstrapSetup.create(Optional.of(LOADER), Optional.of(CONFIG), Optional.empty()));
    }

    private static Config config() {
        hideSystemProperties();
        return ConfigFactory.parseMap(Map.of("akka.actor.provider", "local", "akka.daemonic", true))
                .withFallback(ConfigFactory.parseResources(LOADER, "akkad-member.conf"))
                .withFallback(ConfigFactory.defaultReference(LOADER))
                .resolve();
    }

    /**
     * They are meant for the test's own Akka. Ours would lay them over its defaults whatever settings it is given, so
     * the copy that the engine's config library keeps of them is emptied.
     */
    private static void hideSystemProperties() {
        try {
            Field copy = Class.forName("com.typesafe.config.impl.ConfigImpl$SystemPropertiesHolder")
                    .getDeclaredField("systemProperties");
            copy.setAccessible(true);
            copy.set(null, ConfigFactory.empty().root());
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the config library has changed", e);
        }
    }
}
