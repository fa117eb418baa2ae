package dev.akkad.it.heap;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.it.cluster.ClusterExtension;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Labs;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchCreateRequest;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Whatever a cluster has accepted, it can serve, watch, delete, expire, compact, send to a new member and start with
 * again, on the same heap. {@code -Dakkad.it.heap.seeds=1-50} chooses the draws.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Group.Heap
@SharesTheMachine
final class FullHeapIT {
    private static final String DATA = "akkad_heap_data_bytes";
    private static final Pattern LOG_COMPACTION = Pattern.compile("to disk\",\"snapshot-index\":(\\d+)");

    static Stream<Shape> shapes() {
        String[] seeds = System.getProperty("akkad.it.heap.seeds", "1-4").split("-", 2);
        return LongStream.rangeClosed(Long.parseLong(seeds[0]), Long.parseLong(seeds[seeds.length - 1]))
                .mapToObj(Shape::draw);
    }

    @ParameterizedTest
    @MethodSource("shapes")
    void theRuleHolds(Shape shape) {
        try (Labs labs = labs(shape)) {
            check(shape, labs);
        }
    }

    /** The launcher gives a container of 256 MiB this heap. */
    @Test
    void theRuleHoldsUnderAnEnforcedMemoryLimit() throws IOException {
        Shape shape = new Shape(0, 64, 1, 1, 40, 0, false, 16, 0, Shape.Churn.NONE, 10);
        try (MemoryLimit limit = new MemoryLimit(256 << 20);
                Labs labs = labs(shape)) {
            labs.cluster()
                    .member(0)
                    .tracedBy(limit.entering())
                    .environment("AKKAD_JAVA_OPTS", "")
                    .environment("AKKAD_FIT_HEAP", "1");
            check(shape, labs);
        }
    }

    private static Labs labs(Shape shape) {
        Labs labs = Labs.create(
                shape.members(),
                "--snapshot-count=50",
                "--snapshot-catchup-entries=50",
                "--strict-reconfig-check=false");
        labs.cluster().members().forEach(member -> HeapClient.withHeap(member, shape.heapMebibytes()));
        return labs;
    }

    private static void check(Shape shape, Labs labs) {
        TestCluster cluster = labs.cluster().started();
        ClusterMember member = cluster.member(0);
        List<HeapClient> clients =
                cluster.members().stream().map(HeapClient::new).toList();
        clients.forEach(each -> ClusterExtension.closeAtTheEnd(each::close));
        HeapClient client = clients.get(0);
        client.watch(
                WatchCreateRequest.newBuilder().setKey(shape.key(-1)),
                Math.min(shape.watchers(), shape.keysIn(1 << 20)));

        Filler filler = new Filler(shape);
        filler.fill(clients);

        assertThat(cluster.etcdctl().run("alarm", "list").ok()).isEmpty();
        assertThat(member.metric(DATA) / member.metric("akkad_heap_data_limit_bytes"))
                .isBetween(0.8, 1.1);
        assertThat(member.log()).contains("the heap is nearly full", "-Xmx");
        Usage full = Usage.of(member);
        assertFreeHeap(shape, full);
        list(shape, client, filler.liveKeys());
        cluster.etcdctl(0)
                .run(HeapClient.LIMIT, "snapshot", "save", cluster.directory() + "/saved.db")
                .ok();
        restart(shape, labs, client);
        sendToANewMember(shape, cluster);
        // A restart has rebuilt a single member's index. One of three still has its own, but its program has grown.
        Usage asWritten = shape.members() == 1 ? full : Usage.of(member);
        assertFreeHeap(shape, asWritten);
        empty(client, filler);

        Eventually.holds(
                "the refusals end", () -> HeapClient.passes(EtcdError.NO_SPACE, () -> client.fill(0, 1000, 0, 0)));
        Eventually.holds("the account is nearly empty", () -> member.metric(DATA) < 1 << 20);
        compare(shape, asWritten, Usage.of(member));
        cluster.awaitSameHash(HeapClient.LIMIT);
        assertThat(cluster.members()).allMatch(ClusterMember::isAlive);
    }

    /** @param live after a full collection, and without the watches, which have their own account */
    private record Usage(double account, double live) {
        static Usage of(ClusterMember member) {
            String jcmd =
                    Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
            String histogram = Shell.run(
                            HeapClient.LIMIT,
                            Map.of(),
                            List.of(jcmd, Long.toString(member.pid()), "GC.class_histogram"))
                    .ok();
            return new Usage(
                    member.metric(DATA) - member.metric("akkad_heap_data_reserved_bytes"),
                    Double.parseDouble(histogram.substring(histogram.lastIndexOf(' ')))
                            - member.metric("akkad_watch_memory_bytes"));
        }
    }

    /** The program and its buffers are not in the account, so it is compared with what emptying the store has freed. */
    private static void compare(Shape shape, Usage full, Usage emptied) {
        double ratio = (full.account() - emptied.account()) / (full.live() - emptied.live());
        System.out.printf("%s: %s, then %s: %.2f%n", shape, full, emptied, ratio);
        assertThat(ratio).as("the account, to the live heap").isBetween(0.8, 1.2);
    }

    private static void assertFreeHeap(Shape shape, Usage full) {
        HeapPlan plan = new HeapPlan((long) shape.heapMebibytes() << 20);
        assertThat((double) plan.heapBytes() - full.live())
                .as("the free heap, to what the member counts on")
                .isGreaterThan(0.8 * (double) plan.workingBytes((long) full.account()));
    }

    private static void list(Shape shape, HeapClient client, long keys) {
        long listed = 0;
        RangeRequest.Builder request = HeapClient.all().setLimit(shape.keysIn(24 << 20));
        for (boolean more = keys > 0; more; ) {
            RangeResponse page = client.kv().range(request.build());
            listed += page.getKvsCount();
            more = page.getMore();
            request.setKey(page.getKvs(page.getKvsCount() - 1).getKey().concat(ByteString.copyFrom(new byte[1])));
        }
        assertThat(listed).isEqualTo(keys);

        RangeRequest.Builder sorted = HeapClient.all().setSortOrder(RangeRequest.SortOrder.DESCEND);
        for (RangeRequest.SortTarget target : List.of(RangeRequest.SortTarget.VALUE, RangeRequest.SortTarget.MOD)) {
            RangeRequest whole = sorted.setSortTarget(target).build();
            HeapClient.passes(
                    EtcdError.ANSWERS_TOO_LARGE,
                    () -> assertThat(client.kv().range(whole).getKvsCount()).isEqualTo(keys));
        }
        assertThat(client.kv().range(sorted.setLimit(10).build()).getKvsCount()).isEqualTo(10);
        HeapClient.passes(
                EtcdError.ANSWERS_TOO_LARGE,
                () -> client.leases()
                        .leaseTimeToLive(LeaseTimeToLiveRequest.newBuilder()
                                .setID(1)
                                .setKeys(true)
                                .build()));
    }

    /** First the actor, and then the process. One member of three also misses the log, and gets a snapshot. */
    private static void restart(Shape shape, Labs labs, HeapClient client) {
        TestCluster cluster = labs.cluster();
        int index = shape.members() == 1 ? 0 : cluster.others(0, cluster.leader())[0];
        ClusterMember member = cluster.member(index);
        long revision = client.revision();
        String hash = cluster.client(0).hashKv(revision);

        int logged = member.log().length();
        labs.ask(index, "kill", "keyspace");
        Eventually.holds(
                "the actor reopens the store",
                HeapClient.LIMIT,
                () -> member.log().indexOf("keyspace open", logged) > 0 || !member.isAlive());
        assertThat(member.isAlive()).isTrue();

        if (shape.seed() % 2 == 0) {
            assertThat(member.terminate(HeapClient.LIMIT)).isIn(0, 143);
        } else {
            member.kill();
        }
        if (shape.members() > 1) {
            leaveBehind(index, labs, client);
        }
        cluster.start(index);
        if (shape.members() > 1) {
            Eventually.holds(
                    "it adopts a snapshot",
                    HeapClient.LIMIT,
                    () -> member.log().contains("applied snapshot") || !member.isAlive());
            cluster.awaitSameHash(HeapClient.LIMIT);
        }
        assertThat(cluster.client(index).hashKv(revision)).isEqualTo(hash);
    }

    /** The links are cut meanwhile, because they would queue the entries for a peer that returns within seconds. */
    private static void leaveBehind(int stopped, Labs labs, HeapClient client) {
        TestCluster cluster = labs.cluster();
        String name = cluster.member(stopped).name();
        int[] others = cluster.others(stopped);
        IntStream.of(others).forEach(other -> labs.ask(other, "link", "cut", "--peer", name));
        IntStream.range(0, 500).forEach(i -> client.deleteBefore(HeapClient.FIRST));
        long missed = (long) cluster.member(0).metric("etcd_server_proposals_applied_total");
        Eventually.holds("the others compact their logs", HeapClient.LIMIT, () -> {
            client.deleteBefore(HeapClient.FIRST);
            return IntStream.of(others).allMatch(other -> hasCompacted(cluster.member(other), missed));
        });
        IntStream.of(others).forEach(labs::heal);
    }

    private static boolean hasCompacted(ClusterMember member, long index) {
        return LOG_COMPACTION.matcher(member.log()).results().anyMatch(line -> Long.parseLong(line.group(1)) >= index);
    }

    private static void sendToANewMember(Shape shape, TestCluster cluster) {
        ClusterMember learner =
                HeapClient.withHeap(cluster.enlarge(), shape.heapMebibytes()).flags("--replica");
        cluster.etcdctl(0)
                .run("member", "add", learner.name(), "--learner", "--peer-urls=" + learner.peerUrl())
                .ok();
        cluster.start(cluster.size() - 1);
        cluster.awaitSameHash(HeapClient.LIMIT);
    }

    private static void empty(HeapClient client, Filler filler) {
        HeapClient.Deletes seen = client.watchDeletes(true);
        if (filler.leases() == 0) {
            client.empty(() -> seen.await(filler.liveKeys() - client.count()));
            return;
        }
        // An expiry is the same entry, for which no client waits. So the watcher decides, and not a response in time.
        LongStream.iterate(1, id -> id <= filler.leases(), id -> id + 20)
                .forEach(id -> HeapClient.passes(
                        EtcdError.TIMEOUT, () -> revoke(client, id, Math.min(id + 20, filler.leases() + 1))));
        seen.await(filler.liveKeys());
        assertThat(client.count()).isZero();
        client.compact(client.touch());
    }

    private static void revoke(HeapClient client, long first, long end) {
        client.forLeases(
                first,
                end,
                (stub, id) -> stub.leaseRevoke(
                        LeaseRevokeRequest.newBuilder().setID(id).build()));
    }
}
