package dev.akkad.member.consensus.state;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class CommitStallTest {
    private static final long TIMEOUT = 7000;

    private final CommitStall stall = new CommitStall(TIMEOUT);

    @Test
    void idleTimeDoesNotCount() {
        stall.observe(false, 5, 0);
        assertThat(stall.isOwn(100 * TIMEOUT)).isFalse();

        stall.observe(true, 5, 100 * TIMEOUT);
        assertThat(stall.isOwn(101 * TIMEOUT - 1)).isFalse();
    }

    @Test
    void aBusyLeaderAlwaysHasEntriesToCommit() {
        for (long index = 1; index < 10; index++) {
            stall.observe(true, index, index * TIMEOUT);
            assertThat(stall.isOwn((index + 1) * TIMEOUT - 1)).isFalse();
        }
    }

    @Test
    void itLastsFromARequestTimeoutWithoutProgressUntilTheNextCommit() {
        stall.observe(true, 5, 0);
        stall.observe(true, 5, TIMEOUT - 1);
        assertThat(stall.isSeen(1, TIMEOUT)).isTrue();

        stall.observe(true, 6, TIMEOUT);
        assertThat(stall.isSeen(1, TIMEOUT)).isFalse();
    }

    @Test
    void aFollowerGoesByWhatItsLeaderAnnounces() {
        stall.told(2, true);
        stall.told(3, false);
        assertThat(stall.isSeen(2, 0)).isTrue();
        assertThat(stall.isSeen(3, 0)).as("under the next leader").isFalse();
        assertThat(stall.isOwn(0)).isFalse();

        stall.told(2, false);
        assertThat(stall.isSeen(2, 0)).isFalse();
    }
}
