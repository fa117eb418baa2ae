package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.bench.compare.process.DelayProxy;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Evidence;
import dev.akkad.it.cluster.Load;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.it.cluster.Watchers;
import dev.akkad.sim.check.Action;
import dev.akkad.sim.check.Op;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Three distant members are killed, paused and cut off while the leader lets its followers commit by themselves.
 * {@code -Dakkad.distant.faults} and {@code -Dakkad.distant.seed} choose the faults.
 */
@Timeout(value = 60, unit = TimeUnit.MINUTES)
@SharesTheMachine
@Group.Crashes
@AsProcesses
final class DistantMembersIT {
    private static final Duration ROUND_TRIP = Duration.ofMillis(40);
    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** More than the clients can have had in flight at the fault. */
    private static final int WRITES = 10;

    private enum Fault {
        KILL,
        PAUSE,
        ISOLATION,
        /** A leader then still announces, but never learns what its followers have committed. */
        INCOMING_CUT,
        OUTGOING_CUT
    }

    private record Blow(Fault fault, boolean isAtLeader) {}

    /** A time in which one member was the leader from beginning to end. */
    private record Reign(String leader, long fromNanos, long toNanos) {
        boolean includes(Op op) {
            return op.calledAt() >= fromNanos && op.returnedAt() <= toNanos;
        }

        /** The leader's commit index would take two round trips, however fast the machine is. */
        boolean showsCommitByFollower(Op write) {
            return includes(write)
                    && !write.member().equals(leader)
                    && write.returnedAt() - write.calledAt() < 2 * ROUND_TRIP.toNanos();
        }
    }

    private final Random random = new Random(Long.getLong("akkad.distant.seed", 1));
    private final List<Reign> reigns = new ArrayList<>();
    private TestCluster cluster;

    @Test
    void historiesAreLinearizableWhileFollowersCommit() throws IOException {
        cluster = TestCluster.create(3, "--election-timeout=500", "--heartbeat-interval=50");
        try (DelayProxy distance = new DelayProxy(ROUND_TRIP);
                Cables cables = Cables.lay(cluster, distance);
                TestCluster _ = cluster.started();
                KeptLease lease = new KeptLease(cluster);
                Watchers watchers = Watchers.start(cluster);
                Load load = Load.start(cluster)) {
            for (Blow blow : draw(Integer.getInteger("akkad.distant.faults", 10))) {
                boolean ofFirstFollower = random.nextBoolean();
                Eventually.holds(
                        blow + " strikes while followers commit",
                        LIMIT,
                        () -> survive(blow, ofFirstFollower, load, cables));
            }
            lease.assertAlive();
            List<Op> ops = load.stop();

            cluster.awaitSameHash(LIMIT);
            Evidence.judge(cluster, ops, watchers);
            assertFollowersCommitted(ops);
        }
    }

    /** Among every ten blows, each fault strikes the leader once and a follower once. */
    private List<Blow> draw(int count) {
        List<Blow> deck = new ArrayList<>();
        for (Fault fault : Fault.values()) {
            deck.addAll(List.of(new Blow(fault, true), new Blow(fault, false)));
        }
        List<Blow> blows = new ArrayList<>();
        while (blows.size() < count) {
            Collections.shuffle(deck, random);
            blows.addAll(deck);
        }
        return blows.subList(0, count);
    }

    /** Returns false if the leader had just stopped announcing, as it may on a busy machine. */
    private boolean survive(Blow blow, boolean ofFirstFollower, Load load, Cables cables) {
        Eventually.holds("a leader lets its followers commit", LIMIT, () -> announcesOrMakesWay(load));
        int leader = cluster.leader();
        int victim = blow.isAtLeader() ? leader : cluster.others(leader)[ofFirstFollower ? 0 : 1];
        writeUndisturbed(leader, load);
        AtomicBoolean wasAnnouncing = new AtomicBoolean();
        load.around(() -> {
            wasAnnouncing.set(announces(leader));
            inject(blow.fault(), victim, cables);
        });
        System.out.printf("%s of %s, while announcing: %s%n", blow, cluster.name(victim), wasAnnouncing);
        load.awaitProgress(WRITES, LIMIT);
        load.spread(); // The victim must not answer from its old state.
        load.awaitProgress(WRITES, LIMIT);
        switch (blow.fault()) {
            case KILL -> cluster.start(victim);
            case PAUSE -> cluster.member(victim).resume();
            case ISOLATION, INCOMING_CUT, OUTGOING_CUT -> cables.heal();
        }
        return wasAnnouncing.get();
    }

    /** A leader distrusts a follower for a minute after a fault, but its successor begins with a clean slate. */
    private boolean announcesOrMakesWay(Load load) {
        int leader = cluster.leader();
        cluster.awaitAppliedByAll(leader);
        if (announces(leader)) {
            return true;
        }
        // A member that has just started cannot announce yet, because it does not know the distances.
        int heir = Arrays.stream(cluster.others(leader))
                .boxed()
                .min(Comparator.comparingDouble(this::startSeconds))
                .orElseThrow();
        long heirId = cluster.client(heir).status().getHeader().getMemberId();
        if (!cluster.client(leader).moveLeader(heirId)) {
            return false;
        }
        load.spread();
        load.awaitProgress(WRITES, LIMIT);
        return announces(cluster.leader());
    }

    private double startSeconds(int member) {
        return cluster.member(member).metric("process_start_time_seconds");
    }

    private boolean announces(int member) {
        return cluster.member(member).metric("akkad_followers_commit") == 1;
    }

    private void writeUndisturbed(int leader, Load load) {
        load.spread();
        long term = cluster.client(leader).status().getRaftTerm();
        long fromNanos = System.nanoTime();
        load.awaitProgress(3 * WRITES, LIMIT);
        long toNanos = System.nanoTime();
        if (cluster.leader() == leader && cluster.client(leader).status().getRaftTerm() == term) {
            reigns.add(new Reign(cluster.incarnation(leader), fromNanos, toNanos));
        }
    }

    private void inject(Fault fault, int victim, Cables cables) {
        switch (fault) {
            case KILL -> cluster.member(victim).kill();
            case PAUSE -> cluster.member(victim).pause();
            case ISOLATION -> cables.isolate(victim);
            case INCOMING_CUT -> Arrays.stream(cluster.others(victim)).forEach(other -> cables.cut(other, victim));
            case OUTGOING_CUT -> Arrays.stream(cluster.others(victim)).forEach(other -> cables.cut(victim, other));
        }
    }

    /** Followers take two of three writes. A busy machine slows some of them so much that they prove nothing. */
    private void assertFollowersCommitted(List<Op> ops) {
        List<Op> writes = ops.stream()
                .filter(op -> op.action() instanceof Action.Write && op.result() != null)
                .toList();
        long undisturbed = writes.stream()
                .filter(write -> reigns.stream().anyMatch(reign -> reign.includes(write)))
                .count();
        long byFollowers = writes.stream()
                .filter(write -> reigns.stream().anyMatch(reign -> reign.showsCommitByFollower(write)))
                .count();
        System.out.printf(
                "%d writes, %d of them between faults, and %d of those committed by a follower%n",
                writes.size(), undisturbed, byFollowers);
        assertThat(byFollowers).as("the writes that a follower has committed").isGreaterThan(undisturbed / 5);
    }
}
