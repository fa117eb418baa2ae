package dev.akkad.member.health.verdict;

import dev.akkad.member.peer.codec.SampleReport;
import dev.akkad.member.peer.state.PeerReports;
import java.util.List;

/** A healthy follower of m2, until a test changes its fields. */
final class Seen extends SampleReport {
    static final long NOW = 1_000_000;

    final long id;
    boolean isVoter = true;
    boolean isTooOld;
    long heardAt = NOW;
    long reportAge;
    long behind;

    Seen(long id) {
        this.id = id;
        durable = 10;
        committed = 10;
        applied = 10;
        lastIndex = 10;
        revision = 10;
        leader = 2;
        uptimeMillis = 1;
        quotaBytes = 1000;
        heard = List.of(1L, 2L, 3L);
    }

    MemberView memberView() {
        boolean isHeard = heardAt == NOW;
        return new MemberView(
                id,
                "m" + id,
                "http://m" + id,
                isVoter,
                isHeard,
                heardAt,
                false,
                isTooOld,
                1,
                toReport(),
                reportAge,
                isHeard && reportAge <= PeerReports.CURRENT_MILLIS,
                behind,
                false);
    }
}
