package dev.akkad.sim.script;

import dev.akkad.machine.request.MemberChange;
import dev.akkad.member.HostedMember;
import dev.akkad.sim.report.Findings;
import dev.akkad.sim.workload.Question;
import dev.akkad.sim.world.SimMember;
import dev.akkad.sim.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/** The {@code Script}s in which one member catches up, and the bounds on the bytes and the time that it may take. */
public final class CatchUps {
    /**
     * A link of 150 ms for the round trip. Bandwidth and sizes are a fifth of 20 Mbit/s and 40 MB, so that a run is
     * short but spans the same outages. The log is trimmed at 512 KiB, and overflows at 2 MiB.
     */
    public static final String SLOW_LINK = " link-kilobits=4000 link-min-micros=75000 election-ticks=50 queues=128";

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration OUTAGE_INTERVAL = Duration.ofSeconds(10);
    private static final int VALUE_BYTES = 20_000;
    private static final int LARGE_STORE_VALUES = 400;
    private static final int SMALL_STORE_VALUES = 120;

    private final Stage stage;
    private final World world;
    private final SimMember leader;
    private int values;

    private CatchUps(Stage stage) {
        this.stage = stage;
        this.world = stage.world;
        this.leader = stage.leader();
    }

    public static void joinThroughOutages(Stage stage) {
        CatchUps script = new CatchUps(stage);
        script.write(LARGE_STORE_VALUES);
        script.catchUpThroughOutages(script.join());
    }

    public static void returnThroughOutages(Stage stage) {
        CatchUps script = new CatchUps(stage);
        script.catchUpThroughOutages(script.returnAfter(LARGE_STORE_VALUES));
    }

    private void catchUpThroughOutages(SimMember member) {
        writeEvery(Duration.ofMillis(200));
        failRepeatedly(member, 1);
        awaitCaughtUp(member, Duration.ofSeconds(60), 160);
    }

    private void failRepeatedly(SimMember member, int count) {
        Duration outage = SECOND.multipliedBy(1 + count % 2);
        world.later(OUTAGE_INTERVAL.minus(outage).toNanos(), () -> {
            stage.isolate(member);
            world.later(outage.toNanos(), () -> {
                world.network().mend();
                failRepeatedly(member, count + 1);
            });
        });
    }

    public static void fillALongLink(Stage stage) {
        CatchUps script = new CatchUps(stage);
        SimMember member = script.returnAfter(2 * LARGE_STORE_VALUES);
        stage.await("the transfer begins", () -> stage.world.network().traffic().bytesTo(member.id()) > VALUE_BYTES);
        stage.await("16 MB take eight round trips at most", Duration.ofMillis(1_200), script::isReceived);
    }

    public static void syncForLong(Stage stage) {
        CatchUps script = new CatchUps(stage);
        SimMember member = script.returnAfter(SMALL_STORE_VALUES);
        script.awaitBytes(member, script.values * VALUE_BYTES * 4 / 5);
        member.host().holdUp("akkad.blocking-dispatcher", stage.world.loop().nowNanos(), 30 * SECOND.toNanos());
        script.awaitCaughtUp(member, Duration.ofSeconds(40), 110);
    }

    public static void loseInstallSnapshot(Stage stage) {
        CatchUps script = new CatchUps(stage);
        SimMember member = script.returnAfter(SMALL_STORE_VALUES);
        stage.await("the snapshot is received", script::isReceived);
        stage.pass(Duration.ofMillis(100)); // until the leader knows
        script.awaitBytes(member, stage.world.network().traffic().bytesTo(member.id()) + 1);
        stage.world.network().cutTo(member.id());
        stage.pass(SECOND.multipliedBy(2));
        stage.world.network().mend();
        script.awaitCaughtUp(member, Duration.ofSeconds(15), 110);
    }

    public static void pauseWhileLoading(Stage stage) {
        CatchUps script = new CatchUps(stage);
        SimMember member = script.returnAfter(SMALL_STORE_VALUES);
        stage.await("the snapshot is received", script::isReceived);
        member.keepBusy(SECOND.multipliedBy(3).toNanos());
        stage.pass(SECOND);
        stage.world.loop().pause(member.host());
        script.write(80); // the leader's memory holds them
        stage.world.loop().resume(member.host());
        script.awaitCaughtUp(member, Duration.ofSeconds(20), 140);
    }

    /** The log exceeds its size while one follower restarts, and again after the other has long been down. */
    public static void missAFewEntries(Stage stage) {
        CatchUps script = new CatchUps(stage);
        script.expectNoSnapshot(script.returnAfter(60));
        SimMember member = stage.followers().get(1);
        HostedMember leader = Objects.requireNonNull(script.leader.process()).hosted();
        stage.pass(SECOND);
        long limit = stage.world.bounds().limits().logBytesMax();
        for (int i = 0; i < 30 && leader.backlog().logBytes() < limit - 4 * VALUE_BYTES; i++) {
            script.write(1);
            stage.pass(SECOND);
        }
        member.crash();
        stage.pass(Duration.ofSeconds(65));
        for (int i = 0; i < 6; i++) {
            script.write(1);
            stage.pass(SECOND); // until the store holds it
        }
        stage.await("the log is trimmed", () -> leader.backlog().logBytes() < limit);
        member.start();
        script.expectNoSnapshot(member);
    }

    private void expectNoSnapshot(SimMember member) {
        stage.await("the member catches up", hasCaughtUp(member));
        stage.await("the log serves a member that lacks little", Duration.ZERO, () -> !isReceived());
    }

    /** More is written during the transfer than the leader's memory holds. */
    public static void catchUpFromOverflow(Stage stage) {
        CatchUps script = new CatchUps(stage);
        SimMember member = script.returnAfter(SMALL_STORE_VALUES);
        script.awaitBytes(member, VALUE_BYTES);
        stage.world.loop().pause(member.host());
        script.write(2 * SMALL_STORE_VALUES);
        stage.world.loop().resume(member.host());
        script.awaitCaughtUp(member, Duration.ofSeconds(20), 140);
    }

    private void write(int count) {
        for (int i = 0; i < count; i++) {
            stage.ask(leader, Stage.put("k" + values++, VALUE_BYTES, 0));
        }
    }

    private void writeEvery(Duration interval) {
        stage.send(leader, new Question.Submit(Stage.put("k" + values++, VALUE_BYTES, 0)));
        world.later(interval.toNanos(), () -> writeEvery(interval));
    }

    private SimMember join() {
        int before = world.members().size();
        stage.response(stage.send(
                leader,
                (node, reply) ->
                        node.changeMembers(MemberChange.Kind.ADD_LEARNER, 0, List.of("http://joiner:2380"), reply)));
        stage.await(
                "the new member starts",
                () -> world.members().size() > before
                        && world.members().get(before).isUp());
        world.network().traffic().reset();
        return world.members().get(before);
    }

    private SimMember returnAfter(int missedValues) {
        SimMember member = stage.followers().get(0);
        member.crash();
        write(missedValues);
        world.network().traffic().reset();
        member.start();
        return member;
    }

    private boolean isReceived() {
        return world.tally().of("snapshots received") > 0;
    }

    private void awaitBytes(SimMember member, long bytes) {
        stage.await("the transfer proceeds", () -> world.network().traffic().bytesTo(member.id()) >= bytes);
    }

    /** Under writes a follower is always a round trip or two behind. */
    private BooleanSupplier hasCaughtUp(SimMember member) {
        return () ->
                member.node().status().raft().applied() >= world.consensus().committed() - 2;
    }

    /** @param percentMax of the bytes of all values, which the member must get once */
    private void awaitCaughtUp(SimMember member, Duration limit, int percentMax) {
        long began = world.loop().nowNanos();
        stage.await("the member catches up", limit, hasCaughtUp(member));
        stage.pass(SECOND.multipliedBy(3)); // needless copies may still be under way
        long moved = world.network().traffic().bytesTo(member.id());
        long needed = (long) values * VALUE_BYTES;
        long snapshots = world.tally().of("snapshots received");
        String result = "%d snapshots and %d bytes for a store of %d bytes".formatted(snapshots, moved, needed);
        world.tell(
                "note",
                member.name(),
                () -> result + " in "
                        + Duration.ofNanos(world.loop().nowNanos() - began).toMillis() + " ms");
        if (snapshots != 1 || moved > needed * percentMax / 100) {
            world.findings()
                    .add(
                            Findings.Kind.LIVENESS,
                            member.name() + " should catch up with one snapshot and little else, but took " + result);
        }
    }
}
