package dev.akkad.ctl.follow;

import dev.akkad.Ports;
import dev.akkad.ctl.backup.Subject;
import dev.akkad.ctl.backup.Tools;
import dev.akkad.it.cluster.ClusterExtension;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A running source, and a target that is restored from its snapshot. An akkad side has fronts to the other. */
final class Move {
    final Subject source;
    final Subject target;
    private final List<String> fronts = new ArrayList<>();
    private final Program targetProgram;

    /** Starts the source only. @param flags of all members */
    Move(Program from, Program to, int size, String... flags) {
        TestCluster sourceCluster = TestCluster.create(from, size, flags);
        TestCluster targetCluster = TestCluster.create(to, size, flags);
        if (to == Program.AKKAD) {
            addFronts(targetCluster, sourceCluster);
        } else {
            addFronts(sourceCluster, targetCluster);
        }
        this.targetProgram = to;
        this.source = new Subject(sourceCluster.started());
        this.target = new Subject(targetCluster);
        ClusterExtension.closeAtTheEnd(source::close);
        ClusterExtension.closeAtTheEnd(target::close);
    }

    private void addFronts(TestCluster akkad, TestCluster upstream) {
        for (int i = 0; i < akkad.size(); i++) {
            fronts.add("127.0.0.1:" + Ports.free(1).get(0));
            akkad.member(i)
                    .flags("--front=http://" + fronts.get(i) + "="
                            + upstream.member(i).endpoint());
        }
    }

    /** Restores and starts the target. */
    Move seeded(String... login) {
        return seededFrom(snapshot(source, login));
    }

    static Path snapshot(Subject subject, String... login) {
        Path file = subject.cluster().directory().resolve("seed.db");
        Tools.akkadctl(
                        subject.cluster().member(0).endpoint(),
                        line(List.of("snapshot", "save", "--dial-timeout=60s", "--command-timeout=60s", file), login))
                .ok();
        return file;
    }

    Move seededFrom(Path snapshot) {
        TestCluster cluster = target.cluster();
        for (ClusterMember member : cluster.members()) {
            List<Object> restore =
                    new ArrayList<>(List.of("snapshot", "restore", snapshot, "--data-dir=" + member.dataDirectory()));
            member.command(cluster.initialCluster()).stream()
                    .filter(flag -> flag.matches("--(name|initial-cluster(-token)?|initial-advertise-peer-urls)=.*"))
                    .forEach(restore::add);
            if (targetProgram == Program.ETCD) {
                Subject.etcdutl(restore.toArray());
            } else {
                Tools.akkadutl(line(restore, "--standby")).ok();
            }
        }
        cluster.startAll();
        return this;
    }

    /** Where clients connect throughout, separated by commas. */
    String fronts() {
        return String.join(",", fronts);
    }

    /** {@code akkadctl follow}, to its end. */
    Shell.Result run(String... flags) {
        return source.akkadctl(line(List.of("follow", target.cluster().endpoints()), flags));
    }

    /** With limits that a busy machine meets. */
    Shell.Result cutOver(String... flags) {
        return source.akkadctl(line(
                List.of(
                        "follow",
                        target.cluster().endpoints(),
                        "--cut-over",
                        "--no-wait",
                        "--max-lag=2s",
                        "--hold-timeout=15s"),
                flags));
    }

    /** {@code akkadctl follow}, in the background. */
    RunningCommand follow(String... flags) {
        return new RunningCommand(
                source.cluster().endpoints(),
                line(List.of("follow", target.cluster().endpoints(), "--compare-interval=1s"), flags));
    }

    /** Waits until the follower has proved that the target has the source's current revision. */
    void awaitEqual(RunningCommand follower) {
        follower.awaitOutput(", revision " + source.revision() + "\n");
    }

    private static Object[] line(List<?> start, String... more) {
        return Stream.concat(start.stream(), Stream.of(more)).toArray();
    }
}
