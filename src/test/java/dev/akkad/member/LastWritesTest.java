package dev.akkad.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.supervision.ExitReason;
import dev.akkad.member.runtime.time.ManualClock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A member that has answered the entries up to 10, while its journal ends at 7. */
@Timeout(60)
final class LastWritesTest {
    private final ManualClock clock = new ManualClock();
    private final MemberContext member = MemberContexts.of(1, List.of(), clock);
    private final LastWrites writes = new LastWrites(member);
    private final CompletableFuture<Void> barrier = new CompletableFuture<>();

    @BeforeEach
    void runAhead() {
        member.machineState().publishApplied(10);
        member.raftState().publishJournaledIndex(7);
    }

    @Test
    void itWaitsOnlyForWhatItHadAnswered() {
        CompletableFuture<Long> left = CompletableFuture.supplyAsync(() -> writes.await(barrier));
        Eventually.holds("it waits", () -> barrier.getNumberOfDependents() > 0);
        member.machineState().publishApplied(12);
        member.raftState().publishJournaledIndex(10);
        assertThat(left).isNotDone();

        barrier.complete(null);

        assertThat(left.join()).isZero();
        assertThat(writes.needsTime()).as("for the rest of the stop").isTrue();
    }

    @Test
    void itCountsWhatItLeavesBehind() {
        writes.stopBegins();
        clock.pass(LastWrites.JOURNAL_WAIT_MAX.toMillis());
        writes.stopBegins();

        assertThat(writes.await(barrier)).isEqualTo(3);
    }

    @Test
    void aMemberThatIsNotAheadDoesNotWaitForAHangingDisk() {
        member.raftState().publishJournaledIndex(10);

        assertThat(writes.await(barrier)).isZero();
        assertThat(writes.needsTime()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1000, true"})
    void slowCallsOrASlowHandOverProlongTheStop(long millis, boolean isProlonged) {
        member.raftState().publishJournaledIndex(10);
        barrier.complete(null);
        writes.stopBegins();
        clock.pass(millis);
        assertThat(writes.needsTime()).as("while they go on").isTrue();

        assertThat(writes.await(barrier)).isZero();

        assertThat(writes.needsTime()).isEqualTo(isProlonged);
    }

    @ParameterizedTest
    @EnumSource(names = {"REMOVED", "REPLACED", "DAMAGED"})
    void filesThatAreGivenUpAreOwedNothing(ExitReason reason) {
        writes.ended(reason);

        assertThat(writes.await(barrier)).isZero();
        assertThat(writes.needsTime()).isFalse();
    }
}
