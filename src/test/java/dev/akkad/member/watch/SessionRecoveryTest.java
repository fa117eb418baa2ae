package dev.akkad.member.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.request.EtcdError;
import dev.akkad.member.client.WatchListener.WatchResponse;
import dev.akkad.member.watch.World.Change;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a client sees when the actor of its stream fails. */
final class SessionRecoveryTest {
    private final SessionRig rig = new SessionRig();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFailureAtAnyStepChangesNoResponse(boolean losesPermission) {
        SessionRig undisturbed = useEverything(0, losesPermission);
        List<EtcdError> errors = losesPermission ? List.of(EtcdError.WATCH_PERMISSION_LOST) : List.of();
        assertThat(undisturbed.errors).isEqualTo(errors);
        assertThat(undisturbed.sent)
                .anyMatch(WatchResponse::fragment)
                .anyMatch(response -> response.compactRevision() > 0)
                .anyMatch(response -> response.watchId() == Responses.NO_WATCH_ID && !response.created());

        for (int step = 1; step <= undisturbed.steps; step++) {
            SessionRig failed = useEverything(step, losesPermission);
            assertThat(failed.failures).as("step %d", step).isOne();
            assertThat(failed.errors).as("step %d", step).isEqualTo(errors);
            assertThat(failed.sent).as("step %d", step).isEqualTo(undisturbed.sent);
            assertThat(failed.countedWatchers).as("step %d", step).isZero();
            assertThat(failed.world.hub.watcherCount()).as("step %d", step).isZero();
        }
    }

    /** One stream with history, a full outbox, fragments, progress, a new hub and each end of a watch. */
    private static SessionRig useEverything(int failsAt, boolean losesPermission) {
        SessionRig rig = new SessionRig(400, 8, 3);
        World world = rig.world;
        String[] refusal = {null};
        rig.failsAt = failsAt;
        IntStream.range(0, 6).forEach(i -> world.put("a", "v".repeat(30)));
        world.compact(3);
        rig.credit(6)
                .tell(
                        rig.guarded(SessionRig.create(0, "a", "z", 4, "fv")),
                        rig.guarded(SessionRig.create(0, "a", "z", 6, "")),
                        rig.guarded(SessionRig.create(7, "a", "", 2, "")),
                        rig.guarded(SessionRig.create(7, "a", "", 0, "")),
                        rig.guarded(SessionRig.create(0, "quiet", "", 0, "p")),
                        rig.guarded(new SessionCommand.Create(
                                SessionRig.create("a", "", 0).create(), () -> refusal[0])));
        world.write(IntStream.range(0, 9)
                .mapToObj(i -> new Change("k" + i, "v".repeat(90)))
                .toArray(Change[]::new));
        world.put("a", "1");
        rig.credit(3).tell(new SessionCommand.Cancel(1), new SessionCommand.RequestProgress());
        rig.credit(1_000).tell(SessionCommand.ProgressDue.INSTANCE, new SessionCommand.RequestProgress());
        world.write(new Change("a", "2"));
        world.put("a", "3");
        rig.run();
        rig.restartHub(world.applied - 1);
        refusal[0] = losesPermission ? "denied" : null;
        world.put("a", "4");
        rig.tell(new SessionCommand.Recheck(), new SessionCommand.Cancel(7), SessionRig.create(7, "a", "", 0, ""));
        world.delete("a");
        rig.tell(new SessionCommand.RequestProgress()).tell(SessionCommand.Close.INSTANCE);
        rig.state.stopped();
        rig.run();
        return rig;
    }

    @Test
    void aStreamThatFailsAgainAtTheSameResponseEnds() {
        rig.credit(10).tell(SessionRig.create("a", "", 0)).take();
        rig.sendFails = true;
        rig.world.put("a", "1");
        rig.run();

        assertEndedByTheSecondFailure();
    }

    @Test
    void aStreamThatFailsAgainInTheSameCommandEnds() {
        boolean[] isBroken = {false};
        rig.credit(10)
                .tell(new SessionCommand.Create(SessionRig.create("a", "", 0).create(), () -> {
                    if (isBroken[0]) {
                        throw new IllegalStateException("a bug");
                    }
                    return null;
                }))
                .take();
        isBroken[0] = true;
        rig.world.put("a", "1");
        rig.run();

        assertEndedByTheSecondFailure();
    }

    private void assertEndedByTheSecondFailure() {
        assertThat(rig.failures).isEqualTo(2);
        assertThat(rig.errors).containsExactly(EtcdError.STOPPED);
        assertThat(rig.next).isEqualTo(SessionState.Next.STOP);
        assertThat(rig.sent).isEmpty();
        assertThat(rig.world.hub.watcherCount()).isZero();
    }

    @Test
    void aStreamThatFailsOnEachEventButGetsPastItGoesOn() {
        rig.credit(100).tell(SessionRig.create("a", "", 0)).take();
        for (int i = 0; i < 10; i++) {
            rig.failsAt = 2; // in the hand-over
            rig.world.put("a", "1");
            rig.run();
            rig.kill();
        }

        assertThat(rig.failures).isEqualTo(20);
        assertThat(rig.take())
                .extracting(WatchResponse::revision)
                .hasSize(10)
                .isSorted()
                .doesNotHaveDuplicates();
    }

    @Test
    void queuedEventsOutliveAFailureAndACompaction() {
        SessionRig forgetful = new SessionRig(1 << 20, Outbox.EVENTS_MAX, 1);
        forgetful.credit(1).tell(SessionRig.create("a", "", 0)).take();
        IntStream.range(0, 3).forEach(i -> forgetful.world.put("a", "1"));
        forgetful.world.compact(4);
        forgetful.run();

        forgetful.kill();

        assertThat(forgetful.credit(10).take())
                .extracting(WatchResponse::revision)
                .containsExactly(2L, 3L, 4L);
    }

    @Test
    void aPermissionCheckThatFollowsAnotherIsNotTakenForIt() {
        String[] refusal = {null};
        rig.credit(10)
                .tell(new SessionCommand.Create(SessionRig.create("a", "", 0).create(), () -> refusal[0]))
                .tell(new SessionCommand.Recheck())
                .take();
        refusal[0] = "denied";
        rig.failsAt = 1; // before the command
        rig.tell(new SessionCommand.Recheck());

        assertThat(rig.errors).containsExactly(EtcdError.PERMISSION_DENIED);
    }

    @Test
    void aProgressRequestThatFollowsAnotherIsNotTakenForIt() {
        rig.credit(10).tell(SessionRig.create("a", "", 0)).take();
        rig.toSession.add(new SessionCommand.RequestProgress());
        rig.stepSession();
        rig.failsAt = 1; // before the command
        rig.tell(new SessionCommand.RequestProgress());

        assertThat(rig.take()).extracting(WatchResponse::revision).containsExactly(1L, 1L);
    }

    @Test
    void aFailureOfThePageCostsTheClientNothing() {
        rig.credit(10).tell(SessionRig.create("a", "", 0)).take();
        rig.tell(new SessionCommand.Describe(summary -> {
            throw new IllegalStateException("a bug");
        }));
        rig.world.put("a", "1");

        assertThat(rig.take()).extracting(WatchResponse::revision).containsExactly(2L);
    }
}
