package dev.akkad.tools.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Ports;
import dev.akkad.it.cluster.ClusterExtension;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.tools.backup.RunningCommand;
import dev.akkad.tools.backup.Subject;
import dev.akkad.tools.backup.Tools;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The steps of docs/operate/migrate.md, from three etcd members to three of akkad and back to etcd's old ports.
 * Peers, fronts and commands use TLS; each {@link Subject} has a URL without.
 */
public final class RoundTrip {
    public static final int MEMBERS = 3;

    private final Side etcd = new Side(Program.ETCD);
    private final Side akkad = new Side(Program.AKKAD);
    private final List<String> fronts = freeUrls();
    private final Path etcdutl;
    private final List<String> clientFlags;
    private Side source = etcd;
    private RunningCommand replicator;

    private record Side(Subject subject, List<String> urls) {
        Side(Program program) {
            this(new Subject(TestCluster.create(program, MEMBERS)), freeUrls());
            ClusterExtension.closeAtTheEnd(subject::close);
        }

        TestCluster cluster() {
            return subject.cluster();
        }

        ClusterMember configure(int index, List<String> flags) {
            ClusterMember member = cluster().member(index);
            return member.peersOverTls()
                    // An election on a busy machine would fail calls.
                    .flags("--heartbeat-interval=500", "--election-timeout=5000")
                    .flags(flags.toArray(String[]::new))
                    .flags("--listen-client-urls=" + member.clientUrl() + "," + urls.get(index));
        }
    }

    /** Starts etcd. The flags must name the certificates. */
    public RoundTrip(Path etcdProgram, Path etcdutl, List<String> memberFlags, List<String> clientFlags) {
        this.etcdutl = etcdutl;
        this.clientFlags = clientFlags;
        for (int i = 0; i < MEMBERS; i++) {
            etcd.configure(i, memberFlags).program(etcdProgram);
            akkad.configure(i, memberFlags)
                    .flags("--front=" + fronts.get(i) + "=" + etcd.urls().get(i));
        }
        etcd.cluster().startAll();
    }

    /** The metrics of a replicator that has just started. */
    public static String firstScrape() {
        return new FollowMetrics(Duration.ofMinutes(5)).text();
    }

    private static List<String> freeUrls() {
        return Ports.free(MEMBERS).stream()
                .map(port -> "https://127.0.0.1:" + port)
                .toList();
    }

    public List<String> fronts() {
        return fronts;
    }

    /** The cluster that takes writes. */
    public Subject serving() {
        return source.subject();
    }

    public Subject other() {
        return target().subject();
    }

    private Side target() {
        return source.equals(etcd) ? akkad : etcd;
    }

    /** Through the fronts. */
    Shell.Result akkadctl(String... arguments) {
        return Tools.akkadctl(String.join(",", fronts), line(List.of(arguments)));
    }

    public Path snapshot() {
        Path file = source.cluster().directory().resolve("seed.db");
        Tools.akkadctl(source.urls().get(0), line(List.of("snapshot", "save", file.toString())))
                .ok();
        return file;
    }

    /** Replaces the other cluster by a restored one, and returns when that follows with equal hashes. */
    public void follow(Path snapshot) {
        TestCluster cluster = target().cluster();
        cluster.members().forEach(ClusterMember::close);
        for (ClusterMember member : cluster.members()) {
            FileTree.delete(member.dataDirectory());
            Stream<String> restore = Stream.of(
                    "snapshot",
                    "restore",
                    snapshot.toString(),
                    "--name=" + member.name(),
                    "--data-dir=" + member.dataDirectory(),
                    "--initial-advertise-peer-urls=" + member.peerUrl(),
                    "--initial-cluster=" + cluster.initialCluster(),
                    "--initial-cluster-token=restored");
            if (source.equals(etcd)) {
                Tools.akkadutl(Stream.concat(restore, Stream.of("--standby")).toArray())
                        .ok();
            } else {
                Shell.run(
                                Subject.LIMIT,
                                Map.of(),
                                Stream.concat(Stream.of(etcdutl.toString()), restore)
                                        .toList())
                        .ok();
            }
        }
        replicator = new RunningCommand(String.join(",", source.urls()), followLine("--compare-interval=5s"));
        cluster.startAll();
        replicator.awaitOutput("hashes equal");
    }

    /** Compacts the source as soon as that does not end the replicator. */
    public void compact(long revision) {
        replicator.await(
                "the target has revision " + revision,
                () -> target().cluster().client(0).status().getHeader().getRevision() > revision);
        serving().compact(revision);
    }

    /** With limits that a busy machine meets. Returns the line with the duration. */
    public String cutOver(String... flags) {
        Stream<String> usual = Stream.of("--cut-over", "--no-wait", "--max-lag=2s", "--hold-timeout=15s");
        String output = Tools.akkadctl(
                        String.join(",", source.urls()),
                        followLine(Stream.concat(usual, Stream.of(flags)).toArray(String[]::new)))
                .ok();
        assertThat(output).contains("hashes are equal at the source's last revision");
        assertThat(replicator.awaitExit()).as(replicator.output()).isZero();
        source = target();
        return output.lines()
                .filter(line -> line.contains("Cut over in"))
                .findFirst()
                .orElseThrow();
    }

    private Object[] followLine(String... flags) {
        return line(List.of("follow", String.join(",", target().urls())), flags);
    }

    private Object[] line(List<String> command, String... flags) {
        return Stream.of(command, List.of(flags), clientFlags, Etcdctl.PATIENCE)
                .flatMap(List::stream)
                .toArray();
    }
}
