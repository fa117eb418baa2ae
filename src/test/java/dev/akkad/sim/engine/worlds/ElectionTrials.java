package dev.akkad.sim.engine.worlds;

import static dev.akkad.sim.engine.worlds.Session.bytes;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.fail;

import dev.akkad.embed.sim.Etcd;
import dev.akkad.embed.sim.EtcdWorlds;
import dev.akkad.embed.sim.SimulatedGrpc;
import dev.akkad.embed.sim.World;
import dev.akkad.embed.sim.WorldProcess;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.election.LeaderKey;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Only the elected leader may issue orders. Each order carries its leader's term. */
final class ElectionTrials {
    private boolean isFenced;

    /** The bug: a leader that has lost its lease does not know it yet. */
    @EtcdWorlds(50)
    void trustsItsLeadership(World world) {
        elect(world);
    }

    @EtcdWorlds(200)
    void fencesItsOrders(World world) {
        isFenced = true;
        elect(world);
    }

    private void elect(World world) {
        for (String name : List.of("a", "b", "c")) {
            world.mayPause(name).process(name, me -> {
                try (Client client = SimulatedGrpc.connect(me, Client.builder()).build()) {
                    leadTwice(me, client, name);
                }
            });
        }
        world.atEnd(me -> {
            List<Etcd.Entry> orders = me.etcd().list("orders/").stream()
                    .sorted(Comparator.comparingLong(Etcd.Entry::revision))
                    .toList();
            long latest = 0;
            for (Etcd.Entry order : orders) {
                long term = Long.parseLong(order.value());
                if (term < latest) {
                    // With the sign, the number is no hint for the choice of lines.
                    fail("a deposed leader wrote revision #" + order.revision());
                }
                latest = term;
            }
        });
    }

    private void leadTwice(WorldProcess me, Client client, String name) throws InterruptedException {
        for (int terms = 0; terms < 2; ) {
            try (Session session = new Session(client, 3)) {
                LeaderKey key = client.getElectionClient()
                        .campaign(bytes("boss"), session.lease(), bytes(name))
                        .get(20, SECONDS)
                        .getLeader();
                terms++;
                for (int n = 0; n < 4 && session.isAlive(); n++) {
                    order(client.getKVClient(), key).get(5, SECONDS);
                    me.sleep(Duration.ofMillis(300));
                }
                client.getElectionClient().resign(key).get(5, SECONDS);
            } catch (ExecutionException | TimeoutException e) {
                me.sleep(Duration.ofMillis(500));
            }
        }
    }

    private CompletableFuture<?> order(KV kv, LeaderKey key) {
        ByteSequence order = bytes("orders/" + UUID.randomUUID());
        ByteSequence term = bytes(Long.toString(key.getRevision()));
        Cmp leads = new Cmp(key.getKey(), Cmp.Op.EQUAL, CmpTarget.createRevision(key.getRevision()));
        return isFenced
                ? kv.txn()
                        .If(leads)
                        .Then(Op.put(order, term, PutOption.DEFAULT))
                        .commit()
                : kv.put(order, term);
    }
}
