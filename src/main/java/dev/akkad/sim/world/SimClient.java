package dev.akkad.sim.world;

import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.sim.check.Action;
import dev.akkad.sim.check.History;
import dev.akkad.sim.check.Result;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.workload.Question;
import dev.akkad.sim.workload.Requests;
import dev.akkad.sim.workload.Workload;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A client that reads and writes a few keys, one request at a time, and records the results in the history. It never
 * retries: an unanswered request stays indeterminate, and the client continues under a new id at another member.
 */
final class SimClient {
    /** Errors that guarantee that the request had no effect. */
    private static final Set<EtcdError> WITHOUT_EFFECT = Set.of(
            EtcdError.COMPACTED,
            EtcdError.FUTURE_REVISION,
            EtcdError.TOO_MANY_REQUESTS,
            EtcdError.DUPLICATE_KEY,
            EtcdError.NO_SPACE,
            EtcdError.NO_SPACE_TO_DELETE,
            EtcdError.CORRUPT,
            EtcdError.AUTH_OLD_REVISION,
            EtcdError.USER_EMPTY,
            EtcdError.LEASE_NOT_FOUND);

    private static final int PERMILLE = 1000;
    /** The mean number of requests before a client moves to another member. */
    private static final int REQUESTS_PER_MEMBER = 20;

    /** The deepest nesting that etcd accepts. */
    private static final int DEPTH_MAX = 127;

    private final World world;
    private final SplittableRandom random;
    private final SplittableRandom habits;
    private final Workload workload;
    private final String name;
    private int id;
    private int target;
    private int count;
    private History.@Nullable Call open;
    private long asked;

    SimClient(World world, int place) {
        this.world = world;
        this.name = "c" + place;
        this.random = world.options().stream("client " + place);
        this.habits = world.options().stream("habits of client " + place);
        this.workload = new Workload(world.options(), random);
        this.id = world.nextClientId(name);
        this.target = place % world.members().size();
    }

    void start() {
        pause();
    }

    private void pause() {
        double mean = TimeUnit.MILLISECONDS.toNanos(world.options().of(Setting.THINK_MILLIS));
        world.later((long) (-Math.log(1 - random.nextDouble()) * mean), this::next);
    }

    private void next() {
        if (!world.isWorking()) {
            return;
        }
        if (habits.nextInt(REQUESTS_PER_MEMBER) == 0) {
            target = habits.nextInt(world.members().size());
        }
        count++;
        ask(workload.next(name + "." + id + "-" + count));
    }

    private boolean happens(Setting permille) {
        return habits.nextInt(PERMILLE) < world.options().of(permille);
    }

    private void ask(Action action) {
        if (action instanceof Action.Write write && happens(Setting.NESTED_PERMILLE)) {
            int depth = 1 + habits.nextInt(DEPTH_MAX);
            ask(action, Requests.nested(write, depth), depth);
        } else if (action instanceof Action.Write write && happens(Setting.GREEDY_PERMILLE)) {
            ask(action, Requests.greedy(write), 1);
        } else {
            ask(action, Requests.of(action), 0);
        }
    }

    /** @param depth how many transactions of the request enclose the action */
    private void ask(Action action, Request request, int depth) {
        SimMember member = world.members().get(target);
        History.Call call = world.history().call(id, member.answering(), action);
        open = call;
        long number = ++asked;
        world.tally().count("requests");
        if (action instanceof Action.Read && member.isAdopting()) {
            world.tally().count("reads during an adoption");
        }
        world.tell("ask", name, () -> member.name() + " " + action);
        world.clientNetwork()
                .askUntraced(
                        member,
                        new Question.Submit(request),
                        outcome -> answered(number, action, depth, call, outcome),
                        () -> unanswered(number, call, true));
        world.laterMillis(world.options().of(Setting.CLIENT_TIMEOUT_MILLIS), () -> unanswered(number, call, false));
    }

    private void answered(long number, Action action, int depth, History.Call call, Outcome outcome) {
        if (number != asked || open != call) {
            return;
        }
        if (outcome instanceof Outcome.Done done) {
            open = null;
            Result result = Requests.result(done.response(), depth);
            call.returned(result);
            workload.told(action, result);
            world.tally().count(result instanceof Result.Found ? "reads answered" : "writes answered");
            world.tell("told", name, result::toString);
            world.loop().digest().add(result.revision());
            pause();
        } else if (outcome instanceof Outcome.Refused refused) {
            world.tally().count("refused: " + refused.error());
            unanswered(number, call, WITHOUT_EFFECT.contains(refused.error()));
        }
    }

    private void unanswered(long number, History.Call call, boolean forCertain) {
        if (number != asked || open != call) {
            return;
        }
        open = null;
        world.tell("unanswered", name, () -> forCertain ? "not done" : "unknown");
        if (forCertain) {
            call.refused();
        } else {
            call.unknown();
            world.tally().count("outcomes unknown");
            id = world.nextClientId(name);
        }
        target = random.nextInt(world.members().size());
        pause();
    }
}
