package dev.akkad.api.console.playground;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class AccessTest {
    private long nowMillis;
    private final Access access = new Access(() -> nowMillis);

    @Test
    void aLoginEndsAfterAnIdleHour() {
        access.observe(new Access.Auth(9, true, 3));
        access.admit("idle", 3);
        access.admit("used", 3);
        nowMillis += Duration.ofMinutes(40).toMillis();
        assertThat(access.decide("used")).isEqualTo(Access.Decision.ALLOWED);
        nowMillis += Duration.ofMinutes(40).toMillis();
        assertThat(access.decide("used")).isEqualTo(Access.Decision.ALLOWED);
        assertThat(access.decide("idle")).isEqualTo(Access.Decision.NEEDS_LOGIN);
    }

    @Test
    void nothingIsChangedUntilAMemberKnowsWhetherAuthenticationIsOn() {
        assertThat(access.decide("")).isEqualTo(Access.Decision.WATCH_ONLY);
        access.observe(new Access.Auth(5, false, 1));
        assertThat(access.decide("")).isEqualTo(Access.Decision.ALLOWED);
    }

    @Test
    void aMemberThatIsBehindLetsNobodyIn() {
        access.observe(new Access.Auth(9, true, 3));
        access.observe(new Access.Auth(8, false, 3));
        assertThat(access.decide("")).isEqualTo(Access.Decision.NEEDS_LOGIN);
    }

    @Test
    void aLoginEndsWithALogoutOrAChangeOfUsers() {
        access.observe(new Access.Auth(9, true, 3));
        access.admit("a", 3);
        access.admit("b", 3);
        access.logOut("a");
        assertThat(access.decide("a")).isEqualTo(Access.Decision.NEEDS_LOGIN);
        assertThat(access.decide("b")).isEqualTo(Access.Decision.ALLOWED);
        access.observe(new Access.Auth(10, true, 4));
        assertThat(access.decide("b")).isEqualTo(Access.Decision.NEEDS_LOGIN);
    }
}
