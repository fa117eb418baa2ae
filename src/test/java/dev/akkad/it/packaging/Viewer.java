package dev.akkad.it.packaging;

import dev.akkad.it.cluster.Bulk;
import dev.akkad.it.cluster.TestCluster;
import java.util.Map;

/** Who looks at the page: anyone, or root in a cluster with authentication. */
enum Viewer {
    ANYONE,
    ROOT;

    /** Starts the cluster, and sets it up for this viewer. */
    TestCluster start(TestCluster cluster) {
        cluster.members().forEach(member -> member.flags("--bcrypt-cost=4"));
        cluster.startAll();
        if (this == ROOT) {
            cluster.enableAuthentication();
        }
        return cluster;
    }

    /** A client with the same rights. */
    Bulk connect(String endpoint) {
        return this == ROOT ? new Bulk(endpoint, "root", "secret") : new Bulk(endpoint);
    }

    /** What the page asks this viewer to export before its commands are pasted. */
    Map<String, String> environment() {
        return this == ROOT ? Map.of("ETCDCTL_USER", "root:secret") : Map.of();
    }
}
