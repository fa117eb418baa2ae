package dev.akkad.sim.engine.worlds;

import static dev.akkad.sim.engine.worlds.Session.bytes;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.akkad.embed.sim.EtcdWorlds;
import dev.akkad.embed.sim.SimulatedGrpc;
import dev.akkad.embed.sim.World;
import dev.akkad.embed.sim.WorldProcess;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Two services register under leases. After the faults, a consumer that lists and watches them must see both. */
final class RegistryTrials {
    private static final ByteSequence PREFIX = bytes("svc/");

    private final Map<String, String> view = new ConcurrentSkipListMap<>();
    private boolean registersAgain = true;
    private boolean watchesFromTheList = true;

    /** The bug: a service that has lost its lease stays away. */
    @EtcdWorlds(50)
    void registersOnce(World world) {
        registersAgain = false;
        registersAgainAndWatchesFromTheList(world);
    }

    /** The bug: a change between the list and the watch is never seen. */
    @EtcdWorlds(50)
    void watchesFromNow(World world) {
        watchesFromTheList = false;
        registersAgainAndWatchesFromTheList(world);
    }

    @EtcdWorlds(200)
    void registersAgainAndWatchesFromTheList(World world) {
        for (String name : List.of("p1", "p2")) {
            world.mayPause(name).daemon(name, me -> register(me, name));
        }
        world.daemon("consumer", this::discover);
        world.atEnd(me -> {
            me.sleep(Duration.ofSeconds(30));
            assertEquals(Map.of("svc/p1", "p1:80", "svc/p2", "p2:80"), view);
        });
    }

    private void register(WorldProcess me, String name) throws InterruptedException {
        Client client = SimulatedGrpc.connect(me, Client.builder()).build();
        while (true) {
            try (Session session = new Session(client, 6)) {
                PutOption leased =
                        PutOption.builder().withLeaseId(session.lease()).build();
                client.getKVClient()
                        .put(PREFIX.concat(bytes(name)), bytes(name + ":80"), leased)
                        .get(5, SECONDS);
                session.awaitLoss();
                if (!registersAgain) {
                    return;
                }
            } catch (ExecutionException | TimeoutException e) {
                me.sleep(Duration.ofMillis(500));
            }
        }
    }

    private void discover(WorldProcess me) throws InterruptedException {
        Client client = SimulatedGrpc.connect(me, Client.builder()).build();
        while (true) {
            try {
                GetResponse all = client.getKVClient()
                        .get(PREFIX, GetOption.builder().isPrefix(true).build())
                        .get(5, SECONDS);
                view.clear();
                all.getKvs().forEach(this::apply);
                watchUntilBroken(client, watchesFromTheList ? all.getHeader().getRevision() + 1 : 0);
            } catch (ExecutionException | TimeoutException e) {
                me.sleep(Duration.ofMillis(500));
            }
        }
    }

    private void watchUntilBroken(Client client, long from) throws InterruptedException {
        CountDownLatch broken = new CountDownLatch(1);
        Watch.Listener listener = Watch.listener(
                response -> response.getEvents().forEach(event -> apply(event.getKeyValue())),
                failure -> broken.countDown(),
                broken::countDown);
        Watch.Watcher watcher = client.getWatchClient()
                .watch(
                        PREFIX,
                        WatchOption.builder().isPrefix(true).withRevision(from).build(),
                        listener);
        broken.await();
        watcher.close();
    }

    private void apply(KeyValue change) {
        String key = change.getKey().toString(UTF_8);
        if (change.getVersion() == 0) {
            view.remove(key);
        } else {
            view.put(key, change.getValue().toString(UTF_8));
        }
    }
}
