package dev.akkad.sim;

import dev.akkad.machine.Outcome;
import dev.akkad.member.Member;
import dev.akkad.member.Reply;
import dev.akkad.sim.loop.Host;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The way of clients to members and back. Requests and answers can be lost on it, each for itself.
 *
 * <p>Whoever asks hears at most one of two things: {@code answered}, or {@code refused} when nobody listened there, so
 * that for certain nothing was done.
 */
final class ClientNetwork {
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

    void start() {
        answers.start();
    }

    long delayNanos() {
        return LEAST_NANOS + (long) (-Math.log(1 - random.nextDouble()) * MEAN_NANOS);
    }

    private boolean isLost() {
        return world.isStormy()
                && random.nextInt(2 * PERMILLE) < world.options().of(Setting.CLIENT_LOSS_PERMILLE);
    }

    /** A process as the clients of this run may use it. */
    Member enter(SimMember.Process process) {
        return world.options().of(Setting.USERS) == 0
                ? process.node()
                : process.node().as(Administrator.CALLER);
    }

    void ask(SimMember member, Question question, Consumer<Outcome> answered, Runnable refused) {
        send(member, question, answered, refused, () -> true, () -> answers.taken(member, question));
    }

    /** @param wanted whether the client still waits, for what a member tries again as long as somebody does */
    void ask(
            SimMember member, Question question, Consumer<Outcome> answered, Runnable refused, BooleanSupplier wanted) {
        send(member, question, answered, refused, wanted, () -> outcome -> {});
    }

    /** @param arrived called when the request reaches a process; gives who checks its answer */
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
        String meant = member.answering();
        world.later(delayNanos(), () -> {
            SimMember.Process process = member.process();
            if (process == null || !member.incarnation().equals(meant)) { // no connection outlives its process

                world.later(delayNanos(), refused);
                return;
            }
            Consumer<Outcome> check = arrived.get();
            Reply<Outcome> reply = new Reply<>() {
                @Override
                public void complete(Outcome outcome) {
                    check.accept(outcome);
                    answer(process.host(), outcome, answered);
                }

                @Override
                public boolean isWanted() {
                    return wanted.getAsBoolean();
                }
            };
            world.loop().submit(process.host(), () -> question.ask(enter(process), reply));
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
