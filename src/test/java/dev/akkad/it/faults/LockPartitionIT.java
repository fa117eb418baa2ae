package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Jetcd;
import dev.akkad.it.cluster.TestCluster;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Lock;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A client waits for a lock at a member that is then cut off, and repeats its call at another member. */
@Timeout(300)
@SharesTheMachine
@Group.Network
@AsProcesses
final class LockPartitionIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final long TTL_SECONDS = 600;
    private static final ByteSequence NAME = Jetcd.bytes("disputed");
    private static final String PENDING = "etcd_server_proposals_pending";

    @Test
    void theReturningMemberDoesNotDeleteTheHoldersKey() {
        try (TestCluster cluster = TestCluster.create(3);
                Wires wires = Cables.lay(cluster)) {
            cluster.startAll();
            int follower = cluster.follower();
            ClusterMember cutOff = cluster.member(follower);
            try (Client client = Jetcd.client(cluster, cluster.leader())) {
                Lock locks = client.getLockClient();
                ByteSequence firstKey = Jetcd.await(locks.lock(NAME, Jetcd.lease(client, TTL_SECONDS)))
                        .getKey();
                long lease = Jetcd.lease(client, TTL_SECONDS);
                try (Client abandoned = Jetcd.client(cluster, follower)) {
                    var waiting = abandoned.getLockClient().lock(NAME, lease);
                    Eventually.holds("it waits", LIMIT, () -> Jetcd.count(abandoned, "disputed/") == 2);
                    wires.isolate(follower);
                    assertThat(waiting).isNotDone();
                }
                Eventually.holds("the member tries to delete the key", LIMIT, () -> cutOff.metric(PENDING) > 0);
                Jetcd.await(locks.unlock(firstKey));
                ByteSequence key = Jetcd.await(locks.lock(NAME, lease)).getKey();

                wires.heal();
                cluster.awaitSameHash(LIMIT);
                Eventually.holds("its delete is applied", LIMIT, () -> cutOff.metric(PENDING) == 0);

                assertThat(Jetcd.await(client.getKVClient().get(key)).getKvs()).hasSize(1);
            }
        }
    }
}
