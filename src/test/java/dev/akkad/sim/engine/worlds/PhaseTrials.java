package dev.akkad.sim.engine.worlds;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.embed.sim.Etcd;
import dev.akkad.embed.sim.EtcdWorlds;
import dev.akkad.embed.sim.World;
import dev.akkad.embed.sim.WorldProcess;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;

/** Before, during and after the faults. {@code WorldsIT} runs them; all must pass. */
final class PhaseTrials {
    private static final String ROUGH = "seconds=5 faults=10 client-loss-permille=500";

    private int ticks;

    /** Throws unless every write is answered. */
    private static void write(WorldProcess me) {
        for (int n = 0; n < 20; n++) {
            me.etcd().put("k" + n, "v");
            me.sleep(Duration.ofMillis(300));
        }
    }

    @EtcdWorlds(value = 20, set = "faults=0")
    void nothingIsLostOrCompactedWithoutFaults(World world) {
        world.process("p", me -> {
            write(me);
            assertThat(me.etcd().watch("k", 1).next())
                    .extracting(Etcd.Entry::key)
                    .containsExactly("k0");
        });
    }

    @EtcdWorlds(value = 5, set = ROUGH)
    void faultsComeBetweenTheStartAndTheHealing(World world) {
        world.sometimes("a write fails");
        world.atStart(PhaseTrials::write);
        world.process("during", me -> {
            assertThat(me.isHealed()).isFalse();
            try {
                write(me);
            } catch (Etcd.UnknownOutcome | Etcd.Refused e) {
                world.sometimes("a write fails");
            }
        });
        world.process("reader", me -> assertThat(me.etcd().list("k")).hasSize(20));
        world.mayKill("after").process("after", me -> {
            me.awaitHealed();
            assertThat(me.isHealed()).isTrue();
            write(me);
        });
    }

    @EtcdWorlds(value = 5, set = "seconds=5 members=1")
    void aDaemonOutlivesItsProgramAndItsFaults(World world) {
        world.sometimes("it is restarted");
        world.mayKill("d").mayPause("d").daemon("d", me -> {
            if (ticks > 0) {
                world.sometimes("it is restarted");
            }
            var unused = me.executor().scheduleAtFixedRate(() -> ticks++, 0, 10, TimeUnit.MILLISECONDS);
        });
        world.atEnd(me -> {
            int before = ticks;
            me.sleep(Duration.ofMillis(50));
            assertThat(ticks).isGreaterThan(before);
        });
    }

    @AfterEach
    void daemonsHaveEnded() throws InterruptedException {
        int before = ticks;
        SECONDS.sleep(1);
        assertThat(ticks).isEqualTo(before);
    }
}
