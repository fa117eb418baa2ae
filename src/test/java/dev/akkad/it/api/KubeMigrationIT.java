package dev.akkad.it.api;

import static dev.akkad.it.api.KubeControlPlaneIT.awaitScheduled;
import static dev.akkad.it.api.KubeControlPlaneIT.deploy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.Ports;
import dev.akkad.bench.kube.ControlPlane;
import dev.akkad.bench.kube.Pki;
import dev.akkad.bench.kube.Programs;
import dev.akkad.it.cluster.HttpPage;
import dev.akkad.it.cluster.Leftovers;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.tools.backup.Subject;
import dev.akkad.tools.client.Rpcs.KvCalls;
import dev.akkad.tools.follow.RoundTrip;
import dev.akkad.tools.kubernetes.ApiClient;
import dev.akkad.tools.print.Prefixes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A real control plane at work moves from three etcd members to three of akkad and back, with kubeadm's mutual TLS. */
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@Group.Kubernetes
final class KubeMigrationIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final int WRITES = 100;
    private static final String CACHE_LISTS = "apiserver_watch_cache_initializations_total";

    @Test
    void noObjectChangesNoWatchBreaksAndOnlyCallsInFlightFail(@TempDir Path directory) throws Exception {
        Programs programs = Programs.in(Judges.kubernetes(), Leftovers::launch);
        Pki pki = Pki.make(programs, directory.resolve("pki"));
        RoundTrip trip = startEtcd(pki);
        try (ControlPlane plane = new ControlPlane(
                programs,
                pki,
                trip.serving().cluster().directory(),
                Ports.free(1).get(0))) {
            trip.follow(trip.snapshot());
            assertThat(probes(trip.other())).as("the standby").containsExactly(200, 200);
            // The API server's cache would still show what the store has lost.
            plane.startApiServer(trip.fronts(), "--watch-cache-sizes=configmaps#0");
            plane.startControllers();
            try (ConfigMapTraffic traffic = new ConfigMapTraffic(plane.api(), LIMIT)) {
                cutOver(trip, plane.api(), traffic, "to-akkad");
                assertThat(probes(trip.other())).as("the fenced etcd").containsExactly(200, 503);
                trip.follow(trip.snapshot());
                cutOver(trip, plane.api(), traffic, "to-etcd");
                traffic.stopWriting();

                assertThat(traffic.watchedUpToANewWrite())
                        .isEqualTo(traffic.stored())
                        .containsAll(traffic.acknowledged());
                assertThat(traffic.watchCalls()).isOne();
                assertThat(traffic.takeFailures()).isEmpty();
            }
            plane.checkRunning();
        }
    }

    private static RoundTrip startEtcd(Pki pki) {
        List<String> flags = new ArrayList<>(pki.memberFlags());
        // As kubeadm sets it. Without it, the caches of quiet resources resume below the compaction, and list again.
        flags.add("--" + (Judges.isEtcd35() ? "experimental-" : "") + "watch-progress-notify-interval=5s");
        Path files = pki.authority().resolveSibling("etcd");
        return new RoundTrip(
                Judges.etcd(),
                Judges.etcdutl(),
                flags,
                List.of(
                        "--cacert=" + files.resolve("ca.crt"),
                        "--cert=" + files.resolve("healthcheck-client.crt"),
                        "--key=" + files.resolve("healthcheck-client.key")));
    }

    private static void cutOver(RoundTrip trip, ApiClient api, ConfigMapTraffic traffic, String name)
            throws IOException {
        traffic.awaitMoreWrites(WRITES);
        trip.compact(awaitCaches(api, trip.serving()));
        double lists = metric(api, CACHE_LISTS).getSum();
        deploy(api, "before-" + name);
        assertThat(traffic.takeFailures()).isEmpty();
        Duration longestBefore = traffic.takeLongestWrite();

        String duration = trip.cutOver();

        traffic.awaitMoreWrites(WRITES);
        List<String> failures = traffic.takeFailures();
        System.out.printf(
                "%s: %s Longest write %d ms (before: %d ms); %d failed: %s%n",
                name,
                duration,
                traffic.takeLongestWrite().toMillis(),
                longestBefore.toMillis(),
                failures.size(),
                failures);
        // Each front cuts its connections once, at its own moment.
        assertThat(failures)
                .hasSizeLessThanOrEqualTo(ConfigMapTraffic.WRITERS * RoundTrip.MEMBERS)
                .allMatch(failure -> failure.contains("code = Unavailable"));
        long last = trip.other().cluster().client(0).status().getHeader().getRevision();
        assertThat(objects(trip.serving(), last)).hasSizeGreaterThan(WRITES).isEqualTo(objects(trip.other(), last));
        deploy(api, "after-" + name);
        awaitScheduled(api, "before-" + name);
        awaitScheduled(api, "after-" + name);
        awaitCaches(api, trip.serving());
        assertThat(metric(api, CACHE_LISTS).getSum()).as("lists by caches").isEqualTo(lists);
    }

    /** Waits until the watch of every cache has reached the current revision, and returns that. */
    private static long awaitCaches(ApiClient api, Subject store) {
        long revision = store.revision();
        Eventually.holds(
                "all caches reach revision " + revision,
                LIMIT,
                () -> metric(api, "apiserver_watch_cache_resource_version").getMin() >= revision);
        return revision;
    }

    private static DoubleSummaryStatistics metric(ApiClient api, String name) {
        try {
            DoubleSummaryStatistics samples = api.get("/metrics")
                    .lines()
                    .filter(line -> line.startsWith(name + "{"))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                    .summaryStatistics();
            assertThat(samples.getCount()).as(name).isPositive();
            return samples;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<KeyValue> objects(Subject store, long revision) {
        RangeRequest.Builder all =
                RangeRequest.newBuilder().setKey(Prefixes.ALL).setRangeEnd(Prefixes.ALL);
        return store.call(KvCalls.RANGE, all.setRevision(revision).setSerializable(true))
                .getKvsList();
    }

    /** The statuses of kubeadm's liveness and readiness probes. */
    private static List<Integer> probes(Subject store) {
        String url = store.cluster().member(0).clientUrl();
        return List.of(
                HttpPage.get(url + "/livez").status(),
                HttpPage.get(url + "/readyz").status());
    }
}
