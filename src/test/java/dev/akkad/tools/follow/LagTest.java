package dev.akkad.tools.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.wire.pb.etcdserverpb.ResponseHeader;
import dev.akkad.machine.wire.pb.standbypb.StandbyMode;
import dev.akkad.machine.wire.pb.standbypb.StandbyStatus;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class LagTest {
    private long seconds;
    private final Lag lag = new Lag(() -> TimeUnit.SECONDS.toNanos(seconds));

    @Test
    void isTheAgeOfTheNewestSampleThatTheTargetHasAndGrowsWhileTheSourceIsSilent() {
        sample(1, 10, StandbyMode.SERVING);
        sample(2, 20, StandbyMode.SERVING);
        sample(5, 30, StandbyMode.SERVING);
        lag.replayed(25);
        assertThat(lag.revisions()).isEqualTo(5);
        assertThat(lag.time()).hasSeconds(3);

        lag.replayed(31);
        seconds = 65;
        assertThat(lag.revisions()).isZero();
        assertThat(lag.time()).hasSeconds(60);
        assertThat(lag.wasRecentlyInCharge()).isFalse();
    }

    @Test
    void fencedSourceIsInChargeButDoesNotServe() {
        sample(1, 10, StandbyMode.FENCED);
        assertThat(lag.wasRecentlyInCharge()).isTrue();
        assertThat(lag.hasServedSince(0)).isFalse();

        sample(2, 10, StandbyMode.STANDBY);
        assertThat(lag.wasRecentlyInCharge()).isFalse();
    }

    @Test
    void sourceThatTakesNoWritesAndUsersThatDifferAreNoLagOfZero() {
        sample(1, 10, StandbyMode.SERVING);
        lag.replayed(10);
        lag.usersCompared(false);
        sample(4, 10, StandbyMode.SERVING);
        assertThat(lag.revisions()).isOne();
        assertThat(lag.time()).hasSeconds(3);
        lag.usersCompared(true);
        assertThat(lag.time()).isZero();

        sample(9, 10, StandbyMode.FENCED);
        assertThat(lag.isKnown()).isFalse();
        assertThat(lag.time()).hasSeconds(5);
    }

    private void sample(long at, long revision, StandbyMode mode) {
        seconds = at;
        lag.sampled(
                TimeUnit.SECONDS.toNanos(at),
                StandbyStatus.newBuilder()
                        .setMode(mode)
                        .setHeader(ResponseHeader.newBuilder().setRevision(revision))
                        .build());
    }
}
