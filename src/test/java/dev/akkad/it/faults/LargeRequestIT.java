package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.EtcdClient;
import dev.akkad.it.cluster.MetricsPage;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.TestCluster;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The largest request that is accepted reaches every member. CI tries 1.5 and 50 MiB;
 * {@code -Dakkad.it.requests=32,256} names other limits.
 *
 * <p>Runs alone: a large put must not delay heartbeats until the election time-out.
 */
@Group.Limits
@AsProcesses
final class LargeRequestIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final int MIB = 1 << 20;

    /** What a log entry holds beside the value of a put with a key of one byte, at most. */
    private static final int ENVELOPE_BYTES = 32;

    @BeforeEach
    void theLimitsAreAkkads() {
        assumeTrue(Program.underTest() == Program.AKKAD);
    }

    static IntStream limits() {
        return Arrays.stream(System.getProperty("akkad.it.requests", "1.5,50").split(","))
                .mapToInt(mebibytes -> (int) (Double.parseDouble(mebibytes) * MIB));
    }

    @ParameterizedTest
    @MethodSource("limits")
    void theLargestPutIsReplicatedSentInASnapshotAndKept(int limit) {
        ByteString first = random(limit - ENVELOPE_BYTES);
        ByteString second = random(limit - ENVELOPE_BYTES - 1);
        try (TestCluster cluster = TestCluster.create(
                3, "--max-request-bytes=" + limit, "--snapshot-count=20", "--snapshot-catchup-entries=5")) {
            cluster.members().forEach(member -> fitHeap(member, limit));
            // Three members copy and sync the put on one machine, within the request timeout that follows from this.
            int electionMillis = limit > 64 * MIB ? 45_000 : 2000;
            cluster.members().forEach(member -> member.flags("--election-timeout=" + electionMillis));
            cluster.startAll();
            int leader = cluster.leader();
            int follower = cluster.others(leader)[0];
            int absent = cluster.others(leader)[1];
            assertThatThrownBy(() -> put(cluster, leader, "a", random(limit)))
                    .hasMessageContaining("etcdserver: request is too large");

            put(cluster, leader, "a", first);
            IntStream.range(0, 3).forEach(index -> assertHolds(cluster, index, "a", first));
            cluster.member(absent).kill();
            put(cluster, follower, "b", second);
            IntStream.range(0, 50).forEach(i -> put(cluster, follower, "c", random(i)));
            assertThat(MetricsPage.of(cluster.member(leader)).sum("etcd_network_snapshot_send_success"))
                    .as("the entries came through the log")
                    .isZero();

            awaitSnapshotNeeded(cluster, leader);
            cluster.start(absent);
            assertHolds(cluster, absent, "b", second);
            assertThat(MetricsPage.of(cluster.member(absent)).sum("etcd_network_snapshot_receive_success"))
                    .isPositive();

            cluster.members().forEach(ClusterMember::kill);
            cluster.startAll();
            for (int index = 0; index < 3; index++) {
                assertHolds(cluster, index, "a", first);
                assertHolds(cluster, index, "b", second);
            }
        }
    }

    private static void awaitSnapshotNeeded(TestCluster cluster, int leader) {
        int before = cluster.member(leader).log().length();
        Eventually.holds("the leader compacts its log", LIMIT, () -> {
            put(cluster, leader, "c", random(1));
            return cluster.member(leader).log().substring(before).split("saved snapshot", -1).length > 2;
        });
    }

    @Test
    void theSmallestHeapSetsTheLimitOnceItIsKnownAndASmallerFlagDoesNot() {
        ByteString value = random(33 * MIB);
        try (TestCluster cluster = TestCluster.create(3)) {
            fitHeap(cluster.member(0).flags("--max-request-bytes=" + 256 * MIB), 40 * MIB);
            fitHeap(cluster.member(1), 40 * MIB);
            fitHeap(cluster.member(2), 18 * MIB);
            cluster.launch(0);
            cluster.start(1);
            cluster.member(0).awaitReady();
            assertThat(cluster.member(0).log()).contains("needs a heap of more than 1792 MiB");
            awaitPeers(cluster.member(0), 1);
            put(cluster, 0, "a", value);

            cluster.start(2);
            IntStream.range(0, 3).forEach(index -> assertHolds(cluster, index, "a", value));
            assertThat(MetricsPage.of(cluster.member(2)).sum("etcd_network_snapshot_receive_success"))
                    .as("a snapshot in place of the entry")
                    .isPositive();

            awaitPeers(cluster.member(0), 2);
            assertThatThrownBy(() -> put(cluster, 0, "b", value))
                    .hasMessageContaining("etcdserver: request is too large");
            assertThat(cluster.member(0).log()).contains("give it a larger heap");
        }
    }

    /** The echo that makes a peer active also announces its limit. */
    private static void awaitPeers(ClusterMember member, int count) {
        Eventually.holds(
                member.name() + " hears " + count + " peers",
                () -> MetricsPage.of(member).sum("etcd_network_active_peers") == count);
    }

    /** The least heap for requests of this size; the collector keeps a part of it from the program. */
    private static void fitHeap(ClusterMember member, int limit) {
        long mebibytes = (long) limit * HeapPlan.HEAP_PER_ENTRY / MIB * 9 / 8 + 64;
        member.environment("AKKAD_JAVA_OPTS", "-Xmx" + mebibytes + "m -XX:TieredStopAtLevel=1");
    }

    private static ByteString random(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return UnsafeByteOperations.unsafeWrap(bytes);
    }

    private static KVGrpc.KVBlockingStub kv(TestCluster cluster, int index) {
        return cluster.client(index).kv(LIMIT).withWaitForReady().withMaxInboundMessageSize(Integer.MAX_VALUE);
    }

    private static void put(TestCluster cluster, int index, String key, ByteString value) {
        kv(cluster, index)
                .put(PutRequest.newBuilder()
                        .setKey(EtcdClient.bytes(key))
                        .setValue(value)
                        .build());
    }

    private static void assertHolds(TestCluster cluster, int index, String key, ByteString value) {
        // A read would time out while the member is still receiving or applying the value.
        long applied = cluster.client(cluster.leader()).applied();
        Eventually.holds(
                cluster.name(index) + " has caught up",
                LIMIT,
                () -> cluster.client(index).applied() >= applied);
        ByteString found = kv(cluster, index)
                .range(RangeRequest.newBuilder().setKey(EtcdClient.bytes(key)).build())
                .getKvs(0)
                .getValue();
        assertThat(found.equals(value))
                .as("%s has the value of %s", cluster.name(index), key)
                .isTrue();
    }
}
