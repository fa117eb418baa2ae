package dev.akkad.sim.script;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.member.client.MemberAccess;
import dev.akkad.sim.workload.Question;
import dev.akkad.sim.world.SimMember;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The {@code Script}s about what a call costs when the members are far apart, and about where the leader sits. */
public final class DistanceScripts {
    /** The links add nothing to the distance, and a write of the journal takes a fraction of a millisecond. */
    public static final String QUICK_LINKS =
            " link-min-micros=1 link-mean-micros=1 disk-micros=20 tick-millis=100 election-ticks=30";

    private static final Duration ROUND_TRIP = Duration.ofMillis(20);
    private static final Duration ONE_ROUND_TRIP = ROUND_TRIP.multipliedBy(6).dividedBy(5);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** Until the pings have measured a new distance. */
    private static final Duration SURVEY = Duration.ofSeconds(35);

    private static final Question PUT = new Question.Submit(Stage.put("k", 1, 0));

    private DistanceScripts() {}

    /** With three members or two. A pair's follower needs two round trips for a write. */
    public static void callAtEveryMember(Stage stage) {
        spreadEvenly(stage);
        stage.ask(stage.leader(), new Request.LeaseGrant(1, 600));
        boolean areThree = stage.world.members().size() == 3;
        for (SimMember member : stage.world.members()) {
            Map<String, Question> calls = new TreeMap<>(
                    Map.of("get", MemberAccess::linearize, "keep-alive", (node, reply) -> node.keepAlive(1, reply)));
            awaitAnswer(
                    stage,
                    member,
                    (node, reply) -> node.timeToLive(1, false, reply),
                    "a time-to-live takes one round trip");
            if (areThree || member.leads()) {
                calls.put("put", PUT);
            }
            calls.forEach((name, call) -> {
                awaitAnswer(stage, member, call, "a " + name + " takes one round trip");
                keepOthersCalling(stage);
                awaitAnswer(stage, member, call, "a " + name + " among other callers takes one round trip");
                stage.pass(ROUND_TRIP.multipliedBy(3));
            });
        }
        if (areThree) {
            Stage.Watch watch = new Stage.Watch();
            stage.watch(stage.followers().getFirst(), "k", 10, watch);
            stage.send(stage.leader(), PUT);
            stage.await(
                    "a follower's watcher needs half a round trip",
                    ONE_ROUND_TRIP.dividedBy(2),
                    () -> watch.events > 0);
        }
    }

    /** Leaves gets and puts under way at every member, at every stage of their round trip. */
    private static void keepOthersCalling(Stage stage) {
        for (int i = 0; i < 5; i++) {
            for (SimMember member : stage.world.members()) {
                stage.send(member, MemberAccess::linearize);
                stage.send(member, PUT);
            }
            stage.pass(Duration.ofMillis(3));
        }
    }

    private static void awaitAnswer(Stage stage, SimMember member, Question call, String rule) {
        List<Outcome> answer = stage.send(member, call);
        stage.await(rule + " at " + member.name(), ONE_ROUND_TRIP, () -> !answer.isEmpty());
        stage.response(answer);
    }

    /** Reads go on when the followers' disks stop, if there was a warning or if the members are a pair. */
    public static void stopTheFollowersDisks(Stage stage) {
        spreadEvenly(stage);
        if (stage.world.members().size() == 3) {
            warnOfOneDisk(stage, stage.followers().getFirst());
        }
        stage.followers().forEach(follower -> stage.stallJournal(follower, MINUTE));
        // A nearly full disk has raised the alarm, under which a put would not reach the log.
        stage.send(
                stage.leader(), new Question.Submit(new Request.DeleteRange(KeyRange.single(Bytes.utf8("k")), false)));
        stage.pass(ROUND_TRIP);
        for (SimMember member : stage.world.members()) {
            awaitAnswer(stage, member, MemberAccess::linearize, "a get waits for no disk");
        }
    }

    /** The seed chooses whether that disk stalls once, is always slow, or is nearly full. */
    private static void warnOfOneDisk(Stage stage, SimMember follower) {
        stage.expect(
                "the leader announces",
                stage.leader().node().meters().raft().announces.get());
        switch (Math.floorMod(stage.world.options().seed(), 3)) {
            case 0 -> {
                stage.stallJournal(follower, Duration.ofSeconds(1));
                stage.ask(stage.leader(), Stage.put("k", 1, 0));
                stage.pass(Duration.ofSeconds(2));
                // The leader must remember the stall although it has no reason to announce for a while.
                stage.world.members().forEach(member -> place(stage, member, Duration.ZERO));
                stage.pass(Duration.ofSeconds(2));
                spreadEvenly(stage);
                IntStream.range(0, 10).forEach(i -> stage.ask(stage.leader(), Stage.put("k", 1, 0)));
            }
            case 1 -> {
                for (int i = 0; i < 10; i++) {
                    stage.stallJournal(follower, ROUND_TRIP.multipliedBy(4));
                    stage.ask(stage.leader(), Stage.put("k", 1, 0));
                    stage.pass(ROUND_TRIP.multipliedBy(5));
                }
            }
            default -> {
                IntStream.range(0, 100).forEach(i -> stage.ask(stage.leader(), Stage.put("key " + i, 1_000, 0)));
                stage.pass(Duration.ofSeconds(5));
                follower.trouble().leaveFree(20_000);
                stage.pass(Duration.ofSeconds(5));
                // The simulation has no Akka Cluster, which would carry the report unasked.
                stage.on(stage.leader(), stage.leader().node().exchange::askPeers);
                stage.pass(Duration.ofSeconds(1));
            }
        }
    }

    public static void settleNearAMajority(Stage stage) {
        SimMember far = stage.leader();
        List<SimMember> near = stage.followers();
        place(stage, far, ROUND_TRIP);
        near.forEach(member -> place(stage, member, ROUND_TRIP.multipliedBy(2).dividedBy(3)));
        expectLeaderToStay(stage, "a slightly shorter distance moves no leader", MINUTE.multipliedBy(3));

        near.forEach(member -> place(stage, member, Duration.ZERO));
        stage.await(
                "a near member leads",
                MINUTE.multipliedBy(2),
                () -> near.stream().anyMatch(SimMember::leads));
        expectLeaderToStay(stage, "the leader stays on the near side", MINUTE.multipliedBy(5));

        stage.moveLeader(far);
        expectLeaderToStay(stage, "an operator's choice stands for ten minutes", MINUTE.multipliedBy(9));
        stage.await(
                "a near member leads again",
                MINUTE.multipliedBy(2),
                () -> near.stream().anyMatch(SimMember::leads));
    }

    public static void preferAFarMember(Stage stage) {
        SimMember far = stage.followers().getFirst();
        place(stage, far, ROUND_TRIP);
        stage.restart(far, PriorityScripts.priority(1));
        stage.await("the preferred member leads", MINUTE.multipliedBy(2), far::leads);
        expectLeaderToStay(stage, "a priority comes before the distance", MINUTE.multipliedBy(5));
    }

    private static void expectLeaderToStay(Stage stage, String rule, Duration time) {
        stage.pass(Duration.ofSeconds(1)); // A former leader has heard of its successor by then.
        SimMember leader = stage.leader();
        stage.world.loop().run(stage.world.loop().nowNanos() + time.toNanos(), () -> !leader.leads());
        stage.await(rule, Duration.ZERO, leader::leads);
    }

    private static void spreadEvenly(Stage stage) {
        stage.world.members().forEach(member -> place(stage, member, ROUND_TRIP.dividedBy(2)));
        stage.pass(SURVEY);
    }

    /** @param added to every round trip from or to this member */
    private static void place(Stage stage, SimMember member, Duration added) {
        stage.world.network().place(member.id(), added.dividedBy(2));
    }
}
