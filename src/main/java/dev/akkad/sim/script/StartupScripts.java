package dev.akkad.sim.script;

import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.sim.check.Prose;
import dev.akkad.sim.workload.Question;
import dev.akkad.sim.world.Administrator;
import dev.akkad.sim.world.CallText;
import dev.akkad.sim.world.LocalReader;
import dev.akkad.sim.world.SimMember;
import java.util.List;

/** The {@code Script}s about members whose own state is not the cluster's. */
public final class StartupScripts {
    private static final Outcome ANONYMOUS = new Outcome.Refused(EtcdError.USER_EMPTY);

    private StartupScripts() {}

    public static void restartWithoutAMajority(Stage stage) {
        SimMember leader = stage.leader();
        long revision = stage.ask(leader, Stage.put("k0", 1, 0)).revision();
        stage.isolate(leader);
        stage.send(leader, new Question.Submit(Stage.put("k0", 2, 0)));
        stage.pass(stage.world.electionTimeout().multipliedBy(6));
        leader.crash();
        leader.start();
        List<Outcome> read = stage.send(leader, LocalReader.READ);
        stage.await("a member without a majority answers a serializable read", () -> !read.isEmpty());
        stage.expect(
                "the member has what it had applied, and no more",
                stage.response(read).revision() == revision);
    }

    public static void callAMemberThatLags(Stage stage) {
        SimMember leader = stage.leader();
        SimMember member = stage.followers().get(0);
        stage.ask(member, new Request.LeaseGrant(1, 600));
        member.keepBusy(stage.world.electionTimeout().multipliedBy(5).toNanos());
        Administrator.SET_UP.forEach(request -> stage.ask(leader, request));
        List<List<Outcome>> answers = List.of(
                stage.send(member, (node, reply) -> node.keepAlive(1, reply)),
                stage.send(member, (node, reply) -> node.timeToLive(1, true, reply)),
                stage.send(
                        member,
                        (node, reply) -> node.changeMembers(
                                MemberChange.Kind.UPDATE, leader.id(), List.of("http://other:2380"), reply)));
        stage.await("the calls are answered", () -> answers.stream().noneMatch(List::isEmpty));
        stage.expect(
                "the leader refuses an anonymous keep-alive, time-to-live and change of a member",
                answers.stream().allMatch(List.of(ANONYMOUS)::equals),
                "the answers are "
                        + Prose.list(answers.stream()
                                .map(answer -> '"' + CallText.of(answer.get(0)) + '"')
                                .toList()));
    }
}
