package dev.akkad.sim.script;

import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.member.client.MemberAccess;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.raft.Message;
import dev.akkad.sim.network.Network;
import dev.akkad.sim.world.SimMember;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/** The {@code Script}s in which what a leader hears is not enough to confirm it. */
public final class AskerScripts {
    private static final Duration MOMENT = Duration.ofMillis(50);

    private AskerScripts() {}

    /** Needs four members. The leader and the asker would be two of three, if the leader were still a voter. */
    public static void askARemovedLeader(Stage stage) {
        Network network = stage.world.network();
        SimMember first = stage.leader();
        SimMember removed = stage.followers().get(0);
        SimMember asker = stage.followers().get(1);
        SimMember heir = stage.followers().get(2);
        // The removal and its successor's empty entry come next, and then the confirmation of the removal.
        long confirmation = first.node().status().raft().committed() + 3;

        // A leader never proposes its own removal, so this one must inherit it.
        network.cut(first.id(), asker.id());
        network.cut(first.id(), heir.id());
        stage.remove(removed);
        stage.pass(MOMENT);
        stage.isolate(first);
        network.lose(inRaft(message -> message instanceof Message.AppendRequest append
                && append.to() == heir.id()
                && append.prevIndex() + append.entries().size() >= confirmation));
        stage.await("the removal is applied", () -> heir.node().members().size() == 3);
        stage.expect("the removed member leads", removed.leads());
        stage.pass(MOMENT);

        askBehindTheSuccessorsBack(stage, removed, asker);
    }

    /** Needs five members. */
    public static void askInAMinority(Stage stage) {
        askBehindTheSuccessorsBack(stage, stage.leader(), stage.followers().getFirst());
    }

    /** The two sleep while the others elect a leader and write, and then hear only each other. */
    private static void askBehindTheSuccessorsBack(Stage stage, SimMember leader, SimMember asker) {
        Network network = stage.world.network();
        List<SimMember> outdated = List.of(leader, asker);
        List<SimMember> others = stage.world.members().stream()
                .filter(member -> !outdated.contains(member))
                .toList();
        outdated.forEach(member -> stage.world.loop().pause(member.host()));
        network.mend();
        outdated.forEach(stage::isolate);
        stage.await("the others elect a leader", () -> others.stream().anyMatch(SimMember::leads));
        stage.ask(others.getLast(), Stage.put("k", 1, 0));

        network.mend(leader.id(), asker.id());
        network.mend(asker.id(), leader.id());
        outdated.forEach(member -> stage.world.loop().resume(member.host()));
        expectNoSuccess(stage, "two that are no majority confirm no read", stage.send(asker, MemberAccess::linearize));
    }

    /** The keep-alive reaches its leader only after the follower that sent it has elected another. */
    public static void delayAKeepAlive(Stage stage) {
        Network network = stage.world.network();
        SimMember deposed = stage.leader();
        SimMember asker = stage.followers().get(0);
        SimMember heir = stage.followers().get(1);
        if (stage.world.options().seed() % 2 == 0) {
            network.downgrade(asker.id());
        }
        stage.ask(asker, new Request.LeaseGrant(1, 600));
        network.lose(inRaft(message -> message.to() == asker.id()));
        stage.ask(deposed, Stage.put("k", 1, 0)); // Now the asker's log is too short to win.

        Predicate<PeerMessage> ofDeposed =
                inRaft(message -> message.from() == deposed.id() || message.to() == deposed.id());
        network.lose(ofDeposed);
        network.clog(asker.id(), deposed.id());
        List<Outcome> renewal = stage.send(asker, (node, reply) -> node.keepAlive(1, reply));
        stage.pass(MOMENT);
        network.lose(ofDeposed.or(PeerMessage.KeepAliveRequest.class::isInstance));
        stage.world.loop().pause(deposed.host());
        stage.await("the others elect a leader", heir::leads);
        stage.ask(heir, Stage.put("k", 1, 0));

        stage.world.loop().resume(deposed.host());
        List<Outcome> read = stage.send(deposed, MemberAccess::linearize);
        stage.pass(MOMENT);
        network.unclog(asker.id(), deposed.id());
        stage.pass(MOMENT);
        stage.expect("the deposed leader has not noticed", deposed.leads());
        expectNoSuccess(stage, "an old keep-alive confirms no other read", read);
        expectNoSuccess(stage, "no renewal follows the successor's election", renewal);
    }

    /** The answers to a round of heartbeats reach their leader only after its successor has written. */
    public static void delayARound(Stage stage) {
        Network network = stage.world.network();
        SimMember deposed = stage.leader();
        List<SimMember> others = stage.followers();
        long term = deposed.node().status().raft().term();
        network.lose(inRaft(message -> message.to() == deposed.id() && message.term() > term));
        others.forEach(other -> network.clog(other.id(), deposed.id()));
        stage.send(deposed, MemberAccess::linearize);
        stage.pass(MOMENT);
        stage.world.loop().pause(deposed.host());
        stage.await("the others elect a leader", () -> others.stream().anyMatch(SimMember::leads));
        stage.ask(others.getFirst(), Stage.put("k", 1, 0));

        stage.world.loop().resume(deposed.host());
        List<Outcome> read = stage.send(deposed, MemberAccess::linearize);
        stage.pass(MOMENT);
        others.forEach(other -> network.unclog(other.id(), deposed.id()));

        stage.expect("the deposed leader has not noticed", deposed.leads());
        expectNoSuccess(stage, "an old round confirms no later read", read);
    }

    private static void expectNoSuccess(Stage stage, String rule, List<Outcome> answer) {
        stage.pass(MOMENT);
        stage.expect(rule, answer.stream().noneMatch(Outcome.Done.class::isInstance));
    }

    /** Chooses the payloads that contain such a message. */
    static Predicate<PeerMessage> inRaft(Predicate<Message> isChosen) {
        return payload -> payload instanceof PeerMessage.RaftBatch batch
                && batch.messages().stream().anyMatch(isChosen);
    }
}
