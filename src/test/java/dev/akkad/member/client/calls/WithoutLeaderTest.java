package dev.akkad.member.client.calls;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import dev.akkad.machine.Machine;
import dev.akkad.machine.MachineSettings;
import dev.akkad.machine.MemoryStore;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Principal;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.client.pending.ChangeRequests;
import dev.akkad.member.membership.ForwarderCommand;
import dev.akkad.member.membership.MembershipChangeForwarder;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.protocol.RaftCommand;
import dev.akkad.member.runtime.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Calls that wait for a leader fail with etcd's error, within one request timeout. */
final class WithoutLeaderTest {
    private long nowMillis;

    private final MemberContext member = MemberContexts.of(7, new ArrayList<>(), new Clock() {
        @Override
        public long monotonicMillis() {
            return nowMillis;
        }

        @Override
        public long monotonicNanos() {
            return nowMillis * 1_000_000;
        }

        @Override
        public long wallMillis() {
            return nowMillis;
        }
    });
    private final long timeoutMillis =
            member.env().settings().timing().requestTimeout().toMillis();
    private final List<Outcome> answers = new ArrayList<>();

    @Test
    void authStatusAndUserListFailAsWritesDo() {
        MemberContexts.serve(member, Machine.open(new MemoryStore(), MachineSettings.DEFAULT));
        MemberNode node = new MemberNode(member);
        node.submit(new AuthRequest.Status(), answers::add);
        node.submit(new AuthRequest.UserList(), answers::add);

        nowMillis = timeoutMillis - 1;
        Timeouts.refuseOverdue(member.env(), member.raftState(), member.inFlight());
        assertThat(answers).isEmpty();

        nowMillis = timeoutMillis;
        Timeouts.refuseOverdue(member.env(), member.raftState(), member.inFlight());
        assertThat(answers).hasSize(2).containsOnly(new Outcome.Refused(EtcdError.DEADLINE_EXCEEDED));
    }

    @Test
    void aPromotionFailsWithNoLeaderAtTheLastRetryBeforeTheTimeout() {
        BehaviorTestKit<ForwarderCommand> forwarder = BehaviorTestKit.create(MembershipChangeForwarder.create(
                member.env(),
                member.raftState(),
                member.machineState(),
                member.inFlight(),
                member.peerState(),
                TestInbox.<RaftCommand>create().getRef()));
        MemberChange promotion = new MemberChange(MemberChange.Kind.PROMOTE, 9, List.of());
        member.inFlight()
                .changes
                .register(new ChangeRequests.Waiting(1, promotion, Principal.NOBODY, true, 1, 0, answers::add));

        nowMillis = timeoutMillis - 251;
        forwarder.run(ForwarderCommand.Look.NOW);
        assertThat(answers).isEmpty();

        nowMillis++;
        forwarder.run(ForwarderCommand.Look.NOW);
        assertThat(answers).containsExactly(new Outcome.Refused(EtcdError.NO_LEADER));
    }
}
