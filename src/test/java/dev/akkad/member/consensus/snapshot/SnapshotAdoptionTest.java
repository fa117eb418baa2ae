package dev.akkad.member.consensus.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.raft.Input;
import dev.akkad.raft.Message;
import dev.akkad.raft.Raft;
import dev.akkad.raft.Step;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

final class SnapshotAdoptionTest {
    private static final long SELF = 1;
    private static final long LEADER = 2;
    private static final long INDEX = 5;

    private final TestInbox<GuardianCommand> guardian = TestInbox.create();
    private final SnapshotAdoption adoption = new SnapshotAdoption(guardian.getRef());

    /** Before the journal names the snapshot, another machine may report its position and lack the snapshot's data. */
    @Test
    void adoptionAlwaysWaitsUntilTheJournalNamesTheSnapshot() {
        Raft raft = MemberContexts.loneRaft(MemberContexts.of(SELF, new ArrayList<>()));
        Step accepted =
                raft.step(new Input.Receive(new Message.InstallSnapshot(1, LEADER, SELF, INDEX, 1, raft.membership())));

        adoption.begin(INDEX, raft);
        adoption.begin(INDEX, raft);
        assertThat(guardian.hasMessages()).isFalse();
        assertThat(adoption.isUnderWay()).isTrue();

        raft.step(new Input.Persisted(accepted.sequence()));
        adoption.advance(raft);
        adoption.advance(raft);
        assertThat(guardian.getAllReceived()).containsExactly(new GuardianCommand.AdoptSnapshot(INDEX));
        assertThat(adoption.isUnderWay()).isFalse();
    }
}
