package dev.akkad.member.lease;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import dev.akkad.base.Bytes;
import dev.akkad.machine.Machine;
import dev.akkad.machine.MachineSettings;
import dev.akkad.machine.MemoryStore;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Protocol;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.EntryCodec;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.client.pending.PendingRequests;
import dev.akkad.member.consensus.state.RaftView;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.member.runtime.protocol.LeaseCommand;
import dev.akkad.member.runtime.protocol.RaftCommand;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** LeaseManager with checkpoints over a real machine, on one thread; the test plays Raft and the clock. */
final class LeaseCheckpointerTest {
    private static final long SELF = 7;
    private static final long LEASE = 100;
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    /** Each new leader adds an election timeout. */
    private static final long EXTENSION = 1;

    private static final long WHOLE = 60 + EXTENSION;

    private final Machine machine = Machine.open(new MemoryStore(), MachineSettings.DEFAULT);
    private final TestInbox<RaftCommand> raft = TestInbox.create();
    private final List<Outcome> renewals = new ArrayList<>();
    private MemberContext member;
    private BehaviorTestKit<LeaseCommand> manager;
    private long nowMillis;
    private long term = 1;

    LeaseCheckpointerTest() {
        machine.apply(1, term, new Request.SetClusterVersion("3.7.0", Protocol.SECOND));
        machine.apply(2, term, new Request.LeaseGrant(LEASE, 60));
        elect(INTERVAL, true);
    }

    @Test
    void theRemainingTimeSurvivesElections() {
        pass(25);
        assertThat(commit()).isEqualTo(2);
        assertThat(remainingAfterElection()).isEqualTo(WHOLE - 20 + EXTENSION);
        commit();
        assertThat(remainingAfterElection()).isEqualTo(WHOLE - 20 + EXTENSION);
    }

    @Test
    void aLeaseThatIsRenewedOftenCostsNoEntry() {
        for (int i = 0; i < 5; i++) {
            pass(9);
            renew();
        }
        assertThat(renewals).hasSize(5);
        assertThat(commit()).isZero();
    }

    @Test
    void aRenewalWaitsUntilACheckpointInFlightIsClearedEvenAfterARestart() {
        pass(10);
        restartManager(true);
        renew();
        assertThat(renewals).isEmpty();
        commit();
        assertThat(renewals).hasSize(1);
        assertThat(remainingAfterElection()).isEqualTo(WHOLE);
    }

    @Test
    void aDroppedClearingIsRepeatedAndItsLeaseDoesNotEndMeanwhile() {
        pass(10);
        commit();
        renew();
        raft.getAllReceived();
        pass(70);
        commit();
        assertThat(renewals).containsExactly(new Outcome.Done(new Response.LeaseKeepAlive(1, LEASE, 60)));
        assertThat(remainingAfterElection()).isEqualTo(WHOLE);
    }

    @Test
    void aRepeatedClearingDoesNotCoverALaterCheckpoint() {
        pass(10);
        commit();
        renew();
        List<Bytes> first = proposed();
        pass(1);
        List<Bytes> repeated = proposed();
        first.forEach(this::apply);
        pass(10);
        repeated.forEach(this::apply);
        renew();
        assertThat(renewals).hasSize(1);
    }

    @Test
    void aRenewalBeforeLeasesAreArmedVoidsTheInheritedCheckpoint() {
        pass(10);
        commit();
        elect(INTERVAL, false);
        renew();
        assertThat(renewals).hasSize(1);
        restartManager(true);
        assertThat(remaining()).isEqualTo(WHOLE);
        restartManager(true);
        assertThat(remaining()).isEqualTo(WHOLE);
        assertThat(commit()).isZero();
    }

    @Test
    void aRenewalIsNotAnsweredInATermThatTheManagerHasNotHeardOf() {
        member.raftState().publishView(new RaftView(term + 2, SELF, 0, 0, 0, false));
        renew();
        assertThat(renewals).isEmpty();
    }

    @Test
    void aLeaderWithTheGateOffProposesNothingAndItsRenewalsHold() {
        pass(10);
        commit();
        elect(Duration.ZERO, true);
        pass(20);
        renew();
        assertThat(renewals).hasSize(1);
        assertThat(commit()).isZero();
        assertThat(remainingAfterElection()).isEqualTo(WHOLE);
    }

    private void elect(Duration interval, boolean established) {
        Clock clock = new Clock() {
            @Override
            public long monotonicNanos() {
                return nowMillis * 1_000_000;
            }

            @Override
            public long monotonicMillis() {
                return nowMillis;
            }

            @Override
            public long wallMillis() {
                return nowMillis;
            }
        };
        var upkeep = new MemberSettings.Maintenance(
                false, Duration.ZERO, Duration.ZERO, 1, Duration.ZERO, 0, interval, Optional.empty());
        member = MemberContexts.of(SELF, new ArrayList<>(), clock, upkeep);
        machine.skip(machine.appliedIndex() + 1, ++term);
        member.machineState().publishMachine(machine);
        member.machineState().publishApplied(machine.appliedIndex());
        member.raftState().publishView(new RaftView(term, SELF, 0, 0, 0, false));
        restartManager(established);
    }

    private void restartManager(boolean established) {
        TestInbox<GuardianCommand> guardian = TestInbox.create();
        manager = BehaviorTestKit.create(LeaseManager.create(member.forLeases(), guardian.getRef(), raft.getRef()));
        manager.run(new LeaseCommand.LeadershipChanged(term, true, established));
        manager.run(new LeaseCommand.Facts(machine.leases(), machine.standby()));
        settle();
    }

    private void settle() {
        member.inFlight()
                .reads
                .take(100, read -> 1, read -> true)
                .forEach(read -> member.inFlight().pending.complete(read.id(), new Outcome.Done(new Response.Done(1))));
        while (manager.selfInbox().hasMessages()) {
            manager.runOne();
        }
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            nowMillis += 1_000;
            manager.run(LeaseManager.Check.INSTANCE);
            settle();
        }
    }

    private List<Bytes> proposed() {
        List<Bytes> payloads = new ArrayList<>();
        for (RaftCommand command : raft.getAllReceived()) {
            if (command instanceof RaftCommand.ProposeInTerm proposal) {
                payloads.addAll(proposal.payloads());
            }
        }
        return payloads;
    }

    private int commit() {
        List<Bytes> payloads = proposed();
        payloads.forEach(this::apply);
        return payloads.size();
    }

    private void apply(Bytes payload) {
        EntryCodec.Decoded entry = EntryCodec.decode(payload);
        Outcome outcome =
                machine.apply(machine.appliedIndex() + 1, term, entry.request()).outcome();
        member.machineState().publishApplied(machine.appliedIndex());
        member.inFlight().pending.complete(entry.requestId(), outcome);
        settle();
    }

    private long register(List<Outcome> answers) {
        long id = member.env().nextId();
        member.inFlight()
                .pending
                .register(new PendingRequests.Waiting(id, PendingRequests.Kind.LEASE, nowMillis, answers::add));
        return id;
    }

    private void renew() {
        manager.run(new LeaseCommand.KeepAlive(register(renewals), Principal.NOBODY, LEASE, 1));
        settle();
    }

    private long remainingAfterElection() {
        elect(INTERVAL, true);
        return remaining();
    }

    private long remaining() {
        List<Outcome> answers = new ArrayList<>();
        manager.run(new LeaseCommand.TimeToLive(register(answers), Principal.NOBODY, LEASE, false));
        settle();
        return ((Response.LeaseTimeToLive) ((Outcome.Done) answers.get(0)).response()).ttlSeconds();
    }
}
