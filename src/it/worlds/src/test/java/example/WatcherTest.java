package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.akkad.embed.sim.Etcd;
import dev.akkad.embed.sim.EtcdWorlds;
import dev.akkad.embed.sim.World;
import dev.akkad.embed.sim.WorldProcess;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** A cache follows a prefix. The first test fails: after a compaction it goes on from now, and has a gap. */
class WatcherTest {
    private static final int KEYS = 30;

    private final Map<String, String> cache = new TreeMap<>();

    @EtcdWorlds(100)
    void aCompactionIsMissed(World world) {
        run(world, false);
    }

    @EtcdWorlds(1000)
    void mended(World world) {
        run(world, true);
    }

    private void run(World world, boolean listsAgain) {
        world.process("writer", me -> {
            for (int n = 0; n < KEYS; n++) {
                put(me.etcd(), "item/" + n);
                me.sleep(Duration.ofMillis(100));
            }
            // Once more and again, for a cache that has just missed it.
            while (!cache.containsKey("item/last")) {
                put(me.etcd(), "item/last");
                me.sleep(Duration.ofSeconds(1));
            }
        });
        world.mayPause("cache").process("cache", me -> follow(world, me, listsAgain));
        world.sometimes("the watch is compacted");
        world.atEnd(me -> assertEquals(KEYS + 1, cache.size()));
    }

    private void follow(World world, WorldProcess me, boolean listsAgain) {
        long from = list(me.etcd());
        while (!cache.containsKey("item/last")) {
            try (Etcd.Changes changes = me.etcd().watch("item/", from)) {
                while (!cache.containsKey("item/last")) {
                    changes.next().forEach(entry -> cache.put(entry.key(), entry.value()));
                }
            } catch (Etcd.Refused compacted) {
                world.sometimes("the watch is compacted");
                from = listsAgain ? list(me.etcd()) : 0;
            }
        }
    }

    /** Returns the revision from which to watch. */
    private long list(Etcd etcd) {
        etcd.list("item/").forEach(entry -> cache.put(entry.key(), entry.value()));
        return etcd.revision() + 1;
    }

    private static void put(Etcd etcd, String key) {
        while (true) {
            try {
                etcd.put(key, "there");
                return;
            } catch (Etcd.UnknownOutcome e) {
                // The same value again does no harm.
            }
        }
    }
}
