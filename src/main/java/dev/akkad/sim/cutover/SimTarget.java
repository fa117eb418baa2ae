package dev.akkad.sim.cutover;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.request.Response.AlarmMember;
import dev.akkad.machine.request.Response.Standby;
import dev.akkad.machine.request.StandbyRequest;
import dev.akkad.machine.request.StandbyState.Mode;
import dev.akkad.sim.script.Stage;
import dev.akkad.sim.workload.Question;
import dev.akkad.sim.world.SimMember;
import dev.akkad.tools.cutover.Party;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The simulated cluster as the target of a cut-over. Every call is repeated until it succeeds. */
final class SimTarget implements Party<RuntimeException> {
    private static final Duration RETRY = Duration.ofMillis(200);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Stage stage;
    private final SplittableRandom random;

    SimTarget(Stage stage, SplittableRandom random) {
        this.stage = stage;
        this.random = random;
    }

    @Override
    public long id() {
        return 0xAD;
    }

    @Override
    public boolean hasStandbyState() {
        return true;
    }

    @Override
    public Standby status() {
        return (Standby) submit(new StandbyRequest.Status());
    }

    @Override
    public Standby transition(Standby from, Mode to, long stateId, long peer) {
        return (Standby) submit(new StandbyRequest.Transition(from.state().id(), to, stateId, peer, 0));
    }

    @Override
    public Lineage lineage() {
        SimMember member = randomMember();
        call(() -> member, new StandbyRequest.Status());
        stage.await(
                "the member is ready",
                TIMEOUT,
                () -> member.isUp() && member.node().whenReady().isDone());
        return member.node().diagnosis().autopilot().lineage();
    }

    @Override
    public void awaitMembers() {
        stage.world.members().forEach(member -> call(() -> member, new StandbyRequest.Status()));
    }

    /** The scripts raise none. */
    @Override
    public List<AlarmMember> alarms() {
        return List.of();
    }

    @Override
    public void setAlarm(AlarmMember alarm, boolean isActive) {
        throw new UnsupportedOperationException("a target is not fenced");
    }

    Response submit(Request request) {
        return call(this::randomMember, request);
    }

    SimMember randomMember() {
        return stage.world.randomMember(random);
    }

    private Response call(Supplier<SimMember> member, Request request) {
        List<Response> responses = new ArrayList<>();
        ask(member, request, responses);
        stage.await("a " + request.getClass().getSimpleName() + " succeeds", TIMEOUT, () -> !responses.isEmpty());
        return responses.get(0);
    }

    private void ask(Supplier<SimMember> member, Request request, List<Response> responses) {
        if (responses.isEmpty()) {
            Consumer<Outcome> answered = outcome -> {
                if (outcome instanceof Outcome.Done done) {
                    responses.add(done.response());
                }
            };
            stage.world.clientNetwork().ask(member.get(), new Question.Submit(request), answered, () -> {});
            stage.world.later(RETRY.toNanos(), () -> ask(member, request, responses));
        }
    }
}
