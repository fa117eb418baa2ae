package dev.akkad.member.keyspace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.request.Request;
import dev.akkad.member.runtime.time.ManualClock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class StoreScheduleTest {
    private static final Request COMMON = new Request.LeaseGrant(1, 10);

    private final ManualClock clock = new ManualClock();
    private final List<Long> timers = new ArrayList<>();
    private final StoreSchedule schedule = new StoreSchedule(clock, 64L << 20, delay -> timers.add(delay.toMillis()));

    @Test
    void changesAreGatheredForASecondFromTheFirst() {
        schedule.changed(COMMON);
        clock.pass(900);
        schedule.changed(COMMON);
        assertThat(schedule.take(100)).isFalse();

        schedule.fired();

        assertThat(schedule.take(100)).isTrue();
        assertThat(schedule.take(0)).isFalse();
        assertThat(timers).containsExactly(1000L);
    }

    @Test
    void eightMebibytesDoNotWait() {
        schedule.changed(COMMON);

        assertThat(schedule.take((8L << 20) - 1)).isFalse();
        assertThat(schedule.take(8L << 20)).isTrue();
    }

    @Test
    void aHurriedWriteKeepsItsDistanceFromTheLast() {
        schedule.changed(COMMON);
        schedule.hurry();
        schedule.fired();
        assertThat(schedule.take(100)).isTrue();

        clock.pass(20);
        schedule.hurry();

        assertThat(timers).containsExactly(1000L, 0L, 30L);
    }

    @Test
    void aListOfAlarmsIsNotHurriedButAnAlarmIs() {
        schedule.changed(new Request.Alarm(Request.Alarm.Action.GET, 0, Request.AlarmType.NONE));
        schedule.changed(new Request.Alarm(Request.Alarm.Action.ACTIVATE, 1, Request.AlarmType.NOSPACE));

        assertThat(timers).containsExactly(1000L, 0L);
    }

    @Test
    void aRareChangeIsHurried() {
        schedule.changed(new Request.PublishMember(1, "a", List.of()));

        assertThat(timers).containsExactly(0L);
    }
}
