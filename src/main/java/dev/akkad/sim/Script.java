package dev.akkad.sim;

import dev.akkad.base.Bytes;
import dev.akkad.machine.lease.Lease;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.storage.MachineStore;
import dev.akkad.member.client.MemberAccess;
import dev.akkad.member.client.WatchStream;
import dev.akkad.member.consensus.RaftTuning;
import dev.akkad.member.peer.codec.CodecException;
import dev.akkad.member.peer.codec.EventCodec;
import dev.akkad.member.runtime.supervision.ActorKind;
import dev.akkad.member.runtime.supervision.ExitReason;
import dev.akkad.raft.Entry;
import dev.akkad.raft.RaftEvent;
import dev.akkad.sim.cutover.CutOvers;
import dev.akkad.sim.cutover.Takeovers;
import dev.akkad.sim.lineage.OperatorActs;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.report.Coverage;
import dev.akkad.sim.script.AnnouncementScripts;
import dev.akkad.sim.script.AskerScripts;
import dev.akkad.sim.script.CatchUps;
import dev.akkad.sim.script.DistanceScripts;
import dev.akkad.sim.script.ElectionScripts;
import dev.akkad.sim.script.FailoverScripts;
import dev.akkad.sim.script.PriorityScripts;
import dev.akkad.sim.script.SlowDiskScripts;
import dev.akkad.sim.script.SpaceScripts;
import dev.akkad.sim.script.Stage;
import dev.akkad.sim.script.StartupScripts;
import dev.akkad.sim.workload.Question;
import dev.akkad.sim.world.SimMember;
import dev.akkad.sim.world.Strikes;
import dev.akkad.sim.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** Fixed sequences of events that random faults rarely produce, or whose effect shows only in an idle cluster. */
@SuppressWarnings("ImmutableEnumChecker") // stateless functions
enum Script {
    REMOVED_IN_PARTITION(Script::removeInPartition),
    DEAD_HEIR(Script::handOverBesideTheDead),
    SLOW_SYNCS(ElectionScripts::failOverWithSlowSyncs),
    LOADING_MEMBER(ElectionScripts::electBesideALoadingMember),
    CHECK_BESIDE_THE_DEAD(Script::startBesideADeadPeerUnderLoad),
    LOST_WAKE_UP(Script::failAtAWakeUp),
    POISON(Script::failAtEveryMessage),
    OVERTAKEN_WATCH(Script::compactPastAWatcher),
    PROGRESS_AND_CREATE(Script::createBehindProgressRequest),
    RENEWAL_AND_REVOKE(Script::revokeBehindRenewal),
    OTHER_LEASES(Script::startWithOtherLeases),
    LAGGING_PEER(Script::startBesideALaggingPeer),
    SLOW_RECEIVER(Script::catchUpBehindABusyLeader),
    FLAKY_JOIN(CatchUps::joinThroughOutages),
    FLAKY_RETURN(CatchUps::returnThroughOutages),
    LONG_LINK(CatchUps::fillALongLink),
    SLOW_FINAL_SYNC(CatchUps::syncForLong),
    LOST_INSTALL(CatchUps::loseInstallSnapshot),
    PAUSED_LOADER(CatchUps::pauseWhileLoading),
    SHORT_ABSENCE(CatchUps::missAFewEntries),
    SLOW_OVERFLOW(CatchUps::catchUpFromOverflow),
    READ_IN_ADOPTION(Script::readWhileAdopting),
    REELECTED_IN_CHANGE(Script::reelectDuringChange),
    DEAD_READER(Script::renewBesideADeadReader),
    BUSY_HEIR(Script::leadWithABacklog),
    SLOW_RENEWAL(Script::renewAtTheLastMoment),
    WATCH_AT_START(Script::resumeWhileOpening),
    IMPORTED_LEASE(Script::electWithAnImportedLease),
    INHERITED_LEASE(Script::electAfterACheckpoint),
    DIVERGED_COMMIT(Script::returnWithAnotherTerm),
    OLD_LIST(Script::replaceTheStoreUnderAList),
    FULL_WINDOW(Script::acknowledgeAFullWindow),
    DELETED_SECRETS(Script::deleteLargeValues),
    CROWDED_STREAM(Script::watchOneKeyManyTimes),
    STALE_TAIL(ElectionScripts::returnWithAStaleTail),
    REPLACED_WRITE(Script::replaceEntriesBeingWritten),
    LONE_RESTART(StartupScripts::restartWithoutAMajority),
    LAGGING_GUARDS(StartupScripts::callAMemberThatLags),
    LOST_OVERFLOW(Script::loseTheOverflowFile),
    CUT_OVERS(CutOvers::moveBackAndForth),
    IDLE_STANDBY(CutOvers::standByIdly),
    FILLED_QUOTA(SpaceScripts::fillTheQuota),
    FILLED_DISK(SpaceScripts::fillADisk),
    PREFERRED_LEADER(PriorityScripts::moveAndHandOver),
    FLAPPING_LEADER(PriorityScripts::crashWheneverLeading),
    WIPED_STANDBY(Takeovers::startWiped),
    DISARMED_FENCE(Takeovers::disarm),
    RETURNING_SOURCE(Takeovers::promoteAndReturn),
    DRILL(Takeovers::promoteAsDrill),
    OPERATOR_ACTS(OperatorActs::any),
    FIRST_MEMBER(OperatorActs::ofFirstMember),
    RESTORES(OperatorActs::restores),
    FORCINGS(OperatorActs::forcings),
    BOUNDED_LEAD(SlowDiskScripts::runAheadWithinBounds),
    CRASH_AHEAD(SlowDiskScripts::crashAhead),
    KILLED_LEADER(FailoverScripts::killLeaders),
    FALSE_ALARMS(FailoverScripts::raiseFalseAlarms),
    ONE_ROUND_TRIP(DistanceScripts::callAtEveryMember),
    STOPPED_DISKS(DistanceScripts::stopTheFollowersDisks),
    FAR_LEADER(DistanceScripts::settleNearAMajority),
    FAR_PRIORITY(DistanceScripts::preferAFarMember),
    REMOVED_LEADER(AskerScripts::askARemovedLeader),
    ASKING_MINORITY(AskerScripts::askInAMinority),
    OLD_KEEP_ALIVE(AskerScripts::delayAKeepAlive),
    UNHEARD_COMMIT(AnnouncementScripts::commitBehindTheLeadersBack),
    DISCARDED_INDEX(AnnouncementScripts::discardWhatAReadAwaits),
    ANNOUNCED_TAIL(AnnouncementScripts::announceToAStaleTail),
    ANNOUNCED_AHEAD(SlowDiskScripts::announceToAStalledDisk),
    REPLACED_SCAN(AnnouncementScripts::replaceWhatAKeepAliveHasSeen),
    LOST_ENTRIES(AnnouncementScripts::readPastLostEntries),
    OLD_ROUND(AskerScripts::delayARound);

    private static final int CREDIT = 1 << 20;
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final Consumer<Stage> steps;

    Script(Consumer<Stage> steps) {
        this.steps = steps;
    }

    /** The override with which a scenario selects this script. */
    String setting() {
        return Setting.SCRIPT.key() + "=" + (ordinal() + 1);
    }

    /** Plays the script that the world's options name. */
    static void play(World world) {
        Stage.play(world, values()[Math.floorMod(world.options().of(Setting.SCRIPT) - 1, values().length)].steps);
    }

    private static void removeInPartition(Stage stage) {
        SimMember goes = stage.followers().get(0);
        stage.isolate(stage.followers().get(1));
        stage.remove(goes);
        stage.await("the removal is applied", () -> goes.node().members().size() == 2);
        stage.pass(stage.world.electionTimeout().multipliedBy(4));
        stage.expect("a removed member stays until a majority of the others knows", !goes.isGone());
        stage.world.network().mend();
        stage.await("the removed member ends", goes::isGone);
    }

    private static void replaceEntriesBeingWritten(Stage stage) {
        SimMember deposed = stage.leader();
        List<SimMember> others = stage.followers();
        stage.world.network().cutFrom(deposed.id());
        deposed.trouble().stall(stage.world.loop().nowNanos() + 3 * SECOND.toNanos());
        stage.send(deposed, new Question.Submit(Stage.put("lost", 1, 0)));
        stage.await(
                "another member leads",
                SECOND.multipliedBy(2),
                () -> others.stream().anyMatch(SimMember::leads));
        stage.pass(stage.world.electionTimeout());
        // The deposed member acknowledges nothing, so only a new leader's first append tells it of the commit.
        stage.moveLeader(others.get(others.get(0).leads() ? 1 : 0));
        stage.world.network().mend();
        stage.pass(SECOND.multipliedBy(4));
    }

    private static void handOverBesideTheDead(Stage stage) {
        SimMember leader = stage.leader();
        List<SimMember> followers = stage.followers();
        Duration soon = stage.world.electionTimeout().dividedBy(3);
        followers.get(0).crash();
        stage.pass(soon);
        stage.on(leader, () -> {
            var unused = leader.node().handOver();
        });
        stage.await("another member leads", soon, () -> followers.stream().anyMatch(SimMember::leads));
    }

    private static void failAtAWakeUp(Stage stage) {
        SimMember member = stage.followers().get(0);
        Strikes strikes = Objects.requireNonNull(member.process()).strikes();
        stage.response(stage.send(member, (node, reply) -> {
            strikes.after(1, "raft", false, false);
            node.linearize(reply);
        }));
        stage.expect("RaftMember has failed", stage.world.tally().of(Coverage.STRUCK + "raft") == 1);
        Duration halfATick = Duration.ofMillis(stage.world.options().of(Setting.TICK_MILLIS) / 2);
        for (int i = 0; i < 5; i++) {
            List<Outcome> answer = stage.send(member, MemberAccess::linearize);
            stage.await("a read is answered without waiting for a tick", halfATick, () -> !answer.isEmpty());
        }
    }

    private static void failAtEveryMessage(Stage stage) {
        SimMember member = stage.followers().get(0);
        member.mayEnd(ExitReason.FAILING);
        Objects.requireNonNull(member.process()).strikes().always("keyspace");
        stage.ask(stage.leader(), Stage.put("k", 1, 0)); // an idle keyspace gets no message
        stage.await("the member ends", () -> !member.isUp());
        member.start();
        stage.ask(member, Stage.put("k", 1, 0));
    }

    private static void compactPastAWatcher(Stage stage) {
        SimMember member = stage.leader();
        Stage.Watch watch = new Stage.Watch();
        WatchStream stream = stage.watch(member, "k", 1, watch);
        // So many that the hub stops loading previous values for the watcher, but still has the events.
        for (int i = 0; i < 1_200; i++) {
            stage.ask(member, Stage.put("k", 1, 0));
        }
        stage.ask(member, new Request.Compact(stage.world.revisions().last(), true));
        stage.on(member, () -> stream.request(CREDIT));
        stage.pass(SECOND);
        stage.expect(
                "each update carries prev_kv",
                watch.responses.stream()
                        .flatMap(response -> response.events().stream())
                        .allMatch(told -> told.event().isCreate() || told.prevKv() != null));
        stage.expect(
                "the watch ends as compacted",
                watch.responses.get(watch.responses.size() - 1).compactRevision() > 0);
    }

    private static void createBehindProgressRequest(Stage stage) {
        SimMember member = stage.leader();
        Stage.Watch watch = new Stage.Watch();
        WatchStream stream = stage.watch(member, "k", CREDIT, watch);
        stage.pass(SECOND);
        stage.on(member, () -> {
            stream.progress();
            stream.create(Stage.create("l"));
        });
        stage.await(
                "a progress notification arrives",
                SECOND,
                () -> watch.responses.stream().anyMatch(response -> response.watchId() == -1));
    }

    private static void revokeBehindRenewal(Stage stage) {
        SimMember follower = stage.followers().get(0);
        for (long id = 1; id <= 30; id++) {
            long lease = id;
            stage.ask(follower, new Request.LeaseGrant(lease, 60));
            stage.ask(follower, Stage.put("k", 1, lease));
            long lastAlive = stage.world.revisions().last();
            List<Outcome> renewal = stage.send(follower, (node, reply) -> node.keepAlive(lease, reply));
            stage.ask(follower, new Request.LeaseRevoke(lease));
            var renewed = (Response.LeaseKeepAlive) stage.response(renewal);
            stage.expect(
                    "a lease has no time left at a revision at which it is revoked",
                    renewed.ttlSeconds() == 0 || renewed.revision() <= lastAlive);
        }
    }

    private static void startWithOtherLeases(Stage stage) {
        SimMember member = stage.followers().get(0);
        stage.ask(member, new Request.LeaseGrant(1, 600));
        stage.ask(member, Stage.put("k", 1, 0));
        stage.pass(SECOND.multipliedBy(2)); // until the lease is in the store
        member.crash();
        member.disk().lose(MachineStore.Bucket.LEASE);
        member.mayEnd(ExitReason.REFUSED);
        member.start();
        stage.pass(SECOND.multipliedBy(5));
        stage.expect("a member that has lost a lease refuses to serve", !member.isUp());
    }

    private static void startBesideALaggingPeer(Stage stage) {
        SimMember member = stage.followers().get(0);
        stage.ask(member, Stage.put("k", 1, 0));
        stage.pass(SECOND);
        stage.followers().get(1).keepBusy(Duration.ofMinutes(2).toNanos());
        stage.ask(member, new Request.LeaseGrant(1, 600));
        stage.pass(SECOND.multipliedBy(2)); // until the lease is in the store
        member.crash();
        member.start();
        stage.await(
                "the member is ready",
                SECOND.multipliedBy(5),
                () -> member.node().whenReady().isDone());
    }

    /** While the initial corruption check waits for the dead peer, the member's log fills and it needs a snapshot. */
    private static void startBesideADeadPeerUnderLoad(Stage stage) {
        SimMember leader = stage.leader();
        SimMember member = stage.followers().get(0);
        stage.ask(member, Stage.put("k", 1, 0));
        stage.pass(SECOND.multipliedBy(2)); // until the put is in the store
        stage.followers().get(1).crash();
        member.crash();
        long started = stage.world.loop().nowNanos();
        member.start();
        for (int i = 0; i < 1_000 && !member.hasAdoptedSince(started); i++) {
            stage.send(leader, new Question.Submit(Stage.put("k", 500, 0)));
            stage.pass(Duration.ofMillis(10));
        }
        stage.expect("the member has needed a snapshot", member.hasAdoptedSince(started));
        long revision = stage.world.revisions().last();
        // Another check would wait an election time-out for the dead peer, long enough to need another snapshot.
        stage.await(
                "the member applies entries without another check",
                stage.world.electionTimeout().dividedBy(2),
                () -> member.node().status().store().revision() >= revision);
    }

    /** The leader compacts its log several times while the follower writes a snapshot. */
    private static void catchUpBehindABusyLeader(Stage stage) {
        SimMember member = stage.followers().get(0);
        beginASlowTransfer(stage, member, SECOND.multipliedBy(5));
        overfillTheLog(stage);
        stage.await(
                "the follower catches up",
                () -> member.node().status().store().revision()
                        == stage.world.revisions().last());
        stage.await(
                "one transfer is enough",
                SECOND,
                () -> stage.world.tally().of("snapshots received") == 1 && !hasATransferFailed(stage));
    }

    /** A transfer whose later entries are lost is of no use, and would keep other followers from the overflow file. */
    private static void loseTheOverflowFile(Stage stage) {
        SimMember leader = stage.leader();
        beginASlowTransfer(stage, stage.followers().get(0), SECOND.multipliedBy(30));
        Objects.requireNonNull(leader.process()).strikes().after(1, "overflow", false, false);
        overfillTheLog(stage);
        stage.await("the transfer is given up", SECOND.multipliedBy(5), () -> hasATransferFailed(stage));
    }

    private static void beginASlowTransfer(Stage stage, SimMember member, Duration duration) {
        stage.isolate(member);
        overfillTheLog(stage);
        stage.world.network().mend();
        member.host().holdUp("akkad.blocking-dispatcher", stage.world.loop().nowNanos(), duration.toNanos());
        stage.pass(SECOND);
    }

    private static void overfillTheLog(Stage stage) {
        SimMember leader = stage.leader();
        IntStream.range(0, 100).forEach(i -> stage.ask(leader, Stage.put("k", 500, 0)));
    }

    private static boolean hasATransferFailed(Stage stage) {
        return stage.leader().node().meters().peers().sentSnapshots.failures.all().values().stream()
                .anyMatch(count -> count > 0);
    }

    private static void readWhileAdopting(Stage stage) {
        SimMember leader = stage.leader();
        SimMember member = stage.followers().get(0);
        stage.isolate(member);
        IntStream.range(0, 50).forEach(i -> stage.ask(leader, Stage.put("k", 1, 0)));
        stage.pass(SECOND);
        long mended = stage.world.loop().nowNanos();
        stage.world.network().mend();
        stage.await("the follower adopts a snapshot", () -> member.hasAdoptedSince(mended));
        member.keepBusy(SECOND.toNanos());
        List<Outcome> answer = stage.send(member, MemberAccess::linearize);
        stage.await("the read is answered once the store is open", SECOND.multipliedBy(3), () -> !answer.isEmpty());
        stage.response(answer);
    }

    private static void reelectDuringChange(Stage stage) {
        SimMember leader = stage.leader();
        List<SimMember> followers = stage.followers();
        Duration election = stage.world.electionTimeout();
        Duration stall = election.multipliedBy(3);
        leader.trouble().stall(stage.world.loop().nowNanos() + stall.toNanos());
        stage.remove(followers.get(0));
        stage.pass(election.dividedBy(4));
        stage.world.members().forEach(stage::isolate);
        stage.send(leader, new Question.Submit(Stage.put("k", 1, 0))); // the longest log wins the next election
        stage.pass(stall);
        stage.expect("a leader without a quorum steps down", !leader.leads());
        stage.world.network().mend();
        stage.isolate(followers.get(0));
        stage.await("the former leader is elected again", leader::leads);
        List<Outcome> answer = stage.send(leader, MemberAccess::linearize);
        stage.await("a read is answered without another write", election, () -> !answer.isEmpty());
        stage.response(answer);
    }

    private static void renewBesideADeadReader(Stage stage) {
        SimMember leader = stage.leader();
        SimMember member = stage.followers().get(0);
        stage.ask(member, new Request.LeaseGrant(1, 3));
        stage.ask(member, Stage.put("k", 1, 1));
        long attached = stage.world.revisions().last();
        Objects.requireNonNull(leader.process()).strikes().after(1, "reader-points", false, true);
        stage.send(leader, MemberAccess::linearize);
        for (int i = 0; i < 6; i++) {
            stage.send(member, (node, reply) -> node.keepAlive(1, reply));
            stage.pass(SECOND);
        }
        stage.expect(
                "a lease that is renewed every second keeps its key",
                stage.world.revisions().last() == attached);
    }

    private static void leadWithABacklog(Stage stage) {
        SimMember leader = stage.leader();
        SimMember heir = stage.followers().get(0);
        Duration backlog = SECOND.multipliedBy(4);
        stage.ask(heir, new Request.LeaseGrant(1, 2));
        heir.keepBusy(backlog.toNanos());
        stage.ask(leader, new Request.LeaseRevoke(1));
        stage.ask(leader, new Request.LeaseGrant(1, 600));
        stage.moveLeader(heir);
        stage.pass(backlog.plus(SECOND));
        stage.expect("a lease does not end before its TTL", stage.timeToLive(leader, 1) > 0);
    }

    private static void renewAtTheLastMoment(Stage stage) {
        SimMember leader = stage.leader();
        stage.ask(leader, new Request.LeaseGrant(1, 3));
        stage.pass(Duration.ofMillis(2_700));
        stage.followers().forEach(follower -> stage.world.network().clog(follower.id(), leader.id()));
        List<Outcome> renewal = stage.send(leader, (node, reply) -> node.keepAlive(1, reply));
        stage.pass(Duration.ofMillis(1_200)); // beyond the next check for expired leases
        stage.world.network().mend();
        var renewed = (Response.LeaseKeepAlive) stage.response(renewal);
        stage.expect("a renewal that arrived in time succeeds", renewed.ttlSeconds() > 0);
    }

    private static void resumeWhileOpening(Stage stage) {
        SimMember member = stage.followers().get(0);
        member.crash();
        stage.ask(stage.leader(), Stage.put("k", 1, 0));
        member.start();
        member.keepBusy(SECOND.toNanos());
        Stage.Watch watch = new Stage.Watch();
        stage.watch(member, Stage.create("k", stage.world.revisions().last()), CREDIT, watch);
        stage.expect("the watch is not cancelled", !watch.responses.get(0).canceled());
        stage.await(
                "the missed event arrives",
                () -> watch.responses.stream()
                        .anyMatch(response -> !response.events().isEmpty()));
    }

    private static void electWithAnImportedLease(Stage stage) {
        Lease imported = new Lease(1, 3_600, 600);
        for (SimMember member : stage.world.members()) {
            member.crash();
            member.disk().restore(MachineStore.Bucket.LEASE, imported.key(), imported.encode());
        }
        stage.world.members().forEach(SimMember::start);
        SimMember member = stage.world.members().get(0);
        stage.response(stage.send(member, (node, reply) -> node.keepAlive(1, reply)));
        stage.moveLeader(stage.followers().get(0));
        stage.pass(SECOND);
        stage.expect("a renewed lease has its full TTL after an election", stage.timeToLive(member, 1) > 3_590);
    }

    private static void electAfterACheckpoint(Stage stage) {
        SimMember heir = stage.followers().get(0);
        stage.ask(heir, new Request.LeaseGrant(1, 60));
        stage.pass(SECOND.multipliedBy(8));
        stage.moveLeader(heir);
        stage.pass(SECOND);
        long left = stage.timeToLive(heir, 1);
        stage.expect(
                "the new leader continues a lease from its checkpoint, with 50 to 55 s left",
                50 <= left && left <= 55,
                "it has " + left + " s");
    }

    /** Only a majority that lost its data could cause this, so the script forges the follower's journal instead. */
    private static void returnWithAnotherTerm(Stage stage) {
        SimMember heir = stage.followers().get(0);
        SimMember member = stage.followers().get(1);
        stage.moveLeader(heir);
        stage.pass(SECOND);
        long term = Objects.requireNonNull(heir.process()).hosted().term();
        member.crash();
        member.disk().rewriteJournal(payload -> backdate(payload, term));
        member.mayEnd(ExitReason.DISK);
        member.start();
        stage.ask(heir, Stage.put("k", 1, 0));
        stage.pass(SECOND.multipliedBy(2));
        stage.expect("a member whose committed entry has another term ends", !member.isUp());
    }

    /** Moves a journal record's entries of {@code term} to the term before. */
    private static Bytes backdate(Bytes payload, long term) {
        try {
            return EventCodec.encode(EventCodec.decode(payload).stream()
                    .map(event -> event instanceof RaftEvent.EntriesAppended batch ? backdate(batch, term) : event)
                    .toList());
        } catch (CodecException e) {
            throw new IllegalStateException("a member wrote an undecodable journal record", e);
        }
    }

    private static RaftEvent backdate(RaftEvent.EntriesAppended batch, long term) {
        return new RaftEvent.EntriesAppended(batch.entries().stream()
                .map(entry -> new Entry(entry.index(), Math.min(entry.term(), term - 1), entry.kind(), entry.data()))
                .toList());
    }

    private static void replaceTheStoreUnderAList(Stage stage) {
        SimMember member = stage.leader();
        Consumer<Integer> write =
                bytes -> List.of("k1", "k2").forEach(key -> stage.ask(member, Stage.put(key, bytes, 0)));
        write.accept(1);
        stage.pass(SECOND);
        member.trouble().duringNextRead(() -> {
            stage.on(member, () -> Objects.requireNonNull(member.process()).kill(ActorKind.KEYSPACE));
            stage.pass(SECOND);
            write.accept(2);
            stage.ask(member, new Request.Compact(stage.world.revisions().last(), true));
            stage.pass(stage.world.bounds().limits().heap().compactionHold().plus(SECOND));
        });
        KeyRange all = new KeyRange(Bytes.utf8("k"), Bytes.utf8("l"));
        var list = (Response.Range) stage.ask(member, new Request.Range(all, 0, false, Request.RangeOptions.DEFAULT));
        stage.expect(
                "the list is read again, from the new store",
                list.kvs().stream().filter(kv -> kv.value().length() == 2).count() == 2);
    }

    /** The follower's disk stalls until the leader's window is full; then one payload acknowledges most of it. */
    private static void acknowledgeAFullWindow(Stage stage) {
        SimMember leader = stage.leader();
        Duration gap = Duration.ofNanos(100_000);
        long stallNanos = gap.multipliedBy(RaftTuning.INFLIGHT_APPENDS_MAX + 44).toNanos();
        Runnable stall = () ->
                stage.followers().get(0).trouble().stall(stage.world.loop().nowNanos() + stallNanos);
        // Slow commits first: after quick ones the leader would hold its proposals, and send only a few appends.
        for (int i = 0; i < 4; i++) {
            stall.run();
            stage.ask(leader, Stage.put("k", 1, 0));
        }
        stall.run();
        for (int i = 0; i < RaftTuning.INFLIGHT_APPENDS_MAX + 144; i++) {
            stage.send(leader, new Question.Submit(Stage.put("k", 1, 0)));
            stage.pass(gap);
        }
        stage.ask(leader, Stage.put("k", 1, 0));
    }

    /** Small entries delete more than the hub may hold; one watcher follows them live, another from history. */
    private static void deleteLargeValues(Stage stage) {
        SimMember member = stage.leader();
        List<String> keys = IntStream.range(0, 24).mapToObj(i -> "k" + i).toList();
        keys.forEach(key -> stage.ask(member, Stage.put(key, 500_000, 0)));
        KeyRange all = new KeyRange(Bytes.utf8("k"), Bytes.utf8("l"));
        WatchStream.Create create = Stage.create(all, stage.world.revisions().last() + 1);
        Stage.Watch live = new Stage.Watch();
        stage.watch(member, create, CREDIT, live);
        keys.forEach(key -> stage.ask(member, new Request.DeleteRange(KeyRange.single(Bytes.utf8(key)), false)));
        stage.pass(SECOND.multipliedBy(2));
        Stage.Watch late = new Stage.Watch();
        stage.watch(member, create, CREDIT, late);
        stage.await("both watchers get every deletion", () -> live.events == keys.size() && late.events == keys.size());
    }

    private static void watchOneKeyManyTimes(Stage stage) {
        int watches = 5_000;
        SimMember member = stage.leader();
        IntStream.range(0, 10).forEach(i -> stage.ask(member, Stage.put("k", 1, 0)));
        WatchStream.Create create = Stage.create("k", stage.world.revisions().last());
        Stage.Watch watch = new Stage.Watch();
        WatchStream stream = stage.watch(member, create, CREDIT, watch);
        stage.on(member, () -> IntStream.range(1, watches).forEach(i -> stream.create(create)));
        stage.await("each watch gets the put that it missed", () -> watch.events == watches);
        stage.pass(SECOND.multipliedBy(2));
        LongSupplier joins = () -> member.node().meters().watches().hubLoad().joins();
        long joined = joins.getAsLong();
        stage.ask(member, Stage.put("k", 1, 0));
        stage.await("each watch gets the next put", () -> watch.events == 2 * watches);
        stage.await("no watch of a client that keeps up joins again", Duration.ZERO, () -> joins.getAsLong() == joined);
    }
}
