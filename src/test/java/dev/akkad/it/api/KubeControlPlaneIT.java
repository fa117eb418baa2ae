package dev.akkad.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.bench.kube.ControlPlane;
import dev.akkad.bench.kube.Pki;
import dev.akkad.bench.kube.Programs;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Leftovers;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.tools.kubernetes.ApiClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The real API server, controller manager and scheduler on three members with kubeadm's mutual TLS. */
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@Group.Kubernetes
@AsProcesses
@SharesTheMachine
final class KubeControlPlaneIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    /** The second kill leaves a majority only with the member that has recovered from the first. */
    private static final int KILLS = 2;

    private static final int REPLICAS = 30;
    private static final int WRITES = 100;
    private static final String DEPLOYMENT = """
            {"metadata":{"name":"%1$s"},"spec":{"replicas":%2$d,"selector":{"matchLabels":{"app":"%1$s"}},
             "template":{"metadata":{"labels":{"app":"%1$s"}},
             "spec":{"containers":[{"name":"app","image":"app"}]}}}}""";

    @Test
    void losesNoWriteAndNoEventAndKeepsSchedulingWhenTheLeaderIsKilled() throws Exception {
        TestCluster cluster = TestCluster.create(3);
        Programs programs = Programs.in(Judges.kubernetes(), Leftovers::launch);
        Pki pki = Pki.make(programs, cluster.directory().resolve("pki"));
        List<String> storeUrls = startWithTls(cluster, pki);
        try (ControlPlane plane = new ControlPlane(
                programs, pki, cluster.directory(), Ports.free(1).get(0))) {
            // The API server's cache would still show what the store has lost.
            plane.startApiServer(storeUrls, "--watch-cache-sizes=configmaps#0");
            plane.startControllers();
            try (ConfigMapTraffic traffic = new ConfigMapTraffic(plane.api(), LIMIT)) {
                for (int kill = 1; kill <= KILLS; kill++) {
                    loseLeader(cluster, plane.api(), traffic, kill);
                }
                traffic.stopWriting();

                List<ConfigMapTraffic.Written> watched = traffic.watchedUpToANewWrite();
                List<ConfigMapTraffic.Written> stored = traffic.stored();
                assertThat(stored).containsAll(traffic.acknowledged());
                // A write that failed for its caller may still arrive after the last one.
                assertThat(stored).startsWith(watched.toArray(ConfigMapTraffic.Written[]::new));
            }
            plane.checkRunning();
        }
        cluster.awaitSameHash(LIMIT);
    }

    private static void loseLeader(TestCluster cluster, ApiClient api, ConfigMapTraffic traffic, int kill)
            throws IOException {
        traffic.awaitMoreWrites(WRITES);
        int leader = cluster.leader();
        deploy(api, "before-" + kill);
        cluster.member(leader).kill();
        traffic.awaitMoreWrites(WRITES);
        deploy(api, "after-" + kill);
        awaitScheduled(api, "before-" + kill);
        awaitScheduled(api, "after-" + kill);
        cluster.start(leader);
    }

    /** Returns the URLs with TLS. The fixture's own clients keep theirs without. */
    static List<String> startWithTls(TestCluster cluster, Pki pki) {
        List<String> urls = new ArrayList<>();
        for (ClusterMember member : cluster.members()) {
            String url = "https://127.0.0.1:" + Ports.free(1).get(0);
            member.peersOverTls()
                    .flags(pki.memberFlags().toArray(String[]::new))
                    .flags("--listen-client-urls=" + member.clientUrl() + "," + url);
            urls.add(url);
        }
        cluster.startAll();
        return urls;
    }

    static void deploy(ApiClient api, String name) throws IOException {
        api.create("/apis/apps/v1/namespaces/default/deployments", DEPLOYMENT.formatted(name, REPLICAS));
    }

    static void awaitScheduled(ApiClient api, String name) {
        String path = "/api/v1/namespaces/default/pods?labelSelector=app%3D" + name;
        Eventually.holds("the pods of " + name + " are scheduled", LIMIT, () -> {
            try {
                return api.get(path).split("\"nodeName\"", -1).length - 1 == REPLICAS;
            } catch (IOException e) {
                // The API server refuses lists while it refills its cache.
                return false;
            }
        });
    }
}
