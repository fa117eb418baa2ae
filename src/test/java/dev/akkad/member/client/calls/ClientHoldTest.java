package dev.akkad.member.client.calls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Response;
import dev.akkad.member.client.Reply;
import dev.akkad.member.client.calls.ClientHold.Condition;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

final class ClientHoldTest {
    private static final Outcome DONE = new Outcome.Done(new Response.Done(1));

    private final Queue<Reply<Outcome>> reads = new ArrayDeque<>();
    private final Queue<Runnable> polls = new ArrayDeque<>();
    private long now;
    private Condition condition = Condition.LOADING;
    private boolean isLearner;
    private final ClientHold hold = new ClientHold(1_000, () -> now, () -> condition, () -> isLearner, reads::add);

    private void begin(boolean waitsForLeader) {
        hold.begin(waitsForLeader, (millis, poll) -> polls.add(poll));
    }

    private boolean holdsAfter(long millis, Condition meanwhile) {
        now += millis;
        condition = meanwhile;
        polls.remove().run();
        return hold.isHolding();
    }

    private boolean holdsAfterRead(long millis, Outcome outcome) {
        assertThat(holdsAfter(0, Condition.WHOLE)).isTrue();
        now += millis;
        reads.remove().complete(outcome);
        return hold.isHolding();
    }

    @Test
    void itHoldsUntilAReadIsQuickAndThenNeverAgain() {
        begin(false);

        assertThat(holdsAfter(60_000, Condition.INCOMPLETE)).isTrue();
        assertThat(holdsAfterRead(1, new Outcome.Refused(EtcdError.TIMEOUT))).isTrue();
        assertThat(holdsAfterRead(5_000, DONE)).isTrue();
        assertThat(holdsAfterRead(2_000, DONE)).isTrue();
        assertThat(hold.settled()).isNotDone();
        assertThat(holdsAfterRead(1_000, DONE)).isFalse();
        assertThat(hold.settled()).isDone();
        assertThat(holdsAfter(1, Condition.LEADERLESS)).isFalse();
        assertThat(polls).isEmpty();
    }

    @Test
    void aMemberThatIsAlwaysSlowServes() {
        begin(false);

        assertThat(holdsAfterRead(2_000, DONE)).isTrue();
        assertThat(holdsAfterRead(2_000, DONE)).isFalse();
    }

    @Test
    void withoutALeaderItServesThreeElectionTimeoutsAfterLoading() {
        begin(false);

        assertThat(holdsAfter(60_000, Condition.LOADING)).isTrue();
        assertThat(holdsAfter(2_999, Condition.LEADERLESS)).isTrue();
        assertThat(holdsAfter(1, Condition.LEADERLESS)).isFalse();
        assertThat(holdsAfter(1, Condition.WHOLE))
                .as("it has found a leader, and is behind")
                .isTrue();
    }

    @Test
    void withTheFlagOnlyAFullDiskEndsTheWaitForALeader() {
        begin(true);
        hold.expectNoLeader();

        assertThat(holdsAfter(60_000, Condition.LEADERLESS)).isTrue();
        assertThat(holdsAfter(1, Condition.DISK_FULL)).isFalse();
        assertThat(hold.holdAgain()).isFalse();
    }

    @Test
    void aLearnerUnderAutopilotHoldsUntilItIsPromoted() {
        isLearner = true;
        begin(false);

        assertThat(holdsAfterRead(1, DONE)).isTrue();
        assertThat(hold.settled()).as("its start is complete").isDone();
        assertThat(holdsAfter(10_000, Condition.WHOLE)).isTrue();
        isLearner = false;
        assertThat(holdsAfter(1, Condition.WHOLE)).isFalse();
        assertThat(reads).isEmpty();
    }

    @Test
    void aLearnerThatIsNotPromotedServesAfterHalfAMinute() {
        isLearner = true;
        begin(true);

        assertThat(holdsAfterRead(1, DONE)).isTrue();
        assertThat(holdsAfter(29_999, Condition.WHOLE)).isTrue();
        assertThat(holdsAfter(1, Condition.WHOLE)).isFalse();
    }

    @Test
    void afterALostClaimItHoldsUntilItHasCaughtUpAgain() {
        begin(true);
        assertThat(holdsAfterRead(1, DONE)).isFalse();
        assertThat(holdsAfter(1, Condition.LEADERLESS)).isFalse();

        assertThat(hold.holdAgain()).isTrue();
        assertThat(hold.holdAgain()).isTrue();

        assertThat(polls).hasSize(1);
        assertThat(holdsAfter(60_000, Condition.LEADERLESS)).isTrue();
        assertThat(holdsAfterRead(5_000, DONE))
                .as("it knows the leader, but is behind")
                .isTrue();
        assertThat(holdsAfterRead(1, DONE)).isFalse();
    }

    @Test
    void withoutTheFlagALostClaimShedsNobody() {
        begin(false);
        assertThat(hold.holdAgain()).isFalse();
        assertThat(holdsAfterRead(1, DONE)).isFalse();

        assertThat(hold.holdAgain()).isFalse();
        assertThat(hold.isHolding()).isFalse();
    }
}
