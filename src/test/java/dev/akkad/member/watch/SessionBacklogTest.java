package dev.akkad.member.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.member.client.WatchListener.WatchResponse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SessionBacklogTest {
    private final SessionRig rig = new SessionRig(1 << 20, Outbox.EVENTS_MAX, RecentRevisions.REVISIONS_MAX);

    /** Leaves the stream without credit. */
    private void watch(int watchers) {
        for (int id = 1; id <= watchers; id++) {
            rig.credit(1).tell(SessionRig.create(id, "a", "", 0, "")).take();
        }
    }

    private void put(int times, String value) {
        for (int i = 0; i < times; i++) {
            rig.world.put("a", value);
            rig.run();
        }
    }

    private static List<Long> revisions(List<WatchResponse> responses, long id) {
        return responses.stream()
                .filter(response -> response.watchId() == id)
                .flatMap(response -> response.events().stream())
                .map(each -> each.event().revision().main())
                .toList();
    }

    @Test
    void aShortBacklogHasOneResponsePerRevision() {
        watch(1);
        put(Outbox.BEHIND_RESPONSES, "x");

        assertThat(rig.credit(1_000).take()).hasSize(Outbox.BEHIND_RESPONSES);
    }

    @Test
    void watchersThatAreBehindGetBatchesWithoutLeavingTheHub() {
        watch(200);
        put(100, "x");

        assertThat(rig.world.hub.watcherCount()).isEqualTo(200);
        List<WatchResponse> batches = rig.credit(400).take();
        assertThat(batches).as("the put that found them behind, and all others").hasSize(400);
        for (WatchResponse batch : batches.subList(200, 400)) {
            assertThat(revisions(batches, batch.watchId()))
                    .hasSize(100)
                    .isSorted()
                    .doesNotHaveDuplicates()
                    .endsWith(batch.revision());
        }
    }

    @Test
    void aStreamThatHasCaughtUpGetsOneResponsePerRevisionAgain() {
        watch(1);
        put(Outbox.BEHIND_RESPONSES + 500, "x");
        assertThat(rig.credit(Outbox.BEHIND_RESPONSES + 2).take())
                .extracting(response -> response.events().size())
                .endsWith(1, 1, 499);

        put(5, "x");
        assertThat(rig.credit(1_000).take()).hasSize(5);
    }

    @Test
    void noEventOvertakesAProgressResponse() {
        watch(1);
        put(200, "x");
        rig.tell(new SessionCommand.RequestProgress()).run();
        put(5, "x");
        rig.tell(new SessionCommand.RequestProgress()).run();

        assertThat(rig.credit(1_000).take())
                .extracting(response -> response.events().size())
                .endsWith(72, 0, 5, 0);
    }

    @Test
    void noProgressIsClaimedForEventsThatHaveLeftTheHubUnread() {
        watch(1);
        put(200, "x");
        rig.tell(new SessionCommand.RequestProgress()).run();
        put(10, "x".repeat(1 << 20));

        List<WatchResponse> responses = rig.credit(1_000_000).take();

        assertThat(responses.stream().filter(response -> response.events().isEmpty()))
                .isEmpty();
        assertThat(revisions(responses, 1)).hasSize(210).isSorted().doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eventsThatHaveLeftTheHubUnreadArePendingUntilTheWatcherResumesOrEnds(boolean isCancelled) {
        rig.wantsBatches = true;
        watch(1);
        put(10, "x".repeat(1 << 20));
        assertThat(rig.world.hub.watcherCount()).isZero();
        assertThat(rig.countedEvents).isBetween(1, 10);

        if (isCancelled) {
            rig.tell(new SessionCommand.Cancel(1)).run();
        }
        rig.credit(1_000_000).take();

        assertThat(rig.countedEvents).isZero();
    }

    @ParameterizedTest
    @CsvSource({"1, false", "1000, true"})
    void aCompactionWaitsForAWatcherThatTheWritesOutranButNotForASlowClient(int credit, boolean isPinned) {
        rig.credit(credit).tell(SessionRig.create("a", "", 0)).take();
        for (int i = 0; i < 10; i++) {
            rig.world.write(new World.Change("a", "x".repeat(1 << 20)));
        }
        rig.world.applyAll();
        while (rig.stepSession()) {}

        assertThat(rig.pins.removableUpTo(11, 0, 1)).isEqualTo(isPinned ? 1 : 11);
    }

    @Test
    void batchesStayBoundedWhileWatchersAreCancelled() {
        watch(200);
        for (int id = 200; id > 180; id--) {
            put(5, "x".repeat(12_000));
            rig.tell(new SessionCommand.Cancel(id)).run();
        }

        List<WatchResponse> batches = rig.credit(1_000_000).take();
        assertThat(batches.stream().map(batch -> ResponseSize.ofEvents(batch.events())))
                .allMatch(bytes -> bytes <= EventFeed.HISTORY_BYTES_MAX);
        assertThat(revisions(batches, 1)).hasSize(100).isSorted().doesNotHaveDuplicates();
    }
}
