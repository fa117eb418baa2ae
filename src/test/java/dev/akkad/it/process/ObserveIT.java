package dev.akkad.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.SharesTheMachine;
import dev.akkad.api.GrpcClient;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Bulk;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Curl;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.MetricsPage;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.SleepingClient;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.machine.wire.pb.standbypb.StandbyChange;
import dev.akkad.machine.wire.pb.standbypb.StandbyMode;
import dev.akkad.machine.wire.pb.standbypb.StandbyStatus;
import dev.akkad.machine.wire.pb.verdictpb.BackupReport;
import dev.akkad.machine.wire.pb.verdictpb.BackupReportResponse;
import dev.akkad.server.flags.ExitCode;
import dev.akkad.store.Released;
import dev.akkad.tools.backup.Tools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What an operator sees of running members: metrics that move, and logs that say what is slow and why. */
@Timeout(value = 180, unit = TimeUnit.SECONDS)
@SharesTheMachine
@Group.Monitoring
@AsProcesses
final class ObserveIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String MAILBOXES = "akkad_actor_mailbox_messages";
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    private Path directory;

    /** The metrics that were ever non-zero on any member. */
    private final Set<String> moved = new TreeSet<>();

    private final Set<String> seen = new TreeSet<>();
    private final SeenLabels labels = new SeenLabels();

    private void look(TestCluster cluster) {
        for (ClusterMember member : cluster.members()) {
            if (member.isAlive()) {
                for (MetricsPage.Sample sample : MetricsPage.of(member).samples()) {
                    seen.add(sample.name());
                    labels.add(sample);
                    if (sample.value() != 0) {
                        moved.add(sample.name());
                    }
                }
            }
        }
    }

    @Test
    void everyMetricOfTheDashboardAndTheRulesIsThereAndMoves() throws IOException {
        holdUpAutopilot();
        failAGuardAndRefuseConnections();
        lackABackup();
        lackAPeerForThePair();
        try (TestCluster withCertificate = TestCluster.create(1, "--peer-auto-tls")) {
            withCertificate.member(0).peersOverTls();
            fence(withCertificate.started());
            look(withCertificate);
        }
        try (TestCluster cluster =
                TestCluster.of(3, "--metrics=extensive", "--election-timeout=2000", "--warning-apply-duration=1ns")) {
            look(cluster);
            writeAndRead(cluster);
            fillMailboxes(cluster);
            look(cluster);
            fillATenant(cluster);
            raiseAnAlarm(cluster);
            holdTheLeaderUp(cluster);
            leaveTheLeaderAlone(cluster);
            assertThat(seen).containsAll(MonitoringFiles.metrics());
            Eventually.holds("everything moves, but not " + still(), LIMIT, () -> {
                look(cluster);
                return still().isEmpty();
            });
            assertThat(MonitoringFiles.labels()).hasSizeGreaterThan(60).allMatch(labels::has);
        }
    }

    private void fillATenant(TestCluster cluster) {
        cluster.etcdctl()
                .akkadctl()
                .run("tenant", "add", "full", "--prefix=full/", "--keys=1", "--force")
                .ok();
        cluster.etcdctl().run("put", "full/k", "").ok();
        look(cluster);
    }

    private void failAGuardAndRefuseConnections() throws IOException {
        try (TestCluster cluster = TestCluster.create(1, "--audit-log=/dev/full")) {
            ClusterMember member = cluster.member(0).tracedBy(List.of("prlimit", "--nofile=256"));
            cluster.started().etcdctl().run("put", "k", "").ok();
            List<Socket> idle = new ArrayList<>();
            while (idle.size() < 256) {
                idle.add(new Socket(InetAddress.getLoopbackAddress(), member.clientPort()));
            }
            Eventually.holds(
                    "both are logged",
                    LIMIT,
                    () -> member.log().contains("refusing client connections")
                            && member.log().contains("cannot write the audit log"));
            for (Socket socket : idle) {
                socket.close();
            }
            Eventually.holds(
                    "it accepts again",
                    LIMIT,
                    () -> cluster.etcdctl().run("get", "k").exit() == 0);
            look(cluster);
        }
    }

    private void holdUpAutopilot() throws IOException {
        try (TestCluster cluster = TestCluster.of(1, "--autopilot")) {
            String founders = cluster.initialCluster();
            cluster.etcdctl().akkadctl().run("autopilot", "pause").ok();
            Files.createDirectory(cluster.member(0).dataDirectory().resolve("member.damaged"));
            cluster.enlarge().flags("--autopilot").start(founders); // a stranger, which has to wait
            Eventually.holds(
                    "autopilot needs an operator",
                    LIMIT,
                    () -> Stream.of("paused", "files_aside", "waiting_seconds")
                            .allMatch(name -> cluster.member(0).metric("akkad_autopilot_" + name) > 0));
            cluster.member(1).kill();
            look(cluster);
        }
    }

    /** The released cluster was founded long ago, so its first backup is overdue. */
    private void lackABackup() throws IOException {
        try (TestCluster cluster = TestCluster.create(1, "--autopilot", "--backup-file=backup.yml")) {
            ClusterMember member = cluster.member(0);
            new Released("f81ed710", "stopped").unpackTo(member.dataDirectory());
            cluster.launch(0);
            Eventually.holds("it serves", LIMIT, () -> member.log().contains("ready to serve"));
            Eventually.holds("it is missing", LIMIT, () -> member.metric("akkad_server_backup_missing") == 1);
            look(cluster);
            BackupReport old = BackupReport.newBuilder()
                    .setAgeMillis(2_000)
                    .setStaleAfterMillis(1_000)
                    .build();
            try (GrpcClient client = new GrpcClient(member.clientPort())) {
                client.unary("verdictpb.Verdict/ReportBackup", old, BackupReportResponse.getDefaultInstance());
            }
            assertThat(member.metric("akkad_server_backup_missing")).isZero();
            look(cluster);
        }
    }

    private void lackAPeerForThePair() throws IOException {
        Path witness = Files.createDirectory(directory.resolve("witness"));
        Path file = Files.writeString(directory.resolve("witness.yml"), "target: " + witness);
        try (TestCluster cluster = TestCluster.of(1)) {
            cluster.member(0).flags("--witness-file=" + file).terminate(LIMIT);
            cluster.start(0);
            Eventually.holds("it has a state", LIMIT, () -> {
                look(cluster);
                return moved.contains("akkad_pair_state");
            });
        }
    }

    private static void fence(TestCluster cluster) {
        StandbyChange.Builder change = StandbyChange.newBuilder()
                .setClusterId(cluster.client(0).status().getHeader().getClusterId());
        change.getTransitionBuilder().setMode(StandbyMode.FENCED).setNextStateId(1);
        try (GrpcClient client = new GrpcClient(cluster.member(0).clientPort())) {
            client.unary("standbypb.Standby/Change", change.build(), StandbyStatus.getDefaultInstance());
        }
    }

    private Set<String> still() {
        Set<String> still = new TreeSet<>(MonitoringFiles.metrics());
        still.removeAll(moved);
        return still;
    }

    private void writeAndRead(TestCluster cluster) {
        ClusterMember leader = cluster.member(cluster.leader());
        Etcdctl etcdctl = new Etcdctl(leader.endpoint());
        try (SleepingClient sleeper = new SleepingClient(leader.endpoint());
                Etcdctl.Running watch = etcdctl.start("watch", "big/", "--prefix")) {
            Eventually.holds(
                    "a watcher", LIMIT, () -> MetricsPage.of(leader).sum("etcd_debugging_mvcc_watcher_total") > 0);
            sleeper.watch("big/");
            Eventually.holds(
                    "two watchers", LIMIT, () -> MetricsPage.of(leader).sum("etcd_debugging_mvcc_watcher_total") > 1);
            puts(leader, 60, 100_000);
            sleeper.range("big/");
            Eventually.holds("answers and events that nobody takes", LIMIT, () -> {
                look(cluster);
                return moved.containsAll(List.of(
                        "etcd_debugging_mvcc_slow_watcher_total",
                        "etcd_debugging_mvcc_pending_events_total",
                        "akkad_answer_memory_bytes"));
            });
            etcdctl.run("get", "big/1").ok();
            etcdctl.run("del", "big/1").ok();
            etcdctl.runWithInput("\nput a 1\nput b 2\n\n\n", "txn").ok();
            etcdctl.run("lease", "grant", "1").ok();
            String lease = etcdctl.run("lease", "grant", "100").ok().split(" ", -1)[1];
            etcdctl.run("lease", "keep-alive", "--once", lease).ok();
            etcdctl.run("lease", "revoke", lease).ok();
            etcdctl.run("compact", "30").ok();
            try (Etcdctl.Running keepAlive = etcdctl.start("lease", "keep-alive", grant(etcdctl))) {
                Eventually.holds("a lease that runs out", LIMIT, () -> {
                    look(cluster);
                    return moved.contains("etcd_debugging_server_lease_expired_total");
                });
                Eventually.holds(
                        "a lease that is renewed",
                        LIMIT,
                        () -> keepAlive.output().contains("keepalived"));
            }
            Eventually.holds(
                    "the other watcher reads on", LIMIT, () -> watch.output().contains("DELETE"));
        }
    }

    /** A mailbox holds messages only while there is load, so the metrics are read during one. */
    private void fillMailboxes(TestCluster cluster) {
        ClusterMember leader = cluster.member(cluster.leader());
        Eventually.holds("a message waits in a mailbox", LIMIT, () -> {
            CompletableFuture<Void> load = CompletableFuture.runAsync(() -> puts(leader, 2_000, 100));
            while (!load.isDone() && !moved.contains(MAILBOXES)) {
                look(cluster);
            }
            load.join();
            return moved.contains(MAILBOXES);
        });
    }

    private static void puts(ClusterMember member, int count, int bytes) {
        try (Bulk bulk = new Bulk(member.endpoint())) {
            ByteString value = ByteString.copyFrom(new byte[bytes]);
            for (int i = 0; i < count; i++) {
                bulk.put("big/" + i, value);
            }
            bulk.await();
        }
    }

    private static String grant(Etcdctl etcdctl) {
        return etcdctl.run("lease", "grant", "60").ok().split(" ", -1)[1];
    }

    private static void raiseAnAlarm(TestCluster cluster) {
        ClusterMember member = cluster.member(0);
        assertThat(new Curl(member.clientUrl())
                        .post("/v3/maintenance/alarm", "{\"action\":\"ACTIVATE\",\"memberID\":7,\"alarm\":\"NOSPACE\"}")
                        .status())
                .isEqualTo(200);
        Eventually.holds(
                "the alarm is seen", LIMIT, () -> MetricsPage.of(member).sum("etcd_debugging_server_alarms") == 1);
    }

    /** Pauses the leader's process while a follower sends it a read. */
    private void holdTheLeaderUp(TestCluster cluster) {
        Eventually.holds("heartbeats are late", LIMIT, () -> {
            ClusterMember leader = cluster.member(cluster.leader());
            leader.pause();
            try (Etcdctl.Running read = cluster.etcdctl(
                            cluster.others(cluster.members().indexOf(leader))[0])
                    .start("get", "a")) {
                Eventually.pass(Duration.ofMillis(1_200));
                leader.resume();
                Eventually.holds("the read ends", LIMIT, () -> !read.isAlive());
            }
            look(cluster);
            return moved.contains("etcd_server_heartbeat_send_failures_total");
        });
    }

    private void leaveTheLeaderAlone(TestCluster cluster) {
        int leader = cluster.leader();
        for (int other : cluster.others(leader)) {
            cluster.member(other).kill();
        }
        Etcdctl etcdctl = new Etcdctl(cluster.member(leader).endpoint());
        try (Etcdctl.Running put = etcdctl.start("put", "alone", "x", "--command-timeout=60s")) {
            Eventually.holds("a proposal waits", LIMIT, () -> {
                look(cluster);
                return moved.contains("etcd_server_proposals_pending");
            });
            assertThat(put.output()).doesNotContain("OK");
        }
        Curl curl = new Curl(cluster.member(leader).clientUrl());
        Eventually.holds("proposals fail, and nodes are missed", LIMIT, () -> {
            try (Etcdctl.Running read = etcdctl.start("get", "a", "--command-timeout=60s")) {
                curl.post("/v3/lease/grant", "{\"TTL\":\"10\"}"); // times out after 9 s, as the read does
                assertThat(read.output()).doesNotContain("a\n1");
            }
            look(cluster);
            return moved.containsAll(List.of(
                    "etcd_server_proposals_failed_total",
                    "etcd_server_slow_read_indexes_total",
                    "etcd_network_peer_sent_failures_total",
                    "akkad_cluster_unreachable_members"));
        });
    }

    @Test
    void slowRequestsAreLoggedWithEtcdsFieldsAndTheirCause() {
        String[] ours = {"--warning-apply-duration=1ns", "--warning-unary-request-duration=1ns"};
        String[] theirs = Judges.isEtcd35() ? new String[] {"--experimental-warning-apply-duration=1ns"} : ours;
        try (TestCluster akkad = TestCluster.of(Program.AKKAD, 1, ours);
                TestCluster etcd = TestCluster.of(Program.ETCD, 1, theirs)) {
            for (TestCluster cluster : List.of(akkad, etcd)) {
                cluster.etcdctl().run("put", "foo", "secret").ok();
                cluster.etcdctl().run("get", "foo").ok();
            }
            for (String marker : List.of("value_size:6", "read-only range ")) {
                JsonNode line = line(akkad, "apply request took too long", marker);
                JsonNode judge = line(etcd, "apply request took too long", marker);
                assertThat(names(line)).isEqualTo(with(names(judge), "cause"));
                for (String field : List.of("level", "expected-duration", "prefix")) {
                    assertThat(line.get(field)).isEqualTo(judge.get(field));
                }
            }
            JsonNode stats = line(akkad, "request stats", "/etcdserverpb.KV/Put");
            if (!Judges.isEtcd35()) { // which logs calls from 300 ms on, and has no flag to lower that
                assertThat(names(stats))
                        .isEqualTo(with(names(line(etcd, "request stats", "/etcdserverpb.KV/Put")), "cause"));
            }
            assertThat(names(stats))
                    .contains("level", "msg", "start time", "time spent", "remote", "response type", "request count")
                    .contains("request size", "response count", "response size", "request content", "cause");
            assertThat(stats.get("request content").asText()).isEqualTo("key:\"foo\" value_size:6 ");
            assertThat(akkad.member(0).log()).doesNotContain("secret");
        }
    }

    private static JsonNode line(TestCluster cluster, String message, String marker) {
        return Eventually.find(
                message + " with " + marker,
                LIMIT,
                () -> lines(cluster.member(0).log().lines())
                        .filter(line -> line.get("msg").asText().equals(message)
                                && line.toString().contains(marker))
                        .findFirst());
    }

    private static Stream<JsonNode> lines(Stream<String> log) {
        return log.filter(line -> line.startsWith("{\"level\"") && line.endsWith("}"))
                .map(line -> {
                    try {
                        return JSON.readTree(line);
                    } catch (JsonProcessingException e) {
                        throw new IllegalStateException(line, e);
                    }
                });
    }

    private static Set<String> names(JsonNode line) {
        return line.properties().stream().map(Map.Entry::getKey).collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> with(Set<String> names, String another) {
        Set<String> all = new TreeSet<>(names);
        all.add(another);
        return all;
    }

    @Test
    void aLongLogFileIsRotated() throws IOException {
        Path log = directory.resolve("akkad.log");
        try (TestCluster cluster = TestCluster.of(
                1,
                "--log-outputs=stderr," + log,
                "--enable-log-rotation",
                "--log-rotation-config-json={\"maxsize\":1,\"maxbackups\":1,\"compress\":true}",
                "--log-level=debug")) { // above that, repeated lines are sampled
            Eventually.holds("a file is put aside and compressed", LIMIT, () -> {
                puts(cluster.member(0), 2000, 10);
                return files().stream().anyMatch(name -> name.matches("akkad-[0-9T.-]{23}\\.log\\.gz"));
            });
            assertThat(lines(Files.readAllLines(log).stream()))
                    .allSatisfy(line -> assertThat(names(line)).contains("level", "ts", "caller", "msg"));
            assertThat(cluster.member(0).log()).contains("ready to serve client requests");
        }
    }

    private List<String> files() {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void anIdleMemberWhoseDirectoryIsReplacedExitsAndLeavesTheNewOneAlone() throws IOException {
        try (TestCluster cluster = TestCluster.of(1)) {
            ClusterMember member = cluster.member(0);
            Path file = directory.resolve("snapshot.db");
            Path restored = directory.resolve("restored");
            cluster.etcdctl().run("snapshot", "save", file.toString()).ok();
            Tools.akkadutl("snapshot", "restore", file, "--data-dir", restored).ok();
            Map<Path, String> before = FileTree.hashes(restored);

            member.pause(); // so that it finds no empty place between the two moves
            Files.move(member.dataDirectory(), directory.resolve("old"));
            Files.move(restored, member.dataDirectory());
            member.resume();

            assertThat(member.awaitEnd(LIMIT)).isEqualTo(ExitCode.DISK);
            assertThat(member.log()).contains("was replaced while in use");
            assertThat(FileTree.hashes(member.dataDirectory())).isEqualTo(before);
        }
    }

    @Test
    void aMemberWhoseDirectoryIsRemovedLogsItAndExits() throws IOException {
        try (TestCluster cluster = TestCluster.of(1)) {
            ClusterMember member = cluster.member(0);
            // A snapshot waits for the store. A write that is already under way would fail with another text.
            cluster.etcdctl()
                    .run("snapshot", "save", directory.resolve("snapshot.db").toString())
                    .ok();
            // In one step: while files are deleted one by one, the member may create its reserve file again.
            FileTree.delete(Files.move(member.dataDirectory(), directory.resolve("removed")));
            cluster.etcdctl().run(Duration.ofSeconds(30), "put", "a", "b", "--command-timeout=15s");

            assertThat(member.awaitEnd(LIMIT)).isEqualTo(ExitCode.DISK);
            assertThat(member.log()).contains("is gone").doesNotContain("NOSPACE");
        }
    }
}
