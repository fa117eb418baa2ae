package dev.akkad.api.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.StandbyState;
import dev.akkad.member.health.verdict.BackupState;
import dev.akkad.member.health.verdict.ClusterView;
import dev.akkad.member.health.verdict.Finding;
import dev.akkad.member.health.verdict.MemberView;
import dev.akkad.member.health.verdict.Takers;
import dev.akkad.raft.WitnessState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ChangesTest {
    @Test
    void aFindingThatAWorseOneHidesHasNotEnded() {
        assertThat(events(Finding.Kind.MEMBER_GONE, Finding.Kind.NO_MAJORITY)).containsExactly("Cannot write: why");
    }

    @Test
    void aFindingThatGivesWayToALesserOneHasEnded() {
        assertThat(events(Finding.Kind.NO_MAJORITY, Finding.Kind.MEMBER_GONE))
                .containsExactly("Ended: Cannot write", "Member gone: why");
    }

    @Test
    void takeoversAndRejoinsAreEvents() {
        Changes.State paired = pair(WitnessState.Change.PAIRING, 5, 5, 0);
        Changes.State alone = pair(WitnessState.Change.TAKEOVER, 9, 5, 2);

        assertThat(events(state(Finding.Kind.HEALTHY, WitnessState.NONE), paired))
                .containsExactly("The witness was set up");
        assertThat(events(paired, alone)).containsExactly("m1 took over, and goes on without m2");
        assertThat(events(alone, alone)).isEmpty();
        assertThat(events(alone, pair(WitnessState.Change.TAKEOVER, 9, 5, 0)))
                .as("a removal")
                .isEmpty();
        assertThat(events(alone, pair(WitnessState.Change.TAKEOVER, 14, 12, 1)))
                .containsExactly("m2 rejoined the pair", "m2 took over, and goes on without m1");
    }

    private static Changes.State pair(WitnessState.Change last, long changeIndex, long pairingIndex, long absent) {
        return state(Finding.Kind.HEALTHY, new WitnessState(7, last, changeIndex, pairingIndex, absent, Bytes.EMPTY));
    }

    private static MemberView member(long id) {
        return new MemberView(id, "m" + id, "", true, true, 0, false, false, 0, null, 0, false, 0, false);
    }

    private static List<String> events(Finding.Kind before, Finding.Kind after) {
        return events(state(before, WitnessState.NONE), state(after, WitnessState.NONE));
    }

    private static List<String> events(Changes.State before, Changes.State after) {
        List<String> events = new ArrayList<>();
        Changes.between(before, after, (kind, text) -> events.add(text));
        return events;
    }

    private static Changes.State state(Finding.Kind kind, WitnessState witness) {
        ClusterView view = new ClusterView(
                0,
                1000,
                member(1),
                List.of(member(2)),
                List.of(),
                List.of(),
                StandbyState.Mode.SERVING,
                0,
                new BackupState.NotExpected(),
                false,
                false,
                Lineage.UNKNOWN,
                new TreeMap<>(),
                witness,
                Optional.empty(),
                Takers.NONE);
        return new Changes.State(
                view, List.of(), List.of(new Finding(kind, "why", 0, List.of(), List.of(), List.of())));
    }
}
