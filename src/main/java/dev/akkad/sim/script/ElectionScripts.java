package dev.akkad.sim.script;

import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.member.runtime.supervision.ActorKind;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.workload.Question;
import dev.akkad.sim.world.SimMember;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** The {@code Script}s about who is elected, and when. */
public final class ElectionScripts {
    private static final int ROUNDS = 6;

    private ElectionScripts() {}

    /** The leader dies while its last entry takes a few ticks to sync at the followers. */
    public static void failOverWithSlowSyncs(Stage stage) {
        Duration tick = Duration.ofMillis(stage.world.options().of(Setting.TICK_MILLIS));
        Duration sync = tick.multipliedBy(4);
        Duration longestWait = stage.world.electionTimeout().multipliedBy(2).plus(sync);
        for (int round = 0; round < ROUNDS; round++) {
            SimMember leader = stage.leader();
            List<SimMember> followers = stage.followers();
            long term = term(leader);
            followers.forEach(each -> each.trouble().stall(stage.world.loop().nowNanos() + sync.toNanos()));
            stage.send(leader, new Question.Submit(Stage.put("k", 1, 0)));
            stage.pass(tick);
            leader.crash();
            stage.await(
                    "an election begins",
                    longestWait.plus(tick),
                    () -> followers.stream().anyMatch(each -> term(each) > term));
            restart(stage, leader);
        }
    }

    private static long term(SimMember member) {
        return member.node().status().raft().term();
    }

    public static void electBesideALoadingMember(Stage stage) {
        stage.ask(stage.leader(), new Request.LeaseGrant(1, 3_600));
        for (int round = 0; round < ROUNDS; round++) {
            failOver(stage, round % 2 == 0);
        }
        handOver(stage, 0);
        handOver(stage, 1);
        moveLeader(stage);
        failOverToTheOnlyFullLog(stage);
    }

    /** @param isRestarted whether the process of the loading member is new, or only its KeyspaceActor */
    private static void failOver(Stage stage, boolean isRestarted) {
        SimMember leader = stage.leader();
        SimMember loading = stage.followers().get(0);
        SimMember able = stage.followers().get(1);
        if (isRestarted) {
            load(stage, loading);
        } else {
            reopen(stage, loading);
        }
        stage.pass(stage.world.electionTimeout());
        leader.crash();
        stage.await("another member leads", () -> able.leads() || loading.leads());
        awaitOnly(stage, able, loading, Duration.ZERO);
        restart(stage, leader);
    }

    /** The leader has not heard yet that the member is loading. */
    private static void handOver(Stage stage, int place) {
        SimMember leader = stage.leader();
        SimMember loading = stage.followers().get(place);
        SimMember able = stage.followers().get(1 - place);
        reopen(stage, loading);
        stage.on(leader, () -> {
            var unused = leader.node().handOver();
        });
        awaitOnly(stage, able, loading, stage.world.electionTimeout().dividedBy(2));
        settle(stage);
    }

    private static void moveLeader(Stage stage) {
        SimMember leader = stage.leader();
        SimMember loading = stage.followers().get(0);
        reopen(stage, loading);
        stage.pass(loadingTime(stage).minus(stage.world.electionTimeout().multipliedBy(3)));
        List<Outcome> moved = stage.send(leader, (node, reply) -> node.moveLeader(loading.id(), reply));
        stage.pass(stage.world.electionTimeout());
        stage.ask(leader, Stage.put("k", 1, 0));
        awaitOnly(stage, leader, loading, Duration.ZERO);
        stage.response(moved);
        stage.expect("the member leads once it has loaded", loading.leads());
        settle(stage);
    }

    private static void failOverToTheOnlyFullLog(Stage stage) {
        SimMember leader = stage.leader();
        SimMember loading = stage.followers().get(0);
        SimMember behind = stage.followers().get(1);
        load(stage, loading);
        stage.isolate(behind);
        IntStream.range(0, 3).forEach(i -> stage.ask(leader, Stage.put("k", 1, 0)));
        leader.crash();
        stage.world.network().mend();
        stage.await(
                "the member that can serve leads", stage.world.electionTimeout().multipliedBy(6), behind::leads);
        stage.response(stage.send(behind, (node, reply) -> node.keepAlive(1, reply)));
        restart(stage, leader);
    }

    private static void awaitOnly(Stage stage, SimMember able, SimMember loading, Duration limit) {
        stage.await("a member that can serve leads", limit, () -> able.leads() && !loading.leads());
        stage.response(stage.send(able, (node, reply) -> node.keepAlive(1, reply)));
    }

    private static Duration loadingTime(Stage stage) {
        return stage.world.electionTimeout().multipliedBy(12);
    }

    private static void load(Stage stage, SimMember member) {
        member.crash();
        member.start();
        member.keepBusy(loadingTime(stage).toNanos());
    }

    private static void reopen(Stage stage, SimMember member) {
        member.nextOpeningTakes(loadingTime(stage));
        stage.on(member, () -> Objects.requireNonNull(member.process()).kill(ActorKind.KEYSPACE));
        stage.await("the store is opened again", member::isHeldUp);
        stage.pass(Duration.ofMillis(1));
    }

    private static void restart(Stage stage, SimMember member) {
        member.start();
        settle(stage);
    }

    private static void settle(Stage stage) {
        stage.await(
                "all members serve",
                () -> stage.world.members().stream()
                        .allMatch(each ->
                                !each.isHeldUp() && each.node().whenReady().isDone()));
        stage.pass(stage.world.electionTimeout());
    }

    /** The second successor probes at an index where the deposed leader has an entry of its own. */
    public static void returnWithAStaleTail(Stage stage) {
        SimMember deposed = stage.leader();
        List<SimMember> others = stage.followers();
        stage.isolate(deposed);
        for (int i = 0; i < 20; i++) {
            stage.send(deposed, new Question.Submit(Stage.put("lost", 1, 0)));
        }
        stage.await("another leads", () -> !deposed.leads() && others.stream().anyMatch(SimMember::leads));
        stage.ask(stage.leader(), Stage.put("k", 1, 0));
        stage.moveLeader(others.get(others.get(0).leads() ? 1 : 0));
        stage.ask(stage.leader(), Stage.put("k", 2, 0));
        stage.world.network().mend();
        stage.pass(stage.world.electionTimeout().multipliedBy(5));
    }
}
