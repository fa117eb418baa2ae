package example;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.akkad.embed.sim.Etcd;
import dev.akkad.embed.sim.EtcdWorlds;
import dev.akkad.embed.sim.SimulatedGrpc;
import dev.akkad.embed.sim.World;
import io.etcd.jetcd.Client;

class WorldsTest {
    @EtcdWorlds(seed = 1)
    void theGreetingArrives(World world) {
        world.process("greeter", me -> {
            while (me.etcd().get("greeting") == null) {
                try {
                    me.etcd().putIf("greeting", 0, "hello");
                } catch (Etcd.UnknownOutcome e) {
                    // The next read tells.
                }
            }
        });
        world.atEnd(me -> assertTrue(Greeting.exists(SimulatedGrpc.connect(me, Client.builder()))));
    }
}
