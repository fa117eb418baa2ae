package dev.akkad.it.heap;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import com.google.protobuf.ByteString;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterExtension;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.TestCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Many writes at once, at all members, when the data have left little of their heaps. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Group.Heap
@AsProcesses
@SharesTheMachine
final class BurstsIT {
    @Test
    void theyAreAppliedOrRefusedAndEndNoMember() {
        TestCluster cluster = TestCluster.create(3);
        cluster.members().forEach(member -> HeapClient.withHeap(member, 64));
        List<HeapClient> clients =
                cluster.started().members().stream().map(HeapClient::new).toList();
        clients.forEach(each -> ClusterExtension.closeAtTheEnd(each::close));
        ClusterMember first = cluster.member(0);
        DoubleSupplier used = () -> first.metric("akkad_heap_data_bytes") / first.metric("akkad_heap_data_limit_bytes");

        for (int round = 0; used.getAsDouble() < 0.85; round++) {
            // A whole round takes 17%, which would leave no room for the large values.
            burst(clients, used.getAsDouble() < 0.7 ? 100 : 20, round + "/%d/" + "k".repeat(10_000), 0);
            IntStream.range(0, cluster.size()).forEach(cluster::awaitAppliedByAll);
        }
        assertThat(burst(clients, 100, "large/%d", 1_000_000)).isPositive();
        burst(clients, 3000, "medium/%d", 20_000);
        burst(clients, 3000, "last/%d/" + "k".repeat(10_000), 0);

        assertThat(cluster.members()).allMatch(ClusterMember::isAlive);
        cluster.awaitSameHash(HeapClient.LIMIT);
        assertThat(used.getAsDouble()).isBetween(0.85, 1.2);
    }

    /** Returns how many puts have succeeded. */
    private static long burst(List<HeapClient> clients, int putsEach, String keyFormat, int valueBytes) {
        ByteString value = ByteString.copyFrom(new byte[valueBytes]);
        List<ListenableFuture<?>> puts = new ArrayList<>();
        for (int i = 0; i < putsEach * clients.size(); i++) {
            puts.add(clients.get(i % clients.size()).putLater(keyFormat.replace("%d", Integer.toString(i)), value));
        }
        return Futures.getUnchecked(Futures.successfulAsList(puts)).stream()
                .filter(Objects::nonNull)
                .count();
    }
}
