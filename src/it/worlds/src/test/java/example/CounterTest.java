package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.akkad.embed.sim.Etcd;
import dev.akkad.embed.sim.EtcdWorlds;
import dev.akkad.embed.sim.World;

/** Three workers count to sixty. The first test fails: it takes a lost answer for a write that was not done. */
class CounterTest {
    @EtcdWorlds(100)
    void aTimeOutIsTakenForAFailure(World world) {
        for (int i = 0; i < 3; i++) {
            world.process("worker" + i, me -> {
                for (int n = 0; n < 20; n++) {
                    increment(me.etcd());
                }
            });
        }
        world.atEnd(me -> assertEquals("60", me.etcd().get("counter").value()));
    }

    private static void increment(Etcd etcd) {
        while (true) {
            Etcd.Entry now = etcd.get("counter");
            long next = now == null ? 1 : Long.parseLong(now.value()) + 1;
            try {
                if (etcd.putIf("counter", now == null ? 0 : now.revision(), Long.toString(next))) {
                    return;
                }
            } catch (Etcd.UnknownOutcome e) {
                // Wrong: it may have been done.
            }
        }
    }

    /** The counter has a letter for each count, so a worker can read how far it is, even after its death. */
    @EtcdWorlds(1000)
    void mended(World world) {
        for (String letter : new String[] {"a", "b", "c"}) {
            world.mayKill(letter).process(letter, me -> {
                while (true) {
                    Etcd.Entry now = me.etcd().get("counter");
                    String counted = now == null ? "" : now.value();
                    if (counted.length() - counted.replace(letter, "").length() == 20) {
                        return;
                    }
                    try {
                        me.etcd().putIf("counter", now == null ? 0 : now.revision(), counted + letter);
                    } catch (Etcd.UnknownOutcome e) {
                        world.sometimes("an outcome is unknown");
                    }
                }
            });
        }
        world.sometimes("an outcome is unknown");
        world.atEnd(me -> assertEquals(60, me.etcd().get("counter").value().length()));
    }
}
