package dev.akkad.member.peer.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.member.peer.codec.Candidacy;
import dev.akkad.member.peer.state.LeaderPriorities.Preferred;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class LeaderPrioritiesTest {
    private static final long HOUR = 3600;

    private final Distances distances = new Distances();
    private LeaderPriorities leader = new LeaderPriorities(0, distances);
    /** Also the commit index. */
    private long second = 100;

    @Test
    void nothingIsAnnouncedUntilAMemberHasAPriority() {
        leader.told(1, Candidacy.NONE, 0);
        assertThat(leader.candidacy(7, 0)).isEqualTo(Candidacy.NONE);
        leader.told(2, new Candidacy(-1, 7, 0, 0, 0), 0);
        assertThat(leader.candidacy(7, 0).appliedIndex()).isEqualTo(7);
    }

    @Test
    void onlyTheHighestPriorityAboveTheLeadersIsPreferred() {
        assertThat(check(0, -1L, 0L)).isEmpty();
        assertThat(check(0, 1L, 3L, 2L).map(Preferred::memberId)).contains(3L);
    }

    @Test
    void aMoveToTheSecondPriorityStandsForTenMinutes() {
        assertThat(check(0, 1L, 2L)).isPresent();
        leader.transferBegins(1, 1000 * second);
        assertThat(check(0, 2L).map(Preferred::delay)).contains(Duration.ofMinutes(10));
    }

    @Test
    void aFarLeaderSkipsAVoterThatWouldHandOverAgain() {
        assertThat(checkAtDistances(80, 20, 2).map(Preferred::memberId)).contains(2L);
    }

    @Test
    void aMoveToTheSecondNearestStandsForTenMinutes() {
        assertThat(checkAtDistances(80, 20, 2)).isPresent();
        leader.transferBegins(1, 1000 * second);
        assertThat(checkAtDistances(80, 20, 2).map(Preferred::delay)).contains(Duration.ofMinutes(10));
    }

    @Test
    void lagRestartsTheWait() {
        for (int i = 0; i < 50; i++) {
            assertThat(check(0, 1L)).isPresent();
        }
        assertThat(check(4, 1L)).isEmpty();
        assertThat(minutesUntilTransfer()).isEqualTo(1);
    }

    @Test
    void theWaitDoublesUpToAnHourAndIsResetAfterTwo() {
        for (long minutes : List.of(1, 2, 4, 8, 16, 32, 60, 60)) {
            assertThat(minutesUntilTransfer()).isEqualTo(minutes);
        }
        second += 2 * HOUR;
        assertThat(minutesUntilTransfer()).isEqualTo(1);
    }

    @Test
    void noHourHasMoreThanFiveTransfersHoweverLongThePreferredMemberLasts() {
        Random random = new Random(1);
        List<Long> times = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            assertThat(minutesUntilTransfer()).isPositive();
            times.add(second);
            assertThat(times).filteredOn(time -> time >= second - HOUR).hasSizeLessThanOrEqualTo(5);
            second += random.nextInt(1 << random.nextInt(16));
        }
    }

    /** The next leader is a new process, which knows only what it is told. */
    private long minutesUntilTransfer() {
        long waited = 0;
        while (!check(0, 1L).orElseThrow().isDue()) {
            waited++;
        }
        leader.transferBegins(1, 1000 * second);
        Candidacy announced = leader.candidacy(second, 1000 * second);
        leader = new LeaderPriorities(0, distances);
        leader.told(9, announced, 1000 * second);
        return waited / 60;
    }

    /** The milliseconds to a majority from the leader, and from the voters 1 and 2, which have its priority. */
    private Optional<Preferred> checkAtDistances(long ownMillis, long firstMillis, long secondMillis) {
        for (int i = 0; i < 5; i++) {
            distances.measured(1, Duration.ofMillis(ownMillis).toNanos());
        }
        distances.findMajority(List.of(1L), 1);
        distances.told(1, 1000 * firstMillis);
        distances.told(2, 1000 * secondMillis);
        List<Long> voters = List.of(1L, 2L);
        voters.forEach(voter -> leader.told(voter, new Candidacy(0, second, 0, 0, 0), 1000 * second));
        return leader.check(1000 * second, 1, second, voters);
    }

    /** Each voter's id is its priority. */
    private Optional<Preferred> check(long lag, Long... voters) {
        second++;
        for (long voter : voters) {
            leader.told(voter, new Candidacy((int) voter, second - lag, 0, 0, 0), 1000 * second);
        }
        return leader.check(1000 * second, 1, second, List.of(voters));
    }
}
