package dev.akkad.tools.kubernetes;

import static dev.akkad.tools.kubernetes.Examples.NOW;
import static dev.akkad.tools.kubernetes.Examples.OTHER;
import static dev.akkad.tools.kubernetes.Examples.OURS;
import static dev.akkad.tools.kubernetes.Examples.at;
import static dev.akkad.tools.kubernetes.Examples.backup;
import static dev.akkad.tools.kubernetes.Examples.bootstrap;
import static dev.akkad.tools.kubernetes.Examples.data;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.lineage.Position;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StartRuleTest {
    private static final BackupView UNREADABLE = new BackupView(List.of(), "no route");

    private final Map<String, Report> reports = new TreeMap<>();
    private ClusterState state = new ClusterState(Map.of(), "uid");
    private Peers.Presence others = Peers.Presence.NONE;

    @BeforeEach
    void serve() {
        state.recordServing(at(OURS, 100), Map.of("a-0", 1L, "a-1", 2L, "a-2", 3L), NOW);
    }

    private StartRule.Decision decide(Optional<DataDirectory> data, BackupView backup) {
        return new StartRule(state, new Scale("a", 3, 0), reports, others, () -> backup)
                .decide(new StartRule.Candidate("a-0", "uid", "a-0.a.shop.svc"), data, read -> read);
    }

    /** Returns the empty text if the member starts. */
    private String refusal(DataDirectory data, BackupView backup) {
        StartRule.Decision decision = decide(Optional.of(data), backup);
        return decision instanceof StartRule.Start ? "" : ((StartRule.Refuse) decision).text();
    }

    private String refusal(Position position, BackupView backup) {
        return refusal(data("data", position), backup);
    }

    /** The cluster last served revision 100 of history 0x11. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # history | revision | backup | others | besides | decision
            0x11 | 100 | 100 | NONE    |               | HAS_CURRENT_DATA
            0x11 | 100 | 101 | NONE    |               | BEHIND
            0x11 | 100 | 101 | NONE    | admitted      | BEHIND
            0x11 | 100 | 101 | RUNNING |               | CATCHES_UP_AS_MINORITY
            0x11 | 100 | 101 | RUNNING | a-1 is behind | BEHIND
            0x11 | 100 | 101 | SERVING |               | HAS_CURRENT_DATA
            0x11 |  99 | 101 | SERVING |               | CATCHES_UP_FROM_MAJORITY
            0x11 |  99 | 101 | SERVING | member        | REJOINS_MAJORITY
            0x11 |  99 |  99 | NONE    | member        | BEHIND
            0x11 | 100 |     | NONE    |               | HAS_CURRENT_DATA
            0x11 | 100 |     | NONE    | copied state  | BACKUP_UNREADABLE
            0x11 | 100 | 100 | SERVING | removed       | MEMBER_REMOVED
            0x11 | 100 | 100 | SERVING | bootstrap     | BOOTSTRAP_PENDING
            0x11 | 100 | 101 | NONE    | founder       | IS_FOUNDER
            0x11 | 100 | 100 | SERVING | restored      | OBSOLETE
            0x22 | 900 | 100 | SERVING |               | FOREIGN
            0x22 | 900 | 100 | RUNNING | admitted      | FOREIGN
            0x22 | 900 | 100 | SERVING | admitted      | CLUSTER_WENT_ON
                 |     | 100 | SERVING |               | NOT_ADMITTED
                 |     | 100 | SERVING | admitted      | JOINS_EMPTY
            """)
    void aVolumeIsComparedWithTheStateAndTheBackup(
            Long history, Long revision, Long backedUp, Peers.Presence others, String besides, String expected) {
        this.others = others;
        Optional.ofNullable(besides).ifPresent(this::arrange);

        StartRule.Decision decision = decide(
                Optional.ofNullable(history).map(id -> data("data", at(id, revision))),
                backedUp == null ? UNREADABLE : backup(at(OURS, backedUp)));

        assertThat(decision instanceof StartRule.Refuse refuse ? refuse.reason() : decision)
                .hasToString(expected);
    }

    private void arrange(String fact) {
        switch (fact) {
            case "admitted" -> state.admit(Examples.pod("a-0", "uid", Pod.Phase.PREPARING));
            case "a-1 is behind" ->
                reports.put("a-1", new Report("uid", false, List.of(), "", state.sampled(), Report.Attempt.NONE));
            case "member" -> state.recordServing(at(OURS, 100), Map.of("a-0", 7L), NOW);
            case "removed" -> {
                arrange("member");
                serve();
            }
            case "copied state" -> state = new ClusterState(state.data(), "another uid");
            case "bootstrap" -> state.request(bootstrap("a-1", Bootstrap.Source.BACKUP), List.of());
            case "founder" ->
                state.completeBootstrap(Bootstrap.automatic(0, "a-0", Bootstrap.Source.EMPTY), "uid", NOW);
            case "restored" -> {
                Lineage restored = Lineage.restored(5, 100, Lineage.of(OURS, 0)).named(OTHER, 0);
                state.recordServing(new Position(0, restored, 1_000), Map.of(), NOW);
            }
            default -> throw new IllegalArgumentException(fact);
        }
    }

    @Test
    void currentDataNeedNoBackup() {
        assertThat(List.of(BackupView.NONE, UNREADABLE, backup(at(OURS, 100)), backup(at(OTHER, 900))))
                .allMatch(backup -> refusal(at(OURS, 100), backup).isEmpty());
    }

    @Test
    void aCrashLeavesRevisionsInTheJournal() {
        assertThat(refusal(new DataDirectory("data", 0, 1, "", at(OURS, 90), 10, NOW), BackupView.NONE))
                .isEmpty();
    }

    @Test
    void oldAndForeignDataWait() {
        assertThat(refusal(at(OURS, 99), BackupView.NONE)).endsWith("last served revision 100");
        assertThat(refusal(at(OURS, 100), backup(at(OURS, 101)))).endsWith("the backup has revision 101");
        assertThat(refusal(at(OTHER, 900), BackupView.NONE)).endsWith("of history 11");
        Lineage restored = Lineage.restored(5, 100, Lineage.of(OURS, 0)).named(OTHER, 0);
        assertThat(refusal(at(OURS, 100), backup(new Position(0, restored, 1_000))))
                .endsWith("of history 22");
    }

    @Test
    void aRestoredStateVouchesForNothing() {
        state = new ClusterState(state.data(), "another uid");

        assertThat(refusal(at(OURS, 100), UNREADABLE)).contains("cannot be read");
        assertThat(refusal(at(OURS, 100), backup(at(OTHER, 900)))).isNotEmpty();
        assertThat(refusal(at(OURS, 100), backup(at(OURS, 100)))).isEmpty();
    }

    @Test
    void onlyAMinorityThatIsBehindJoinsARunningMember() {
        others = Peers.Presence.RUNNING;
        assertThat(refusal(at(OURS, 5), BackupView.NONE)).isEmpty();

        reports.put("a-1", new Report("uid", false, List.of(), "", state.sampled(), Report.Attempt.NONE));
        assertThat(refusal(at(OURS, 5), BackupView.NONE)).isNotEmpty();

        others = Peers.Presence.SERVING;
        assertThat(refusal(at(OURS, 5), UNREADABLE)).isEmpty();
        assertThat(refusal(at(OTHER, 5), UNREADABLE)).isNotEmpty();
    }

    @Test
    void aMemberThatHasRejoinedWithoutItsInitContainerKeepsItsData() {
        state.completeBootstrap(bootstrap("a-1", Bootstrap.Source.BACKUP), "seed", NOW);
        state.recordServing(at(OTHER, 100), Map.of(), NOW);

        assertThat(refusal(at(OTHER, 100), BackupView.NONE)).isEmpty();
        assertThat(refusal(at(OURS, 900), BackupView.NONE)).contains("decided against");
    }

    @Test
    void aCopyFromAnotherNamespaceDialsNobody() {
        assertThat(refusal(new DataDirectory("data", 0, 1, "a-0.a.prod.svc", at(OURS, 100), 0, NOW), BackupView.NONE))
                .contains("a-0.a.prod.svc");
        assertThat(refusal(new DataDirectory("data", 0, 1, "a-0.a", at(OURS, 100), 0, NOW), BackupView.NONE))
                .isEmpty();
    }
}
