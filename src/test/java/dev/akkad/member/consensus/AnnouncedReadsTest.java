package dev.akkad.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.member.client.pending.ConfirmedRound;
import dev.akkad.member.runtime.time.ManualClock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AnnouncedReadsTest {
    private static final long TERM = 3;

    private final ManualClock clock = new ManualClock();
    private final AnnouncedReads reads = new AnnouncedReads(clock, Duration.ofMillis(500));

    AnnouncedReadsTest() {
        clock.pass(10_000);
        reads.add(new ConfirmedRound(100, List.of()), TERM);
    }

    @Test
    void readsAskAgainInAnotherTermOrWhenNothingIsCommittedForLong() {
        clock.pass(499);
        assertThat(reads.areOutdated(TERM)).isFalse();
        assertThat(reads.areOutdated(TERM + 1)).isTrue();

        clock.pass(1);
        assertThat(reads.areOutdated(TERM)).isTrue();
    }

    @Test
    void theReadsOfAMemberThatLagsKeepTheirIndex() {
        for (long committed = 90; committed < 100; committed++) {
            clock.pass(400);
            assertThat(reads.release(committed, _ -> {})).isFalse();
            assertThat(reads.areOutdated(TERM)).isFalse();
        }

        assertThat(reads.release(100, _ -> {})).isTrue();
    }
}
