package dev.akkad.sim.engine.worlds;

import static dev.akkad.sim.engine.worlds.Session.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.embed.sim.EtcdWorlds;
import dev.akkad.embed.sim.SimulatedGrpc;
import dev.akkad.embed.sim.World;
import io.etcd.jetcd.Client;
import io.grpc.Compressor;
import io.grpc.CompressorRegistry;
import io.grpc.Status;
import java.io.OutputStream;

/** The real client libraries, which one world leaves to the next. */
final class LibraryTrials {
    @EtcdWorlds(value = 3, set = "faults=0")
    void areKeptAndStartAfresh(World world) {
        world.process("p", me -> {
            CompressorRegistry registry = CompressorRegistry.getDefaultInstance();
            assertThat(registry.lookupCompressor("own")).isNull();
            registry.register(new Own());
            try (Client client = SimulatedGrpc.connect(me, Client.builder()).build()) {
                client.getKVClient().put(bytes("k"), bytes("v")).get();
            }
            System.out.println("LOADER " + System.identityHashCode(Client.class.getClassLoader()));
        });
    }

    /** On kept libraries, it would get the object of the world before. */
    @EtcdWorlds(value = 3, set = "faults=0")
    void areReloadedIfReflectionCanTell(World world) {
        world.process(
                "p",
                me -> assertThat(Status.class.getField("UNAVAILABLE").get(null)).isSameAs(Status.UNAVAILABLE));
    }

    private static final class Own implements Compressor {
        @Override
        public String getMessageEncoding() {
            return "own";
        }

        @Override
        public OutputStream compress(OutputStream out) {
            return out;
        }
    }
}
