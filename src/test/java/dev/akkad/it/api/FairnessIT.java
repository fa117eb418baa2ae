package dev.akkad.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.ctl.backup.Subject;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.TestCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Limits and the top clients hit the client that causes the load, and nobody else. */
@Group.Limits
@AsProcesses
@SharesTheMachine
@Timeout(value = 5, unit = TimeUnit.MINUTES)
final class FairnessIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private Subject subject;
    private int loads = 1;

    @BeforeEach
    void start() throws IOException {
        subject =
                new Subject(TestCluster.of(1, "--client-limits=" + Files.createFile(directory.resolve("limits.yaml"))));
    }

    @AfterEach
    void stop() {
        subject.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock job", "elect job me"})
    void aBlockedClientStillReleases(String command) throws IOException {
        try (Etcdctl.Running holder = subject.cluster().etcdctl().start(command.split(" ", -1))) {
            Eventually.holds(
                    "it holds the lock", Subject.LIMIT, () -> holder.output().contains("job/"));
            subject.put("job/1", "no seat");
            limit("{client: 127.0.0.1, writes-per-second: 0}");

            holder.interrupt();

            assertThat(holder.process().onExit().join().exitValue())
                    .as(holder.output())
                    .isZero();
        }
        assertThat(subject.akkadctl("del", "job/1").stderr()).contains("too many requests");
        assertThat(subject.keys()).containsOnlyKeys("job/1");
    }

    @Test
    void deniedCallsUseNoSharedAllowance() throws IOException {
        enableAuth("stranger");
        limit("{prefix: /app/, writes-per-second: 0.001}");

        for (int i = 0; i < 3; i++) {
            assertThat(subject.akkadctl("--user=stranger:pw", "put", "/app/k", "")
                            .stderr())
                    .contains("permission denied");
        }

        subject.akkadctl("--user=root:pw", "put", "/app/k", "").ok();
        assertThat(subject.akkadctl("--user=root:pw", "put", "/app/k", "").stderr())
                .contains("too many requests");
    }

    @Test
    void aReplayWaitsForItsLimit() throws IOException {
        subject.put("k", "history");
        limit("{prefix: k, bytes-per-second: 0}");
        try (Etcdctl.Running replay = subject.cluster().etcdctl().start("watch", "k", "--rev=1")) {
            Eventually.holds(
                    "the replay is delayed",
                    Subject.LIMIT,
                    () -> subject.cluster().member(0).log().contains("a client is over its limit"));
            assertThat(replay.output()).isEmpty();

            limit("{prefix: other, bytes-per-second: 0}");

            Eventually.holds(
                    "the replay goes on", Subject.LIMIT, () -> replay.output().contains("history"));
        }
    }

    @Test
    void loginsAreChargedToTheirUser() {
        enableAuth("cron");
        IntStream.range(0, 20).forEach(i -> subject.akkadctl("--user=cron:pw", "get", "k"));

        assertThat(subject.akkadctl("--user=root:pw", "top", "--clients")
                        .lines()
                        .get(2))
                .endsWith(" cron");
    }

    @Test
    void aFloodOfLoginsDoesNotLockRootOut() throws Exception {
        enableAuth("cron");
        HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        URI login = URI.create(subject.cluster().member(0).clientUrl() + "/v3/auth/authenticate");
        CompletableFuture<Void> full = new CompletableFuture<>();
        for (int i = 0; i < 120; i++) {
            var unused = http.sendAsync(
                            HttpRequest.newBuilder(login)
                                    .POST(HttpRequest.BodyPublishers.ofString("{\"name\":\"user" + i + "\"}"))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .thenApply(response -> response.body().contains("too many requests") && full.complete(null));
        }
        full.get(1, TimeUnit.MINUTES);

        subject.akkadctl("--user=root:pw", "get", "k").ok();
    }

    private void enableAuth(String user) {
        for (String command :
                List.of("user add root:pw", "user grant-role root root", "user add " + user + ":pw", "auth enable")) {
            subject.akkadctl((Object[]) command.split(" ", -1)).ok();
        }
    }

    private void limit(String rule) throws IOException {
        Files.writeString(directory.resolve("limits.yaml"), "- " + rule);
        loads++;
        Eventually.holds(
                "the rule is loaded",
                Subject.LIMIT,
                () -> subject.cluster().member(0).log().split("loaded client limits", -1).length > loads);
    }
}
