package dev.akkad.api.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.member.HostedMember;
import dev.akkad.member.client.auth.AuthSettings;
import dev.akkad.member.health.meter.AutopilotLog;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.system.SystemClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class EventLogTest {
    private static final MemberSettings SETTINGS = new MemberSettings(
            "m1",
            Path.of("unused"),
            1,
            1,
            List.of(),
            List.of(),
            new MemberSettings.Timing(Duration.ofMillis(20), 5, 50, Duration.ofMinutes(10), Duration.ofSeconds(7)),
            new MemberSettings.Limits(0, 1 << 20, 128, 10_000, 5_000, 16 << 20),
            MemberSettings.AutoCompaction.OFF,
            MemberSettings.Maintenance.DEFAULT,
            AuthSettings.DEFAULT,
            MemberSettings.Reconfiguration.DEFAULT);

    @Test
    void eachLineOfTheAutopilotIsNotedOnceWithItsOwnTime() {
        HostedMember member =
                new HostedMember(SETTINGS, () -> false, new SystemClock(), () -> 1, new SplittableRandom(1));
        AutopilotLog autopilot = member.node().meters().autopilot();
        EventLog events = new EventLog(member.inspection());

        autopilot.waiting(10, "join", "no majority");
        events.noteAutopilot();
        autopilot.step(20, "join", "add m2");
        events.noteAutopilot();
        events.noteAutopilot();

        assertThat(events.after(0))
                .containsExactly(
                        new EventLog.Event(1, 10, EventLog.Kind.AUTOPILOT, "autopilot waits: no majority"),
                        new EventLog.Event(2, 20, EventLog.Kind.AUTOPILOT, "autopilot: add m2"));
    }
}
