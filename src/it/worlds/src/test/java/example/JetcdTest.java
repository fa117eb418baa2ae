package example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.akkad.embed.sim.EtcdWorlds;
import dev.akkad.embed.sim.SimulatedGrpc;
import dev.akkad.embed.sim.World;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import java.util.List;
import java.util.concurrent.ExecutionException;

/**
 * A counter that is right if its client tells the truth. It passes with jetcd 0.8.7. With -Djetcd.version=0.8.3 it
 * counts too far: that release repeats a transaction whose answer was lost, and reports that its condition does not
 * hold.
 */
class JetcdTest {
    private static final ByteSequence COUNTER = ByteSequence.from("counter", UTF_8);

    @EtcdWorlds(20)
    void threeWorkersCountToSixty(World world) {
        for (String letter : List.of("a", "b", "c")) {
            world.process(letter, me -> {
                try (Client client = SimulatedGrpc.connect(me, Client.builder()).build()) {
                    for (int n = 1; n <= 20; n++) {
                        increment(client.getKVClient(), letter, n);
                    }
                }
            });
        }
        world.atEnd(me -> assertEquals(60, me.etcd().get("counter").value().length()));
    }

    /** Only where it was told of an error does it look whether its letter is there. */
    private static void increment(KV kv, String letter, int nth) throws InterruptedException {
        boolean isInDoubt = false;
        while (true) {
            try {
                List<KeyValue> found = kv.get(COUNTER).get().getKvs();
                String counted = found.isEmpty() ? "" : found.get(0).getValue().toString(UTF_8);
                if (isInDoubt && counted.length() - counted.replace(letter, "").length() >= nth) {
                    return;
                }
                long revision = found.isEmpty() ? 0 : found.get(0).getModRevision();
                if (kv.txn()
                        .If(new Cmp(COUNTER, Cmp.Op.EQUAL, CmpTarget.modRevision(revision)))
                        .Then(Op.put(COUNTER, ByteSequence.from(counted + letter, UTF_8), PutOption.DEFAULT))
                        .commit()
                        .get()
                        .isSucceeded()) {
                    return;
                }
            } catch (ExecutionException e) {
                isInDoubt = true;
            }
        }
    }
}
