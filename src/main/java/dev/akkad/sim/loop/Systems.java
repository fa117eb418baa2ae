package dev.akkad.sim.loop;

import akka.actor.BootstrapSetup;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import dev.akkad.member.runtime.system.HiddenResources;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import scala.Function0;
import scala.concurrent.BlockContext;
import scala.concurrent.CanAwait;

/** Starts ActorSystems inside a loop, with a member's real configuration except for threads and logging. */
public final class Systems {
    private static final String DISPATCHER = SimExecutorConfigurator.class.getName();

    private static final List<String> OURS = List.of(
            "akkad.raft-dispatcher",
            "akkad.remote-dispatcher",
            "akkad.keyspace-dispatcher",
            "akkad.point-dispatcher",
            "akkad.disk-read-dispatcher",
            "akkad.read-dispatcher",
            "akkad.password-dispatcher",
            "akkad.blocking-dispatcher",
            "akkad.upkeep-dispatcher",
            "akkad.journal.dispatcher");

    private static final List<String> AKKAS = List.of(
            "akka.actor.default-dispatcher",
            "akka.actor.default-blocking-io-dispatcher",
            "akka.io.pinned-dispatcher",
            "akka.persistence.dispatchers.default-plugin-dispatcher",
            "akka.persistence.dispatchers.default-replay-dispatcher",
            "akka.persistence.dispatchers.default-stream-dispatcher");

    /** Akka loads the simulated scheduler and executor by name, and a member's class loader does not have them. */
    private static final ClassLoader LOADER = new HiddenResources(Systems.class.getClassLoader());

    private static final Config BASE = base();
    private static final Map<Integer, Config> BY_THROUGHPUT = new ConcurrentHashMap<>();

    private Systems() {}

    private static Config base() {
        ClassLoader loader = Systems.class.getClassLoader();
        Map<String, Object> keys = new LinkedHashMap<>();
        keys.put("akka.actor.provider", "local");
        keys.put("akka.scheduler.implementation", SimScheduler.class.getName());
        // The only logger that is not an actor, so startup does not block on it.
        keys.put("akka.use-slf4j", "off");
        keys.put("akka.loggers", List.of("akka.event.Logging$StandardOutLogger"));
        keys.put("akka.logging-filter", "akka.event.DefaultLoggingFilter");
        keys.put("akka.loglevel", "OFF");
        keys.put("akka.stdout-loglevel", "OFF");
        keys.put("akka.log-dead-letters", "off");
        keys.put("akka.log-dead-letters-during-shutdown", "off");
        keys.put("akka.coordinated-shutdown.run-by-jvm-shutdown-hook", "off");
        keys.put("akka.coordinated-shutdown.run-by-actor-system-terminate", "off");
        keys.put("akka.scheduled-clock-interval", "0");
        keys.put("akka.daemonic", "on");
        for (List<String> dispatchers : List.of(OURS, AKKAS)) {
            for (String dispatcher : dispatchers) {
                keys.put(dispatcher + ".type", "Dispatcher");
                keys.put(dispatcher + ".executor", DISPATCHER);
                // A deadline would let the real clock decide.
                keys.put(dispatcher + ".throughput-deadline-time", "0ms");
            }
        }
        return ConfigFactory.parseMap(keys)
                .withFallback(ConfigFactory.parseResources(loader, "akkad-member.conf"))
                .withFallback(ConfigFactory.defaultReference(loader))
                .resolve();
    }

    /**
     * Starts an ActorSystem, running the tasks that its startup blocks on.
     *
     * @param throughput the messages that an actor may handle in one turn
     */
    public static <T> ActorSystem<T> start(Loop loop, Host host, Behavior<T> guardian, String name, int throughput) {
        Config config = BY_THROUGHPUT
                .computeIfAbsent(throughput, Systems::withThroughput)
                .withValue(Worlds.KEY, ConfigValueFactory.fromAnyRef(loop.place(host)));
        BootstrapSetup setup = BootstrapSetup.create(config).withClassloader(LOADER);
        long cost = host.costNanos();
        host.costNanos(0); // tasks that startup blocks on must be ready at once
        try {
            return BlockContext.withBlockContext(new Pump(loop, host), () -> ActorSystem.create(guardian, name, setup));
        } finally {
            host.costNanos(cost);
        }
    }

    private static Config withThroughput(int throughput) {
        Map<String, Object> keys = new LinkedHashMap<>();
        OURS.forEach(dispatcher -> keys.put(dispatcher + ".throughput", throughput));
        AKKAS.forEach(dispatcher -> keys.put(dispatcher + ".throughput", throughput));
        return ConfigFactory.parseMap(keys).withFallback(BASE);
    }

    /** Akka waits for its own actors while it starts: on one thread they must run before the wait. */
    private record Pump(Loop loop, Host host) implements BlockContext {
        @Override
        public <T> T blockOn(Function0<T> thunk, CanAwait permission) {
            loop.drain(host);
            return thunk.apply();
        }
    }
}
