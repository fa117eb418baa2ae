package dev.akkad.it.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Bulk;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.Leftovers;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.server.ActorMember;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.tools.cli.SnapshotProgram;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.SnapshotRequest;
import io.etcd.jetcd.api.SnapshotResponse;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Snapshot files go from akkad to the real etcd and back, through etcd's own tools. */
@Timeout(value = 240, unit = TimeUnit.SECONDS)
@SharesTheMachine
@Group.Backup
@AsProcesses
final class SnapshotFilesIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int KEYS = 3000;
    private static final int EXPORTS_MAX = 4;
    private static final int WINDOW_BYTES = 64 * 1024;

    @TempDir
    Path directory;

    private static Shell.Result tool(Path tool, String... arguments) {
        List<String> command = new ArrayList<>(List.of(tool.toString()));
        command.addAll(List.of(arguments));
        return Shell.run(LIMIT, Map.of(), command);
    }

    private static JsonNode json(Path tool, String... arguments) {
        return json(tool(tool, arguments).ok());
    }

    private static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new AssertionError(e);
        }
    }

    private ClusterMember member(Program program, String name) {
        List<Integer> ports = Ports.free(2);
        return new ClusterMember(program, name, directory, ports.get(0), ports.get(1));
    }

    private static void start(ClusterMember member) {
        member.start(member.name() + "=" + member.peerUrl());
        member.awaitReady();
    }

    /**
     * Runs {@code akkad snapshot …} in this process, to save starting one; the operators' page tests the real command.
     */
    private static String akkadSnapshot(String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exit = SnapshotProgram.run(List.of(arguments), new PrintWriter(out), new PrintWriter(err));
        assertThat(exit).as("%s: %s", List.of(arguments), err).isZero();
        return out.toString();
    }

    /** The restore arguments common to akkad's and etcd's tools. */
    private static String[] restoring(Path file, ClusterMember member, String initialCluster) {
        return new String[] {
            "restore",
            file.toString(),
            "--bump-revision=0",
            "--name=" + member.name(),
            "--data-dir=" + member.dataDirectory(),
            "--initial-cluster=" + initialCluster,
            "--initial-advertise-peer-urls=" + member.peerUrl()
        };
    }

    private static void restoreByEtcd(Path file, ClusterMember member) {
        String[] restoring = restoring(file, member, member.name() + "=" + member.peerUrl());
        tool(Judges.etcdutl(), etcdsRestoring(restoring)).ok();
    }

    private static String[] etcdsRestoring(String[] restoring) {
        return Stream.concat(Stream.of("snapshot"), Stream.of(restoring)).toArray(String[]::new);
    }

    private static void restoreByAkkad(Path file, ClusterMember member, String initialCluster) {
        akkadSnapshot(restoring(file, member, initialCluster));
    }

    /** Writes a history with every kind of change. */
    private static void fill(String endpoint) {
        try (Bulk bulk = new Bulk(endpoint)) {
            long lease = bulk.grant(3600);
            for (int i = 0; i < KEYS; i++) {
                bulk.put(
                        "key-%05d".formatted(i), ByteString.copyFromUtf8("v".repeat(i % 700)), i % 10 == 0 ? lease : 0);
            }
            bulk.await();
            for (int i = 0; i < 12; i++) {
                bulk.put("big-" + i, ByteString.copyFrom(new byte[60_000 + i]));
            }
            bulk.delete("key-00100", "key-00200");
            long now = bulk.await();
            bulk.compact(now - 20);
            for (int i = 150; i < 300; i++) {
                bulk.put("key-%05d".formatted(i), ByteString.copyFromUtf8("again"));
            }
            bulk.delete("big-3", "big-5");
            bulk.await();
        }
    }

    /** Everything that clients can see of keys, history and leases. */
    private record Facts(JsonNode keys, String leases, long hash, long compacted) {
        static Facts of(Path ctl, String endpoint, long revision) {
            String at = "--endpoints=" + endpoint;
            JsonNode hash = json(ctl, at, "endpoint", "hashkv", "--rev=" + revision, "-w", "json")
                    .get(0)
                    .get("HashKV");
            return new Facts(
                    json(ctl, at, "get", "", "--from-key", "--rev=" + revision, "-w", "json")
                            .get("kvs"),
                    tool(ctl, at, "lease", "list").ok(),
                    hash.get("hash").asLong(),
                    hash.get("compact_revision").asLong());
        }
    }

    private static long revision(String endpoint) {
        try (Bulk bulk = new Bulk(endpoint)) {
            return bulk.await();
        }
    }

    private static void assertWrites(String endpoint, long revisionBefore) {
        assertThat(new Etcdctl(endpoint).run("put", "after", "x").ok()).isEqualTo("OK");
        assertThat(revision(endpoint)).isEqualTo(revisionBefore + 1);
    }

    /** Saves a snapshot while another client keeps writing. */
    private static void save(String endpoint, Path file) throws InterruptedException {
        AtomicBoolean saved = new AtomicBoolean();
        Thread writer = new Thread(() -> {
            try (Bulk bulk = new Bulk(endpoint)) {
                for (int i = 0; !saved.get(); i++) {
                    bulk.put("meanwhile-" + i % 100, ByteString.copyFromUtf8("x"));
                }
                bulk.await();
            }
        });
        writer.start();
        try {
            String said = tool(Judges.etcdctl(), "--endpoints=" + endpoint, "snapshot", "save", file.toString())
                    .ok();
            assertThat(said).contains("Snapshot saved at " + file);
        } finally {
            saved.set(true);
            writer.join();
        }
    }

    @Test
    void theRealEtcdStartsFromAkkadsSnapshot() throws InterruptedException {
        Path file = directory.resolve("akkad.db");
        try (ClusterMember akkad = TestCluster.single(Program.AKKAD);
                ClusterMember real = member(Program.ETCD, "e1")) {
            fill(akkad.endpoint());
            long before = revision(akkad.endpoint());
            save(akkad.endpoint(), file);

            JsonNode status = json(Judges.etcdutl(), "snapshot", "status", file.toString(), "-w", "json");
            JsonNode ours = json(akkadSnapshot("status", file.toString(), "-w", "json"));
            long revision = status.get("revision").asLong();
            assertThat(revision).isBetween(before, revision(akkad.endpoint()));
            assertThat(ours.get("hash")).isEqualTo(status.get("hash"));
            assertThat(ours.get("revision")).isEqualTo(status.get("revision"));
            assertThat(ours.get("totalSize")).isEqualTo(status.get("totalSize"));
            assertThat(ours.get("version").asText()).isEqualTo("3.7.0");

            restoreByEtcd(file, real);
            start(real);
            assertThat(revision(real.endpoint())).isEqualTo(revision);
            Facts facts = Facts.of(Judges.etcdctl(), real.endpoint(), revision);
            assertThat(facts.keys()).hasSizeGreaterThan(KEYS - 100);
            assertThat(facts).isEqualTo(Facts.of(Judges.etcdctl(), akkad.endpoint(), revision));
            assertWrites(real.endpoint(), revision);
        }
    }

    @Test
    void akkadStartsFromTheRealEtcdsSnapshot() throws InterruptedException {
        Path file = directory.resolve("etcd.db");
        try (ClusterMember real = member(Program.ETCD, "e1");
                ClusterMember akkad = member(Program.AKKAD, "a1")) {
            start(real);
            fill(real.endpoint());
            save(real.endpoint(), file);
            long revision = json(Judges.etcdutl(), "snapshot", "status", file.toString(), "-w", "json")
                    .get("revision")
                    .asLong();

            String cluster = akkad.name() + "=" + akkad.peerUrl();
            restoreByAkkad(file, akkad, cluster);
            start(akkad);
            Facts expected = Facts.of(Judges.etcdctl(), real.endpoint(), revision);
            assertThat(revision(akkad.endpoint())).isEqualTo(revision);
            assertThat(Facts.of(Judges.etcdctl(), akkad.endpoint(), revision)).isEqualTo(expected);
            assertThat(json(Judges.etcdctl(), "--endpoints=" + akkad.endpoint(), "member", "list", "-w", "json")
                            .get("members"))
                    .hasSize(1);
            assertWrites(akkad.endpoint(), revision);

            // What was restored is as durable as what was written.
            akkad.kill();
            start(akkad);
            assertThat(revision(akkad.endpoint())).isEqualTo(revision + 1);
            assertThat(Facts.of(Judges.etcdctl(), akkad.endpoint(), revision)).isEqualTo(expected);
        }
    }

    /** The db file is all that is left if no snapshot could be taken; it has no trailing hash. */
    @Test
    void akkadStartsFromTheDatabaseOfAStoppedEtcdIfToldToSkipTheHash() throws IOException {
        Path file = directory.resolve("db");
        try (ClusterMember real = member(Program.ETCD, "e1");
                ClusterMember akkad = member(Program.AKKAD, "a1")) {
            start(real);
            fill(real.endpoint());
            long revision = revision(real.endpoint());
            Facts expected = Facts.of(Judges.etcdctl(), real.endpoint(), revision);
            real.terminate(LIMIT);
            Files.copy(real.dataDirectory().resolve("member/snap/db"), file);
            String[] restoring = restoring(file, akkad, akkad.name() + "=" + akkad.peerUrl());

            StringWriter err = new StringWriter();
            int exit =
                    SnapshotProgram.run(List.of(restoring), new PrintWriter(new StringWriter()), new PrintWriter(err));
            assertThat(err).hasToString("Error: snapshot missing hash but --skip-hash-check=false\n");
            assertThat(exit).isOne();
            assertThat(akkad.dataDirectory()).doesNotExist();
            Shell.Result etcds = tool(Judges.etcdutl(), etcdsRestoring(restoring));
            assertThat(etcds.stderr()).contains("snapshot missing hash but --skip-hash-check=false");
            FileTree.delete(akkad.dataDirectory()); // etcd's tool leaves it behind

            akkadSnapshot(Stream.concat(Stream.of(restoring), Stream.of("--skip-hash-check"))
                    .toArray(String[]::new));
            start(akkad);
            assertThat(revision(akkad.endpoint())).isEqualTo(revision);
            assertThat(Facts.of(Judges.etcdctl(), akkad.endpoint(), revision)).isEqualTo(expected);
            assertWrites(akkad.endpoint(), revision);
        }
    }

    /** In both directions: users can log in, and keep their permissions. */
    @Test
    void usersGoWithTheSnapshotAndLogInWithTheirOldPasswords() {
        try (ClusterMember akkad = TestCluster.single(Program.AKKAD, "--bcrypt-cost=4");
                ClusterMember real = member(Program.ETCD, "e1");
                ClusterMember again = member(Program.AKKAD, "a2")) {
            List.of(
                            "user add root:root-password",
                            "user grant-role root root",
                            "user add alice:alice-password",
                            "user add nobody --no-password",
                            "role add r",
                            "role grant-permission r readwrite a c",
                            "role grant-permission r read p --prefix",
                            "user grant-role alice r",
                            "put secret 1",
                            "auth enable")
                    .forEach(line -> run(akkad.endpoint(), line).ok());
            List<String> told = assertOldRights(akkad.endpoint());

            restoreByEtcd(saved(akkad.endpoint(), "akkad.db"), real);
            start(real);
            assertThat(assertOldRights(real.endpoint())).isEqualTo(told);
            restoreByAkkad(saved(real.endpoint(), "etcd.db"), again, again.name() + "=" + again.peerUrl());
            start(again);
            assertThat(assertOldRights(again.endpoint())).isEqualTo(told);
        }
    }

    private Path saved(String endpoint, String name) {
        Path file = directory.resolve(name);
        run(endpoint, "snapshot save " + file + " --user root:root-password").ok();
        return file;
    }

    /** @return what etcdctl shows of users and roles */
    private static List<String> assertOldRights(String endpoint) {
        String alice = " --user alice:alice-password";
        assertThat(run(endpoint, "put a by-alice" + alice).ok()).isEqualTo("OK");
        assertThat(run(endpoint, "get a --print-value-only" + alice).ok()).isEqualTo("by-alice");
        assertThat(run(endpoint, "put secret 2" + alice).stderr()).contains("etcdserver: permission denied");
        assertThat(run(endpoint, "get a --user alice:other").stderr())
                .contains("etcdserver: authentication failed, invalid user ID or password");
        assertThat(run(endpoint, "get a").stderr()).contains("etcdserver: user name is empty");
        String root = " --user root:root-password";
        assertThat(run(endpoint, "get secret --print-value-only" + root).ok()).isEqualTo("1");
        return Stream.of("user list", "user get alice --detail", "user get nobody", "role list", "role get r")
                .map(line -> run(endpoint, line + root).ok())
                .toList();
    }

    private static Shell.Result run(String endpoint, String line) {
        return new Etcdctl(endpoint).run(line.split(" ", -1));
    }

    @Test
    void threeMembersStartFromOneFileAndTheirLogGoesOnFromThere() {
        Path file = directory.resolve("one.db");
        try (ClusterMember first = TestCluster.single(Program.AKKAD);
                TestCluster cluster = TestCluster.create(3)) {
            fill(first.endpoint());
            tool(Judges.etcdctl(), "--endpoints=" + first.endpoint(), "snapshot", "save", file.toString())
                    .ok();
            long revision = revision(first.endpoint());
            Facts expected = Facts.of(Judges.etcdctl(), first.endpoint(), revision);
            for (ClusterMember member : cluster.members()) {
                restoreByAkkad(file, member, cluster.initialCluster());
            }

            cluster.startAll();
            for (ClusterMember member : cluster.members()) {
                assertThat(Facts.of(Judges.etcdctl(), member.endpoint(), revision))
                        .isEqualTo(expected);
            }
            cluster.member(cluster.leader()).kill();
            int left = cluster.leader();
            assertThat(cluster.etcdctl(left).run("put", "after", "x").ok()).isEqualTo("OK");
            cluster.startAll();
            cluster.awaitSameHash(LIMIT);
            cluster.awaitAllUp(LIMIT);
        }
    }

    /** Kills the restore at varying moments, until one run completes. */
    @Test
    void aRestoreThatIsKilledLeavesNothingThatStarts() throws IOException {
        Path file = directory.resolve("killed.db");
        try (ClusterMember first = TestCluster.single(Program.AKKAD);
                ClusterMember second = member(Program.AKKAD, "a2")) {
            try (Bulk bulk = new Bulk(first.endpoint())) {
                for (int i = 0; i < 1500; i++) {
                    bulk.put("key-" + i, ByteString.copyFrom(new byte[20_000]));
                }
                bulk.await();
            }
            tool(Judges.etcdctl(), "--endpoints=" + first.endpoint(), "snapshot", "save", file.toString())
                    .ok();
            String cluster = second.name() + "=" + second.peerUrl();
            Path restoring = second.dataDirectory().resolve("restoring");
            for (long reached : List.of(0L, 2L << 20, 8L << 20)) {
                Process restore = startRestore(file, second, cluster);
                Eventually.holds("the restore is under way", LIMIT, () -> {
                    assertThat(restore.isAlive()).isTrue();
                    return Files.exists(restoring) && FileTree.bytes(restoring) > reached;
                });
                restore.destroyForcibly();
                Shell.destroy(restore);
                Eventually.holds("the restore is dead", LIMIT, () -> !restore.isAlive());

                assertThat(second.dataDirectory().resolve("member")).doesNotExist();
                assertThatThrownBy(() -> ActorMember.start(settings(second, cluster)))
                        .hasMessageContaining("holds a restore that did not finish");
            }
            restoreByAkkad(file, second, cluster);
            start(second);
            long revision = revision(first.endpoint());
            assertThat(Facts.of(Judges.etcdctl(), second.endpoint(), revision))
                    .isEqualTo(Facts.of(Judges.etcdctl(), first.endpoint(), revision));
        }
    }

    private static ServerSettings settings(ClusterMember member, String cluster) {
        List<String> command = member.command(cluster);
        return ServerSettings.of(command.subList(1, command.size()), Map.of());
    }

    private static Process startRestore(Path file, ClusterMember member, String cluster) throws IOException {
        List<String> command = new ArrayList<>(List.of(Program.AKKAD.executable() + "", "snapshot"));
        command.addAll(List.of(restoring(file, member, cluster)));
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(new File("/dev/null"))
                .start();
        Leftovers.watch(process);
        return process;
    }

    /** Clients that never read, and clients that disconnect, do not keep others from taking a snapshot. */
    @Test
    void concurrentSnapshotsAreLimitedAndADisconnectFreesASlot() {
        try (ClusterMember akkad = TestCluster.single(Program.AKKAD)) {
            fill(akkad.endpoint());
            // An auto-tuned window could hold a whole snapshot, so a client that does not read would not block it.
            ManagedChannel channel = NettyChannelBuilder.forTarget("dns:///" + akkad.endpoint())
                    .usePlaintext()
                    .flowControlWindow(WINDOW_BYTES)
                    .build();
            try {
                List<Taking> sleepers = new ArrayList<>();
                for (int i = 0; i < EXPORTS_MAX; i++) {
                    sleepers.add(new Taking(channel, 1));
                }
                sleepers.forEach(Taking::awaitFirst);
                Status refused = new Taking(channel, Integer.MAX_VALUE).end();
                assertThat(refused.getCode()).isEqualTo(Status.Code.UNKNOWN);
                assertThat(refused.getDescription()).isEqualTo("etcdserver: too many requests");

                sleepers.forEach(Taking::cancel);
                Eventually.holds(
                        "a snapshot is taken",
                        LIMIT,
                        () -> new Taking(channel, Integer.MAX_VALUE).end().isOk());
            } finally {
                channel.shutdownNow();
            }
        }
    }

    /** One call of Maintenance.Snapshot that reads a given number of messages. */
    private static final class Taking extends ClientCall.Listener<SnapshotResponse> {
        private final ClientCall<SnapshotRequest, SnapshotResponse> call;
        private final CompletableFuture<Void> first = new CompletableFuture<>();
        private final CompletableFuture<Status> end = new CompletableFuture<>();

        Taking(ManagedChannel channel, int messages) {
            call = channel.newCall(MaintenanceGrpc.getSnapshotMethod(), CallOptions.DEFAULT);
            call.start(this, new Metadata());
            call.sendMessage(SnapshotRequest.getDefaultInstance());
            call.halfClose();
            call.request(messages);
        }

        @Override
        public void onMessage(SnapshotResponse message) {
            first.complete(null);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            end.complete(status);
        }

        void awaitFirst() {
            first.orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS).join();
        }

        Status end() {
            return end.orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS).join();
        }

        void cancel() {
            call.cancel("enough", null);
        }
    }
}
