package dev.akkad.it.api;

import static dev.akkad.it.cluster.EtcdClient.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.Empty;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Pki;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.api.GrpcClient;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Curl;
import dev.akkad.it.cluster.Labs;
import dev.akkad.it.cluster.LocalAkkadctl;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseGrantRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.PutResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RequestOp;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnResponse;
import dev.akkad.machine.wire.pb.v3lockpb.LockRequest;
import dev.akkad.server.flags.ExitCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The audit log of real members, and {@code akkadctl audit}. */
@Timeout(180)
@SharesTheMachine
final class AuditIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private static TestCluster three;

    @BeforeAll
    static void startThree() {
        three = start(3);
    }

    private static TestCluster start(int size, String... flags) {
        TestCluster cluster = TestCluster.create(size, flags);
        cluster.members().forEach(member -> member.flags("--audit-log=" + file(cluster, member)));
        return cluster.started();
    }

    private static Path file(TestCluster cluster, ClusterMember member) {
        return cluster.directory().resolve(member.name() + "-audit.jsonl");
    }

    private static List<JsonNode> lines(TestCluster cluster) {
        List<JsonNode> lines = new ArrayList<>();
        try {
            for (ClusterMember member : cluster.members()) {
                String text = Files.readString(file(cluster, member));
                for (String line :
                        text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
                    lines.add(JSON.readTree(line));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return lines;
    }

    /** Stops the member, and returns its lines without times, addresses and quotes. */
    private static List<String> finalLines(TestCluster cluster) {
        assertThat(cluster.member(0).terminate(LIMIT)).isZero();
        return lines(cluster).stream()
                .map(line -> ((ObjectNode) line)
                        .remove(List.of("ts", "remote"))
                        .toString()
                        .replace("\"", ""))
                .toList();
    }

    private static Shell.Result run(TestCluster cluster, int member, String line) {
        return LocalAkkadctl.run(cluster.member(member).endpoint(), false, line);
    }

    @Test
    @Group.Monitoring
    void oneCommandAtAnyMemberNamesWhoDeletedAKeyAndHowToRestoreIt() {
        run(three, 0, "put /app/config blue").ok();
        run(three, 1, "del /app/ --prefix").ok();
        run(three, 2, "put /app/other 1").ok();
        run(three, 2, "del /app/ --prefix").ok();

        List<String> found = run(three, 2, "audit /app/config").lines();

        assertThat(found).hasSize(5);
        assertThat(found.get(0)).matches("revision \\d+ by 127.0.0.1 from 127.0.0.1:\\d+ at 20.*Z");
        assertThat(List.of(found.get(1), found.get(3)))
                .containsExactly("  DeleteRange [/app/, /app0), 1 deleted", "  Put /app/config");
        three.etcdctl(0)
                .akkadctl()
                .run(found.get(4)
                        .replaceFirst("to restore it: \\S+ akkadctl undo", "undo --yes")
                        .split(" ", -1))
                .ok();
        assertThat(run(three, 0, "get /app/config --print-value-only").ok()).isEqualTo("blue");
        assertThat(run(three, 0, "audit /never").exit()).isOne();
    }

    @Test
    void deletionsThatFoundTheKeyGoneAreNotBlamedEvenAfterACompaction() {
        run(three, 0, "put /w/a 1").ok();
        run(three, 1, "del /w/a /w/b").ok();
        for (int round = 0; round < 6; round++) {
            run(three, 1, "put /w/b 1").ok();
            run(three, 1, "del /w/ --prefix").ok();
        }
        run(three, 0, "put /w/a 2").ok();

        List<String> found = run(three, 0, "audit /w/a").lines();
        run(three, 0, "compaction " + three.client(0).status().getHeader().getRevision())
                .ok();

        assertThat(found)
                .filteredOn(line -> line.startsWith(" "))
                .containsExactly("  Put /w/a", "  DeleteRange [/w/a, /w/b), 1 deleted", "  Put /w/a");
        assertThat(run(three, 0, "audit /w/a").lines()).isEqualTo(found);
    }

    @Test
    @Group.Monitoring
    void aKeyIsTracedToItsExpiredLeaseThoughTheLineListsOnlySixteen() {

        TxnRequest.Builder attach = TxnRequest.newBuilder();
        for (int key = 10; key < 30; key++) {
            attach.addSuccess(
                    RequestOp.newBuilder().setRequestPut(put("/leased/" + key).setLease(0xabc)));
        }
        try (GrpcClient client = new GrpcClient(three.member(0).clientPort())) {
            client.unary(
                    "etcdserverpb.Lease/LeaseGrant",
                    LeaseGrantRequest.newBuilder().setID(0xabc).setTTL(5).build(),
                    Empty.getDefaultInstance());
            client.unary("etcdserverpb.KV/Txn", attach.build(), TxnResponse.getDefaultInstance());
        }
        Eventually.holds("the lease expires", LIMIT, () -> three.client(0).count("/leased/", "/leased0") == 0);
        three.awaitAppliedByAll(0);

        assertThat(run(three, 1, "audit /leased/29").ok())
                .containsPattern("by \\(cluster\\) at .*\n  LeaseExpire \\(lease abc\\), 20 deleted")
                .doesNotContain("undo");
    }

    @Test
    @Group.Monitoring
    void underLoadWithKilledClientsEveryRevisionHasALine() {
        Random random = new Random(42);
        for (int round = 0; round < 30; round++) {
            try (GrpcClient client =
                    new GrpcClient(three.member(random.nextInt(3)).clientPort())) {
                client.unary("etcdserverpb.KV/Put", put("/load/0").build(), PutResponse.getDefaultInstance());
                for (int call = 0; call < 40; call++) {
                    sendRandomWrite(client, random);
                }
                client.unary(
                        "etcdserverpb.Maintenance/Status",
                        StatusRequest.getDefaultInstance(),
                        StatusResponse.getDefaultInstance());
            }
        }
        run(three, 0, "put /load/0 last").ok();
        long last = three.client(0).status().getHeader().getRevision();

        assertThat(last).isGreaterThan(100);
        Eventually.holds("a line for each revision up to " + last, LIMIT, () -> {
            List<JsonNode> lines = lines(three);
            long numbered = lines.stream()
                    .mapToLong(line -> line.path("revision").asLong())
                    .filter(revision -> revision > 1 && revision <= last)
                    .distinct()
                    .count();
            return numbered
                            + lines.stream()
                                    .filter(line -> line.path("result").asText().equals("UNKNOWN"))
                                    .count()
                    >= last - 1;
        });
    }

    private static void sendRandomWrite(GrpcClient client, Random random) {
        String key = "/load/" + random.nextInt(9);
        Empty unread = Empty.getDefaultInstance();
        switch (random.nextInt(8)) {
            case 0 ->
                client.askAndSleep(
                        "v3lockpb.Lock/Lock",
                        LockRequest.newBuilder().setName(bytes(key)).build(),
                        unread);
            case 1, 2 ->
                client.askAndSleep(
                        "etcdserverpb.KV/DeleteRange",
                        DeleteRangeRequest.newBuilder()
                                .setKey(bytes(key))
                                .setPrevKv(true)
                                .build(),
                        unread);
            case 3, 4 ->
                client.askAndSleep(
                        "etcdserverpb.KV/Txn",
                        TxnRequest.newBuilder()
                                .addSuccess(RequestOp.newBuilder()
                                        .setRequestRange(
                                                RangeRequest.newBuilder().setKey(bytes(key))))
                                .addSuccess(RequestOp.newBuilder().setRequestPut(put(key)))
                                .build(),
                        unread);
            default -> client.askAndSleep("etcdserverpb.KV/Put", put(key).build(), unread);
        }
    }

    private static PutRequest.Builder put(String key) {
        return PutRequest.newBuilder().setKey(bytes(key));
    }

    @Test
    void usersAndDenialsAreNamedAndNoSecretIs() {
        TestCluster cluster = start(1, "--bcrypt-cost=4", "--audit-skip-prefix=/quiet/");
        Stream.of("user add root:SECRET", "user grant-role root root", "user add app:SECRET", "auth enable")
                .forEach(line -> run(cluster, 0, line).ok());
        Stream.of(
                        "put /quiet/a SECRET",
                        "put two\nlines SECRET",
                        "get k",
                        "del absent",
                        "compaction 2",
                        "snapshot save " + cluster.directory().resolve("saved.db"))
                .forEach(line -> run(cluster, 0, "--user=root:SECRET " + line).ok());
        cluster.etcdctl()
                .runWithInput(
                        "value(\"k\") = \"SECRET\"\n\nput then SECRET\n\nput else SECRET\n\n",
                        "--user=root:SECRET",
                        "txn")
                .ok();
        for (String line : List.of(
                "app:SECRET get /quiet/a",
                "app:SECRET watch k",
                "app:SECRET top --clients",
                "app:SECRET2 get k",
                "SECRET:root get k")) {
            assertThat(run(cluster, 0, "--user=" + line).exit()).as(line).isNotZero();
        }
        new Curl(cluster.member(0).clientUrl())
                .run("/v3/kv/put", "-H", "Authorization: SECRET.1", "-d", "{\"key\":\"aw==\"}");
        run(cluster, 0, "--user=root:SECRET auth disable").ok();

        String denied = "error:etcdserver: permission denied,result:DENIED}";
        String failedLogin = "error:" + EtcdError.AUTH_FAILED.text() + ",result:DENIED}";
        assertThat(finalLines(cluster))
                .containsSubsequence(
                        "{client:127.0.0.1,method:UserAdd,user:root,result:OK}",
                        "{client:root,method:Put,key:two\\\\x0alines,revision:3,result:OK}",
                        "{client:root,method:DeleteRange,key:absent,result:OK}",
                        "{client:root,method:Compact,compacted:2,result:OK}",
                        "{client:root,method:Txn,succeeded:false,writes:[{op:Put,key:else}],writes-total:1,revision:4,"
                                + "result:OK}",
                        "{client:app,method:Range,key:/quiet/a," + denied,
                        "{client:app,method:Watch,key:k," + denied,
                        "{client:app,method:Top," + denied,
                        "{client:127.0.0.1,method:Authenticate,user:app," + failedLogin,
                        "{client:127.0.0.1,method:Authenticate," + failedLogin,
                        "{client:127.0.0.1,method:Put,key:k,error:etcdserver: invalid auth token,result:DENIED}",
                        "{client:root,method:AuthDisable,result:OK}")
                .anyMatch(line -> line.startsWith("{client:root,method:Snapshot,"))
                .noneMatch(line -> line.matches(".*(SECRET|\\$2a\\$|root,method:Range|Put,key:/quiet).*"));
    }

    @Test
    void levelAllAddsReadsAndWatchesUnderTheCertificatesName(@TempDir Path directory) {
        Pki authority = new Pki(directory, "authority");
        Pki.Pair pair = authority.issue("deploy");
        String url = "https://127.0.0.1:" + Ports.free(1).get(0);
        TestCluster cluster = start(
                1,
                "--audit-level=all",
                "--listen-client-urls=" + url,
                "--advertise-client-urls=" + url,
                "--cert-file=" + pair.certificate(),
                "--key-file=" + pair.key(),
                "--client-cert-auth",
                "--trusted-ca-file=" + authority.certificate());
        String tls = "--cacert " + authority.certificate() + " --cert " + pair.certificate() + " --key " + pair.key();

        new Curl(url).run("/v3/kv/put", (tls + " -d {\"key\":\"aw==\"}").split(" ", -1));
        LocalAkkadctl.run(url, false, tls + " history k").ok();

        assertThat(finalLines(cluster))
                .contains(
                        "{client:deploy,method:Put,key:k,revision:2,result:OK}",
                        "{client:deploy,method:Range,key:k,count:1,result:OK}",
                        "{client:deploy,method:Watch,key:k,result:OK}");
    }

    @Test
    void thePagesLoginsDenialsAndReadsAreAudited() throws IOException {
        Curl page = new Curl("http://127.0.0.1:" + Ports.free(1).get(0));
        TestCluster cluster = start(1, "--bcrypt-cost=4", "--audit-level=all", "--listen-page-url=" + page.url());
        Stream.of("put k v", "user add root:p", "user grant-role root root", "auth enable")
                .forEach(line -> run(cluster, 0, line).ok());
        UnaryOperator<String> login = password -> page.run(
                        "/api/login",
                        "-H",
                        "Content-Type: application/json",
                        "-d",
                        "{\"name\":\"root\",\"password\":\"" + password + "\"}")
                .body();

        page.run("/api/value?key=aw");
        assertThat(login.apply("wrong")).doesNotContain("token");
        page.run(
                "/api/download?key=aw",
                "-H",
                "Authorization: " + JSON.readTree(login.apply("p")).get("token").asText());

        assertThat(finalLines(cluster))
                .map(line -> line.replaceAll("error:.*result:", ""))
                .containsSubsequence(
                        "{client:127.0.0.1,method:GET /api/value,key:k,DENIED}",
                        "{client:127.0.0.1,method:POST /api/login,user:root,DENIED}",
                        "{client:root,method:GET /api/download,key:k,result:OK}");
    }

    @Test
    @Group.Monitoring
    @AsProcesses
    void aMemberThatExitsForItsDiskWritesItsLastLines(@TempDir Path directory) {
        Path file = directory.resolve("audit.jsonl");
        try (Labs labs = Labs.start(1, "--audit-log=" + file)) {
            run(labs.cluster(), 0, "put acknowledged 1").ok();
            labs.ask(0, "disk", "--file", "journal", "--fail-next", "1");

            assertThat(labs.cluster().etcdctl().run("put", "pending", "1").exit())
                    .isNotZero();

            assertThat(labs.cluster().member(0).awaitEnd(LIMIT)).isEqualTo(ExitCode.DISK);
            assertThat(file).content().containsSubsequence("acknowledged", "OK", "pending", "UNKNOWN");
        }
    }

    @Test
    @Group.Monitoring
    void aFullAuditDiskFailsNoRequestAndIsReported() {
        TestCluster cluster = TestCluster.of(1, "--audit-log=/dev/full");

        run(cluster, 0, "put k 1").ok();
        Eventually.holds("the failure is reported", () -> cluster.member(0).metric("akkad_audit_failing") == 1);

        assertThat(run(cluster, 0, "put k 2").ok()).isEqualTo("OK");
        assertThat(run(cluster, 0, "audit k").stderr())
                .contains("/dev/full is not a regular file", "no audit log from m1");
    }
}
