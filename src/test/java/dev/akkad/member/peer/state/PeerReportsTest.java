package dev.akkad.member.peer.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.member.peer.codec.SampleReport;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What member 2 says about member 3. */
final class PeerReportsTest {
    private final PeerReports reports = new PeerReports();

    private void hears(long nowMillis, Long... heard) {
        reports.told(2, SampleReport.of(report -> report.heard = List.of(heard)), nowMillis);
    }

    private boolean wasReached(long nowMillis) {
        return reports.wasReached(3, Duration.ofSeconds(10), nowMillis);
    }

    @Test
    void aMissingOrOldReportIsNoEvidenceButIsKept() {
        assertThat(wasReached(0)).isFalse();
        hears(0, 3L);
        assertThat(wasReached(PeerReports.CURRENT_MILLIS)).isTrue();
        assertThat(wasReached(PeerReports.CURRENT_MILLIS + 1)).isFalse();
        assertThat(reports.of(2).atMillis()).isZero();
        hears(60_000);
        assertThat(wasReached(60_000)).isFalse();
    }

    @Test
    void thePeriodBeginsWhenThePeerLosesTheMember() {
        hears(0, 3L);
        hears(14_000);
        hears(20_000);

        assertThat(wasReached(23_999)).isTrue();
        assertThat(wasReached(24_000)).isFalse();
    }

    @Test
    void aRemovedMemberIsNoWitness() {
        hears(0, 3L);
        reports.keepOnly(List.of(3L));

        assertThat(wasReached(1)).isFalse();
    }
}
