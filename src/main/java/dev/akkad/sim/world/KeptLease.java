package dev.akkad.sim.world;

import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.sim.check.Action;
import dev.akkad.sim.check.History;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.workload.Question;
import dev.akkad.sim.workload.Requests;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A lease whose holder sends a keep-alive every third of its TTL. It must not expire while an undisturbed majority
 * receives those keep-alives.
 */
public final class KeptLease {
    static final String PREFIX = LeaseHolder.PREFIX + "kept";

    private static final long POLL_MILLIS = 100;
    private static final int ELECTIONS = 4;
    private static final long ATTEMPT_MILLIS = 1000;

    private final World world;
    private final String key;
    private final long seconds;
    private final List<SimMember> members;
    private long id;
    private long count;
    private boolean held;
    private boolean released;

    /** @param members the members that the holder uses, in turn */
    public KeptLease(World world, String suffix, List<SimMember> members) {
        this.world = world;
        this.key = PREFIX + suffix;
        this.members = members;
        this.seconds = 1
                + TimeUnit.NANOSECONDS.toSeconds(
                        ELECTIONS * world.electionTimeout().toNanos());
        grant();
    }

    public long nanos() {
        return TimeUnit.SECONDS.toNanos(seconds);
    }

    /** Whether the lease is granted and its key is written. */
    public boolean isHeld() {
        return held;
    }

    /** Whether its key is gone although the lease was not released. */
    public boolean isLost() {
        return held && !released && world.revisions().isWithout(key);
    }

    /** Keeps a lease alive while faults are injected, and replaces it if it expires for lack of a majority. */
    static void keep(World world, int number) {
        if (!world.isInFaultPhase()) {
            return;
        }
        KeptLease lease = new KeptLease(world, String.valueOf(number), world.members());
        lease.poll(() -> keep(world, number + 1));
    }

    private void poll(Runnable next) {
        if (!world.isInFaultPhase()) {
            release();
        } else if (isLost()) {
            long quiet =
                    world.loop().nowNanos() - world.disturbances().majority().sinceNanos();
            boolean isReliable = world.options().of(Setting.LOSS_PERMILLE) == 0
                    && world.options().of(Setting.CLIENT_LOSS_PERMILLE) == 0;
            if (isReliable && quiet > 2 * nanos()) {
                world.unsafe("lease %x of %d s expired, although its keep-alives went to a sound majority"
                        .formatted(id, seconds));
            }
            release();
            next.run();
        } else {
            world.laterMillis(POLL_MILLIS, () -> poll(next));
        }
    }

    private SimMember next() {
        return members.get((int) (count++ % members.size()));
    }

    private void grant() {
        if (id != 0 || released) {
            return;
        }
        long now = world.loop().nowNanos();
        Request request = new Request.LeaseGrant(0, seconds);
        world.clientNetwork()
                .ask(
                        next(),
                        new Question.Submit(request),
                        outcome -> {
                            if (id == 0
                                    && outcome instanceof Outcome.Done done
                                    && done.response() instanceof Response.LeaseGrant grant) {
                                id = grant.id();
                                world.leases().granted(id, grant.ttlSeconds(), now);
                                put();
                                renew();
                            }
                        },
                        () -> {});
        world.laterMillis(ATTEMPT_MILLIS, this::grant);
    }

    private void put() {
        if (held || released || id == 0) {
            return;
        }
        Action action = Action.Write.put(key, "kept-" + world.nextClientId());
        SimMember member = next();
        History.Call call = world.history().call(world.nextClientId(), member.answering(), action);
        boolean[] over = new boolean[1];
        world.clientNetwork()
                .ask(
                        member,
                        new Question.Submit(Requests.of(action, id)),
                        outcome -> {
                            if (!over[0] && outcome instanceof Outcome.Done done) {
                                over[0] = true;
                                call.returned(Requests.result(done.response()));
                                held = true;
                            } else if (!over[0] && outcome.equals(new Outcome.Refused(EtcdError.LEASE_NOT_FOUND))) {
                                over[0] = true;
                                call.refused();
                                id = 0; // it expired before its key was written
                                world.laterMillis(ATTEMPT_MILLIS, this::grant);
                            }
                        },
                        () -> {});
        world.laterMillis(ATTEMPT_MILLIS, () -> {
            if (!over[0]) {
                over[0] = true;
                call.unknown();
            }
            put();
        });
    }

    private void renew() {
        if (released || id == 0) {
            return;
        }
        if (world.isInFaultPhase()) {
            members.forEach(this::renew); // the holder cannot know which members are healthy
        } else {
            renew(next());
        }
        world.later(nanos() / 3, this::renew);
    }

    private void renew(SimMember member) {
        long now = world.loop().nowNanos();
        world.clientNetwork()
                .ask(
                        member,
                        (node, reply) -> node.keepAlive(id, reply),
                        outcome -> {
                            if (outcome instanceof Outcome.Done done
                                    && done.response() instanceof Response.LeaseKeepAlive alive
                                    && alive.ttlSeconds() > 0) {
                                world.leases().renewed(id, now);
                            }
                        },
                        () -> {});
    }

    /** Stops renewing and revokes the lease. */
    public void release() {
        released = true;
        if (id == 0) {
            return;
        }
        world.leases().revokeAsked(id, world.loop().nowNanos());
        world.clientNetwork().ask(next(), new Question.Submit(new Request.LeaseRevoke(id)), o -> {}, () -> {});
    }
}
