package dev.akkad.sim.engine.worlds;

import static dev.akkad.sim.engine.worlds.Session.bytes;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.akkad.embed.sim.Etcd;
import dev.akkad.embed.sim.EtcdWorlds;
import dev.akkad.embed.sim.SimulatedGrpc;
import dev.akkad.embed.sim.World;
import dev.akkad.embed.sim.WorldProcess;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;

/** Two workers take jobs under a lock each, on a pool, and must book one payment for each job. */
final class QueueTrials {
    private static final List<String> JOBS = List.of("jobs/0", "jobs/1", "jobs/2", "jobs/3", "jobs/4", "jobs/5");

    private boolean isAtomic;

    /** The bug: a lock does not make two writes one. */
    @EtcdWorlds(50)
    void paysAndThenDeletes(World world) {
        work(world);
    }

    @EtcdWorlds(200)
    void paysAndDeletesAtOnce(World world) {
        isAtomic = true;
        work(world);
    }

    private void work(World world) {
        world.atStart(me -> JOBS.forEach(job -> me.etcd().put(job, "")));
        for (String name : List.of("w1", "w2")) {
            world.mayKill(name).process(name, me -> {
                try (Client client = SimulatedGrpc.connect(me, Client.builder()).build()) {
                    drain(me, client);
                }
            });
        }
        world.atEnd(me -> assertEquals(
                JOBS,
                me.etcd().list("paid/").stream().map(Etcd.Entry::value).sorted().toList()));
    }

    private void drain(WorldProcess me, Client client) throws InterruptedException {
        ExecutorService pool = Executors.newFixedThreadPool(2);
        GetOption prefix = GetOption.builder().isPrefix(true).build();
        while (true) {
            try (Session session = new Session(client, 5)) {
                List<Callable<Boolean>> tasks = new ArrayList<>();
                for (KeyValue job : client.getKVClient()
                        .get(bytes("jobs/"), prefix)
                        .get(5, SECONDS)
                        .getKvs()) {
                    tasks.add(() -> take(me, client, session, job.getKey()));
                }
                if (tasks.isEmpty()) {
                    return;
                }
                Collections.shuffle(tasks);
                pool.invokeAll(tasks);
            } catch (ExecutionException | TimeoutException e) {
                me.sleep(Duration.ofMillis(500));
            }
        }
    }

    private boolean take(WorldProcess me, Client client, Session session, ByteSequence job) throws Exception {
        ByteSequence held = client.getLockClient()
                .lock(bytes("locks/").concat(job), session.lease())
                .get(10, SECONDS)
                .getKey();
        try {
            boolean isOpen = client.getKVClient().get(job).get(5, SECONDS).getCount() > 0;
            if (isOpen) {
                me.sleep(Duration.ofMillis(200));
                pay(client.getKVClient(), job);
            }
            return isOpen;
        } finally {
            client.getLockClient().unlock(held).get(5, SECONDS);
        }
    }

    private void pay(KV kv, ByteSequence job) throws Exception {
        ByteSequence payment = bytes("paid/" + UUID.randomUUID());
        if (isAtomic) {
            kv.txn()
                    .If(new Cmp(job, Cmp.Op.GREATER, CmpTarget.version(0)))
                    .Then(Op.put(payment, job, PutOption.DEFAULT), Op.delete(job, DeleteOption.DEFAULT))
                    .commit()
                    .get(5, SECONDS);
        } else {
            kv.put(payment, job).get(5, SECONDS);
            kv.delete(job).get(5, SECONDS);
        }
    }
}
