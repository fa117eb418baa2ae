package dev.akkad.sim.world;

import dev.akkad.machine.request.Outcome;
import dev.akkad.member.client.MemberAccess;
import dev.akkad.member.client.Reply;
import dev.akkad.sim.loop.Host;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.workload.Question;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The network between clients and members. Requests and responses are lost independently.
 *
 * <p>At most one of two callbacks runs: {@code answered}, or {@code refused} if the connection was refused, in which
 * case the request certainly had no effect.
 */
public final class ClientNetwork {
    private static final long LEAST_NANOS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final long MEAN_NANOS = TimeUnit.MICROSECONDS.toNanos(400);
    private static final int PERMILLE = 1000;

    private final World world;
    private final SplittableRandom random;
    private final Answers answers;

    ClientNetwork(World world) {
        this.world = world;
        this.random = world.options().stream("clients' network");
        this.answers = new Answers(world);
    }

    public void start() {
        answers.start();
    }

    public long delayNanos() {
        return LEAST_NANOS + (long) (-Math.log(1 - random.nextDouble()) * MEAN_NANOS);
    }

    private boolean isLost() {
        return world.isInFaultPhase()
                && random.nextInt(2 * PERMILLE) < world.options().of(Setting.CLIENT_LOSS_PERMILLE);
    }

    /** The process's client interface, authenticated if the run has users. */
    MemberAccess asClient(SimMember.Process process) {
        return world.options().of(Setting.USERS) == 0
                ? process.node()
                : process.node().as(Administrator.CALLER);
    }

    public void ask(SimMember member, Question question, Consumer<Outcome> answered, Runnable refused) {
        askUntraced(member, question, traced(member, question).andThen(answered), refused);
    }

    private Consumer<Outcome> traced(SimMember member, Question question) {
        long askedNanos = world.loop().nowNanos();
        return outcome -> {
            String text = "asks " + member.name() + " for a " + CallText.of(question) + ": " + CallText.of(outcome);
            world.show(
                    "call",
                    "others",
                    Map.of(
                            "text",
                            text,
                            "from",
                            askedNanos,
                            "until",
                            world.loop().nowNanos()));
        };
    }

    /** For a client that tells the trace of its calls itself. */
    void askUntraced(SimMember member, Question question, Consumer<Outcome> answered, Runnable refused) {
        send(member, question, answered, refused, () -> true, () -> answers.received(member, question));
    }

    /** @param wanted whether the client still waits; a member retries some requests for as long as it does */
    void ask(
            SimMember member, Question question, Consumer<Outcome> answered, Runnable refused, BooleanSupplier wanted) {
        send(member, question, traced(member, question).andThen(answered), refused, wanted, () -> outcome -> {});
    }

    /** Asks a random member; a refused connection is like a lost request. */
    public void askAny(SplittableRandom choice, Question question, Consumer<Outcome> answered) {
        ask(world.randomMember(choice), question, answered, () -> {});
    }

    /** @param arrived called when the request reaches a process; returns the check for its answer */
    private void send(
            SimMember member,
            Question question,
            Consumer<Outcome> answered,
            Runnable refused,
            BooleanSupplier wanted,
            Supplier<Consumer<Outcome>> arrived) {
        if (isLost()) {
            world.tally().count("requests lost");
            return;
        }
        String intended = member.answering();
        world.later(delayNanos(), () -> {
            SimMember.Process process = member.process();
            // No connection outlives its process.
            if (process == null || !member.incarnation().equals(intended) || member.isOfOtherFounding()) {

                world.later(delayNanos(), refused);
                return;
            }
            Consumer<Outcome> check = arrived.get();
            Reply<Outcome> reply = new Reply<>() {
                @Override
                public void complete(Outcome outcome) {
                    check.accept(outcome);
                    if (outcome instanceof Outcome.Done done) {
                        member.answeredAt(done.response().revision());
                    }
                    answer(process.host(), outcome, answered);
                }

                @Override
                public boolean isWanted() {
                    return wanted.getAsBoolean();
                }
            };
            world.loop().submit(process.host(), () -> question.ask(asClient(process), reply));
        });
    }

    private void answer(Host host, Outcome outcome, Consumer<Outcome> answered) {
        if (!host.isAlive()) {
            return;
        }
        if (isLost()) {
            world.tally().count("answers lost");
            return;
        }
        world.later(delayNanos(), () -> answered.accept(outcome));
    }
}
