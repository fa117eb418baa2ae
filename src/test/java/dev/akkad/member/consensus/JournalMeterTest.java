package dev.akkad.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.LoggedLines;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.health.meter.RaftMeters;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.time.ManualClock;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

final class JournalMeterTest {
    @RegisterExtension
    final LoggedLines lines = new LoggedLines(JournalMeter.class);

    @Test
    void aSyncOfMoreThanASecondIsLoggedAsInEtcd() {
        JournalMeter meter =
                new JournalMeter(MemberContexts.of(1, new ArrayList<>()).env());

        meter.written(100, Duration.ofSeconds(1).toNanos());
        assertThat(lines.all()).isEmpty();

        meter.written(100, Duration.ofMillis(1001).toNanos());
        assertThat(lines.all()).containsExactly("slow fdatasync [took=\"PT1.001S\", expected-duration=\"PT1S\"]");
    }

    @Test
    void theVerdictSeesOnlyTheWaitForTheDisk() {
        ManualClock clock = new ManualClock();
        MemberEnvironment env = MemberContexts.of(1, new ArrayList<>(), clock).env();
        RaftMeters meters = env.meters().raft();

        meters.diskTime.begin(clock.monotonicNanos());
        clock.passBusy(500);
        new JournalMeter(env).written(100, Duration.ofMillis(500).toNanos());

        assertThat(meters.recentSyncs.percentile99(clock.monotonicNanos())).isZero();
    }
}
