package dev.akkad.member.membership.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.member.membership.autopilot.SpacePlan.Clear;
import dev.akkad.member.membership.autopilot.SpacePlan.Cluster;
import dev.akkad.member.membership.autopilot.SpacePlan.Compact;
import dev.akkad.member.membership.autopilot.SpacePlan.Defragment;
import dev.akkad.member.membership.autopilot.SpacePlan.Step;
import dev.akkad.member.membership.autopilot.SpacePlan.Store;
import dev.akkad.member.membership.autopilot.SpacePlan.Wait;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SpacePlanTest {
    private static final long SELF = 1;
    private static final long PEER = 2;
    private static final long REMOVED = 3;
    private static final Store FULL = new Store(50, -1, 900, 900, true);
    private static final Store ROOMY = new Store(50, -1, 899, 899, true);

    private SpacePlan plan = new SpacePlan(SELF, 1000, Duration.ofSeconds(100));

    @Test
    void theOwnAlarmEndsAfterTenUnbrokenSecondsOfRoom() {
        Cluster cluster = cluster(false, SELF);
        assertThat(at(0, cluster, ROOMY)).containsExactly(new Defragment());
        assertThat(at(10, cluster, FULL)).isEmpty();
        assertThat(at(11, cluster, ROOMY)).isEmpty();
        assertThat(at(21, cluster, new Store(50, -1, 1, 1, false))).isEmpty();
        assertThat(at(22, cluster, ROOMY)).isEmpty();
        assertThat(at(31, cluster, ROOMY)).isEmpty();
        assertThat(at(32, cluster, ROOMY)).containsExactly(new Clear(SELF));
        assertThat(at(33, cluster, ROOMY)).isEmpty();
        assertThat(at(43, cluster, ROOMY)).containsExactly(new Clear(SELF));
    }

    @Test
    void withoutQuotaAndRetentionItOnlyClears() {
        plan = new SpacePlan(SELF, -1, Duration.ZERO);
        assertThat(at(0, cluster(true, SELF), FULL)).containsExactly(new Defragment());
        assertThat(at(10, cluster(true, SELF), FULL)).containsExactly(new Clear(SELF));
    }

    @Test
    void ofOtherAlarmsOnlyTheLeaderClearsThoseOfRemovedMembers() {
        assertThat(at(0, cluster(false, 0L, PEER, REMOVED), ROOMY)).isEmpty();
        assertThat(at(20, cluster(true, 0L, PEER, REMOVED), ROOMY)).containsExactly(new Clear(REMOVED));
    }

    @Test
    void aFullMemberDefragmentsAfterEachCompactionAndRetriesEachMinute() {
        Store compacted = new Store(50, 40, 950, 100, true);
        assertThat(at(0, cluster(false), FULL)).isEmpty();
        assertThat(at(1, cluster(false, PEER), FULL)).containsExactly(new Defragment());
        assertThat(at(2, cluster(false, PEER), compacted)).containsExactly(new Defragment());
        assertThat(at(61, cluster(false, PEER), compacted)).isEmpty();
        assertThat(at(62, cluster(false, PEER), compacted)).containsExactly(new Defragment());
    }

    @Test
    void aNewLeaderCompactsToWhatItSawOneRetentionAgo() {
        for (int second = 0; second < 300; second++) {
            assertThat(at(second, cluster(false, PEER), new Store(second, -1, 1, 1, true)))
                    .isEmpty();
        }
        Store store = new Store(300, -1, 1, 1, true);
        assertThat(at(300, cluster(true, PEER), store)).containsExactly(new Compact(200));
        assertThat(at(304, cluster(true, PEER), store)).isEmpty();
    }

    @Test
    void nothingIsCompactedTooEarlyOrWithoutAMembersAlarmOrOnAStandby() {
        assertThat(at(0, cluster(true, PEER), ROOMY)).isEmpty();
        assertThat(at(99, cluster(true, PEER), ROOMY)).isEmpty();
        assertThat(at(100, cluster(true), ROOMY)).isEmpty();
        assertThat(at(101, cluster(true, 0L), ROOMY)).isEmpty();
        assertThat(at(102, new Cluster(List.of(PEER), List.of(SELF, PEER), List.of(), true, false), ROOMY))
                .isEmpty();
        assertThat(at(103, cluster(true, PEER), ROOMY)).containsExactly(new Compact(50));
    }

    private List<Step> at(long second, Cluster cluster, Store store) {
        return plan.next(1000 * second, cluster, store).stream()
                .filter(step -> !(step instanceof Wait))
                .toList();
    }

    private static Cluster cluster(boolean leads, Long... alarmed) {
        return new Cluster(List.of(alarmed), List.of(SELF, PEER), List.of(REMOVED), leads, true);
    }
}
