package dev.akkad.kubernetes;

import static dev.akkad.kubernetes.Examples.NOW;
import static dev.akkad.kubernetes.Examples.OTHER;
import static dev.akkad.kubernetes.Examples.OURS;
import static dev.akkad.kubernetes.Examples.at;
import static dev.akkad.kubernetes.Examples.backup;
import static dev.akkad.kubernetes.Examples.data;
import static dev.akkad.kubernetes.Examples.order;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.lineage.Lineage;
import dev.akkad.lineage.Position;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class StartRuleTest {
    private static final BackupView UNREADABLE = new BackupView(List.of(), "no route");

    private final Map<String, Report> reports = new TreeMap<>();
    private ClusterState state = new ClusterState(Map.of(), "uid");
    private Peers.Presence others = Peers.Presence.NONE;

    @BeforeEach
    void serve() {
        state.recordServing(at(OURS, 100), Map.of("a-0", 1L, "a-1", 2L, "a-2", 3L), NOW);
    }

    private String doubt(Holding data, BackupView backup) {
        return new StartRule(state, new Scale("a", 3, 0), reports, others, () -> backup)
                .decide("a-0", "a-0.a.shop.svc", data)
                .doubt();
    }

    private String doubt(Position position, BackupView backup) {
        return doubt(data("data", position), backup);
    }

    @Test
    void currentDataNeedNoBackup() {
        assertThat(List.of(BackupView.NONE, UNREADABLE, backup(at(OURS, 100)), backup(at(OTHER, 900))))
                .allMatch(backup -> doubt(at(OURS, 100), backup).isEmpty());
    }

    @Test
    void aCrashLeavesRevisionsInTheJournal() {
        assertThat(doubt(new Holding("data", 0, 1, "", at(OURS, 90), 10, NOW), BackupView.NONE))
                .isEmpty();
    }

    @Test
    void oldAndForeignDataWait() {
        assertThat(doubt(at(OURS, 99), BackupView.NONE)).endsWith("last served revision 100");
        assertThat(doubt(at(OURS, 100), backup(at(OURS, 101)))).endsWith("the backup has revision 101");
        assertThat(doubt(at(OTHER, 900), BackupView.NONE)).endsWith("of history 11");
        Lineage restored = Lineage.restored(5, 100, Lineage.of(OURS, 0)).named(OTHER, 0);
        assertThat(doubt(at(OURS, 100), backup(new Position(0, restored, 1_000))))
                .endsWith("of history 22");
    }

    @Test
    void aRestoredStateVouchesForNothing() {
        state = new ClusterState(state.data(), "another uid");

        assertThat(doubt(at(OURS, 100), UNREADABLE)).contains("cannot be read");
        assertThat(doubt(at(OURS, 100), backup(at(OTHER, 900)))).isNotEmpty();
        assertThat(doubt(at(OURS, 100), backup(at(OURS, 100)))).isEmpty();
    }

    @Test
    void onlyAMinorityThatIsBehindJoinsARunningMember() {
        others = Peers.Presence.RUNNING;
        assertThat(doubt(at(OURS, 5), BackupView.NONE)).isEmpty();

        reports.put("a-1", new Report("uid", false, List.of(), "", state.sampled(), Report.Attempt.NONE));
        assertThat(doubt(at(OURS, 5), BackupView.NONE)).isNotEmpty();

        others = Peers.Presence.SERVING;
        assertThat(doubt(at(OURS, 5), UNREADABLE)).isEmpty();
        assertThat(doubt(at(OTHER, 5), UNREADABLE)).isNotEmpty();
    }

    @Test
    void aMemberThatHasRejoinedWithoutItsInitContainerKeepsItsData() {
        state.begin(order("a-1", Order.Source.BACKUP), "seed", NOW);
        state.recordServing(at(OTHER, 100), Map.of(), NOW);

        assertThat(doubt(at(OTHER, 100), BackupView.NONE)).isEmpty();
        assertThat(doubt(at(OURS, 900), BackupView.NONE)).contains("decided against");
    }

    @Test
    void aCopyFromAnotherNamespaceDialsNobody() {
        assertThat(doubt(new Holding("data", 0, 1, "a-0.a.prod.svc", at(OURS, 100), 0, NOW), BackupView.NONE))
                .contains("a-0.a.prod.svc");
        assertThat(doubt(new Holding("data", 0, 1, "a-0.a", at(OURS, 100), 0, NOW), BackupView.NONE))
                .isEmpty();
    }
}
