package dev.akkad.tools.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Ports;
import dev.akkad.it.cluster.ClusterExtension;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.machine.wire.pb.etcdserverpb.AlarmRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusRequest;
import dev.akkad.machine.wire.pb.standbypb.StandbyMode;
import dev.akkad.tools.backup.RunningCommand;
import dev.akkad.tools.backup.Subject;
import dev.akkad.tools.backup.Tools;
import dev.akkad.tools.client.Rpcs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** A running source, and a target that is restored from its snapshot. An akkad side has fronts to the other. */
final class Move {
    static final String ROOT = "--user=root:secret";

    final Subject source;
    final Subject target;
    private final List<String> fronts = new ArrayList<>();
    private final Program targetProgram;

    /** Starts the source only. @param flags of all members */
    Move(Program from, Program to, int size, String... flags) {
        this(TestCluster.create(from, size, flags), to, TestCluster.create(to, size, flags));
    }

    /** Neither cluster has been started. */
    Move(TestCluster sourceCluster, Program to, TestCluster targetCluster) {
        if (to == Program.AKKAD) {
            addFronts(targetCluster, sourceCluster);
        } else {
            addFronts(sourceCluster, targetCluster);
            sourceCluster.members().forEach(member -> member.flags("--front-serves"));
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
        restore(snapshot, "--standby");
        target.cluster().startAll();
        return this;
    }

    /** Replaces the data of the target, which it stops. @param flags for akkadutl */
    void restore(Path snapshot, String... flags) {
        TestCluster cluster = target.cluster();
        wipe(target);
        for (ClusterMember member : cluster.members()) {
            List<Object> restore =
                    new ArrayList<>(List.of("snapshot", "restore", snapshot, "--data-dir=" + member.dataDirectory()));
            member.command(cluster.initialCluster()).stream()
                    .filter(flag -> flag.matches("--(name|initial-cluster(-token)?|initial-advertise-peer-urls)=.*"))
                    .forEach(restore::add);
            if (targetProgram == Program.ETCD) {
                Subject.etcdutl(restore.toArray());
            } else {
                restore.add("--bump-revision=0");
                Tools.akkadutl(line(restore, flags)).ok();
            }
        }
    }

    static void wipe(Subject subject) {
        for (ClusterMember member : subject.cluster().members()) {
            member.close();
            FileTree.delete(member.dataDirectory());
        }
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

    /** Runs bin/akkadctl, and ends it with {@code kill -9} before it learns that the clusters have reached a state. */
    void killAt(String state, BooleanSupplier isReached, String action) {
        try (Tripwire tripwire = new Tripwire(isReached)) {
            Etcdctl akkadctl = new Etcdctl(tripwire.before(source.cluster())).akkadctl();
            String endpoints = tripwire.before(target.cluster());
            try (Etcdctl.Running command =
                    akkadctl.start("follow", endpoints, action, "--max-lag=5s", "--hold-timeout=15s")) {
                Eventually.holds(
                        state, Subject.LIMIT.multipliedBy(2), () -> tripwire.hasTripped() || !command.isAlive());
                assertThat(tripwire.hasTripped())
                        .as("%s, but: %s", state, command.output())
                        .isTrue();
                Shell.signal("KILL", command.process().pid());
                assertThat(Shell.ends(command.process(), Subject.LIMIT)).isTrue();
            }
        }
    }

    /** Linearizable. */
    static StandbyMode mode(Subject akkad) {
        return akkad.call(Rpcs.StandbyCalls.STATUS, StatusRequest.newBuilder()).getMode();
    }

    static boolean hasAlarm(Subject subject) {
        return subject.call(Rpcs.MaintenanceCalls.ALARM, AlarmRequest.newBuilder())
                        .getAlarmsCount()
                > 0;
    }

    /** By a delete that makes no revision. */
    static boolean takesWrites(Subject subject, String... login) {
        Shell.Result result = subject.akkadctl(line(List.of("del", "absent", "--command-timeout=60s"), login));
        assertThat(result.stderr().strip()).matches("|.*(corrupt cluster|is a standby.*|cut-over is in progress)");
        return result.exit() == 0;
    }

    static void asRoot(Subject subject, String... commands) {
        for (String command : commands) {
            subject.akkadctl((Object[]) (command + " " + ROOT).split(" ")).ok();
        }
    }

    /** Also adds the user "leaver", with the password "pw" and the root role. */
    static void enableAuthentication(Subject subject) {
        asRoot(
                subject,
                "user add root:secret",
                "user grant-role root root",
                "user add leaver:pw",
                "user grant-role leaver root",
                "auth enable");
    }

    /** Waits until the replicator has proved that the target has the source's current revision. */
    void awaitEqual(RunningCommand replicator) {
        replicator.awaitOutput(", revision " + source.revision() + "\n");
    }

    private static Object[] line(List<?> start, String... more) {
        return Stream.concat(start.stream(), Stream.of(more)).toArray();
    }
}
