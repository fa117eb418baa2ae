package dev.akkad.member.watch;

import static dev.akkad.member.watch.SessionStateTest.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.member.watch.World.Change;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a stream sends a progress response, and which revision it claims. */
final class SessionProgressTest {
    private final SessionRig rig = new SessionRig();
    private final World world = rig.world;

    @Test
    void manualProgressIsOneResponseForTheWholeStreamAfterAllEvents() {
        rig.credit(100).tell(SessionRig.create("a", "", 0), SessionRig.create("b", "", 0));
        rig.take();
        world.write(new Change("a", "1"));
        world.apply(); // published, not flushed
        rig.tell(new SessionCommand.RequestProgress());

        assertThat(text(rig.take())).containsExactly("0 r2 PUT a@2", "-1 r2");
    }

    @Test
    void manualProgressCoversTheWatchersThatExistedAtTheRequest() {
        rig.credit(100).tell(SessionRig.create(1, "a", "", 0, ""), SessionRig.create(2, "b", "", 0, ""));
        rig.take();
        rig.toSession.add(new SessionCommand.RequestProgress());
        rig.toSession.add(SessionRig.create(3, "a", "", 0, ""));
        assertThat(text(rig.take())).containsExactly("-1 r1", "3 created r1");

        rig.toSession.add(new SessionCommand.RequestProgress());
        rig.toSession.add(new SessionCommand.Cancel(1));
        assertThat(text(rig.take())).containsExactly("-1 r1", "1 canceled r1");
    }

    /** Its pending events are dropped, so progress must not claim that they were delivered. */
    @Test
    void manualProgressPromisesNothingToAWatcherThatIsCancelledMeanwhile() {
        rig.credit(100).tell(SessionRig.create(1, "a", "", 0, ""), SessionRig.create(2, "b", "", 0, ""));
        rig.take();
        rig.toSession.add(new SessionCommand.RequestProgress());
        rig.toSession.add(new SessionCommand.Cancel(1));
        world.put("a", "1");

        assertThat(text(rig.take())).containsExactly("-1 r1", "1 canceled r2");
    }

    @Test
    void manualProgressPromisesNothingToAWatcherThatIsCancelledDuringAnOverrun() {
        for (int handled = 0; handled <= 4; handled++) {
            SessionRig tight = new SessionRig(1 << 20, Outbox.EVENTS_MAX, 3);
            tight.world.put("a", "v".repeat(30));
            tight.credit(100)
                    .tell(
                            SessionRig.create(1, "a", "", 0, "v"),
                            SessionRig.create(2, "a", "", 0, "v"),
                            SessionRig.create(3, "a", "", 0, ""))
                    .take();
            tight.toSession.add(new SessionCommand.RequestProgress());
            tight.stepSession();
            tight.world.write(new Change("a", "3"));
            tight.world.put("a", "4"); // overruns the two that want previous values
            for (int i = 0; i < handled; i++) {
                tight.stepSession();
            }
            tight.toSession.addFirst(new SessionCommand.Cancel(2));
            tight.toSession.addFirst(new SessionCommand.Cancel(1));

            assertThat(text(tight.take()))
                    .as("cancelled after %d replies", handled)
                    .contains("3 r4 PUT a@4")
                    .doesNotContain("-1 r4");
        }
    }

    @Test
    void manualProgressIsSilentWithoutWatchersOrBeforeAFutureStartOrWhileOneCatchesUp() {
        rig.credit(100).tell(new SessionCommand.RequestProgress());
        assertThat(rig.take()).isEmpty();

        rig.tell(SessionRig.create(1, "a", "", 3, ""), new SessionCommand.RequestProgress());
        world.put("b", "1");
        rig.tell(new SessionCommand.RequestProgress());
        assertThat(text(rig.take())).containsExactly("1 created r1");
        world.put("b", "2");
        assertThat(text(rig.tell(new SessionCommand.RequestProgress()).take())).containsExactly("-1 r3");

        rig.restartHub(world.applied);
        rig.run();
        rig.toSession.add(SessionRig.create(2, "b", "", 1, ""));
        rig.toSession.add(new SessionCommand.RequestProgress());
        // Held: the read that the new watcher waits for.
        while (rig.stepSession() || rig.stepHub()) {}
        rig.toSession.add(new SessionCommand.RequestProgress());
        while (rig.stepSession() || rig.stepHub()) {}
        assertThat(text(List.copyOf(rig.sent))).containsExactly("2 created r3");
        rig.run();
        rig.tell(new SessionCommand.RequestProgress());
        assertThat(text(rig.take())).containsExactly("2 created r3", "2 r3 PUT b@2 PUT b@3", "-1 r3");
    }

    @Test
    void timedProgressSkipsAWatcherOnceAfterAnEvent() {
        rig.credit(100)
                .tell(
                        SessionRig.create(1, "a", "", 0, "p"),
                        SessionRig.create(2, "b", "", 0, "p"),
                        SessionRig.create(3, "c", "", 0, ""));
        world.put("a", "1");
        rig.take();

        assertThat(text(rig.tell(SessionCommand.ProgressDue.INSTANCE).take())).containsExactly("2 r2");
        assertThat(text(rig.tell(SessionCommand.ProgressDue.INSTANCE).take())).containsExactly("1 r2", "2 r2");
    }

    @Test
    void unsentProgressIsReplacedNotRepeated() {
        rig.credit(1).tell(SessionRig.create(1, "a", "", 0, "p"));
        for (int i = 0; i < 5; i++) {
            world.put("b", "1");
            rig.tell(new SessionCommand.RequestProgress(), SessionCommand.ProgressDue.INSTANCE);
        }
        rig.credit(100);

        assertThat(text(rig.take())).containsExactly("1 created r1", "-1 r6", "1 r6");
    }

    /** A client asks ten times a second, whether it was answered or not. */
    @Test
    void progressIsNotPutOffByAskingAgain() {
        rig.credit(1).tell(SessionRig.create(1, "a", "", 0, ""));
        for (int i = 0; i < 3; i++) {
            world.put("a", "1");
            rig.tell(new SessionCommand.RequestProgress());
        }
        rig.credit(2);

        assertThat(text(rig.take())).containsExactly("1 created r1", "1 r2 PUT a@2", "-1 r2");
    }
}
