package dev.akkad.it.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.MoreExecutors;
import com.google.protobuf.ByteString;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Bulk;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.Jetcd;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.tools.backup.Subject;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthUserListRequest;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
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
    void aBlockedJetcdStillUnlocksAndRevokes() throws IOException {
        try (Client client = Jetcd.client(subject.cluster(), 0)) {
            long lease = Jetcd.lease(client, 3600);
            ByteSequence seat = Jetcd.await(client.getLockClient().lock(Jetcd.bytes("job"), lease))
                    .getKey();
            Jetcd.await(client.getLockClient().lock(Jetcd.bytes("other"), lease));
            limit("{client: 127.0.0.1, writes-per-second: 0}");

            Jetcd.await(client.getLockClient().unlock(seat));
            assertThat(subject.keys()).hasSize(1);
            Jetcd.await(client.getLeaseClient().revoke(lease));
            assertThat(subject.keys()).isEmpty();
        }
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

    /** bcrypt reads 72 bytes, so each login is valid and yet has a password that the member does not remember. */
    @Test
    void loginsAreChargedToTheirUser() {
        String password = "p".repeat(72);
        enableAuth("cron", password);
        IntStream.range(0, 20).forEach(i -> subject.akkadctl("--user=cron:" + password + i, "get", "k"));

        assertThat(subject.akkadctl("--user=root:pw", "top", "--clients")
                        .lines()
                        .get(2))
                .endsWith(" cron");
    }

    /** Each member sees a third of the writer's calls. */
    @Test
    void writesAreChargedOverTheWholeCluster() {
        try (TestCluster cluster = TestCluster.of(3, "--bcrypt-cost=4", "--unsafe-no-fsync")) {
            for (String command :
                    List.of("user add root:pw", "user add writer:pw", "user grant-role writer root", "auth enable")) {
                cluster.etcdctl().akkadctl().run(command.split(" ", -1)).ok();
            }
            for (int member = 0; member < 3; member++) {
                try (Bulk writer = new Bulk(cluster.member(member).endpoint(), "writer", "pw")) {
                    IntStream.range(0, 1000).forEach(i -> writer.put("k", ByteString.copyFrom(new byte[1000])));
                    writer.await();
                }
            }

            List<String> top = cluster.etcdctl(0)
                    .akkadctl()
                    .run("--user=root:pw", "top", "--clients")
                    .lines();

            assertThat(top.get(2)).as("%s", top).endsWith(" writer");
            assertThat(top.get(0)).as("%s", top).contains("3 members");
        }
    }

    /**
     * From root's own address, and over one connection, until the queue is full. Equal passwords would share a check.
     */
    @ParameterizedTest
    @ValueSource(strings = {"user%d", "root"})
    void aFloodOfLoginsDoesNotLockRootOut(String name) throws Exception {
        enableAuth("cron");
        ManagedChannel channel = NettyChannelBuilder.forTarget(
                        "dns:///" + subject.cluster().member(0).endpoint())
                .usePlaintext()
                .build();
        try {
            CompletableFuture<Void> full = new CompletableFuture<>();
            for (int i = 0; i < 20_000 && !full.isDone(); i++) {
                var unused = Futures.catching(
                        AuthGrpc.newFutureStub(channel)
                                .authenticate(AuthenticateRequest.newBuilder()
                                        .setName(name.formatted(i))
                                        .setPassword("guess" + i)
                                        .build()),
                        StatusRuntimeException.class,
                        refusal -> refusal.toString().contains("too many requests") && full.complete(null),
                        MoreExecutors.directExecutor());
                if (i % 200 == 0) { // a round trip, so that the flood ends soon after the first refusal
                    assertThatThrownBy(() -> AuthGrpc.newBlockingStub(channel)
                                    .userList(AuthUserListRequest.getDefaultInstance()))
                            .isInstanceOf(StatusRuntimeException.class);
                }
            }
            full.get(1, TimeUnit.MINUTES);

            subject.akkadctl("--user=root:pw", "get", "k").ok();
        } finally {
            channel.shutdownNow();
        }
    }

    private void enableAuth(String user) {
        enableAuth(user, "pw");
    }

    private void enableAuth(String user, String password) {
        String add = "user add " + user + ":" + password;
        for (String command : List.of("user add root:pw", "user grant-role root root", add, "auth enable")) {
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
