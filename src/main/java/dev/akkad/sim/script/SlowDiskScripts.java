package dev.akkad.sim.script;

import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.Outcome;
import dev.akkad.sim.workload.Question;
import dev.akkad.sim.world.SimMember;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** Scripts in which one member's disk is slower than the others'. */
public final class SlowDiskScripts {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private SlowDiskScripts() {}

    public static void runAheadWithinBounds(Stage stage) {
        SimMember member = stage.followers().get(0);
        Duration election = stage.world.electionTimeout();
        IntStream.range(0, 20).forEach(i -> put(stage, member, 1));
        stage.expect(
                "nobody runs ahead of an equal disk", !stage.world.consensus().runsAhead(member.id()));
        proveSlow(stage, member);

        stage.stallJournal(member, election.multipliedBy(3));
        List<Outcome> answer = stage.send(member, new Question.Submit(Stage.put("k", 1, 0)));
        stage.await("a put does not wait for the slow disk", election.dividedBy(2), () -> !answer.isEmpty());
        stage.pass(election.multipliedBy(2));
        expectWaiting(stage, member, "the lead is bounded in time", () -> put(stage, stage.leader(), 1));

        stage.stallJournal(member, election);
        expectWaiting(
                stage,
                member,
                "the lead is bounded in bytes",
                () -> IntStream.range(0, 10).forEach(i -> put(stage, stage.leader(), 1_000_000)));

        stage.stallJournal(member, election);
        expectWaiting(stage, member, "a change of the membership waits for the disk", () -> {
            stage.response(stage.send(
                    stage.leader(),
                    (node, reply) -> node.changeMembers(
                            MemberChange.Kind.UPDATE, member.id(), List.of("http://moved:2380"), reply)));
            put(stage, stage.leader(), 1);
        });
        stage.await(
                "the member stops running ahead of a disk that has recovered",
                Duration.ofMinutes(2),
                () -> !stage.world.consensus().runsAhead(member.id()));
    }

    private static void expectWaiting(Stage stage, SimMember member, String rule, Runnable writes) {
        writes.run();
        stage.pass(Duration.ofMillis(200));
        stage.expect(rule, revisionAt(member) < stage.world.revisions().last());
        stage.await(
                "the member catches up",
                () -> revisionAt(member) == stage.world.revisions().last());
        stage.pass(stage.world.electionTimeout());
    }

    /** The second start shows that the first has kept the record. */
    public static void crashAhead(Stage stage) {
        SimMember member = stage.followers().get(0);
        proveSlow(stage, member);
        for (int i = 0; i < 60; i++) { // the log is trimmed several times
            put(stage, member, 1);
            stage.pass(Duration.ofMillis(50));
        }
        stage.pass(SECOND.multipliedBy(2));
        stage.stallJournal(member, SECOND.multipliedBy(3));
        put(stage, member, 1);
        put(stage, member, 1);
        stage.pass(SECOND.multipliedBy(2)); // the store is due
        stage.isolate(member);
        for (int starts = 0; starts < 2; starts++) {
            member.crash();
            member.start();
            stage.pass(stage.world.electionTimeout().multipliedBy(2));
            stage.expect("the member's store fits its journal", member.isUp());
            stage.expect(
                    "the member serves nothing before it has heard a leader",
                    !member.node().startup().isWhole());
        }
        stage.world.network().mend();
        stage.await("the member serves again", () -> member.node().startup().isWhole());
        stage.expect(
                "the member has all that it had served",
                revisionAt(member) == stage.world.revisions().last());
    }

    /** The member may apply what its disk lacks, but only the leader's disk has this entry. */
    public static void announceToAStalledDisk(Stage stage) {
        SimMember member = stage.followers().get(0);
        proveSlow(stage, member);
        stage.isolate(stage.followers().get(1));
        stage.stallJournal(member, SECOND);
        put(stage, member, 1);
    }

    /** The disk stalls again just as the record is to be written. */
    private static void proveSlow(Stage stage, SimMember member) {
        stage.stallJournal(member, SECOND);
        put(stage, member, 1);
        stage.stallJournal(member, SECOND);
        put(stage, member, 1);
        stage.await(
                "the member records that it may run ahead",
                () -> stage.world.consensus().runsAhead(member.id()));
        stage.pass(SECOND.multipliedBy(2));
    }

    private static void put(Stage stage, SimMember member, int bytes) {
        stage.ask(member, Stage.put("k", bytes, 0));
    }

    private static long revisionAt(SimMember member) {
        return member.node().status().store().revision();
    }
}
