package dev.akkad.tools.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.Pki;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.EtcdClient;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.machine.wire.pb.mvccpb.Event;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.machine.wire.pb.standbypb.ReplayedRevision;
import dev.akkad.tools.backup.Subject;
import dev.akkad.tools.backup.Tools;
import dev.akkad.tools.client.Rpcs.KvCalls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In from etcd 3.5 and 3.6 and back, with three members on each side and mutual TLS. */
@Group.Follow
@SharesTheMachine
@Timeout(value = 10, unit = TimeUnit.MINUTES)
final class OlderEtcdIT {
    private final Random random = new Random(1);

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"3.5", "3.6"})
    void historyLeasesAndUsersMoveInAndBack(String version) throws IOException {
        RoundTrip trip = start(Judges.olderEtcd(version));
        trip.serving().akkadctl("user", "add", "root:secret").ok();
        trip.serving().akkadctl("user", "grant-role", "root", "root").ok();
        writeAndCompact(trip.serving());

        trip.follow(trip.snapshot());
        writeAndCutOver(trip, "from-" + version, "--insecure-fence=" + version.equals("3.5"));
        FollowIT.assertFails(trip.other().akkadctl("put", "a", "b", "--user=root:secret"), "corrupt cluster");

        trip.follow(converted(trip.snapshot(), version));
        writeAndCutOver(trip, "to-" + version);
        assertThat(trip.akkadctl("endpoint", "status").lines())
                .hasSize(RoundTrip.MEMBERS)
                .allMatch(line -> line.contains(", " + version + "."));
    }

    /** Replay sends a window of revisions at once, and etcd may reorder them. */
    @ParameterizedTest
    @ValueSource(strings = {"3.5", "3.6"})
    void aRevisionThatArrivesEarlyIsAppliedByNoMember(String version) {
        TestCluster cluster = TestCluster.create(Program.ETCD, RoundTrip.MEMBERS);
        cluster.members()
                .forEach(member -> member.program(Judges.olderEtcd(version).resolve("etcd")));
        cluster.startAll();
        KeyValue.Builder kv = KeyValue.newBuilder()
                .setKey(EtcdClient.bytes("early"))
                .setVersion(1)
                .setModRevision(3);
        Target.Step third = new Target.Step(
                3,
                Event.newBuilder().setKv(kv).build(),
                ReplayedRevision.newBuilder()
                        .addOps(AwkwardWrites.put("early", 0))
                        .build());

        try (Subject subject = new Subject(cluster)) {
            assertThatThrownBy(
                            () -> subject.call(KvCalls.TXN, EtcdTransactions.inOrder(third).orElseThrow().toBuilder()))
                    .hasMessageContaining("future revision");

            for (int member = 0; member < cluster.size(); member++) {
                assertThat(cluster.client(member).count("a", "z"))
                        .as(cluster.name(member))
                        .isZero();
            }
        }
    }

    /** etcd refuses the data of a newer cluster version. */
    private Path converted(Path snapshot, String version) {
        Path data = directory.resolve("scratch");
        Path file = directory.resolve("converted.db");
        Tools.akkadutl("snapshot", "restore", snapshot, "--data-dir=" + data, "--bump-revision=0")
                .ok();
        Tools.akkadutl("snapshot", "save", data, file, "--cluster-version=" + version)
                .ok();
        return file;
    }

    private RoundTrip start(Path programs) throws IOException {
        Pki pki = new Pki(directory, "ca");
        Pki.Pair member = pki.issue("member");
        Pki.Pair root = pki.issue("root");
        Path tokenKey = Files.writeString(directory.resolve("token.key"), "k".repeat(64));
        return new RoundTrip(
                programs.resolve("etcd"),
                programs.resolve("etcdutl"),
                List.of(
                        "--cert-file=" + member.certificate(),
                        "--key-file=" + member.key(),
                        "--trusted-ca-file=" + pki.certificate(),
                        "--client-cert-auth",
                        "--peer-cert-file=" + member.certificate(),
                        "--peer-key-file=" + member.key(),
                        "--peer-trusted-ca-file=" + pki.certificate(),
                        "--peer-client-cert-auth",
                        "--bcrypt-cost=4",
                        "--auth-token=jwt,sign-method=HS256,priv-key=" + tokenKey),
                List.of("--cacert=" + pki.certificate(), "--cert=" + root.certificate(), "--key=" + root.key()));
    }

    /** At a delete, whose tombstone is a special case of both compaction and HashKV. */
    private void writeAndCompact(Subject subject) {
        IntStream.range(0, 40).forEach(i -> subject.writeRandomly(random));
        subject.put("deleted", "");
        subject.compact(subject.deletePrefix("deleted"));
        subject.put("after", "the compaction");
    }

    /** Authentication is on only around the cut-over, because a {@link Subject} does not log in. */
    private void writeAndCutOver(RoundTrip trip, String name, String... flags) {
        Subject source = trip.serving();
        source.put("deleted", "");
        long deleted = source.deletePrefix("deleted");
        IntStream.range(0, 40).forEach(i -> source.writeRandomly(random));
        AwkwardWrites.all(source);
        trip.compact(deleted);
        Map<String, String> keys = source.keys();
        List<String> leases = trip.akkadctl("lease", "list").lines();
        trip.akkadctl("user", "add", name + ":secret").ok();
        trip.akkadctl("user", "grant-role", name, "root").ok();
        trip.akkadctl("auth", "enable").ok();

        System.out.println(name + ": " + trip.cutOver(flags));

        FollowIT.assertFails(trip.serving().akkadctl("get", "k"), "user name is empty");
        trip.akkadctl("auth", "disable", "--user=" + name + ":secret").ok();
        assertThat(trip.serving().keys()).isEqualTo(keys);
        assertThat(trip.akkadctl("lease", "list").lines()).containsExactlyInAnyOrderElementsOf(leases);
    }
}
