package dev.akkad.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.member.consensus.StoreLag.Stay;
import dev.akkad.member.consensus.StoreLag.Voter;
import dev.akkad.member.consensus.StoreLag.Yield;
import java.time.Duration;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A leader with a request time-out of 7 s, whose store has stood still since the time 0. */
final class StoreLagTest {
    private static final List<Voter> SILENT = List.of(new Voter(2, 0, 0));

    private final StoreLag lag = new StoreLag(Duration.ofSeconds(7), 0);

    /** @param busy for how many seconds the voter reports at each second that it has been busy */
    private long secondOfYield(LongUnaryOperator busy) {
        for (long second = 1; second < 10_000; second++) {
            Voter voter = new Voter(2, second * 1000, busy.applyAsLong(second) * 1000);
            if (lag.heldUp(0, List.of(voter), second * 1000) instanceof Yield) {
                return second;
            }
        }
        return -1;
    }

    @ParameterizedTest
    @CsvSource({"0, 8", "2, 8", "10, 28", "3600, 3720", "10000, -1"})
    void theLeaderGetsAsLongAgainAsTheVoterTook(long voterSeconds, long yieldSecond) {
        assertThat(secondOfYield(second -> second <= voterSeconds ? second : 0)).isEqualTo(yieldSecond);
    }

    @Test
    void theLongWriteAfterALongEntryIsTheSameWork() {
        assertThat(secondOfYield(second -> second <= 10 ? second : second - 10)).isEqualTo(-1);
    }

    @Test
    void aVoterThatIsSlowButAdvancesDoesNotExcuseTheLeaderForLong() {
        assertThat(secondOfYield(second -> second % 5)).isEqualTo(16);
    }

    @Test
    void aNewLeaderFirstWaitsForCurrentReports() {
        lag.follows(14_000);

        assertThat(lag.heldUp(0, List.of(new Voter(2, 3000, 3000)), 14_100)).isEqualTo(StoreLag.Stay.AWAITING_REPORTS);
        assertThat(lag.heldUp(0, List.of(new Voter(2, 15_000, 15_000)), 17_000))
                .isEqualTo(StoreLag.Stay.OTHERS_BUSY_TOO);
    }

    @Test
    void aReportFromBeforeTheWaitSaysNothing() {
        lag.keepsUp(20_000);

        assertThat(lag.heldUp(0, List.of(new Voter(2, 19_000, 19_000)), 27_001)).isEqualTo(new Yield(2));
    }

    @Test
    void aBusyVoterIsPassedOver() {
        Voter busy = new Voter(2, 8000, 8000);

        assertThat(lag.heldUp(0, List.of(), 8000)).isEqualTo(Stay.NO_SUCCESSOR);
        assertThat(lag.heldUp(0, List.of(busy), 8000)).isEqualTo(Stay.OTHERS_BUSY_TOO);
        assertThat(lag.heldUp(0, List.of(busy, new Voter(3, 8000, 0)), 8000)).isEqualTo(new Yield(3));
    }

    @Test
    void eachWriteOfTheStoreBeginsTheWaitAgain() {
        assertThat(lag.heldUp(1, SILENT, 6000)).isEqualTo(Stay.WITHIN_PATIENCE);
        assertThat(lag.heldUp(1, SILENT, 13_000)).isEqualTo(Stay.WITHIN_PATIENCE);
        assertThat(lag.heldUp(1, SILENT, 13_001)).isEqualTo(new Yield(2));
    }

    @Test
    void thePatienceDoublesWithEachTransferUntilTheStoreKeepsUp() {
        assertThat(lag.heldUp(0, SILENT, 8000)).isEqualTo(new Yield(2));
        assertThat(lag.heldUp(0, SILENT, 22_000)).isEqualTo(Stay.WITHIN_PATIENCE);
        assertThat(lag.heldUp(0, SILENT, 23_000)).isEqualTo(new Yield(2));

        lag.keepsUp(30_000);

        assertThat(lag.heldUp(0, SILENT, 38_000)).isEqualTo(new Yield(2));
    }
}
