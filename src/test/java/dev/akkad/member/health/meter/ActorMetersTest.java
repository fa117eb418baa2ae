package dev.akkad.member.health.meter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ActorMetersTest {
    private final ActorMeters meters = new ActorMeters();
    private long now;

    @Test
    void onlyAFailureIsFollowedByARecoveryAndItsMessageStaysOut() {
        meters.bindClock(() -> now);
        meters.recovered("keyspace", () -> "at its start");
        meters.failed("keyspace", new IllegalStateException("secret/key"));
        now = 5;
        meters.restarted("keyspace");
        now = 40;
        meters.recovered("keyspace", () -> "3 keys");
        meters.recovered("keyspace", () -> "after a snapshot");

        assertThat(meters.eventsAfter(0))
                .extracting(ActorMeters.Event::text)
                .containsExactly(
                        "Actor keyspace failed with IllegalStateException",
                        "Its supervisor restarted keyspace after 5 ms",
                        "Actor keyspace recovered after 40 ms: 3 keys");
    }

    @Test
    void oldEventsGoButTheirRestartsStayCounted() {
        IntStream.range(0, 1_000).forEach(i -> meters.restarted("watch-session"));

        assertThat(meters.snapshot().events()).hasSize(ActorMeters.EVENTS_MAX);
        assertThat(meters.snapshot().restarts()).containsEntry("watch-session", 1_000L);
    }
}
