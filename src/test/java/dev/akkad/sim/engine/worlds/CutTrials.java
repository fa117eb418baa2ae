package dev.akkad.sim.engine.worlds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.embed.sim.Etcd;
import dev.akkad.embed.sim.EtcdWorlds;
import dev.akkad.embed.sim.SimulatedGrpc;
import dev.akkad.embed.sim.World;
import dev.akkad.embed.sim.WorldProcess;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.options.PutOption;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** One process is cut off from a cluster that goes on serving. */
final class CutTrials {
    private static final Duration LONG = Duration.ofSeconds(20);

    /** The bug: it ignores the end of its keep-alive. */
    private static void holdLock(WorldProcess me) throws Exception {
        Client client = SimulatedGrpc.connect(me, Client.builder()).build();
        while (true) {
            try {
                PutOption leased = PutOption.builder()
                        .withLeaseId(new Session(client, 3).lease())
                        .build();
                client.getKVClient()
                        .put(Session.bytes("lock"), Session.bytes("mine"), leased)
                        .get(5, TimeUnit.SECONDS);
                return;
            } catch (ExecutionException | TimeoutException e) {
                me.sleep(Duration.ofMillis(100));
            }
        }
    }

    private static void expectTheLockToStay(World world) {
        world.daemon("holder", CutTrials::holdLock);
        world.atEnd(me -> {
            me.sleep(LONG);
            assertThat(me.etcd().get("lock")).as("the lock").isNotNull();
        });
    }

    @EtcdWorlds(value = 2, set = "faults=0")
    void nobodyIsCutOffUnasked(World world) {
        expectTheLockToStay(world);
    }

    @EtcdWorlds(value = 20, set = "faults=0")
    void aDrawnCutFindsTheBug(World world) {
        expectTheLockToStay(world.mayCutOff("holder"));
    }

    @EtcdWorlds(30)
    void theClustersFaultsFindTheBug(World world) {
        expectTheLockToStay(world);
    }

    @EtcdWorlds(value = 2, set = "faults=0")
    void aCutHoldsMessagesUntilTheTestEndsIt(World world) {
        world.process("writer", me -> {
            world.cutOff("writer");
            assertThatThrownBy(() -> me.etcd().put("k", "late")).isInstanceOf(Etcd.UnknownOutcome.class);
        });
        world.process("other", me -> {
            me.sleep(LONG);
            assertThat(me.etcd().get("k")).isNull();
            world.reconnect("writer");
            me.sleep(LONG);
        });
        world.atEnd(me -> assertThat(me.etcd().get("k").value()).isEqualTo("late"));
    }

    @EtcdWorlds(1)
    void forgetsToConnect(World world) {
        world.process(
                "p",
                me -> Client.builder()
                        .endpoints("http://127.0.0.1:1")
                        .build()
                        .getKVClient()
                        .get(Session.bytes("k"))
                        .get());
    }
}
