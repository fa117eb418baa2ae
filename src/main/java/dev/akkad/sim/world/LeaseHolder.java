package dev.akkad.sim.world;

import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.sim.check.Action;
import dev.akkad.sim.check.History;
import dev.akkad.sim.workload.Question;
import dev.akkad.sim.workload.Requests;
import java.util.SplittableRandom;

/** A client that grants a lease, attaches keys, renews it for a while, then abandons or revokes it. */
final class LeaseHolder {
    /** Prefix of the keys that only the end of a lease deletes. */
    static final String PREFIX = "l";

    private static final int TTL_SECONDS_MAX = 4;
    private static final int KEYS_MAX = 3;
    private static final int RENEWALS_MAX = 8;
    private static final long TIMEOUT_MILLIS = 3000;
    private static final int ATTEMPTS_MAX = 5;
    /** The longest pause between renewals, in quarters of the TTL: some renewals come too late. */
    private static final int LATEST_QUARTER = 5;

    private final World world;
    private final SplittableRandom random;
    private final String name;
    private int count;
    private int target;
    private long turn;

    LeaseHolder(World world, int place) {
        this.world = world;
        this.name = PREFIX + place;
        this.random = world.options().stream("lease holder " + place);
        this.target = place % world.members().size();
    }

    /** Handles an answer that came in time. */
    private interface Then {
        void done(Outcome outcome);
    }

    /** The name of the holder that puts this key; empty if none does. */
    static String of(KeyValue leased) {
        String key = leased.key().utf8();
        if (key.startsWith(KeptLease.PREFIX)) {
            return KeptLease.PREFIX;
        }
        return key.matches(PREFIX + "\\d+-\\d+") ? key.substring(0, key.indexOf('-')) : "";
    }

    void start() {
        world.laterMillis(200 + random.nextInt(2000), this::grant);
    }

    /** Sends one request. Without an answer, starts over with a new lease at another member. */
    private void ask(Question what, Then then) {
        ask(CallText.of(what), what, then, TIMEOUT_MILLIS, this::grant);
    }

    /** @param onTimeout runs if there is no answer, after another member was chosen */
    private void ask(String title, Question what, Then then, long timeoutMillis, Runnable onTimeout) {
        if (!world.isWorking()) {
            return;
        }
        long mine = ++turn;
        world.tell("ask", name, () -> world.members().get(target).name() + " " + title);
        world.clientNetwork()
                .askUntraced(
                        world.members().get(target),
                        what,
                        outcome -> {
                            if (mine == turn) {
                                turn++;
                                world.tell("told", name, () -> CallText.of(outcome));
                                then.done(outcome);
                            }
                        },
                        () -> switchMember(mine, onTimeout));
        world.laterMillis(timeoutMillis, () -> switchMember(mine, onTimeout));
    }

    private void switchMember(long mine, Runnable onTimeout) {
        if (mine == turn) {
            turn++;
            world.tell("unanswered", name, () -> "unknown");
            target = random.nextInt(world.members().size());
            world.laterMillis(200, onTimeout);
        }
    }

    private void grant() {
        long asked = world.loop().nowNanos();
        Request request = new Request.LeaseGrant(0, 1 + random.nextInt(TTL_SECONDS_MAX));
        ask(new Question.Submit(request), outcome -> {
            if (outcome instanceof Outcome.Done done && done.response() instanceof Response.LeaseGrant grant) {
                world.tally().count("leases granted");
                world.leases().granted(grant.id(), grant.ttlSeconds(), asked);
                put(grant.id(), grant.ttlSeconds(), 1 + random.nextInt(KEYS_MAX));
            } else {
                world.laterMillis(500, this::grant);
            }
        });
    }

    private void put(long lease, long ttlSeconds, int left) {
        if (left == 0) {
            renew(lease, ttlSeconds, random.nextInt(RENEWALS_MAX));
            return;
        }
        Action action = Action.Write.put(name + "-" + random.nextInt(KEYS_MAX), name + "-" + ++count);
        SimMember member = world.members().get(target);
        History.Call call = world.history().call(world.nextClientId(name), member.answering(), action);
        ask(new Question.Submit(Requests.of(action, lease)), outcome -> {
            if (outcome instanceof Outcome.Done done) {
                call.returned(Requests.result(done.response()));
                put(lease, ttlSeconds, left - 1);
            } else if (outcome.equals(new Outcome.Refused(EtcdError.LEASE_NOT_FOUND))) {
                call.refused();
                grant();
            } else {
                call.unknown();
                grant();
            }
        });
    }

    private void renew(long lease, long ttlSeconds, int left) {
        if (left == 0) {
            end(lease);
            return;
        }
        world.laterMillis(
                ttlSeconds * 1000 * (1 + random.nextInt(LATEST_QUARTER)) / 4,
                () -> renew(lease, ttlSeconds, left, ATTEMPTS_MAX));
    }

    /** A silent member may be the only faulty one, so the same lease is renewed through another. */
    private void renew(long lease, long ttlSeconds, int left, int attempts) {
        long asked = world.loop().nowNanos();
        ask(
                "renewal of lease " + Long.toHexString(lease),
                (node, reply) -> node.keepAlive(lease, reply),
                outcome -> {
                    if (outcome instanceof Outcome.Done done
                            && done.response() instanceof Response.LeaseKeepAlive alive
                            && alive.ttlSeconds() > 0) {
                        world.leases().renewed(lease, asked);
                        renew(lease, ttlSeconds, left - 1);
                    } else {
                        if (outcome instanceof Outcome.Done) {
                            world.leases().gone(lease);
                        }
                        world.laterMillis(300, this::grant);
                    }
                },
                ttlSeconds * 1000 / 3,
                () -> {
                    if (attempts > 0) {
                        renew(lease, ttlSeconds, left, attempts - 1);
                    } else {
                        grant();
                    }
                });
    }

    private void end(long lease) {
        if (random.nextInt(2) == 0) {
            world.tally().count("leases forgotten");
            world.laterMillis(random.nextInt(3000), this::grant);
            return;
        }
        world.leases().revokeAsked(lease, world.loop().nowNanos());
        ask(new Question.Submit(new Request.LeaseRevoke(lease)), outcome -> world.laterMillis(500, this::grant));
    }
}
