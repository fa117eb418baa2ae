package dev.akkad.member.keyspace;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import dev.akkad.machine.EtcdError;
import dev.akkad.machine.Outcome;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.node.MemberContext;
import dev.akkad.member.protocol.KeyspaceCommand;
import dev.akkad.member.protocol.ReclaimCommand;
import dev.akkad.member.state.MemberPorts;
import dev.akkad.member.state.PendingRequests;
import dev.akkad.store.level.NoSpaceException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class SpaceReclaimerTest {
    private final MemberContext member = MemberContexts.of(1, List.of());
    private final TestInbox<KeyspaceCommand> keyspace = TestInbox.create();

    /** What every defragment caller gets when the store throws this. */
    private List<Outcome> outcomes(@Nullable IOException failure) {
        List<Outcome> told = new ArrayList<>();
        for (long id = 1; id <= 2; id++) {
            member.inFlight()
                    .pending
                    .register(new PendingRequests.Waiting(id, PendingRequests.Kind.PROPOSAL, 0, told::add));
        }
        MemberPorts.Reclaim work = () -> {
            if (failure != null) {
                throw failure;
            }
        };
        BehaviorTestKit<ReclaimCommand> reclaimer = BehaviorTestKit.create(SpaceReclaimer.create(
                member.env(), member.machineState(), member.inFlight(), member.maintenance(), work, () -> {}));

        ReclaimCommand.Defragment defragmentation = new ReclaimCommand.Defragment(List.of(1L, 2L), keyspace.getRef());
        member.maintenance().rewritings.add(defragmentation);
        reclaimer.run(defragmentation);
        reclaimer.run(defragmentation);

        assertThat(reclaimer.isAlive()).isTrue();
        assertThat(keyspace.getAllReceived()).containsExactly(KeyspaceCommand.Defragmented.INSTANCE);
        return told;
    }

    @Test
    void everyDefragmentCallerIsAnswered() {
        assertThat(outcomes(null)).hasSize(2).allMatch(Outcome.Done.class::isInstance);
    }

    @Test
    void aFailedRewriteIsReported() {
        Outcome refused = new Outcome.Refused(EtcdError.NOT_DEFRAGMENTED);

        assertThat(outcomes(new IOException("input/output error"))).containsExactly(refused, refused);
    }

    @Test
    void lackOfSpaceForARewriteIsReported() {
        Outcome refused = new Outcome.Refused(EtcdError.NO_SPACE);

        assertThat(outcomes(new NoSpaceException("no space left on device"))).containsExactly(refused, refused);
    }
}
