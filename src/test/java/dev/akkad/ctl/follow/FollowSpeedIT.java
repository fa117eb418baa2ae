package dev.akkad.ctl.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.ctl.client.Rpcs.MaintenanceCalls;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.wire.pb.etcdserverpb.StatusRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Prints how fast the follower replays, beside how fast etcd writes. It asserts only that the copy is equal. */
@Group.Follow
@AsProcesses
@Timeout(value = 30, unit = TimeUnit.MINUTES)
final class FollowSpeedIT {
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final int SECONDS = Integer.getInteger("akkad.follow.seconds", 3);
    private static final int VALUE_BYTES = Integer.getInteger("akkad.follow.bytes", 256);
    private static final int DELETED_KEYS = Integer.getInteger("akkad.follow.keys", 100_000);

    @Test
    void replayingWhatThreeMembersOfEtcdWriteAtFullSpeed() {
        Move move = withDefaultHeaps(3);
        long backlog = load(move);
        long began = System.nanoTime();
        try (Etcdctl.Running follower =
                akkadctl(move).start("follow", move.target.cluster().endpoints())) {
            awaitCaughtUp(move, follower);
            System.out.printf(
                    "etcd alone wrote %d revisions/s; from its own start the follower replayed %.0f/s%n",
                    backlog / SECONDS, backlog / secondsSince(began));

            Eventually.holds(
                    "the first comparison", LIMIT, () -> follower.output().contains("hashes equal"));
            long written = load(move);
            began = System.nanoTime();
            awaitCaughtUp(move, follower);
            System.out.printf(
                    "followed, etcd wrote %d revisions/s; the target had them %.2f s later%n",
                    written / SECONDS, secondsSince(began));

            System.out.println(akkadctl(move)
                    .run(LIMIT, "follow", move.target.cluster().endpoints(), "--cut-over", "--no-wait")
                    .ok());
            assertThat(move.target.hash()).isEqualTo(move.source.hash());
        }
    }

    @Test
    void replayingIntoThreeMembersOfEtcd() {
        Move move = new Move(Program.AKKAD, Program.ETCD, 3).seeded();
        long backlog = load(move);
        long began = System.nanoTime();
        try (Etcdctl.Running follower =
                akkadctl(move).start("follow", move.target.cluster().endpoints())) {
            awaitCaughtUp(move, follower);
            System.out.printf(
                    "%d revisions were replayed into etcd at %.0f/s%n", backlog, backlog / secondsSince(began));
            assertThat(move.target.hash()).isEqualTo(move.source.hash());
        }
    }

    @Test
    void replayingOneDeleteOfManyKeys() {
        Move move = withDefaultHeaps(1);
        try (Etcdctl.Running follower =
                akkadctl(move).start("follow", move.target.cluster().endpoints())) {
            move.source.putMany("k", DELETED_KEYS);
            awaitCaughtUp(move, follower);
            move.source.deletePrefix("k");
            long began = System.nanoTime();
            awaitCaughtUp(move, follower);
            System.out.printf("a delete of %d keys took %.1f s%n", DELETED_KEYS, secondsSince(began));
            assertThat(move.target.hash()).isEqualTo(move.source.hash());
        }
    }

    private static Move withDefaultHeaps(int size) {
        Move move = new Move(Program.ETCD, Program.AKKAD, size);
        move.target.cluster().members().forEach(member -> member.environment("AKKAD_JAVA_OPTS", ""));
        return move.seeded();
    }

    private static Etcdctl akkadctl(Move move) {
        return move.source.cluster().etcdctl().akkadctl();
    }

    /** @return the revisions written */
    private static long load(Move move) {
        long before = move.source.revision();
        TestCluster source = move.source.cluster();
        Shell.run(
                        LIMIT,
                        Map.of(),
                        List.of(
                                "bin/akkad",
                                "bench",
                                "put",
                                "--endpoints=" + source.member(source.leader()).endpoint(),
                                "--clients=500",
                                "--seconds=" + SECONDS,
                                "--warmup-seconds=0",
                                "--value-size=" + VALUE_BYTES))
                .ok();
        return move.source.revision() - before;
    }

    private static void awaitCaughtUp(Move move, Etcdctl.Running follower) {
        long revision = move.source.revision();
        Eventually.holds(
                "the target catches up",
                LIMIT,
                () -> !follower.isAlive()
                        || move.target
                                        .call(MaintenanceCalls.STATUS, StatusRequest.newBuilder())
                                        .getHeader()
                                        .getRevision()
                                >= revision);
        assertThat(follower.isAlive()).as(follower.output()).isTrue();
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
