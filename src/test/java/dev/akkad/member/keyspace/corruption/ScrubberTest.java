package dev.akkad.member.keyspace.corruption;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.Effect;
import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.environment.MemberPorts;
import dev.akkad.member.runtime.time.ManualClock;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ScrubberTest {
    private final ManualClock clock = new ManualClock();
    private final MemberContext member = MemberContexts.of(1, List.of(), clock);
    private int stepsLeft = 2;
    private boolean fails;

    private final BehaviorTestKit<Scrubber.Step> scrubber =
            BehaviorTestKit.create(Scrubber.create(member.env(), new MemberPorts.Upkeep() {
                @Override
                public boolean scrub(long bytesMax) throws IOException {
                    if (fails) {
                        throw new IOException("store is closed");
                    }
                    return --stepsLeft > 0;
                }
            }));

    /** Lets the timer expire. Returns its delay. */
    private Duration step() {
        Duration delay = scrubber.getAllEffects().stream()
                .filter(Effect.TimerScheduled.class::isInstance)
                .map(timer -> ((Effect.TimerScheduled<?>) timer).duration())
                .findAny()
                .orElseThrow();
        clock.pass(delay.toMillis());
        scrubber.run(Scrubber.Step.INSTANCE);
        return delay;
    }

    private long lastPass() {
        return member.env().meters().store().lastScrubSeconds.get();
    }

    @Test
    void aPassBeginsSoonIsPacedAndIsRepeatedDaily() {
        assertThat(step()).isEqualTo(Scrubber.FIRST_DELAY);
        assertThat(lastPass()).isZero();
        assertThat(step()).isEqualTo(Scrubber.STEP_PAUSE);
        assertThat(lastPass()).isPositive().isEqualTo(clock.wallMillis() / 1000);
        assertThat(step()).isEqualTo(Scrubber.BETWEEN_PASSES);
    }

    @Test
    void aFailedStepEndsNoPass() {
        fails = true;
        step();

        assertThat(step()).isEqualTo(Scrubber.FIRST_DELAY);
        assertThat(lastPass()).isZero();
    }
}
