package dev.akkad.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.LoggedLines;
import dev.akkad.member.client.pending.ConfirmedRound;
import dev.akkad.member.client.pending.PendingRead;
import dev.akkad.member.health.meter.ReadMeters;
import dev.akkad.raft.Step;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

final class ReadRoundsTest {
    private static final PendingRead FIRST = new PendingRead(1, null);
    private static final PendingRead SECOND = new PendingRead(2, null);

    @RegisterExtension
    final LoggedLines lines = new LoggedLines(ReadRounds.class);

    private final ReadRounds rounds = new ReadRounds(new ReadMeters(), new AtomicLong()::incrementAndGet);

    @Test
    void anAnswerReleasesNoLaterRound() {
        long first = rounds.begin(List.of(FIRST), 0);
        rounds.begin(List.of(SECOND), 0);

        assertThat(rounds.ready(new Step.ReadReady(first, 9))).isEqualTo(new ConfirmedRound(9, List.of(FIRST)));
        assertThat(rounds.ready(new Step.ReadReady(first, 9)).reads()).isEmpty();
    }

    @Test
    void aLostRoundIsServedByTheNext() {
        rounds.dropped(rounds.begin(List.of(FIRST), 0));
        assertThat(rounds.isOverdue(0)).isTrue();

        long second = rounds.begin(List.of(SECOND), 0);

        assertThat(rounds.ready(new Step.ReadReady(second, 9)).reads()).containsExactly(FIRST, SECOND);
        assertThat(rounds.size()).isZero();
    }

    /** Else no read would ever be answered where each round takes that long. */
    @Test
    void aLateAnswerCountsAlthoughTheQuestionWasRepeated() {
        long late = rounds.begin(List.of(FIRST), 0);
        assertThat(rounds.isOverdue(ReadRounds.RETRY_MILLIS - 1)).isFalse();
        assertThat(rounds.isOverdue(ReadRounds.RETRY_MILLIS)).isTrue();
        rounds.begin(List.of(), ReadRounds.RETRY_MILLIS);

        assertThat(rounds.ready(new Step.ReadReady(late, 9)).reads()).containsExactly(FIRST);
    }

    @Test
    void roundsAreClosedOnceNobodyWaitsForThemOrAnyBefore() {
        rounds.begin(List.of(FIRST), 0);
        rounds.begin(List.of(SECOND), 0);
        rounds.begin(List.of(), 0);

        rounds.tick(0, id -> id == SECOND.id());

        assertThat(rounds.size()).isEqualTo(2);
    }

    @Test
    void anAnswerToARoundOfAPreviousIncarnationIsIgnored() {
        AtomicLong numbers = new AtomicLong();
        ReadRounds former = new ReadRounds(new ReadMeters(), numbers::incrementAndGet);
        long old = former.begin(List.of(FIRST), 0);
        ReadRounds present = new ReadRounds(new ReadMeters(), numbers::incrementAndGet);
        present.begin(List.of(SECOND), 0);

        assertThat(present.ready(new Step.ReadReady(old, 9)).reads()).isEmpty();
    }

    @Test
    void allOpenRoundsAreTakenBackWhenTheActorDies() {
        rounds.begin(List.of(FIRST), 0);

        assertThat(rounds.drain()).containsExactly(FIRST);
        assertThat(rounds.size()).isZero();
    }

    @Test
    void aRoundIsSlowWhenItTimesOutAndNotWhenItIsRepeated() {
        ReadMeters meters = new ReadMeters();
        ReadRounds counted = new ReadRounds(meters, new AtomicLong()::incrementAndGet);
        counted.begin(List.of(FIRST, FIRST), 0);
        counted.begin(List.of(), 600);
        counted.tick(2000, id -> true);
        assertThat(meters.slowRounds.sum()).isZero();

        counted.tick(7000, id -> false);
        assertThat(meters.slowRounds.sum()).isOne();
    }

    @Test
    void manyLateRoundsAreLoggedOnceInAPeriod() {
        for (long now = 0; now < 2 * ReadRounds.LOG_PERIOD_MILLIS; now += 50) {
            rounds.begin(List.of(FIRST), now);
            rounds.tick(now, id -> true);
        }

        assertThat(lines.all()).hasSize(2);
    }

    @Test
    void aLateRoundIsLoggedOnce() {
        rounds.begin(List.of(FIRST), 0);
        rounds.tick(ReadRounds.RETRY_MILLIS - 1, id -> true);
        assertThat(lines.all()).isEmpty();

        rounds.tick(ReadRounds.RETRY_MILLIS, id -> true);
        rounds.tick(2 * ReadRounds.RETRY_MILLIS, id -> true);

        assertThat(lines.all()).containsExactly("waiting for ReadIndex response took too long, retrying");
    }
}
