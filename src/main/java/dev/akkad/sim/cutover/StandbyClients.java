package dev.akkad.sim.cutover;

import dev.akkad.base.Bytes;
import dev.akkad.base.EnumNames;
import dev.akkad.machine.Machine;
import dev.akkad.machine.lease.Lease;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.request.StandbyState.Mode;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.script.Stage;
import dev.akkad.sim.workload.Question;
import dev.akkad.sim.workload.Requests;
import dev.akkad.sim.workload.Workload;
import dev.akkad.sim.world.World;
import java.util.List;
import java.util.SplittableRandom;

/** Clients that call both clusters in every state, and check that the members answer only while they serve. */
final class StandbyClients {
    private static final int TTL_SECONDS_MAX = 6;
    private static final int KEPT_MAX = 30;

    private final World world;
    private final StandbyModel model;
    private final OtherCluster other;
    private final LeaseDeadlines deadlines;
    private final SplittableRandom random;
    private final Workload workload;
    private long count;

    StandbyClients(World world, StandbyModel model, OtherCluster other, LeaseDeadlines deadlines) {
        this.world = world;
        this.model = model;
        this.other = other;
        this.deadlines = deadlines;
        this.random = world.options().stream("standby's clients");
        this.workload = new Workload(world.options(), random);
    }

    void start() {
        if (world.isWorking()) {
            next();
            world.laterMillis(1 + random.nextLong(1 + 2 * world.options().of(Setting.THINK_MILLIS)), this::start);
        }
    }

    private void next() {
        count++;
        String user = "guest" + random.nextInt(3);
        switch (random.nextInt(40)) {
            case 0, 1 -> submit(new Request.LeaseGrant(count, 1L + random.nextInt(TTL_SECONDS_MAX)));
            case 2, 3, 4, 5 -> submit(Stage.put("l" + count, 1, randomLease()));
            case 6, 7, 8, 9 -> keepAlive(randomLease());
            case 10 -> submit(new Request.LeaseRevoke(randomLease()));
            case 11 ->
                submit(
                        random.nextBoolean()
                                ? new AuthRequest.UserAdd(user, Bytes.EMPTY, true)
                                : new AuthRequest.UserDelete(user));
            case 12 -> compact();
            default -> submit(Requests.of(workload.next("v" + count)));
        }
    }

    private long randomLease() {
        List<Lease> leases = other.machine().leases();
        return leases.isEmpty()
                ? count
                : leases.get(random.nextInt(leases.size())).id();
    }

    private void compact() {
        if (world.isCompacted()) {
            submit(new Request.Compact(Math.max(1, other.machine().revision() - random.nextInt(KEPT_MAX)), false));
        }
    }

    private void submit(Request request) {
        boolean isRead = Machine.isReadOnly(request);
        boolean isLocal = isRead && Machine.isSerializable(request);
        if (!isRead) {
            other.write(request);
        }
        long revision = other.machine().revision();
        long stateId = model.stateId();
        long promotions = model.promotions();
        boolean served = model.mode() == Mode.SERVING;
        world.clientNetwork().askAny(random, new Question.Submit(request), outcome -> {
            if (isStandbyRefusal(outcome)) {
                world.tally().count("requests refused by a standby");
                forbid(isLocal || served && model.stateId() == stateId, "was refused without a cause", request);
            } else if (outcome instanceof Outcome.Done done && !isLocal) {
                world.tally().count(isRead ? "reads answered" : "writes answered");
                forbid(
                        !served && model.promotions() == promotions,
                        "was answered although the cluster must not serve",
                        request);
                forbid(done.response().revision() < revision, "was answered from before revision " + revision, request);
            }
        });
    }

    /** A leader renews without waiting for its machine, so only a fence that it has confirmed stops it. */
    private void keepAlive(long lease) {
        long askedNanos = world.loop().nowNanos();
        long promotions = model.promotions();
        boolean wasFenced = model.isFenceConfirmed();
        world.clientNetwork().askAny(random, (node, reply) -> node.keepAlive(lease, reply), outcome -> {
            if (isStandbyRefusal(outcome)) {
                world.tally().count("keep-alives refused by a standby");
            } else if (outcome instanceof Outcome.Done done
                    && done.response() instanceof Response.LeaseKeepAlive renewal) {
                forbid(
                        wasFenced && model.promotions() == promotions,
                        "was answered although the cluster must not serve",
                        renewal);
                if (renewal.ttlSeconds() > 0) {
                    world.tally().count("leases renewed");
                    deadlines.renewed(lease, askedNanos);
                } else {
                    forbid(other.machine().lease(lease) != null, "did not find a lease that is alive", renewal);
                }
            }
        });
    }

    private static boolean isStandbyRefusal(Outcome outcome) {
        return outcome instanceof Outcome.Refused refused
                && (refused.error() == EtcdError.STANDBY || refused.error() == EtcdError.CUTTING_OVER);
    }

    private void forbid(boolean happened, String what, Object call) {
        if (happened) {
            world.unsafe("a %s %s. The cluster's mode is %s"
                    .formatted(call.getClass().getSimpleName(), what, EnumNames.of(model.mode())));
        }
    }
}
