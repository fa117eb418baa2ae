package dev.akkad.machine.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.Machine;
import dev.akkad.machine.MachineSettings;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.MemberChange.Kind;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Request;
import dev.akkad.store.memory.Disk;
import dev.akkad.store.memory.DiskListener;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class MetaRecordsTest {
    private static final List<String> HERE = List.of("http://here:2380");
    private static final List<String> THERE = List.of("http://there:2380");

    private final MachineStore store = new Disk(new DiskListener() {}).open().openStore();
    private final Machine machine = Machine.open(store, MachineSettings.DEFAULT);

    MetaRecordsTest() throws IOException {}

    @Test
    void theFirstIdStandsAndNoHashDependsOnTheRecords() {
        Outcome hash = machine.hash();
        long stateHash = machine.stateHash().hash();

        apply(new Request.SetHistory(Request.SetHistory.Step.NAME, Lineage.of(-7, 0)));
        apply(new Request.SetHistory(Request.SetHistory.Step.NAME, Lineage.of(8, 0)));
        apply(new Request.PauseAutopilot(true));
        machine.meta().setOrigin(9);

        assertThat(reopened().lineage().get().id()).isEqualTo(-7);
        assertThat(reopened().isAutopilotPaused()).isTrue();
        assertThat(reopened().origin()).isEqualTo(9);
        assertThat(machine.hash()).isEqualTo(hash);
        assertThat(machine.stateHash().hash()).isEqualTo(stateHash);
        apply(new Request.PauseAutopilot(false));
        assertThat(reopened().isAutopilotPaused()).isFalse();
    }

    @Test
    void aReplacedMemberFollowsItsSuccessorsUntilAnOperatorRemovesOne() {
        change(Kind.ADD, 1, HERE);
        change(Kind.REMOVE, 1, HERE);
        change(Kind.ADD, 2, HERE);
        change(Kind.REMOVE, 2, THERE);
        assertThat(reopened().replaced()).isEqualTo(Map.of(1L, THERE, 2L, THERE));

        change(Kind.ADD, 3, THERE);
        change(Kind.REMOVE, 3, List.of());

        assertThat(reopened().replaced()).isEmpty();
    }

    private void apply(Request request) {
        machine.apply(machine.appliedIndex() + 1, 1, Principal.SELF, request);
    }

    private void change(Kind kind, long id, List<String> urls) {
        machine.applyMemberChange(machine.appliedIndex() + 1, 1, new MemberChange(kind, id, urls));
    }

    private MetaRecords reopened() {
        return new MetaRecords(store);
    }
}
