package dev.akkad.sim.engine;

import dev.akkad.embed.AkkadException;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Outcome;
import dev.akkad.member.client.Member;
import dev.akkad.member.client.MemberAccess;
import dev.akkad.member.client.Startup;
import dev.akkad.member.client.auth.Credentials;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Waits for an embedded cluster: for a member to serve, for a leader, for answers. */
final class Readiness {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final int LEADER_TIMEOUTS = 5;
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long CAMPAIGN_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final List<EmbeddedMember> members;
    private final LocalNetwork network;
    private final ClusterLog log;
    private final BooleanSupplier isClosed;
    private final AtomicInteger campaigns = new AtomicInteger();

    /** A member that runs and is not paused. */
    private record Awake(EmbeddedMember member, Incarnation running) {}

    Readiness(List<EmbeddedMember> members, LocalNetwork network, ClusterLog log, BooleanSupplier isClosed) {
        this.members = members;
        this.network = network;
        this.log = log;
        this.isClosed = isClosed;
    }

    /** Waits until it is ready; if it cannot reach a majority, until it serves or needs one to do so. */
    void awaitStarted(EmbeddedMember member) {
        long[] campaignNanos = {System.nanoTime()};
        await(member.name() + " does not serve", LIMIT, () -> {
            Incarnation running = member.running();
            if (running == null) {
                if (member.hasFailed() && !member.isRemoved()) {
                    throw log.failure(member.name() + " ended at its start");
                }
                return true; // removed, or killed by another thread of the test
            }
            List<Awake> side = sideOf(member);
            if (!isMajority(side, running)) {
                running.node().clientHold().expectNoLeader();
                return servesOrNeedsMajority(running.node().startup());
            }
            if (running.node().whenReady().isDone() && !running.node().holdsClients()) {
                return servesOrNeedsMajority(running.node().startup());
            }
            if (System.nanoTime() - campaignNanos[0] > CAMPAIGN_NANOS) {
                campaignNanos[0] = System.nanoTime();
                hastenElection(side);
            }
            return false;
        });
    }

    private static boolean servesOrNeedsMajority(Startup startup) {
        return startup.isWhole()
                || (startup.phase() == Startup.Phase.AWAITING_LEADER && startup.applied() < startup.target());
    }

    /** Spares the wait for an election time-out when nobody knows a leader. In turn, for some may be unable to win. */
    private void hastenElection(List<Awake> side) {
        if (side.stream().allMatch(each -> each.running().hosted().leader() == 0)) {
            side.get(Math.floorMod(campaigns.getAndIncrement(), side.size()))
                    .running()
                    .campaign();
        }
    }

    private List<Awake> sideOf(EmbeddedMember member) {
        List<Awake> side = new ArrayList<>();
        for (EmbeddedMember other : members) {
            Incarnation running = other.running();
            if (running != null && !running.isPaused() && network.connects(member.id(), other.id())) {
                side.add(new Awake(other, running));
            }
        }
        return side;
    }

    /** By the membership as {@code judge} knows it, which clients may have changed. */
    private boolean isMajority(List<Awake> some, Incarnation judge) {
        long voters =
                judge.node().members().stream().filter(info -> !info.learner()).count();
        return some.size() > (voters == 0 ? members.size() : voters) / 2;
    }

    /** Fails at once where waiting cannot help: clients have added so many voters that the rest are no majority. */
    void requirePossibleMajority() {
        List<Incarnation> running = members.stream()
                .map(EmbeddedMember::running)
                .filter(Objects::nonNull)
                .toList();
        if (!running.isEmpty() && running.stream().allMatch(this::isOutnumbered)) {
            throw log.failure("no majority is possible: a client has added voters, and added members never start");
        }
    }

    private boolean isOutnumbered(Incarnation judge) {
        List<MemberRecord> voters =
                judge.node().members().stream().filter(info -> !info.learner()).toList();
        long added = voters.stream()
                .filter(info -> members.stream().noneMatch(own -> own.id() == info.id()))
                .count();
        return added > 0 && 2 * added >= voters.size();
    }

    EmbeddedMember awaitLeader() {
        return leader(members.get(0).electionTimeout().multipliedBy(LEADER_TIMEOUTS))
                .member();
    }

    /** Not a leader that is cut off and does not know it yet. */
    private Awake leader(Duration limit) {
        AtomicReference<@Nullable Awake> found = new AtomicReference<>();
        await("no member leads a majority", limit, () -> {
            for (EmbeddedMember member : members) {
                List<Awake> followers = sideOf(member).stream()
                        .filter(each -> each.running().hosted().leader() == member.id())
                        .toList();
                followers.stream()
                        .filter(each -> each.member() == member && isMajority(followers, each.running()))
                        .forEach(found::set);
            }
            return found.get() != null;
        });
        return Objects.requireNonNull(found.get());
    }

    Member leadingNode() {
        return leader(LIMIT).running().node();
    }

    /** The leader, with every right. */
    MemberAccess root() {
        return leadingNode().as(Credentials.SELF);
    }

    /** The leader and those who hear it, with every right. */
    List<MemberAccess> roots() {
        return sideOf(leader(LIMIT).member()).stream()
                .map(each -> each.running().node().as(Credentials.SELF))
                .toList();
    }

    /** Waits until the leader's side has applied all that is committed, so that even serializable reads see it. */
    void awaitCaughtUp() {
        for (Awake each : sideOf(leader(LIMIT).member())) {
            await(each.member().name() + " does not catch up", LIMIT, () -> {
                CompletableFuture<Outcome> answer = new CompletableFuture<>();
                each.running().node().linearize(answer::complete);
                return get(answer) instanceof Outcome.Done || each.member().running() != each.running();
            });
        }
    }

    void awaitNextSecond() {
        long second = Instant.now().getEpochSecond();
        await("the clock has not advanced", LIMIT, () -> Instant.now().getEpochSecond() != second);
    }

    /** The answer of a member, which may have been paused meanwhile. */
    Outcome get(CompletableFuture<Outcome> answer) {
        try {
            return answer.get(LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException | InterruptedException e) {
            throw log.failure("no answer within " + LIMIT.toSeconds() + " s");
        }
    }

    private void await(String otherwise, Duration limit, BooleanSupplier condition) {
        long begin = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (isClosed.getAsBoolean()) {
                throw new AkkadException("the cluster was closed meanwhile", null);
            }
            if (System.nanoTime() - begin > limit.toNanos()) {
                throw log.failure(otherwise + " after " + limit.toMillis() / 1000.0 + " s");
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }
}
