package dev.akkad.member.runtime.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.member.runtime.supervision.RestartPolicy.Broken;
import dev.akkad.member.runtime.supervision.RestartPolicy.GiveUp;
import dev.akkad.member.runtime.supervision.RestartPolicy.Restart;
import dev.akkad.member.runtime.supervision.RestartPolicy.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

final class RestartPolicyTest {
    private final Exception bug = new IllegalStateException("a bug");

    private final RestartPolicy policy = new RestartPolicy(RestartPolicy.FAILURES_MAX);
    private long nowMillis = 1_000_000;

    /** The actor starts, runs for the given time, and fails. */
    private Verdict failsAfter(long millis) {
        policy.started(nowMillis);
        nowMillis += millis;
        return policy.failed(bug, true, nowMillis);
    }

    private static Restart after(long millis) {
        return new Restart(Duration.ofMillis(millis));
    }

    @Test
    void anErrorIsFatalHoweverItIsWrapped() {
        assertThat(policy.failed(new AssertionError("broken"), true, nowMillis)).isEqualTo(new Broken());
        assertThat(policy.failed(new StackOverflowError(), false, nowMillis)).isEqualTo(new Broken());
        assertThat(policy.failed(new CompletionException(new AssertionError("broken")), true, nowMillis))
                .isEqualTo(new Broken());
    }

    @Test
    void aPauseGrowsWhileOneFailureFollowsAnother() {
        List<Verdict> verdicts = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            verdicts.add(failsAfter(10));
        }

        assertThat(verdicts)
                .containsExactly(
                        after(0),
                        after(0),
                        after(5),
                        after(10),
                        after(20),
                        after(40),
                        after(80),
                        after(160),
                        after(200),
                        after(200));
    }

    @Test
    void anActorThatRanForASecondRestartsWithoutAPause() {
        for (int i = 0; i < 10; i++) {
            failsAfter(10);
        }

        assertThat(failsAfter(1_000)).isEqualTo(after(0));
        assertThat(failsAfter(999)).isEqualTo(after(0));
        assertThat(failsAfter(999)).isEqualTo(after(5));
    }

    /** However long the attempt to start took. */
    @Test
    void aFailedStartDoesNotCountAsRunning() {
        policy.started(nowMillis);
        for (int i = 0; i < 10; i++) {
            nowMillis += 2_000;
            policy.failed(bug, false, nowMillis);
        }

        assertThat(policy.failed(bug, false, nowMillis)).isEqualTo(after(200));
    }

    @Test
    void anActorThatKeepsFailingIsGivenUpWithinHalfAMinute() {
        long began = nowMillis;
        Verdict verdict = failsAfter(0);
        int failures = 1;
        for (; verdict instanceof Restart restart; failures++) {
            nowMillis += restart.pause().toMillis();
            verdict = failsAfter(0);
        }

        assertThat(verdict).isEqualTo(new GiveUp(RestartPolicy.FAILURES_MAX));
        assertThat(failures).isEqualTo(RestartPolicy.FAILURES_MAX);
        assertThat(Duration.ofMillis(nowMillis - began)).isBetween(Duration.ofSeconds(10), Duration.ofSeconds(30));
    }

    @Test
    void oldFailuresDoNotCount() {
        long oftenEnough = Duration.ofMinutes(RestartPolicy.WINDOW_MINUTES).toMillis() / RestartPolicy.FAILURES_MAX;

        for (int i = 0; i < 10 * RestartPolicy.FAILURES_MAX; i++) {
            assertThat(failsAfter(oftenEnough + 100)).isEqualTo(after(0));
        }
    }
}
