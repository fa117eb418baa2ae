package dev.akkad.it.heap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.machine.request.EtcdError;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Members whose heap is too small for the data. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Group.Heap
@AsProcesses
@SharesTheMachine
final class SmallHeapIT {
    private final TestCluster cluster = TestCluster.create(1, "--strict-reconfig-check=false");
    private final ClusterMember first = HeapClient.withHeap(cluster.member(0), 256);
    private final HeapClient client = new HeapClient(first);

    @AfterEach
    void close() {
        client.close();
    }

    @Test
    void aStoreBeyondTheLimitOpensAndIsReduced() {
        HeapClient.withHeap(first, 64).flags("--enforce-heap-limit=false");
        cluster.startAll();
        client.fill(0, 600_000, 0, 0);
        first.kill();

        first.flags("--enforce-heap-limit=true");
        cluster.start(0);

        assertThat(HeapClient.passes(EtcdError.NO_SPACE, client::touch)).isFalse();
        assertThat(cluster.etcdctl().akkadctl().run("status").stdout()).contains("The heap of m1 is full", "-Xmx128m");
        client.empty(() -> {});
        client.fill(0, 1000, 0, 0);
    }

    @Test
    void aMemberThatCannotStartNamesAHeapThatWillDo() {
        cluster.startAll();
        client.fill(0, 1_200_000, 0, 0);
        first.terminate(HeapClient.LIMIT);

        HeapClient.withHeap(first, 64);
        cluster.launch(0);

        assertThat(first.awaitEnd(HeapClient.LIMIT)).isOne();
        Matcher advice = Pattern.compile("the heap is too small for the data.* -Xmx(\\d+)m")
                .matcher(first.log());
        assertThat(advice.find()).isTrue();
        assertThat(Integer.parseInt(advice.group(1))).isLessThanOrEqualTo(256);
        HeapClient.withHeap(first, Integer.parseInt(advice.group(1)));
        cluster.start(0);
        client.fill(0, 1000, 0, 0);
    }

    @Test
    void aSmallLearnerStopsNoWriteAndLimitsThemOnlyOnceItCanBePromoted() {
        cluster.startAll();
        ClusterMember small = HeapClient.withHeap(cluster.enlarge(), 64);
        cluster.etcdctl(0)
                .run("member", "add", small.name(), "--learner", "--peer-urls=" + small.peerUrl())
                .ok();
        cluster.start(1);
        String id = Long.toHexString(cluster.client(1).status().getHeader().getMemberId());

        client.fill(0, 480_000, 0, 0);
        cluster.awaitAppliedByAll(0);
        assertThat(cluster.etcdctl(0).run("member", "promote", id).stderr()).contains("heap is too small");
        assertThat(small.log()).contains("the heap is nearly full");

        client.empty(() -> {});
        Eventually.holds(
                "it is promoted",
                HeapClient.LIMIT,
                () -> cluster.etcdctl(0).run("member", "promote", id).exit() == 0);
        assertThat(HeapClient.passes(EtcdError.NO_SPACE, () -> client.fill(0, 480_000, 0, 0)))
                .isFalse();
        assertThat(first.log()).contains("for lack of heap on member " + id);
    }
}
