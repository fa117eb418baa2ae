package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.it.cluster.TestPair;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** A lease that is renewed through every member. It has no keys, so it adds nothing to a history. */
final class KeptLease implements AutoCloseable {
    private static final String LEASE = "{\"ID\":7}";
    private static final Duration DEADLINE = Duration.ofSeconds(5);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final TestCluster cluster;

    KeptLease(TestCluster cluster) {
        this.cluster = cluster;
        assertThat(call(cluster.member(0), "grant", "{\"ID\":7,\"TTL\":10}").join())
                .isPresent();
        var unused = timer.scheduleWithFixedDelay(this::renew, 0, 1, TimeUnit.SECONDS);
    }

    private void renew() {
        for (ClusterMember member : cluster.members()) {
            var unused = call(member, "keepalive", LEASE);
        }
    }

    void assertAlive() {
        assertThat(Eventually.find(
                        "the lease's time to live",
                        TestPair.LIMIT,
                        () -> call(cluster.member(0), "timetolive", LEASE).join()))
                .contains("\"grantedTTL\":\"10\"");
    }

    /** Empty if the call fails. */
    private CompletableFuture<Optional<String>> call(ClusterMember member, String method, String body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(member.clientUrl() + "/v3/lease/" + method))
                .timeout(DEADLINE)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .handle((answer, failure) ->
                        failure == null && answer.statusCode() == 200 ? Optional.of(answer.body()) : Optional.empty());
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
