package dev.akkad.sim.script;

import static dev.akkad.sim.script.AskerScripts.inRaft;

import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.member.client.MemberAccess;
import dev.akkad.member.runtime.supervision.ActorKind;
import dev.akkad.raft.Message;
import dev.akkad.sim.workload.Question;
import dev.akkad.sim.world.Administrator;
import dev.akkad.sim.world.SimMember;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/** The {@code Script}s about entries that a leader of three has announced, and has not committed itself. */
public final class AnnouncementScripts {
    public static final String ALWAYS = " announcing=2 election-ticks=50";

    private static final Duration MOMENT = Duration.ofMillis(50);

    private AnnouncementScripts() {}

    /** A follower commits by itself, and the leader hears no acknowledgement. */
    public static void commitBehindTheLeadersBack(Stage stage) {
        SimMember leader = stage.leader();
        SimMember follower = stage.followers().getFirst();
        stage.ask(leader, new Request.LeaseGrant(1, 600));
        stage.ask(leader, new Request.LeaseGrant(2, 600));

        loseAcknowledgements(stage);
        stage.ask(follower, new Request.LeaseRevoke(1));
        List<Outcome> renewal = stage.send(leader, (node, reply) -> node.keepAlive(1, reply));
        mendSoon(stage);
        stage.expect("a lease that a follower has revoked is not renewed", !isRenewed(stage, renewal));

        loseAcknowledgements(stage);
        Administrator.SET_UP.forEach(request -> stage.ask(follower, request));
        List<Outcome> change = stage.send(
                leader,
                (node, reply) ->
                        node.changeMembers(MemberChange.Kind.UPDATE, leader.id(), List.of("http://other:2380"), reply));
        List<Outcome> anonymous = stage.send(leader, (node, reply) -> node.keepAlive(2, reply));
        mendSoon(stage);
        stage.await("the calls are answered", () -> !change.isEmpty() && !anonymous.isEmpty());
        List<Outcome> refusal = List.of(new Outcome.Refused(EtcdError.USER_EMPTY));
        stage.expect("an anonymous change is refused once a follower has required a user", change.equals(refusal));
        stage.expect("an anonymous keep-alive is refused then too", anonymous.equals(refusal));
    }

    private static void loseAcknowledgements(Stage stage) {
        stage.world.network().lose(inRaft(Message.AppendResponse.class::isInstance));
    }

    private static void mendSoon(Stage stage) {
        stage.pass(MOMENT);
        stage.world.network().mend();
    }

    private static boolean isRenewed(Stage stage, List<Outcome> renewal) {
        return ((Response.LeaseKeepAlive) stage.response(renewal)).ttlSeconds() > 0;
    }

    /** The next leader's log ends before the read's index, and nobody writes. */
    public static void discardWhatAReadAwaits(Stage stage) {
        SimMember leader = stage.leader();
        SimMember restarted = stage.followers().get(0);
        SimMember other = stage.followers().get(1);
        announceLostEntries(stage);
        List<List<Outcome>> reads =
                List.of(stage.send(restarted, MemberAccess::linearize), stage.send(other, MemberAccess::linearize));
        stage.pass(MOMENT);
        stage.on(restarted, () -> Objects.requireNonNull(restarted.process()).kill(ActorKind.RAFT_MEMBER));
        leader.crash();
        stage.world.network().mend();
        stage.await(
                "the reads ask the next leader",
                stage.world.electionTimeout().multipliedBy(6),
                () -> reads.stream().noneMatch(List::isEmpty));
        reads.forEach(stage::response);
    }

    /** Reads pass an announced entry that no follower has, but not one that a follower may have committed. */
    public static void readPastLostEntries(Stage stage) {
        Duration patience = stage.world.electionTimeout().multipliedBy(2);
        stage.ask(stage.leader(), new Request.LeaseGrant(1, 600));
        stage.ask(stage.leader(), new Request.LeaseGrant(2, 600));
        announceLostEntries(stage);
        List<List<Outcome>> reads = stage.world.members().stream()
                .map(member -> stage.send(member, MemberAccess::linearize))
                .toList();
        stage.await(
                "reads pass the lost entries", patience, () -> reads.stream().noneMatch(List::isEmpty));
        reads.forEach(stage::response);
        stage.world.network().mend();
        stage.ask(stage.leader(), Stage.put("k", 1, 0));
        stage.pass(stage.world.electionTimeout());

        SimMember committer = stage.followers().getFirst();
        Predicate<Message> hidesTheCommit = message -> message instanceof Message.AppendResponse
                || message instanceof Message.AppendRequest && message.to() != committer.id();
        Predicate<Message> isItsReport =
                message -> message instanceof Message.HeartbeatResponse && message.from() == committer.id();
        stage.world.network().lose(inRaft(hidesTheCommit.or(isItsReport)));
        stage.ask(committer, new Request.LeaseRevoke(1));
        expectReadToWait(stage, "a read waits for what a silent follower may have committed", patience);
        List<Outcome> ofRevoked = stage.send(stage.leader(), (node, reply) -> node.keepAlive(1, reply));
        List<Outcome> ofOther = stage.send(stage.leader(), (node, reply) -> node.keepAlive(2, reply));
        stage.await("a keep-alive waits for no silent follower", MOMENT, () -> !ofOther.isEmpty());
        stage.expect("that lease is renewed", isRenewed(stage, ofOther));
        stage.world.network().lose(inRaft(hidesTheCommit));
        expectReadToWait(stage, "a read waits for what a follower has on its disk", patience);
        stage.world.network().mend();
        stage.expect("a lease that the follower has revoked is not renewed", !isRenewed(stage, ofRevoked));
    }

    private static void expectReadToWait(Stage stage, String rule, Duration time) {
        List<Outcome> read = stage.send(stage.leader(), MemberAccess::linearize);
        stage.pass(time);
        stage.expect(rule, read.stream().noneMatch(Outcome.Done.class::isInstance));
    }

    /** A revocation replaces an entry that the leader has looked at. It leads again before it has applied that. */
    public static void replaceWhatAKeepAliveHasSeen(Stage stage) {
        SimMember leader = stage.leader();
        List<SimMember> others = stage.followers();
        stage.ask(leader, new Request.LeaseGrant(1, 600));
        announceLostEntries(stage);
        stage.expect(
                "a renewal waits for no commit",
                isRenewed(stage, stage.send(leader, (node, reply) -> node.keepAlive(1, reply))));

        leader.keepBusy(stage.world.electionTimeout().multipliedBy(8).toNanos());
        stage.world.network().mend();
        stage.isolate(leader);
        stage.await(
                "another member leads", () -> !leader.leads() && others.stream().anyMatch(SimMember::leads));
        stage.ask(stage.leader(), new Request.LeaseRevoke(1));
        stage.world.network().mend();
        stage.pass(stage.world.electionTimeout());
        stage.moveLeader(leader);
        stage.pass(MOMENT);
        stage.expect(
                "a revoked lease is not renewed",
                !isRenewed(stage, stage.send(leader, (node, reply) -> node.keepAlive(1, reply))));
    }

    /** A deposed leader has entries that nobody else has, and hears the announcement before the entries. */
    public static void announceToAStaleTail(Stage stage) {
        SimMember deposed = stage.leader();
        List<SimMember> others = stage.followers();
        stage.isolate(deposed);
        stage.send(deposed, new Question.Submit(Stage.put("stale", 1, 0)));
        stage.await(
                "another member leads",
                () -> !deposed.leads() && others.stream().anyMatch(SimMember::leads));
        stage.ask(stage.leader(), Stage.put("k", 1, 0));

        stage.world.network().mend();
        stage.world
                .network()
                .lose(inRaft(message -> message instanceof Message.AppendRequest append
                        && !append.entries().isEmpty()));
        stage.send(stage.leader(), new Question.Submit(Stage.put("k", 1, 0)));
        stage.pass(stage.world.electionTimeout());
        stage.world.network().mend();
        stage.pass(stage.world.electionTimeout());
    }

    private static void announceLostEntries(Stage stage) {
        stage.pass(MOMENT);
        stage.world.network().lose(inRaft(Message.AppendRequest.class::isInstance));
        for (int i = 0; i < 5; i++) {
            stage.send(stage.leader(), new Question.Submit(Stage.put("lost", 1, 0)));
        }
        stage.pass(MOMENT);
    }
}
