package dev.akkad.differ;

import dev.akkad.embed.AkkadCluster;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.HttpPage;
import dev.akkad.it.cluster.TestCluster;
import java.util.List;

/**
 * A running cluster of one member, or the replica of one.
 *
 * @param endpoint {@code host:port} of the client port
 * @param voter the member behind a replica; 0 = this is none
 */
record ServerHandle(String endpoint, String peerUrl, long voter, Runnable stop) {
    static ServerHandle of(TestCluster cluster) {
        return new ServerHandle(cluster.endpoints(), cluster.member(0).peerUrl(), 0, cluster::close);
    }

    static ServerHandle replicaOf(TestCluster cluster, String... flags) {
        ClusterMember replica = cluster.addLearner(flags);
        return new ServerHandle(
                replica.endpoint(),
                replica.peerUrl(),
                cluster.client(0).status().getLeader(),
                cluster::close);
    }

    /** akkad-embed: in memory and without a peer port. */
    static ServerHandle embedded(String... flags) {
        AkkadCluster cluster =
                AkkadCluster.builder().withAdditionalArgs(List.of(flags)).start();
        String endpoint = "127.0.0.1:" + cluster.clientEndpoints().get(0).getPort();
        return new ServerHandle(endpoint, "http://m1.invalid:2380", 0, cluster::close);
    }

    String clientUrl() {
        return "http://" + endpoint;
    }

    double metric(String name) {
        return HttpPage.metric(clientUrl(), name);
    }
}
