package dev.akkad.member;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.javadsl.Behaviors;
import dev.akkad.base.Bytes;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.machine.Machine;
import dev.akkad.machine.MachineSettings;
import dev.akkad.machine.MemoryStore;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Privilege;
import dev.akkad.machine.request.Request;
import dev.akkad.member.client.MemberAccess;
import dev.akkad.member.client.Reply;
import dev.akkad.member.client.Startup;
import dev.akkad.member.client.WatchListener;
import dev.akkad.member.client.WatchListener.WatchResponse;
import dev.akkad.member.client.WatchStream;
import dev.akkad.member.client.auth.Credentials;
import dev.akkad.member.client.calls.MemberNode;
import dev.akkad.member.client.pending.PendingRequests;
import dev.akkad.member.health.meter.ActorMeters;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.supervision.BehaviorDecorator;
import dev.akkad.member.runtime.supervision.Supervision;
import dev.akkad.member.watch.HubStarted;
import dev.akkad.member.watch.WatchHub;
import dev.akkad.member.watch.WatchSessions;
import dev.akkad.member.watch.WatchSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** What a member answers while its store is still being opened. */
final class OpeningTest {
    private static final KeyRange KEY = KeyRange.single(Bytes.utf8("k"));
    private static final Request GET = new Request.Range(KEY, 0, false, Request.RangeOptions.DEFAULT);

    private final MemberContext member = MemberContexts.of(7, new ArrayList<>());
    private final MemberNode node = new MemberNode(member);
    private final List<Outcome> answers = new ArrayList<>();

    private void open(boolean authentication) {
        Machine machine = Machine.open(new MemoryStore(), MachineSettings.DEFAULT);
        if (authentication) {
            List<AuthRequest.Change> changes = List.of(
                    new AuthRequest.UserAdd("root", Bytes.utf8("hash"), false),
                    new AuthRequest.RoleAdd("root"),
                    new AuthRequest.UserGrantRole("root", "root"),
                    new AuthRequest.Enable());
            changes.forEach(change -> machine.apply(machine.appliedIndex() + 1, 1, Principal.NOBODY, change));
        }
        MemberContexts.serve(member, machine);
    }

    @Test
    void noCallerIsAdmittedUntilTheAuthStateIsKnown() {
        assertThat(node.isAuthEnabled()).isTrue();
        MemberAccess nobody = node.as(Credentials.NOBODY);
        nobody.hash(answers::add);
        nobody.timeToLive(1, true, answers::add);
        nobody.defragment(answers::add);
        nobody.authorize(Privilege.AUTHENTICATED, answers::add);
        assertThat(answers).isEmpty();

        open(true);

        assertThat(answers).hasSize(4).containsOnly(new Outcome.Refused(EtcdError.USER_EMPTY));
    }

    @Test
    void aWatchCountsAsPermittedUntilTheAuthStateSaysOtherwise() {
        MemberAccess expired = node.as(Credentials.of("forgotten.1", "root"));
        assertThat(expired.permitsWatch(KEY)).isTrue();

        open(true);

        assertThat(expired.permitsWatch(KEY)).isFalse();
        assertThat(node.as(Credentials.of(null, "stranger")).permitsWatch(KEY)).isFalse();
        assertThat(node.as(Credentials.of(null, "root")).permitsWatch(KEY)).isTrue();
    }

    @Test
    void requestsMadeWhileOpeningAreExecuted() {
        node.submit(GET, answers::add);
        node.as(Credentials.of(null, "somebody")).submit(GET, answers::add);
        assertThat(member.inFlight().reads.isEmpty()).isTrue();

        open(false);

        assertThat(member.inFlight().reads.take(9, read -> 1, read -> true)).hasSize(2);
        assertThat(answers).isEmpty();
    }

    @Test
    void waitingRequestsFailOnTimeoutAndOnStop() {
        node.submit(GET, answers::add);
        member.inFlight().pending.expire(0, waiting -> EtcdError.TIMEOUT);
        node.submit(GET, answers::add);
        member.inFlight().beginStop();
        member.inFlight().pending.failAll(EtcdError.STOPPED);
        node.submit(GET, answers::add);
        open(false);

        assertThat(answers)
                .containsExactly(
                        new Outcome.Refused(EtcdError.TIMEOUT),
                        new Outcome.Refused(EtcdError.STOPPED),
                        new Outcome.Refused(EtcdError.STOPPED));
        assertThat(member.inFlight().reads.isEmpty()).isTrue();
    }

    @Test
    void waitingCallsLeaveRoomForTheMembersPublication() {
        while (answers.isEmpty()) {
            node.submit(GET, answers::add);
        }

        assertThat(answers).containsExactly(new Outcome.Refused(EtcdError.TOO_MANY_REQUESTS));
        assertThat(member.inFlight()
                        .pending
                        .register(new PendingRequests.Waiting(-1, PendingRequests.Kind.PROPOSAL, 0, 100, answers::add)))
                .isTrue();
    }

    @Test
    void waitingWritesAreBoundedByTheirSize() {
        Bytes value = Bytes.wrap(new byte[1 << 20]);
        long fitting = member.env().settings().limits().queues().proposalBytes() / value.length();

        for (long i = 0; i < fitting; i++) {
            node.submit(new Request.Put(KEY.key(), value, 0, false, false, false), answers::add);
        }

        assertThat(answers).isNotEmpty().containsOnly(new Outcome.Refused(EtcdError.TOO_MANY_REQUESTS));
    }

    @Test
    void theProgressOfAJoinerFollowsItsSnapshot() {
        assertThat(node.startup()).isEqualTo(new Startup(Startup.Phase.OPENING_STORE, 0, 0, 0));

        member.env().meters().peers().incomingSnapshotBytes.set(500);
        assertThat(node.startup()).isEqualTo(new Startup(Startup.Phase.AWAITING_SNAPSHOT, 0, 0, 500));

        open(false);
        assertThat(node.startup().isWhole()).isTrue();
    }

    @Test
    void anAbandonedRequestIsNotStarted() {
        node.submit(GET, new Reply<>() {
            @Override
            public void complete(Outcome outcome) {
                answers.add(outcome);
            }

            @Override
            public boolean isWanted() {
                return false;
            }
        });

        open(false);

        assertThat(member.inFlight().reads.isEmpty()).isTrue();
        assertThat(answers).isEmpty();
    }

    /** Its probes and timers ask again. */
    @Test
    void theMembersOwnRequestsAreAnsweredAtOnce() {
        node.as(Credentials.SELF).submit(GET, answers::add);

        assertThat(answers).containsExactly(new Outcome.Refused(EtcdError.STOPPED));
    }

    /** A client treats a cancelled watch as ended. */
    @Test
    void aWatchThatResumesWaits() {
        List<WatchResponse> responses = new CopyOnWriteArrayList<>();
        ActorTestKit kit = ActorTestKit.create();
        try {
            kit.spawn(Behaviors.setup(context -> {
                WatchSessions.spawn(
                        context,
                        member.watches(),
                        (request, reply) -> {},
                        WatchSettings.of(Duration.ofMinutes(10), 1 << 20),
                        () -> 0,
                        member.env().meters().watches(),
                        new Supervision(BehaviorDecorator.NONE, new ActorMeters(), () -> 0, (ending, reason) -> {}));
                return Behaviors.empty();
            }));
            WatchHub hub = new WatchHub(1, -1, event -> null, HeapPlan.UNLIMITED);
            member.watches().tell(new HubStarted(hub::handle, hub.token()));
            WatchStream stream = node.as(Credentials.NOBODY).openWatch(new WatchListener() {
                @Override
                public void onResponse(WatchResponse response) {
                    responses.add(response);
                }

                @Override
                public void onError(EtcdError error) {
                    answers.add(new Outcome.Refused(error)); // when the test is over
                }
            });
            stream.request(100);
            stream.create(new WatchStream.Create(1, KEY, 5, false, false, false, false, false));
            stream.create(new WatchStream.Create(1, KEY, 5, false, false, false, false, false));

            open(false);

            kit.createTestProbe().awaitAssert(() -> assertThat(responses).hasSize(2));
            assertThat(responses).extracting(WatchResponse::created).containsExactly(true, true);
            assertThat(responses).extracting(WatchResponse::canceled).containsExactly(false, true);
        } finally {
            kit.shutdownTestKit();
        }
    }
}
