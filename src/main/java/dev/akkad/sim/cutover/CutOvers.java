package dev.akkad.sim.cutover;

import dev.akkad.base.EnumNames;
import dev.akkad.machine.Machine;
import dev.akkad.machine.kv.ReadBudget;
import dev.akkad.machine.lease.Lease;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.request.StandbyRequest;
import dev.akkad.machine.request.StandbyState;
import dev.akkad.machine.request.StandbyState.Mode;
import dev.akkad.member.client.MemberAccess;
import dev.akkad.sim.check.Prose;
import dev.akkad.sim.judge.Judge;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.script.Stage;
import dev.akkad.sim.workload.Question;
import dev.akkad.sim.world.Administrator;
import dev.akkad.sim.world.CallText;
import dev.akkad.sim.world.LocalReader;
import dev.akkad.sim.world.SimMember;
import dev.akkad.sim.world.SimWatcher;
import dev.akkad.sim.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Scripts that move the clients to the {@link OtherCluster} and back, in the steps of {@code akkadctl follow}. */
public final class CutOvers {
    private static final Duration RETRY = Duration.ofMillis(200);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int SERVING_MILLIS_MAX = 4000;
    private static final int STANDBY_MILLIS_MAX = 2500;
    private static final int STEP_MILLIS_MAX = 1000;
    private static final int DELAY_MILLIS_MAX = 10_000;
    private static final int BUMP_MAX = 1000;
    private static final int BATCH = 50;
    private static final long PEER = 0xC2;
    private static final Question STATUS = new Question.Submit(new StandbyRequest.Status());

    private final Stage stage;
    private final World world;
    private final SplittableRandom random;
    private final LeaseDeadlines deadlines;
    private final OtherCluster other;
    private final StandbyModel model;
    private long stateIds;

    private CutOvers(Stage stage) {
        this.stage = stage;
        this.world = stage.world;
        this.random = world.options().stream("cut-overs");
        this.deadlines = new LeaseDeadlines(world);
        this.other = new OtherCluster(world, deadlines);
        this.model = new StandbyModel(world, other, deadlines);
        world.consensus().whenCommitted(model::committed);
    }

    public static void moveBackAndForth(Stage stage) {
        new CutOvers(stage).moveUnderFaults();
    }

    public static void standByIdly(Stage stage) {
        new CutOvers(stage).standBy(Duration.ofSeconds(stage.world.options().of(Setting.SECONDS)));
    }

    private void moveUnderFaults() {
        world.clientNetwork().start();
        world.operator().start();
        world.disturbances().start();
        new LocalReader(world).start();
        submit(Stage.put("a", 1, 0)); // without any key, a hash depends on the progress of compaction
        if (world.options().of(Setting.USERS) != 0) {
            enableAuthentication();
        }
        world.watchers().forEach(SimWatcher::start);
        new StandbyClients(world, model, other, deadlines).start();
        new SimReplicator(world, model, other, 0).start();
        new SimReplicator(world, model, other, 1).start();
        world.nemesis().resume();
        world.later(faultPhase().toNanos(), this::heal);
        while (world.findings().isEmpty() && (world.isInFaultPhase() || model.mode() != Mode.SERVING)) {
            if (model.mode() == Mode.SERVING) {
                tryToLeave();
            } else {
                tryToReturn();
            }
        }
        if (world.findings().isEmpty()) {
            // Once more without faults, because an election would start timers that the transition did not.
            leave();
            world.stopWork();
            returnForGood();
            world.watchers().forEach(SimWatcher::hurry);
            stage.await(
                    "the watchers catch up",
                    () -> world.watchers().stream()
                            .allMatch(watcher -> watcher.isAt(other.machine().revision())));
        }
        new Judge(world).watchesAcrossBumps();
    }

    private void standBy(Duration time) {
        stage.ask(stage.leader(), new Request.LeaseGrant(1, 30));
        stage.ask(stage.leader(), Stage.put("l", 1, 1));
        stage.ask(stage.leader(), Stage.put("k", 1, 0));
        leave();
        stage.pass(time.dividedBy(2));
        world.members().forEach(SimMember::crash);
        world.members().forEach(SimMember::start);
        stage.pass(time.dividedBy(2));
        compareMembers();
        stage.expect("the lease is still there", other.machine().lease(1) != null);
        returnForGood();
    }

    private void enableAuthentication() {
        repeat(
                "enabling authentication",
                () -> Administrator.SET_UP.forEach(this::send),
                () -> other.machine().accounts().isEnabled());
        awaitMembers();
    }

    private Duration faultPhase() {
        return Duration.ofSeconds(world.options().of(Setting.SECONDS));
    }

    private void heal() {
        world.nemesis().stop();
        world.calm();
        keepHealed();
    }

    /** Repeats, because a crash or an alarm may still be in flight. */
    private void keepHealed() {
        world.nemesis().healAndSuspendUntil(Long.MAX_VALUE);
        world.laterMillis(STEP_MILLIS_MAX, this::keepHealed);
    }

    private void tryToLeave() {
        pause(SERVING_MILLIS_MAX);
        if (random.nextBoolean()) { // so that leases expire between the fence's commit and its application
            world.members().stream().filter(SimMember::leads).forEach(this::keepBusy);
        }
        move(Mode.FENCED);
        if (random.nextInt(8) == 0) {
            move(Mode.SERVING);
            return;
        }
        confirmFence();
        pause(STEP_MILLIS_MAX);
        switch (random.nextInt(8)) {
            case 0 -> move(Mode.SERVING);
            case 1 -> move(Mode.STANDBY, Mode.SERVING);
            case 2 -> promote();
            default -> move(Mode.STANDBY);
        }
    }

    private void tryToReturn() {
        other.setServing(true);
        pause(STANDBY_MILLIS_MAX);
        move(Mode.HELD);
        if (random.nextInt(8) == 0) {
            move(Mode.STANDBY);
            return;
        }
        drain();
        if (random.nextBoolean()) { // otherwise a lagging member gets the replay and the transition together
            compareMembers();
        }
        switch (random.nextInt(8)) {
            case 0, 1 -> move(Mode.SERVING, Mode.STANDBY);
            case 2 -> promote();
            case 3 -> {
                move(Mode.STANDBY);
                promote();
            }
            default -> move(Mode.SERVING);
        }
    }

    private void leave() {
        move(Mode.FENCED);
        confirmFence();
        move(Mode.STANDBY);
    }

    private void returnForGood() {
        move(Mode.HELD);
        move(Mode.SERVING);
        stage.await("all leases expire", () -> other.machine().leases().isEmpty());
        move(Mode.FENCED); // stops automatic compaction
        compareMembers();
    }

    private void confirmFence() {
        awaitMembers();
        model.fenceConfirmed();
        compareMembers();
    }

    private void drain() {
        other.setServing(false);
        Machine source = other.machine();
        long reached = call(() -> world.randomMember(random), STATUS).revision();
        do {
            long expected = Math.min(reached + BATCH, source.revision());
            reached = submit(other.batch(model.stateId(), reached + 1, BATCH)).revision();
            stage.expect("a replay reaches revision " + expected, reached == expected, "it reaches " + reached);
        } while (reached < source.revision());
        submit(new StandbyRequest.CopyCompaction(model.stateId(), source.compactRevision()));
        submit(new StandbyRequest.CopyAccounts(model.stateId(), source.accounts()));
    }

    /** Several modes race, as a cut-over does with its abort. */
    private void move(Mode... modes) {
        decide(Arrays.stream(modes)
                .map(mode -> new StandbyRequest.Transition(model.stateId(), mode, ++stateIds, PEER, 0))
                .toList());
    }

    /** A bump compacts, which the watchers of a run without compactions do not expect. */
    private void promote() {
        if (world.isCompacted()) {
            decide(List.of(new StandbyRequest.Transition(
                    model.stateId(), Mode.SERVING, ++stateIds, 0, random.nextInt(1, BUMP_MAX))));
        } else if (model.mode() != Mode.STANDBY) {
            move(Mode.SERVING);
        }
    }

    private void decide(List<StandbyRequest.Transition> rivals) {
        long before = model.stateId();
        String modes = rivals.stream().map(rival -> EnumNames.of(rival.mode())).collect(Collectors.joining(" or "));
        repeat("the change of mode to " + modes, () -> rivals.forEach(this::send), () -> model.stateId() != before);
        rivals.forEach(this::send);
        world.laterMillis(random.nextInt(DELAY_MILLIS_MAX), () -> rivals.forEach(this::send));
    }

    private void awaitMembers() {
        for (SimMember member : world.members()) {
            StandbyState state = ((Response.Standby) call(() -> member, STATUS)).state();
            stage.expect(
                    member.name() + " is in " + describe(model.mode(), model.stateId()),
                    state.mode() == model.mode() && state.id() == model.stateId(),
                    "it is in " + describe(state.mode(), state.id()));
        }
    }

    private static String describe(Mode mode, long stateId) {
        return "the mode %s, with the state id %d".formatted(EnumNames.of(mode), stateId);
    }

    /** Only while neither cluster takes writes. */
    private void compareMembers() {
        awaitMembers();
        Machine source = other.machine();
        for (SimMember member : world.members()) {
            Outcome hash = source.hashKv(0);
            expectAsSource(member, "hash", hash, call(() -> member, (node, reply) -> node.hashKv(0, reply)));
            Response.LeaseLeases leases = (Response.LeaseLeases) call(() -> member, MemberAccess::leases);
            List<String> expected = source.leases().stream()
                    .map(Lease::id)
                    .map(Long::toHexString)
                    .toList();
            List<String> found =
                    leases.ids().stream().sorted().map(Long::toHexString).toList();
            stage.expect(
                    member.name() + " has the leases of its source",
                    expected.equals(found),
                    "it " + Prose.difference(expected, found));
            for (Request query : List.of(new AuthRequest.Status(), new AuthRequest.UserList())) {
                expectAsSource(
                        member,
                        "accounts",
                        source.read(Principal.SELF, query, ReadBudget.ENDLESS),
                        call(() -> member, new Question.Submit(query)));
            }
            world.tally().count("hashes compared");
        }
    }

    private void expectAsSource(SimMember member, String what, Outcome ofSource, Response response) {
        Outcome found = new Outcome.Done(response);
        stage.expect(
                "%s has the %s of its source".formatted(member.name(), what),
                ofSource.equals(found),
                "it answers \"%s\", and the source \"%s\"".formatted(CallText.of(found), CallText.of(ofSource)));
    }

    private void send(Request request) {
        world.clientNetwork().askAny(random, new Question.Submit(request), outcome -> {});
    }

    private Response submit(Request request) {
        return call(() -> world.randomMember(random), new Question.Submit(request));
    }

    /** Repeats a call until it succeeds. */
    private Response call(Supplier<SimMember> member, Question question) {
        List<Response> responses = new ArrayList<>();
        Consumer<Outcome> answered = outcome -> {
            if (outcome instanceof Outcome.Done done) {
                responses.add(done.response());
            }
        };
        repeat(
                "a call in the mode " + EnumNames.of(model.mode()),
                () -> world.clientNetwork().ask(member.get(), question, answered, () -> {}),
                () -> !responses.isEmpty());
        return responses.get(0);
    }

    private void repeat(String what, Runnable attempt, BooleanSupplier isDone) {
        retry(attempt, isDone);
        stage.await(what + " succeeds", faultPhase().plus(TIMEOUT), isDone);
    }

    private void retry(Runnable attempt, BooleanSupplier isDone) {
        if (!isDone.getAsBoolean()) {
            attempt.run();
            world.later(RETRY.toNanos(), () -> retry(attempt, isDone));
        }
    }

    private void keepBusy(SimMember member) {
        member.keepBusy(TimeUnit.MILLISECONDS.toNanos(random.nextInt(STEP_MILLIS_MAX)));
    }

    private void pause(int millisMax) {
        stage.pass(Duration.ofMillis(random.nextInt(millisMax)));
    }
}
