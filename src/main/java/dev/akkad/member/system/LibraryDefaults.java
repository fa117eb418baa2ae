package dev.akkad.member.system;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import java.util.Map;
import java.util.Set;

/**
 * The libraries' {@code reference.conf} without the serializers of Akka's features that no member uses. Akka creates
 * every serializer at its start and loads every class that is bound to one, and a file of settings cannot remove a key.
 */
public final class LibraryDefaults {
    private static final String SERIALIZERS = "akka.actor.serializers";
    private static final String BINDINGS = "akka.actor.serialization-bindings";
    /**
     * Not {@code akka-data-replication}: a member of release 0.1.0 runs Akka's receptionist, whose gossip is dropped
     * silently only if it can be read.
     */
    private static final Set<String> UNUSED = Set.of(
            "akka-cluster-client",
            "akka-persistence-query",
            "akka-pubsub",
            "akka-replicated-data",
            "akka-singleton",
            "akka-stream-ref",
            "daemon-create",
            "reliable-delivery",
            "replicated-event-sourcing",
            "service-key",
            "typed-cluster");

    private LibraryDefaults() {}

    public static Config load(ClassLoader loader) {
        Config all = ConfigFactory.defaultReference(loader);
        ConfigObject serializers = all.getObject(SERIALIZERS);
        for (String name : UNUSED) {
            serializers = serializers.withoutKey(name);
        }
        ConfigObject bindings = all.getObject(BINDINGS);
        for (Map.Entry<String, ConfigValue> binding : all.getObject(BINDINGS).entrySet()) {
            // A binding of our own stays, so that Akka refuses to start without its serializer.
            if (binding.getKey().startsWith("akka.")
                    && UNUSED.contains(String.valueOf(binding.getValue().unwrapped()))) {
                bindings = bindings.withoutKey(binding.getKey());
            }
        }
        return all.withValue(SERIALIZERS, serializers).withValue(BINDINGS, bindings);
    }
}
