package dev.akkad.sim.engine.worlds;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.embed.sim.EtcdWorlds;
import dev.akkad.embed.sim.World;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;

/** Programs that use the JDK's builders of threads. {@code WorldsIT} runs them. */
final class VirtualThreadTrials {
    @EtcdWorlds(value = 1, set = "members=1 faults=0")
    void builtThreadsKeepTheirProperties(World world) {
        world.process("p", me -> {
            var tenant = new InheritableThreadLocal<String>();
            List<String> seen = new ArrayList<>();
            Runnable tell = () -> seen.add(Thread.currentThread().getName() + " "
                    + Thread.currentThread().isVirtual() + " " + tenant.get());
            tenant.set("t");
            Thread.ofVirtual().name("mine").start(tell).join();
            Thread.ofPlatform()
                    .name("plain")
                    .inheritInheritableThreadLocals(false)
                    .start(tell)
                    .join();
            Thread.startVirtualThread(tell).join();
            try (var pool = Executors.newThreadPerTaskExecutor(
                    Thread.ofVirtual().name("v", 1).factory())) {
                pool.submit(tell).get();
                pool.execute(tell);
            }
            try (var pool = Executors.newVirtualThreadPerTaskExecutor()) {
                pool.execute(tell);
            }
            assertThat(seen)
                    .containsExactly("mine true t", "plain false null", " true t", "v1 true t", "v2 true t", " true t");
            try (var pool = new ForkJoinPool()) {
                var _ = pool.schedule(seen::clear, 5, SECONDS);
            }
            assertThat(seen).isEmpty();
        });
    }
}
