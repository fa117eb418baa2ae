package dev.akkad.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.base.heap.HeapPool;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.raft.ConfigChange;
import dev.akkad.raft.Input;
import dev.akkad.raft.Raft;
import dev.akkad.raft.Step;
import java.util.ArrayList;
import java.util.Collections;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class LogTrimmerTest {
    private static final int ENTRIES = 16;
    private static final long STORED = 5;

    private final MemberContext member = MemberContexts.of(1, new ArrayList<>());
    private final Raft raft = MemberContexts.loneRaft(member);
    private final LogTrimmer trimmer = new LogTrimmer(
            new MemberSettings.Limits(0, 1 << 20, 128, 10_000, 5_000, 256 << 20),
            member.env().settings().timing(),
            id -> false,
            new HeapPool(HeapPlan.UNLIMITED));

    @BeforeEach
    void lead() {
        carryOut(Input.Campaign.INSTANCE);
    }

    @Test
    void aMemberWithoutPeersDropsOnlyWhatItsStoreHolds() {
        assertThat(trimmedAfter(2 * LogTrimmer.ALONE_BYTES_MAX)).isEqualTo(STORED);
        assertThat(trimmer.compactTo(raft, Long.MAX_VALUE)).isZero();
    }

    @Test
    void aSmallLogIsKept() {
        assertThat(trimmedAfter(LogTrimmer.ALONE_BYTES_MAX / 2)).isZero();
    }

    @Test
    void entriesAreKeptForALearner() {
        carryOut(new Input.ProposeChange(new ConfigChange(ConfigChange.Type.ADD_LEARNER, 2, Bytes.EMPTY)));

        assertThat(trimmedAfter(2 * LogTrimmer.ALONE_BYTES_MAX)).isZero();
    }

    @Test
    void anEntryThatIsTooLargeForAReplicaIsKeptWhileAFollowerNeedsIt() {
        trimmedAfter(ENTRIES);
        trimmer.undeliverableToAny(STORED);

        assertThat(trimmer.compactTo(raft, STORED - 1)).isZero();
        assertThat(trimmer.compactTo(raft, STORED)).isEqualTo(STORED);
    }

    private long trimmedAfter(long bytes) {
        carryOut(new Input.Propose(Collections.nCopies(ENTRIES, Bytes.wrap(new byte[(int) bytes / ENTRIES]))));
        trimmer.applied(raft.committed(), STORED);
        return trimmer.compactTo(raft, Long.MAX_VALUE);
    }

    private void carryOut(Input input) {
        for (Step step = raft.step(input); !step.events().isEmpty(); ) {
            step = raft.step(new Input.Persisted(step.sequence()));
        }
    }
}
