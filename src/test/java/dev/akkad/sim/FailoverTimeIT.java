package dev.akkad.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Quiet;
import dev.akkad.SharesTheMachine;
import dev.akkad.machine.request.Outcome;
import dev.akkad.sim.loop.Chance;
import dev.akkad.sim.options.Options;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.report.Trace;
import dev.akkad.sim.script.Stage;
import dev.akkad.sim.workload.Question;
import dev.akkad.sim.world.SimMember;
import dev.akkad.sim.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How long writes stop when the leader crashes, by the simulated clock. {@code FaultsIT} kills real leaders. */
@ExtendWith(Quiet.class)
@Group.Crashes
@SharesTheMachine
final class FailoverTimeIT {
    private static final int SEEDS = 50;

    /** The default of {@code --election-timeout}. */
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(1);

    private static final Duration TICK = Duration.ofMillis(20);

    /** For two rounds of votes, the first entry of the new term, and the next put. */
    private static final Duration ELECTION = Duration.ofMillis(100);

    /**
     * A survivor campaigns between one and two election time-outs after it last heard of the leader. A split vote costs
     * as much again; it is rare, so the seeds allow for one in ten.
     */
    @Test
    void withoutFastFailoverWritesResumeWithinTwoElectionTimeouts() {
        List<Duration> gaps = LongStream.rangeClosed(1, SEEDS)
                .mapToObj(seed -> gapAfterACrash(seed, 3, false))
                .sorted()
                .toList();

        assertThat(gaps.get(0)).as("%s", gaps).isGreaterThan(ELECTION_TIMEOUT.dividedBy(2));
        assertThat(gaps.get(SEEDS * 9 / 10 - 1))
                .as("%s", gaps)
                .isLessThan(ELECTION_TIMEOUT.multipliedBy(2).plus(ELECTION));
        assertThat(gaps.get(SEEDS - 1)).as("%s", gaps).isLessThan(ELECTION_TIMEOUT.multipliedBy(6));
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5, 7})
    void writesResumeWithinAQuarterOfASecond(int members) {
        List<Duration> gaps = LongStream.rangeClosed(1, 20)
                .mapToObj(seed -> gapAfterACrash(seed, members, true))
                .sorted()
                .toList();

        assertThat(gaps.get(gaps.size() / 2)).as("%s", gaps).isLessThan(ELECTION_TIMEOUT.dividedBy(4));
        assertThat(gaps).allMatch(gap -> gap.compareTo(ELECTION_TIMEOUT) < 0);
    }

    private static Duration gapAfterACrash(long seed, int members, boolean isFast) {
        Options options = Scenario.GUARDS
                .options(seed)
                .with(Setting.MEMBERS, members)
                .with(Setting.FAST_FAILOVER, isFast ? 1 : 0)
                .with(Setting.TICK_MILLIS, TICK.toMillis())
                .with(Setting.ELECTION_TICKS, ELECTION_TIMEOUT.dividedBy(TICK));
        List<Duration> gap = new ArrayList<>();
        Chance.seedThisThread(seed);
        try (World world = new World(options, Trace.NONE)) {
            Stage.play(world, stage -> gap.add(crashTheLeaderAndWrite(stage)));
            assertThat(world.findings().all()).as("seed %d", seed).isEmpty();
        }
        return gap.get(0);
    }

    /** Sends a put at every tick, until one is acknowledged. */
    private static Duration crashTheLeaderAndWrite(Stage stage) {
        SimMember survivor = stage.followers().get(0);
        stage.leader().crash();
        List<List<Outcome>> answers = new ArrayList<>();
        Duration gap = Duration.ZERO;
        while (answers.stream().flatMap(List::stream).noneMatch(Outcome.Done.class::isInstance)) {
            assertThat(gap).as("without an acknowledged put").isLessThan(ELECTION_TIMEOUT.multipliedBy(20));
            answers.add(stage.send(survivor, new Question.Submit(Stage.put("k", 1, 0))));
            stage.pass(TICK);
            gap = gap.plus(TICK);
        }
        return gap;
    }
}
