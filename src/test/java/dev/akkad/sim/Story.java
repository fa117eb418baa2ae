package dev.akkad.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.raft.RoleName;
import dev.akkad.sim.loop.Chance;
import dev.akkad.sim.network.Network;
import dev.akkad.sim.options.Options;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.report.TraceFile;
import dev.akkad.sim.script.Stage;
import dev.akkad.sim.workload.Question;
import dev.akkad.sim.world.SimMember;
import dev.akkad.sim.world.World;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The five stories of the page's Raft screen. The real members play them, and each caption waits for what it claims.
 */
@SuppressWarnings("ImmutableEnumChecker") // stateless functions
enum Story {
    ELECTION(3, Story::election),
    SPLIT_VOTE(3, Story::splitVote),
    PARTITION(5, Story::partition),
    STALE_READ(3, Story::staleRead),
    LEARNER(3, Story::learner);

    private static final Duration MOMENT = Duration.ofMillis(500);
    private static final Request READ =
            new Request.Range(KeyRange.single(Bytes.utf8("k")), 0, false, Request.RangeOptions.DEFAULT);

    private final int members;
    private final Consumer<Stage> steps;

    Story(int members, Consumer<Stage> steps) {
        this.members = members;
        this.steps = steps;
    }

    String fileName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-') + ".jsonl";
    }

    /** The trace, without the messages before the first caption. */
    List<String> play() {
        // Slow links, so that the eye can follow a message.
        Options options = Scenario.LOST_WAKE_UP
                .options(1)
                .with(Setting.MEMBERS, members)
                .with(Setting.STRICT, 0)
                .with(Setting.ELECTION_TICKS, 10)
                .with(Setting.LINK_MIN_MICROS, 60_000)
                .with(Setting.LINK_MEAN_MICROS, 2000);
        Chance.seedThisThread(options.seed());
        StringWriter text = new StringWriter();
        try (World world = new World(options, new TraceFile(text, options, Map.of()))) {
            Stage.play(world, stage -> {
                steps.accept(stage);
                stage.pass(MOMENT);
            });
            assertThat(world.findings().all()).isEmpty();
        }
        List<String> lines = text.toString().lines().toList();
        int begin = IntStream.range(0, lines.size())
                .filter(i -> lines.get(i).contains("\"what\":\"note\""))
                .findFirst()
                .orElseThrow();
        return Stream.concat(
                        lines.subList(0, begin).stream().filter(line -> !line.contains("\"packet\"")),
                        lines.subList(begin, lines.size()).stream())
                .toList();
    }

    private static void say(Stage stage, String caption) {
        stage.world.tell("note", "", () -> caption);
    }

    private static Stream<SimMember> in(RoleName role, List<SimMember> members) {
        return members.stream()
                .filter(member -> member.process().hosted().tail().role() == role);
    }

    private static SimMember awaitOne(Stage stage, RoleName role, List<SimMember> among) {
        stage.await("one is " + role, () -> in(role, among).findAny().isPresent());
        return in(role, among).findFirst().orElseThrow();
    }

    private static void election(Stage stage) {
        SimMember old = stage.leader();
        List<SimMember> others = stage.followers();
        say(stage, old.name() + " leads. It sends heartbeats (H), so the others know that it lives.");
        stage.pass(MOMENT);
        old.crash();
        say(
                stage,
                old.name()
                        + " dies. The heartbeats stop, and each follower waits for a random"
                        + " time of one to two seconds.");
        SimMember first = awaitOne(stage, RoleName.PRE_CANDIDATE, others);
        say(
                stage,
                first.name()
                        + " loses patience first. It asks whether it would get votes (P); asking changes nothing yet.");
        SimMember candidate = awaitOne(stage, RoleName.CANDIDATE, others);
        say(
                stage,
                "A majority would. " + candidate.name()
                        + " begins a new term, votes for itself and asks for votes (V).");
        SimMember next = awaitOne(stage, RoleName.LEADER, others);
        say(
                stage,
                "Two votes of three: " + next.name()
                        + " leads. It appends an entry of its own term (A), and writes go on.");
        stage.pass(MOMENT);
        old.start();
        say(stage, old.name() + " comes back, hears of the newer term, follows, and gets the entry that it missed.");
        stage.pass(MOMENT.multipliedBy(2));
    }

    private static void splitVote(Stage stage) {
        List<SimMember> two = stage.followers();
        Network network = stage.world.network();
        say(stage, "The leader dies, and the link between the other two is jammed for a moment.");
        stage.leader().crash();
        network.clog(two.get(0).id(), two.get(1).id());
        network.clog(two.get(1).id(), two.get(0).id());
        stage.await("both seek votes", () -> in(RoleName.PRE_CANDIDATE, two).count() == 2);
        stage.pass(Duration.ofMillis(80));
        network.mend();
        say(stage, "The jam clears. Both have lost patience, and each tells the other that it would vote for it.");
        stage.await("both stand", () -> in(RoleName.CANDIDATE, two).count() == 2);
        say(stage, "Both stand in the same term, and each votes for itself.");
        stage.pass(Duration.ofMillis(130));
        stage.expect("the vote is split", stage.world.consensus().isVoteSplit());
        say(
                stage,
                "A member has one vote in a term, so both refuse (✕). Nobody leads this term."
                        + " Each waits for a new random time.");
        SimMember winner = awaitOne(stage, RoleName.LEADER, two);
        say(
                stage,
                "The random times differed: " + winner.name()
                        + " asked first, and wins a later term. A split vote costs time, never safety.");
    }

    private static void partition(Stage stage) {
        SimMember old = stage.leader();
        List<SimMember> few = List.of(old, stage.followers().get(0));
        List<SimMember> many = stage.followers().subList(1, 4);
        for (SimMember one : few) {
            for (SimMember other : many) {
                stage.world.network().cut(one.id(), other.id());
                stage.world.network().cut(other.id(), one.id());
            }
        }
        say(
                stage,
                "The network splits: the leader " + old.name() + " and "
                        + few.get(1).name() + " on one side, three members on the other.");
        stage.pass(Duration.ofMillis(200));
        List<Outcome> early = stage.send(old, new Question.Submit(Stage.put("k", 1, 0)));
        say(
                stage,
                "A client writes to " + old.name()
                        + ". Two of five have the entry. That is no majority, so it stays"
                        + " dashed and the client waits.");
        SimMember next = awaitOne(stage, RoleName.LEADER, many);
        say(stage, "The three are a majority, and elect " + next.name() + ".");
        stage.ask(next, Stage.put("k", 2, 0));
        stage.expect("the minority has acknowledged nothing", early.isEmpty());
        say(
                stage,
                "A write to " + next.name()
                        + " reaches three of five, and is committed. The old leader, unheard"
                        + " by a majority, steps down.");
        stage.await("the old leader steps down", () -> !old.leads());
        stage.pass(MOMENT);
        stage.world.network().mend();
        say(
                stage,
                "The network heals. The new leader's entries replace the dashed one, which"
                        + " nobody was ever told had succeeded.");
        stage.response(early);
        say(
                stage,
                old.name()
                        + " knows that its client's write was dropped, and has proposed it"
                        + " again. All five logs agree.");
    }

    private static void staleRead(Stage stage) {
        SimMember old = stage.leader();
        List<SimMember> others = stage.followers();
        stage.ask(old, Stage.put("k", 1, 0));
        stage.isolate(old);
        stage.world.loop().pause(old.host());
        say(stage, "The leader " + old.name() + " holds a value. It is cut off, and its process stands still.");
        SimMember next = awaitOne(stage, RoleName.LEADER, others);
        stage.ask(next, Stage.put("k", 2, 0));
        say(stage, "The others elect " + next.name() + ", and a client overwrites the value there.");
        stage.pass(MOMENT);
        stage.world.loop().resume(old.host());
        List<Outcome> read = stage.send(old, new Question.Submit(READ));
        stage.expect("it still leads, for all it knows", old.leads());
        say(
                stage,
                old.name()
                        + " wakes, still believing that it leads, and a client asks it for the"
                        + " value. Its own copy is stale.");
        stage.pass(MOMENT);
        say(
                stage,
                "It does not answer. First a majority must confirm by heartbeats that it still"
                        + " leads: that is ReadIndex. None does.");
        stage.await("it steps down", () -> !old.leads());
        stage.expect("the read waits", read.isEmpty());
        stage.world.network().mend();
        say(
                stage,
                "The link returns. " + old.name()
                        + " follows, asks the leader how far the read must wait (R), and catches up.");
        stage.expect(
                "the read is fresh",
                ((Response.Range) stage.response(read)).kvs().get(0).value().length() == 2);
        say(stage, "Only now the client gets its answer: the new value.");
    }

    private static void learner(Stage stage) {
        World world = stage.world;
        say(
                stage,
                "A fourth member is to join. As a voter it would raise the majority to three before it has any data.");
        stage.pass(MOMENT);
        world.recruiter().add(MemberChange.Kind.ADD_LEARNER);
        say(stage, "So it is added as a learner. That change is an entry of the log like any other.");
        stage.await(
                "it starts",
                () -> world.members().size() == 4 && world.members().get(3).isUp());
        SimMember learner = world.members().get(3);
        say(stage, learner.name() + " starts empty. The leader sends it a snapshot (S), and then entries.");
        stage.await("it has caught up", () -> learner.node().whenReady().isDone());
        stage.ask(stage.leader(), Stage.put("k", 1, 0));
        say(stage, "It has every entry, but neither votes nor counts: two of the three voters still commit a write.");
        stage.pass(MOMENT);
        world.recruiter().promote();
        stage.await("it votes", () -> !learner.node().status().learner());
        say(stage, "One more entry promotes it. Now there are four voters, and a majority is three.");
    }
}
