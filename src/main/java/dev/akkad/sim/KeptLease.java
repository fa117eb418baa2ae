package dev.akkad.sim;

import dev.akkad.check.Action;
import dev.akkad.check.History;
import dev.akkad.machine.EtcdError;
import dev.akkad.machine.Outcome;
import dev.akkad.machine.Request;
import dev.akkad.machine.Response;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A lease whose holder does all that it can: each third of its time it asks to have it renewed. It must not end while a
 * majority is left alone that is asked too.
 */
final class KeptLease {
    private static final long LOOK_MILLIS = 100;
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

    /** @param members whom its holder asks, one after the other */
    KeptLease(World world, String name, List<SimMember> members) {
        this.world = world;
        this.key = LeaseHolder.PREFIX + name;
        this.members = members;
        this.seconds = 1
                + TimeUnit.NANOSECONDS.toSeconds(
                        ELECTIONS * world.electionTimeout().toNanos());
        grant();
    }

    long id() {
        return id;
    }

    long nanos() {
        return TimeUnit.SECONDS.toNanos(seconds);
    }

    /** Whether it is there, with its key. */
    boolean isHeld() {
        return held;
    }

    /** Whether its key is gone although nobody gave it up. */
    boolean isLost() {
        return held && !released && world.chronicle().isWithout(key);
    }

    /** For a storm: it may end only where no majority has been left alone, and then there is another one. */
    static void keep(World world, int number) {
        if (!world.isStormy()) {
            return;
        }
        KeptLease lease = new KeptLease(world, "kept" + number, world.members());
        lease.look(() -> keep(world, number + 1));
    }

    private void look(Runnable next) {
        if (!world.isStormy()) {
            release();
        } else if (isLost()) {
            long quiet =
                    world.loop().nowNanos() - world.disturbances().majority().sinceNanos();
            boolean isReliable = world.options().of(Setting.LOSS_PERMILLE) == 0
                    && world.options().of(Setting.CLIENT_LOSS_PERMILLE) == 0;
            if (isReliable && quiet > 2 * nanos()) {
                world.findings()
                        .add(
                                Findings.Kind.SAFETY,
                                "a lease of %d s ended, though a majority left alone was asked to renew it"
                                        .formatted(seconds));
            }
            release();
            next.run();
        } else {
            world.laterMillis(LOOK_MILLIS, () -> look(next));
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
        world.door()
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
        world.door()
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
                                id = 0; // it ended before it had a key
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
        if (world.isStormy()) {
            members.forEach(this::renew); // nobody knows who is well
        } else {
            renew(next());
        }
        world.later(nanos() / 3, this::renew);
    }

    private void renew(SimMember member) {
        long now = world.loop().nowNanos();
        world.door()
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

    /** Nobody needs it any more. */
    void release() {
        released = true;
        if (id == 0) {
            return;
        }
        world.leases().revokeAsked(id, world.loop().nowNanos());
        world.door().ask(next(), new Question.Submit(new Request.LeaseRevoke(id)), o -> {}, () -> {});
    }
}
