package dev.akkad.member.lease;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import dev.akkad.Group;
import dev.akkad.Slow;
import dev.akkad.base.Bytes;
import dev.akkad.machine.LeaseChange;
import dev.akkad.machine.Machine;
import dev.akkad.machine.MachineSettings;
import dev.akkad.machine.MemoryStore;
import dev.akkad.machine.lease.Lease;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.request.StandbyState;
import dev.akkad.machine.wire.EntryCodec;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.client.pending.PendingRead;
import dev.akkad.member.client.pending.PendingRequests;
import dev.akkad.member.consensus.state.RaftView;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.member.runtime.protocol.LeaseCommand;
import dev.akkad.member.runtime.protocol.RaftCommand;
import dev.akkad.member.runtime.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a member does with renewals while it is slow, is elected, or is deposed. The test controls time. */
@Slow
final class LeaseManagerTest {
    private static final long SELF = 7;
    private static final long LEASE = 100;
    private static final long TERM = 3;
    private static final Duration CHECK = Duration.ofMillis(500);

    private final AtomicLong nowMillis = new AtomicLong(1_000_000);
    private final ActorTestKit kit = ActorTestKit.create(ManualTime.config());
    private final ManualTime time = ManualTime.get(kit.system());
    private final TestProbe<RaftCommand> raft = kit.createTestProbe();
    private final TestProbe<GuardianCommand> guardian = kit.createTestProbe();
    private final TestProbe<Outcome> client = kit.createTestProbe();
    private final TestProbe<Outcome> others = kit.createTestProbe();
    private final List<PeerMessage> sent = new CopyOnWriteArrayList<>();
    private final MemberContext member = MemberContexts.of(SELF, sent, new Clock() {
        @Override
        public long monotonicNanos() {
            return nowMillis.get() * 1_000_000;
        }

        @Override
        public long monotonicMillis() {
            return nowMillis.get();
        }

        @Override
        public long wallMillis() {
            return nowMillis.get();
        }
    });
    private ActorRef<LeaseCommand> leases = nextLife();

    private ActorRef<LeaseCommand> nextLife() {
        return kit.spawn(LeaseManager.create(member.forLeases(), guardian.ref(), raft.ref()));
    }

    @AfterEach
    void shutdown() {
        kit.shutdownTestKit();
    }

    private void leads(boolean established) {
        member.raftState().publishView(new RaftView(TERM, SELF, 0, 0, 0, false));
        leases.tell(new LeaseCommand.LeadershipChanged(TERM, true, established));
    }

    private void knowsALease(long ttlSeconds) {
        leases.tell(new LeaseCommand.Facts(List.of(new Lease(LEASE, ttlSeconds, 0)), StandbyState.INITIAL));
        listed();
    }

    /** Checks as often as it would have in that time. */
    private void pass(Duration duration) {
        for (long left = duration.toMillis(); left > 0; left -= CHECK.toMillis()) {
            nowMillis.addAndGet(CHECK.toMillis());
            time.timePasses(CHECK);
            listed();
        }
    }

    /** Answered after all earlier messages. */
    private List<Long> listed() {
        leases.tell(new LeaseCommand.ListLeases(register(others)));
        Outcome.Done done = (Outcome.Done) others.receiveMessage();
        return ((Response.LeaseLeases) done.response()).ids();
    }

    private long register(TestProbe<Outcome> probe) {
        long id = member.env().nextId();
        member.inFlight()
                .pending
                .register(new PendingRequests.Waiting(id, PendingRequests.Kind.LEASE, 0, probe.ref()::tell));
        return id;
    }

    private void renew() {
        leases.tell(new LeaseCommand.KeepAlive(register(client), Principal.NOBODY, LEASE, 1));
        listed();
    }

    private List<PendingRead> asked() {
        return member.inFlight().reads.take(100, read -> 1, read -> true);
    }

    private void confirm() {
        asked().forEach(read -> member.inFlight().pending.complete(read.id(), new Outcome.Done(new Response.Done(1))));
        listed();
    }

    private static Outcome renewed(long ttlSeconds) {
        return new Outcome.Done(new Response.LeaseKeepAlive(1, LEASE, ttlSeconds));
    }

    private void isRevoked() {
        assertThat(raft.expectMessageClass(RaftCommand.ProposeInTerm.class).payloads())
                .extracting(payload -> EntryCodec.decode(payload).request())
                .containsExactly(new Request.LeaseRevoke(LEASE));
    }

    @Test
    @Group.Units
    void aLeaseIsNotRevokedWhileItsRenewalIsUnderWay() {
        leads(true);
        knowsALease(3);
        pass(Duration.ofSeconds(1));
        renew();
        raft.expectMessage(RaftCommand.DrainReads.INSTANCE);

        pass(Duration.ofSeconds(10));
        raft.expectNoMessage();

        confirm();
        client.expectMessage(renewed(3));
        pass(Duration.ofSeconds(2));
        raft.expectNoMessage();
        pass(Duration.ofSeconds(2));
        isRevoked();
    }

    @Test
    void onlyTheLeaderTellsTheOrderOfLeases() {
        leases.tell(new LeaseCommand.Facts(
                List.of(new Lease(1, 40, 0), new Lease(2, 30, 0), new Lease(3, 20, 0), new Lease(4, 10, 0)),
                StandbyState.INITIAL));
        leases.tell(new LeaseCommand.FromPeer(8, new PeerMessage.LeaseOrderRequest(5, 1, 2)));
        listed();
        leads(true);
        leases.tell(new LeaseCommand.FromPeer(8, new PeerMessage.LeaseOrderRequest(6, 1, 2)));
        listed();

        assertThat(sent)
                .containsExactly(
                        new PeerMessage.LeaseOrderResponse(5, false, List.of()),
                        new PeerMessage.LeaseOrderResponse(6, true, List.of(3L, 2L)));
    }

    @Test
    void aLateRenewalReportsTheExpiry() {
        leads(true);
        knowsALease(3);
        pass(Duration.ofSeconds(5));
        isRevoked();

        renew();
        raft.expectMessage(RaftCommand.DrainReads.INSTANCE);
        confirm();
        client.expectNoMessage();
        leases.tell(new LeaseCommand.Changed(List.of(new LeaseChange.Revoked(LEASE))));

        client.expectMessage(renewed(0));
    }

    /** Otherwise the next incarnation would see it as alive and renew it, and it would still be revoked. */
    @Test
    void aRevocationInProgressSurvivesAnActorRestart() {
        leads(true);
        knowsALease(3);
        pass(Duration.ofSeconds(5));
        isRevoked();

        leases = nextLife();
        leads(true);
        knowsALease(3);
        renew();
        confirm();
        client.expectNoMessage();
        leases.tell(new LeaseCommand.Changed(List.of(new LeaseChange.Revoked(LEASE))));

        client.expectMessage(renewed(0));
    }

    /** Until then it cannot confirm its leadership, so no client can renew. */
    @Test
    @Group.Units
    void leasesAreArmedOnceTheNewLeaderCanAnswer() {
        leads(false);
        knowsALease(3);
        pass(Duration.ofSeconds(20));
        raft.expectNoMessage();

        leads(true);
        listed();
        pass(Duration.ofSeconds(3));
        raft.expectNoMessage();
        pass(Duration.ofSeconds(1));
        isRevoked();
    }

    @Test
    void timeInWhichTheMemberWasPausedDoesNotCount() {
        leads(true);
        knowsALease(3);
        pass(Duration.ofSeconds(1));
        nowMillis.addAndGet(60_000);
        renew();
        raft.expectMessage(RaftCommand.DrainReads.INSTANCE);
        pass(Duration.ofSeconds(1));
        confirm();

        client.expectMessage(renewed(3));
        raft.expectNoMessage();
    }

    /** Its actor system was replaced while the client waited. */
    @Test
    void anUnansweredRenewalIsRetriedWithTheNextManager() {
        leads(true);
        knowsALease(3);
        TestProbe<LeaseCommand> former = kit.createTestProbe();
        member.leaseWork().servedBy(former.ref());
        member.leaseWork().ask(new LeaseCommand.KeepAlive(register(client), Principal.NOBODY, LEASE, 1));
        former.expectMessageClass(LeaseCommand.KeepAlive.class);

        member.leaseWork().servedBy(leases);
        listed();
        confirm();

        client.expectMessage(renewed(3));
    }

    @Test
    void aRenewalIsAuthorizedAgainIfEntriesWereAppliedWhileItWaitedForAQuorum() {
        Machine machine = Machine.open(new MemoryStore(), MachineSettings.DEFAULT);
        member.machineState().publishMachine(machine);
        leads(true);
        knowsALease(3);
        renew();
        List.of(
                        new AuthRequest.UserAdd("root", Bytes.EMPTY, true),
                        new AuthRequest.UserGrantRole("root", "root"),
                        new AuthRequest.Enable())
                .forEach(change -> machine.apply(machine.appliedIndex() + 1, TERM, Principal.SELF, change));
        member.machineState().publishApplied(machine.appliedIndex());

        confirm();

        client.expectMessage(new Outcome.Refused(EtcdError.USER_EMPTY));
    }

    /** A later revision may be the one at which the lease ended. */
    @Test
    void aRenewalIsAnsweredWithTheRevisionAtItsArrival() {
        leads(true);
        knowsALease(3);
        renew();
        Machine machine = Machine.open(new MemoryStore(), MachineSettings.DEFAULT);
        machine.apply(1, TERM, Principal.NOBODY, new Request.Put(Bytes.utf8("k"), Bytes.EMPTY, 0, false, false, false));
        member.machineState().publishMachine(machine);
        assertThat(member.machineState().revision()).isEqualTo(2);

        confirm();

        client.expectMessage(renewed(3));
    }
}
