package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.AlsoOnEtcd;
import dev.akkad.Group;
import dev.akkad.check.Op;
import dev.akkad.it.cluster.Evidence;
import dev.akkad.it.cluster.Load;
import dev.akkad.it.cluster.Stalls;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.it.cluster.Watchers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** How long writes stop when the leader crashes. */
@Timeout(value = 900, unit = TimeUnit.SECONDS)
@Group.Crashes
@AlsoOnEtcd
final class FailoverTimeIT {
    private static final int KILLS = 3;

    /** One split vote is allowed for. */
    private static final int TERMS_MAX = 2;

    /** The default of {@code --election-timeout}. */
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(1);

    private static final Duration PROGRESS_LIMIT = Duration.ofSeconds(60);
    private static final int WARM_UP_WRITES = 300;

    /**
     * A survivor waits at most two election time-outs before it campaigns; one more is for two rounds of votes and the
     * first entry of the new term. That is the three seconds that are promised, unless the vote was split. Other load
     * on the machine can only partly be measured, so the median of several kills must meet the limit.
     */
    @Test
    void writesResumeWithinThreeElectionTimeoutsOfALeaderCrash() {
        try (TestCluster cluster = TestCluster.of(3);
                Watchers watchers = Watchers.start(cluster);
                Load load = Load.start(cluster)) {
            load.awaitProgress(WARM_UP_WRITES, PROGRESS_LIMIT);
            List<Duration> beyond = new ArrayList<>();
            for (int i = 0; i < KILLS; i++) {
                beyond.add(killLeader(cluster, load));
            }
            List<Op> ops = load.stop();

            Collections.sort(beyond);
            assertThat(beyond.get(KILLS / 2))
                    .as("%s beyond the promise", beyond)
                    .isNegative();

            cluster.awaitSameHash(PROGRESS_LIMIT);
            Evidence.judge(cluster, ops, watchers);
        }
    }

    /**
     * Kills the leader and restarts it.
     *
     * @return by how much the first acknowledgement of a later write exceeded the promised time
     */
    private static Duration killLeader(TestCluster cluster, Load load) {
        int leader = cluster.leader();
        long termBefore = cluster.client(leader).status().getRaftTerm();
        int survivor = cluster.others(leader)[0];
        try (Stalls stalls = Stalls.watch()) {
            cluster.member(leader).kill();
            long killedAt = System.nanoTime();
            load.awaitProgress(WARM_UP_WRITES, PROGRESS_LIMIT);
            long terms = cluster.client(survivor).status().getRaftTerm() - termBefore;
            Duration gap = Evidence.firstWriteAfter(killedAt, load.history());
            Duration stalled = stalls.total();
            System.err.printf(
                    "leader killed: %d ms until the next write, %d term(s), the machine stalled for %d ms%n",
                    gap.toMillis(), terms, stalled.toMillis());

            assertThat(terms).as("terms until there was a leader").isPositive();
            cluster.start(leader);
            load.awaitProgress(WARM_UP_WRITES, PROGRESS_LIMIT);
            return gap.minus(ELECTION_TIMEOUT.multipliedBy(2 * Math.min(terms, TERMS_MAX) + 1))
                    .minus(stalled);
        }
    }
}
