package dev.akkad.tools.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.tools.backup.Subject;
import dev.akkad.tools.client.Address;
import dev.akkad.tools.client.Client;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.KvCalls;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/** Clients of the fronts: a writer, and through etcdctl a watcher, a lock's holder and its waiter. */
final class Clients implements AutoCloseable {
    static final int TTL_SECONDS = 5;

    private final Move move;
    private final Etcdctl.Running watcher;
    private final Etcdctl.Running holder;
    private final Etcdctl.Running waiter;
    private final Thread writer = new Thread(this::write);
    private final Queue<String> acknowledged = new ConcurrentLinkedQueue<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private volatile boolean isStopped;

    Clients(Move move, int ttlSeconds) {
        Etcdctl etcdctl = new Etcdctl(move.fronts());
        this.move = move;
        this.watcher = etcdctl.start("watch", "--prefix", "w/", "--rev=1");
        this.holder = etcdctl.start("lock", "lock", "--ttl=" + ttlSeconds);
        Eventually.holds(
                "the lock is held", Subject.LIMIT, () -> holder.output().contains("lock/"));
        this.waiter = etcdctl.start("lock", "lock", "--ttl=" + ttlSeconds);
        Eventually.holds(
                "the waiter queues",
                Subject.LIMIT,
                () -> keys(move.source, "lock/").size() == 2);
        writer.start();
    }

    private void write() {
        try (Client client = move.source
                .newClient()
                .at(Stream.of(move.fronts().split(",")).map(Address::parse).toList())) {
            for (int i = 0; !isStopped; i++) {
                String key = "w/%06d".formatted(i);
                try {
                    client.call(KvCalls.PUT, AwkwardWrites.put(key, 0).getRequestPut(), Deadline.after(Subject.LIMIT));
                    acknowledged.add(key);
                } catch (RpcException e) {
                    failures.add(e.getMessage());
                }
                Deadline.after(Duration.ofMillis(10)).await(); // its rate
            }
        } catch (InterruptedException e) {
            // Closed.
        }
    }

    void awaitWrites() {
        int goal = acknowledged.size() + 20;
        Eventually.holds("writes are acknowledged", Subject.LIMIT, () -> acknowledged.size() >= goal);
    }

    List<String> failures() {
        return List.copyOf(failures);
    }

    /** After the cut-over: no write is lost, the watcher has each once, and the lock passes on only when released. */
    void assertUndisturbed() throws InterruptedException {
        awaitWrites();
        isStopped = true;
        writer.join();
        move.target.put("w/last", "");
        List<String> stored = keys(move.target, "w/");
        assertThat(Set.copyOf(stored).containsAll(acknowledged))
                .as("all acknowledged writes are stored")
                .isTrue();
        Eventually.holds(
                "the watcher catches up", Subject.LIMIT, () -> watcher.output().contains("w/last"));
        assertThat(watcher.output()
                        .lines()
                        .filter(line -> line.startsWith("w/"))
                        .sorted())
                .isEqualTo(stored);

        assertThat(keys(move.target, "lock/")).hasSize(2);
        assertThat(holder.isAlive()).as(holder.output()).isTrue();
        assertThat(waiter.output()).doesNotContain("lock/");
        holder.interrupt();
        Eventually.holds(
                "the waiter gets the lock", Subject.LIMIT, () -> waiter.output().contains("lock/"));
    }

    private static List<String> keys(Subject subject, String prefix) {
        return subject.keys().keySet().stream()
                .filter(key -> key.startsWith(prefix))
                .sorted()
                .toList();
    }

    @Override
    public void close() {
        writer.interrupt();
        List.of(watcher, holder, waiter).forEach(Etcdctl.Running::close);
    }
}
