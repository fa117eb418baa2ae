package dev.akkad.member.membership.version;

import static dev.akkad.machine.request.Protocol.FIRST;
import static dev.akkad.machine.request.Protocol.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.request.Downgrade;
import dev.akkad.machine.request.Protocol;
import dev.akkad.machine.request.Request.SetClusterVersion;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ClusterVersionTest {
    private static final Optional<Protocol> UNKNOWN = Optional.empty();

    private static Optional<SetClusterVersion> next(String version, Protocol protocol, Optional<Protocol> lowest) {
        return ClusterVersion.next(version, protocol, null, lowest, false);
    }

    @Test
    void isThatOfTheLowestMember() {
        assertThat(next("", FIRST, Optional.of(FIRST))).contains(new SetClusterVersion("3.7.0", FIRST));
        assertThat(next("", FIRST, Optional.of(SECOND))).contains(new SetClusterVersion("3.7.0", SECOND));
        assertThat(next("3.6.0", FIRST, Optional.of(FIRST))).contains(new SetClusterVersion("3.7.0", FIRST));
        assertThat(next("3.7.0", FIRST, Optional.of(SECOND))).contains(new SetClusterVersion("3.7.0", SECOND));
    }

    @Test
    void waitsUntilEveryMemberHasReportedItsVersion() {
        assertThat(next("", FIRST, UNKNOWN)).isEmpty();
        assertThat(next("3.7.0", FIRST, UNKNOWN)).isEmpty();
    }

    @Test
    void aClusterFoundedWithoutOneOfItsMembersBeginsWithTheLowest() {
        assertThat(ClusterVersion.next("", FIRST, null, UNKNOWN, true)).contains(new SetClusterVersion("3.0.0", FIRST));
        assertThat(ClusterVersion.next("3.0.0", FIRST, null, UNKNOWN, true)).isEmpty();
        assertThat(next("3.0.0", FIRST, Optional.of(SECOND))).contains(new SetClusterVersion("3.7.0", SECOND));
    }

    @Test
    void anOlderMemberDoesNotLowerTheVersion() {
        assertThat(next("3.10.0", SECOND, Optional.of(FIRST))).isEmpty();
        assertThat(next("3.7.0", SECOND, Optional.of(SECOND))).isEmpty();
    }

    @Test
    void aDowngradeLowersTheVersionAndDisablesNewFeatures() {
        Downgrade downgrade = Downgrade.to("3.6");

        assertThat(ClusterVersion.next("3.7.0", FIRST, downgrade, Optional.of(SECOND), true))
                .contains(new SetClusterVersion("3.6.0", FIRST));
        assertThat(ClusterVersion.next("3.6.0", FIRST, downgrade, Optional.of(SECOND), true))
                .isEmpty();
        assertThat(ClusterVersion.next("3.6.0", FIRST, Downgrade.CANCELLED, Optional.of(SECOND), true))
                .contains(new SetClusterVersion("3.7.0", SECOND));
    }
}
