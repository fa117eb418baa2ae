package dev.akkad.sim.world;

import dev.akkad.base.EnumNames;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.sim.check.Action;
import dev.akkad.sim.check.History;
import dev.akkad.sim.check.Prose;
import dev.akkad.sim.workload.Question;
import dev.akkad.sim.workload.Requests;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Checks that members serve: retries a put, a linearizable get and a keep-alive on each until all are answered. */
public final class ServiceCheck {
    private static final long ATTEMPT_MILLIS = 1000;

    private enum Duty {
        PUT,
        GET,
        KEEP_ALIVE
    }

    private record Owed(SimMember member, Duty duty) {
        @Override
        public String toString() {
            return "a " + EnumNames.of(duty) + " at " + member.name();
        }
    }

    private final World world;
    private final long lease;
    private final Set<Owed> owed = new LinkedHashSet<>();

    /** @param lease the lease to renew; "not found" counts as an answer */
    public ServiceCheck(World world, List<SimMember> members, long lease) {
        this.world = world;
        this.lease = lease;
        for (SimMember member : members) {
            for (Duty duty : Duty.values()) {
                owed.add(new Owed(member, duty));
            }
        }
        List.copyOf(owed).forEach(this::ask);
    }

    /** Whether everything was answered. */
    public boolean isDone() {
        return owed.isEmpty();
    }

    /** Stops retrying. */
    void giveUp() {
        owed.clear();
    }

    /** The requests that are still unanswered. */
    public String unanswered() {
        return Prose.list(owed);
    }

    private void ask(Owed question) {
        if (!owed.contains(question)) {
            return;
        }
        question.member().start(); // it may have exited because of an earlier disk fault
        switch (question.duty()) {
            case PUT -> ask(question, Action.Write.put("k0", "recovery-" + world.nextClientId()));
            case GET -> ask(question, Action.Read.of("k0"));
            case KEEP_ALIVE ->
                ask(question, (node, reply) -> node.keepAlive(lease, reply), outcome -> {}, () -> {}, () -> {});
        }
    }

    private void ask(Owed question, Action action) {
        History.Call call =
                world.history().call(world.nextClientId(), question.member().answering(), action);
        ask(
                question,
                new Question.Submit(Requests.of(action)),
                outcome -> {
                    if (outcome instanceof Outcome.Done done) {
                        call.returned(Requests.result(done.response()));
                    } else {
                        call.unknown();
                    }
                },
                call::refused,
                call::unknown);
    }

    /**
     * @param refused runs if the connection is refused
     * @param unanswered runs when the attempt times out
     */
    private void ask(Owed question, Question what, Consumer<Outcome> answered, Runnable refused, Runnable unanswered) {
        boolean[] over = new boolean[1];
        world.clientNetwork()
                .ask(
                        question.member(),
                        what,
                        outcome -> {
                            if (!over[0]) {
                                over[0] = true;
                                answered.accept(outcome);
                                if (isAnswer(outcome)) {
                                    owed.remove(question);
                                }
                            }
                        },
                        () -> {
                            if (!over[0]) {
                                over[0] = true;
                                refused.run();
                            }
                        });
        world.laterMillis(ATTEMPT_MILLIS, () -> {
            if (!over[0]) {
                over[0] = true;
                unanswered.run();
            }
            ask(question);
        });
    }

    /** NOSPACE is the correct answer to a write while any disk is full. */
    private static boolean isAnswer(Outcome outcome) {
        return outcome instanceof Outcome.Done || outcome.equals(new Outcome.Refused(EtcdError.NO_SPACE));
    }
}
