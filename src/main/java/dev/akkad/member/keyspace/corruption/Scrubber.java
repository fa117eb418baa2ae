package dev.akkad.member.keyspace.corruption;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.environment.MemberPorts;
import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies every stored value against its checksum, soon after the start and then daily, so that damage is found while
 * other members still have the value. A start reads no values, and clients may never read some.
 */
public final class Scrubber {
    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);

    static final Duration FIRST_DELAY = Duration.ofSeconds(2);
    static final Duration BETWEEN_PASSES = Duration.ofDays(1);

    /** With {@link #STEP_PAUSE}, at most 16 MiB a second: 2 GiB take two minutes, 32 GiB 35. */
    private static final long STEP_BYTES = 2 << 20;

    static final Duration STEP_PAUSE = Duration.ofMillis(125);

    /** The timer. */
    public enum Step {
        INSTANCE
    }

    private final MemberEnvironment env;
    private final MemberPorts.Upkeep disk;
    private boolean isInPass;
    private long passBeganMillis;

    private Scrubber(MemberEnvironment env, MemberPorts.Upkeep disk) {
        this.env = env;
        this.disk = disk;
    }

    public static Behavior<Step> create(MemberEnvironment env, MemberPorts.Upkeep disk) {
        return Behaviors.withTimers(timers -> {
            timers.startSingleTimer(Step.INSTANCE, FIRST_DELAY);
            Scrubber scrubber = new Scrubber(env, disk);
            return Behaviors.receiveMessage(step -> {
                timers.startSingleTimer(Step.INSTANCE, scrubber.step());
                return Behaviors.same();
            });
        });
    }

    /** @return the pause before the next step */
    private Duration step() {
        if (!isInPass) {
            isInPass = true;
            passBeganMillis = env.clock().monotonicMillis();
        }
        try {
            if (disk.scrub(STEP_BYTES)) {
                return STEP_PAUSE;
            }
        } catch (IOException e) {
            // A snapshot is replacing the store, or the store has reported damage and the member is ending.
            LOG.info("cannot verify the stored values: {}", e.getMessage());
            return FIRST_DELAY;
        }
        isInPass = false;
        env.meters().store().lastScrubSeconds.set(env.clock().wallMillis() / 1000);
        LOG.atInfo()
                .addKeyValue("took", Duration.ofMillis(env.clock().monotonicMillis() - passBeganMillis))
                .log("verified all stored values");
        return BETWEEN_PASSES;
    }
}
