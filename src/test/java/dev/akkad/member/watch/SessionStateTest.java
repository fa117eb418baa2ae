package dev.akkad.member.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.Event;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.member.client.WatchListener.WatchEvent;
import dev.akkad.member.client.WatchListener.WatchResponse;
import dev.akkad.member.watch.World.Change;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rules of a watch stream, one by one. */
class SessionStateTest {
    private final SessionRig rig = new SessionRig();
    private final World world = rig.world;

    @Test
    void createdCarriesTheCurrentRevisionAndEventsFollowIt() {
        world.put("a", "old");
        rig.credit(100).tell(SessionRig.create("a", "", 0));
        world.put("a", "new");
        world.put("b", "unrelated");

        List<WatchResponse> responses = rig.take();
        assertThat(text(responses)).containsExactly("0 created r2", "0 r3 PUT a@3");
    }

    @Test
    void anUnauthorizedWatchIsRefusedInRequestOrder() {
        rig.credit(100)
                .tell(
                        SessionRig.create("a", "", 0),
                        new SessionCommand.Create(SessionRig.create("b", "", 0).create(), () -> "denied"),
                        SessionRig.create("c", "", 0));

        assertThat(text(rig.take())).containsExactly("0 created r1", "-1 created canceled r1 denied", "1 created r1");
    }

    @Test
    void aStreamEndsBeforeTheFirstEventAfterAPermissionIsRevoked() {
        String[] refusal = {null};
        rig.credit(100)
                .tell(
                        new SessionCommand.Create(SessionRig.create("a", "", 0).create(), () -> refusal[0]),
                        SessionRig.create("a", "", 0));
        world.put("a", "before");
        rig.run();
        refusal[0] = "denied";
        world.put("a", "after");
        world.put("a", "later");

        assertThat(text(rig.take())).containsExactly("0 created r1", "1 created r1", "0 r2 PUT a@2", "1 r2 PUT a@2");
        assertThat(rig.errors).containsExactly(EtcdError.WATCH_PERMISSION_LOST);
    }

    /** The permission may be back when the client resumes the watch, which must then not skip the dropped events. */
    @Test
    void noProgressIsReportedPastTheEventsThatARevokedWatchWasDenied() {
        String[] refusal = {null};
        rig.wantsBatches = true;
        rig.credit(2)
                .tell(
                        new SessionCommand.Create(SessionRig.create("a", "", 0).create(), () -> refusal[0]),
                        SessionRig.create("b", "", 0))
                .take();
        world.put("a", "waits for credit");
        rig.run();
        rig.tell(new SessionCommand.RequestProgress());
        refusal[0] = "denied";

        assertThat(rig.credit(100).take()).isEmpty();
        assertThat(rig.errors).containsExactly(EtcdError.WATCH_PERMISSION_LOST);
    }

    @Test
    void aWatchThatLosesItsPermissionBeforeItIsCreatedIsRefused() {
        int[] checks = {0};
        WatchPermit once = () -> checks[0]++ == 0 ? null : "denied";
        rig.credit(100)
                .tell(new SessionCommand.Create(SessionRig.create("a", "", 0).create(), once));

        assertThat(text(rig.take())).containsExactly("-1 created canceled r1 denied");
        assertThat(rig.errors).isEmpty();
        assertThat(rig.countedWatchers).isZero();
    }

    @Test
    void anIdleWatchEndsAtTheNextPermissionCheck() {
        String[] refusal = {null};
        rig.credit(100)
                .tell(new SessionCommand.Create(SessionRig.create("a", "", 0).create(), () -> refusal[0]))
                .tell(new SessionCommand.Recheck());
        refusal[0] = "denied";
        rig.tell(new SessionCommand.Recheck(), new SessionCommand.Recheck());

        assertThat(text(rig.take())).containsExactly("0 created r1");
        assertThat(rig.errors).containsExactly(EtcdError.PERMISSION_DENIED);
    }

    @Test
    void idsCountFromZeroAndSkipThoseInUse() {
        rig.credit(100)
                .tell(
                        SessionRig.create(1, "a", "", 0, ""),
                        SessionRig.create("a", "", 0),
                        SessionRig.create("a", "", 0),
                        SessionRig.create(7, "a", "", 0, ""),
                        SessionRig.create(-5, "a", "", 0, ""));

        assertThat(rig.take()).extracting(WatchResponse::watchId).containsExactly(1L, 0L, 2L, 7L, -5L);
    }

    @Test
    void refusalsComeInTheOrderOfRequestsAndDoNotEndTheStream() {
        world.put("a", "1");
        rig.credit(100)
                .tell(
                        SessionRig.create(3, "a", "", 0, ""),
                        SessionRig.create(3, "a", "", 0, ""),
                        SessionRig.create("b", "a", 0),
                        SessionRig.create("b", "b", 0),
                        SessionRig.create("a", "", -1),
                        SessionRig.create("b", "c", 0));

        assertThat(text(rig.take()))
                .containsExactly(
                        "3 created r2",
                        "-1 created canceled r2 mvcc: duplicate watch ID provided on the WatchStream",
                        "-1 created canceled r2 mvcc: watcher range is empty",
                        "-1 created canceled r2 mvcc: watcher range is empty",
                        "-1 created canceled r2 etcdserver: mvcc: required revision has been compacted",
                        "0 created r2");
    }

    @Test
    void emptyKeyMeansTheSmallestKey() {
        rig.credit(100)
                .tell(SessionRig.create("", "b", 0), SessionRig.create("", "\0", 0), SessionRig.create("", "", 0));
        rig.take();
        world.put("a", "1");
        world.put("c", "1");
        world.put("\0", "1");

        assertThat(rig.take())
                .extracting(r -> r.watchId() + "@" + r.revision())
                .containsExactlyInAnyOrder("0@2", "1@2", "1@3", "0@4", "1@4", "2@4");
    }

    @Test
    void historyComesInOneBatchAndNoRevisionIsSplit() {
        world.put("a", "1");
        world.write(new Change("a", "2"), new Change("b", "2"));
        world.put("c", "3");
        rig.restartHub(world.applied); // nothing recent in memory
        rig.credit(100).tell(SessionRig.create("a", "c", 2));
        world.put("a", "4");

        assertThat(text(rig.take())).containsExactly("0 created r4", "0 r4 PUT a@2 PUT a@3 PUT b@3", "0 r5 PUT a@5");
    }

    @Test
    void aLongHistoryComesInBatchesOfAThousandRevisions() {
        for (int i = 0; i < 2500; i++) {
            world.put("a", "1");
        }
        rig.restartHub(world.applied);
        rig.credit(100).tell(SessionRig.create("a", "", 1));

        assertThat(rig.take()).extracting(r -> r.events().size()).containsExactly(0, 1000, 1000, 500);
    }

    @Test
    void futureStartIsSilentUntilReached() {
        rig.credit(100).tell(SessionRig.create("a", "", 4));
        for (int i = 0; i < 4; i++) {
            world.put("a", "x");
        }

        assertThat(text(rig.take())).containsExactly("0 created r1", "0 r4 PUT a@4", "0 r5 PUT a@5");
    }

    @Test
    void startBeforeTheCompactionIsCreatedThenCanceledWithTheCompactRevision() {
        for (int i = 0; i < 5; i++) {
            world.put("a", "x");
        }
        world.compact(4);
        rig.restartHub(world.applied);
        rig.credit(100).tell(SessionRig.create("a", "", 3), SessionRig.create("a", "", 4));

        assertThat(text(rig.take()))
                .containsExactlyInAnyOrder(
                        "0 created r6", "1 created r6", "0 canceled r0 compacted 4", "1 r6 PUT a@4 PUT a@5 PUT a@6");
    }

    @Test
    void filtersAndPreviousVersionsAreAWatchersOwn() {
        rig.credit(100)
                .tell(
                        SessionRig.create(1, "a", "", 0, "P"),
                        SessionRig.create(2, "a", "", 0, "D"),
                        SessionRig.create(3, "a", "", 0, "v"));
        rig.take();
        world.put("a", "1");
        world.put("a", "2");
        world.delete("a");

        List<WatchResponse> responses = rig.take();
        assertThat(text(responses))
                .containsExactly(
                        "2 r2 PUT a@2",
                        "3 r2 PUT a@2",
                        "2 r3 PUT a@3",
                        "3 r3 PUT a@3 prev@2",
                        "1 r4 DELETE a@4",
                        "3 r4 DELETE a@4 prev@3");
    }

    @Test
    void cancelAnswersOnceAndFreesTheId() {
        rig.credit(100).tell(SessionRig.create(5, "a", "", 0, ""), new SessionCommand.Cancel(5));
        rig.tell(new SessionCommand.Cancel(5), new SessionCommand.Cancel(99), SessionRig.create(5, "a", "", 0, ""));
        world.put("a", "1");

        assertThat(text(rig.take())).containsExactly("5 created r1", "5 canceled r1", "5 created r1", "5 r2 PUT a@2");
    }

    @Test
    void cancelDropsWhatTheClientHasNotTakenYet() {
        rig.credit(1).tell(SessionRig.create(5, "a", "", 0, ""), SessionRig.create(6, "a", "", 0, ""));
        rig.credit(1);
        world.put("a", "1");
        rig.run();
        rig.tell(new SessionCommand.Cancel(5));
        rig.credit(10);

        assertThat(text(rig.take())).containsExactly("5 created r1", "6 created r1", "6 r2 PUT a@2", "5 canceled r2");
    }

    @Test
    void aThousandLargePreviousValuesComeOneAfterTheOther() {
        for (int i = 0; i < 100; i++) {
            world.put("a" + i, "x".repeat(200_000));
        }
        rig.credit(10_000).tell(SessionRig.create(1, "a", "b", 0, "v"), SessionRig.create(2, "c", "", 0, ""));
        rig.take();
        for (int i = 0; i < 100; i++) {
            world.write(new Change("a" + i, null));
        }
        world.applyAll();

        List<WatchEvent> events = rig.take().stream()
                .peek(response -> assertThat(response.events().size()).isLessThan(50))
                .flatMap(response -> response.events().stream())
                .toList();
        assertThat(events)
                .extracting(event -> event.event().revision().main())
                .hasSize(100)
                .isSorted()
                .doesNotHaveDuplicates();
        assertThat(events).allMatch(event -> event.prevKv() != null);
    }

    @Test
    void eventsCountInTheHeapExactlyWhileTheyWait() {
        String value = "x".repeat(5_000);
        rig.credit(2).tell(SessionRig.create("a", "", 0));
        world.put("a", value);
        assertThat(rig.take()).hasSize(2);
        assertThat(rig.memory.heldBytes()).isZero();

        world.put("a", value);
        world.put("a", value);
        assertThat(rig.take()).isEmpty();
        assertThat(rig.memory.heldBytes()).isBetween(10_000L, 12_000L);

        assertThat(rig.credit(1).take()).hasSize(1);
        assertThat(rig.memory.heldBytes()).isBetween(5_000L, 6_000L);
        assertThat(rig.credit(1).take()).hasSize(1);
        assertThat(rig.memory.heldBytes()).isZero();
    }

    @Test
    void aLargeResponseCostsMoreCredit() {
        String large = "x".repeat(25_000);
        rig.credit(5).tell(SessionRig.create("a", "", 0));
        for (int i = 0; i < 4; i++) {
            world.put("a", large);
        }
        // One for the response, four for each large one; the first that exceeds the credit is still sent.
        assertThat(rig.take()).extracting(WatchResponse::credit).containsExactly(1, 4);
        rig.credit(5);
        assertThat(rig.take()).extracting(WatchResponse::credit).containsExactly(4, 4);
        rig.credit(3);
        assertThat(rig.take()).isEmpty();
        rig.credit(1);
        assertThat(rig.take()).extracting(WatchResponse::credit).containsExactly(4);
    }

    @Test
    void withoutCreditMemoryIsBoundedAndEverythingComesLater() {
        rig.credit(1).tell(SessionRig.create("a", "", 0));
        int count = RecentRevisions.STRETCH * RecentRevisions.REVISIONS_MAX + 500;
        for (int i = 0; i < count; i++) {
            world.put("a", "x");
            rig.run();
        }
        assertThat(world.hub.watcherCount()).isZero();

        rig.credit(1_000_000);
        List<Long> revisions = rig.take().stream()
                .flatMap(r -> r.events().stream())
                .map(e -> e.event().revision().main())
                .toList();
        assertThat(revisions).hasSize(count).isSorted().doesNotHaveDuplicates();
        assertThat(world.hub.watcherCount()).isEqualTo(1);
    }

    @Test
    void manyWatchersOfOneKeyStayInTheHubAtAPut() {
        SessionRig small = new SessionRig(1 << 20, 8, RecentRevisions.REVISIONS_MAX);
        small.credit(1_000);
        for (int i = 0; i < 100; i++) {
            small.tell(SessionRig.create("a", "", 0));
        }
        small.take();

        small.world.put("a", "x");
        while (small.stepSession()) {}

        assertThat(small.toHub).as("no leaves and joins").hasOnlyElementsOfType(HubCommand.Acknowledge.class);
        assertThat(small.take()).hasSize(100);
    }

    @Test
    void fragmentsAreContiguousMarkedAndComplete() {
        SessionRig small = new SessionRig(400, Outbox.EVENTS_MAX, RecentRevisions.REVISIONS_MAX);
        small.credit(1).tell(SessionRig.create(1, "a", "z", 0, "f"), SessionRig.create(2, "a", "z", 0, ""));
        small.credit(2);
        Change[] changes = new Change[20];
        for (int i = 0; i < changes.length; i++) {
            changes[i] = new Change("k" + (char) ('a' + i), "v".repeat(60));
        }
        small.world.write(changes);
        small.world.applyAll();
        small.run();
        small.tell(new SessionCommand.Cancel(1)); // between the fragments: the rest must still be sent
        small.kill();
        small.credit(100);

        List<WatchResponse> responses = small.take();
        List<WatchResponse> parts = responses.stream()
                .filter(r -> r.watchId() == 1 && !r.events().isEmpty())
                .toList();
        assertThat(parts)
                .hasSizeGreaterThan(2)
                .extracting(WatchResponse::revision)
                .containsOnly(2L);
        assertThat(parts.subList(0, parts.size() - 1)).allMatch(WatchResponse::fragment);
        assertThat(parts.get(parts.size() - 1).fragment()).isFalse();
        assertThat(responses.subList(2, 2 + parts.size())).isEqualTo(parts);
        assertThat(parts.stream().flatMap(r -> r.events().stream())).hasSize(20);
        assertThat(parts).allMatch(r -> ResponseSize.ofEvents(r.events()) < 400);
        assertThat(responses)
                .filteredOn(r -> r.watchId() == 2 && !r.events().isEmpty())
                .singleElement()
                .matches(r -> !r.fragment() && r.events().size() == 20);
    }

    @Test
    void quietWatcherIsNotCompactedWhenTheHubDies() {
        rig.credit(100).tell(SessionRig.create("quiet", "", 0));
        for (int i = 0; i < 10; i++) {
            world.put("busy", "x");
        }
        world.compact(9);
        world.put("busy", "x");
        rig.restartHub(10); // before its end: it applies the rest again
        world.applyAll();
        world.put("quiet", "1");

        assertThat(text(rig.take())).containsExactly("0 created r1", "0 r13 PUT quiet@13");
    }

    @Test
    void restartedHubNeitherSkipsNorDoublesNorPromisesTooMuch() {
        rig.credit(100).tell(SessionRig.create("a", "", 0));
        for (int i = 0; i < 5; i++) {
            world.put("a", "x");
        }
        rig.take();
        rig.restartHub(3);
        rig.tell(new SessionCommand.RequestProgress());
        assertThat(rig.take()).isEmpty();
        world.put("a", "y");
        rig.tell(new SessionCommand.RequestProgress());

        assertThat(text(rig.take())).containsExactly("0 r7 PUT a@7", "-1 r7");
    }

    @Test
    void everythingWaitsForTheFirstHub() {
        SessionRig early = new SessionRig();
        SessionCommand started = early.toSession.remove();
        early.credit(10)
                .tell(
                        SessionRig.create(1, "a", "", 0, ""),
                        SessionRig.create("b", "a", 0),
                        new SessionCommand.Cancel(1));
        assertThat(early.take()).isEmpty();

        assertThat(text(early.tell(started).take()))
                .containsExactly(
                        "1 created r1", "-1 created canceled r1 mvcc: watcher range is empty", "1 canceled r1");
    }

    @Test
    void unreadableStoreIsAskedAgain() {
        world.put("a", "1");
        rig.restartHub(world.applied);
        rig.credit(10);
        rig.toSession.add(SessionRig.create("a", "", 1));
        while (rig.stepSession() || rig.stepHub()) {}
        SessionRig.PendingRead read = rig.toReader.remove();
        rig.tell(new SessionCommand.HistoryRead(read.readId(), new HistoryReader.Unavailable()));
        assertThat(rig.retries).isEqualTo(1);

        assertThat(text(rig.tell(SessionCommand.RetryDue.INSTANCE).take()))
                .containsExactly("0 created r2", "0 r2 PUT a@2");
    }

    @Test
    void closedStreamLeavesTheHubAndSendsNothing() {
        rig.credit(10).tell(SessionRig.create("a", "", 0));
        rig.take();
        rig.tell(SessionCommand.Close.INSTANCE);
        world.put("a", "1");

        assertThat(rig.take()).isEmpty();
        assertThat(rig.errors).isEmpty();
        assertThat(world.hub.watcherCount()).isZero();
    }

    @Test
    void failedStreamReportsTheErrorOnce() {
        rig.credit(10).tell(new SessionCommand.Fail(EtcdError.NO_LEADER), new SessionCommand.Fail(EtcdError.STOPPED));
        rig.state.stopped();

        assertThat(rig.errors).containsExactly(EtcdError.NO_LEADER);
    }

    @Test
    void clientThatNeverReadsItsAnswersIsEnded() {
        for (int i = 0; i <= SessionState.ANSWERS_MAX; i++) {
            rig.toSession.add(SessionRig.create("b", "a", 0));
        }
        rig.run();

        assertThat(rig.errors).containsExactly(EtcdError.TOO_MANY_REQUESTS);
    }

    @Test
    void sizeIsProtobufs() {
        Event.Type put = Event.Type.PUT;
        var kv = new dev.akkad.machine.mvcc.KeyValue(Bytes.utf8("key"), 2, 300, 1, Bytes.utf8("v".repeat(200)), -1);
        var event = new WatchEvent(new Event(put, kv, new dev.akkad.machine.mvcc.Revision(300, 0)), null);

        // key 5, create 2, mod 3, version 2, value 203, lease 11 = 226; kv 229; event 232
        assertThat(ResponseSize.ofEvent(event)).isEqualTo(232);
    }

    /** Responses as {@code id [created] [canceled] rREVISION [compacted N] [reason] events…}. */
    static List<String> text(List<WatchResponse> responses) {
        return responses.stream().map(SessionStateTest::text).toList();
    }

    private static String text(WatchResponse r) {
        StringBuilder text = new StringBuilder().append(r.watchId());
        text.append(r.created() ? " created" : "").append(r.canceled() ? " canceled" : "");
        text.append(" r").append(r.revision());
        text.append(r.compactRevision() == 0 ? "" : " compacted " + r.compactRevision());
        text.append(r.cancelReason().isEmpty() ? "" : " " + r.cancelReason());
        for (WatchEvent event : r.events()) {
            text.append(' ')
                    .append(event.event().type())
                    .append(' ')
                    .append(event.event().kv().key());
            text.append('@').append(event.event().kv().modRevision());
            var prevKv = event.prevKv();
            text.append(prevKv == null ? "" : " prev@" + prevKv.modRevision());
        }
        return text.toString();
    }

    @Test
    void aWatchThatCatchesUpGetsAThousandEventsAtATime() {
        for (int i = 0; i < 2500; i++) {
            world.put("a", "v");
        }

        rig.credit(10_000).tell(SessionRig.create("a", "", 2));

        assertThat(rig.take()).extracting(response -> response.events().size()).containsExactly(0, 1000, 1000, 500);
    }

    @Test
    void theIdOfACompactedWatchIsTakenUntilItIsCancelled() {
        world.put("a", "1");
        world.put("a", "2");
        world.compact(3);
        rig.credit(100).tell(SessionRig.create(7, "a", "", 1, "")).take();

        rig.tell(
                SessionRig.create(7, "a", "", 0, ""),
                new SessionCommand.Cancel(7),
                SessionRig.create(7, "a", "", 0, ""));

        assertThat(text(rig.take()))
                .containsExactly(
                        "-1 created canceled r3 " + WatchRequests.ID_DUPLICATE, "7 canceled r3", "7 created r3");
    }
}
