package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.Tier;
import dev.akkad.base.Bytes;
import dev.akkad.it.cluster.CallFailedException;
import dev.akkad.it.cluster.Deaths;
import dev.akkad.it.cluster.Evidence;
import dev.akkad.it.cluster.Load;
import dev.akkad.it.cluster.MortalCluster;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.it.cluster.Watchers;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.member.Decorators;
import dev.akkad.member.runtime.supervision.ActorKiller;
import dev.akkad.member.runtime.supervision.ActorKind;
import dev.akkad.sim.check.Action;
import dev.akkad.sim.check.Op;
import dev.akkad.sim.check.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every kind of actor dies while a cluster is under {@link Load} and does its {@link Chores}: no acknowledged write is
 * lost, no linearizable read is stale, no watch skips or duplicates an event, a lease that is kept alive stays, and
 * every request is answered. A time-out is an answer; the test prints how many there were.
 *
 * <p>{@code -Dakkad.it.kills=1000} makes it a thousand deaths by exception.
 */
@Timeout(value = 30, unit = TimeUnit.MINUTES)
@SharesTheMachine
@Group.Crashes
final class ActorKillIT {
    private static final int KILLS = Integer.getInteger("akkad.it.kills", Tier.size(1, 50));
    private static final int LEASE_MANAGER_KILLS = 20;
    private static final int WRITES_BETWEEN_KILLS = 10;
    private static final int LOG_BYTES_MAX = 256 << 10;
    private static final Duration LIMIT = MortalCluster.LIMIT;

    /** They get messages on every member. */
    private static final List<String> BUSY = List.of(
            "raft",
            "journal",
            "keyspace",
            "store-writer",
            "leases",
            "reader-0",
            "reader-1",
            "reader-hashes",
            "reader-points",
            "reclaimer",
            "space",
            "watches",
            "watch-session",
            "publisher",
            "peer-probe",
            "timeouts",
            "membership",
            "export",
            "checks",
            "joiner");

    /** They get none for minutes, so the test sends them one. */
    private static final List<String> IDLE =
            List.of("reader-history", "compactor", "scrubber", "index-cache", "quarantine", "peers", "reports");

    private static final List<String> ACTORS =
            Stream.of(BUSY, IDLE, Chores.TRANSFER_ACTORS).flatMap(List::stream).toList();

    private final Random random = new Random(0);

    @TempDir
    private Path directory;

    private record Run(MortalCluster cluster, Load load, Chores chores) {}

    /**
     * Members take turns, so that even in a thousand kills no actor reaches the hundred restarts that end its member.
     */
    @Test
    @Tier.Check
    void nothingIsLostWhenActorsDieOfExceptions() throws IOException {
        underLoad(run -> {
            List<String> actors = new ArrayList<>(ACTORS);
            int round = 0;
            for (; round * actors.size() < KILLS; round++) {
                Collections.shuffle(actors, random);
                for (String actor : actors) {
                    var unused = kill(run, actor, round + ACTORS.indexOf(actor), Deaths::exception);
                    // With no writes between the kills, the actors die together.
                    run.load().awaitProgress(random.nextBoolean() ? 0 : WRITES_BETWEEN_KILLS, LIMIT);
                }
                actors.forEach(actor -> awaitDeath(run.cluster(), actor));
                assertNoneEnded(run.cluster());
            }
            System.out.println("deaths by exception: " + round * actors.size());
            awaitAkkaCluster(run.cluster());
        });
    }

    @Test
    void anErrorEndsTheMemberAndARestartRecoversEverything() throws IOException {
        underLoad(run -> {
            for (String actor : ACTORS) {
                ends(
                        run,
                        actor,
                        random.nextBoolean() ? Deaths::error : Deaths::fatalError,
                        "INVARIANT: actor " + actor + " met");
            }
            ends(run, "guardian", Deaths::fatalError, "INVARIANT: actor guardian met");
            ends(run, MortalCluster.JOURNAL_PLUGIN, Deaths::fatalError, "INVARIANT: actor raft met");
            // For these two an exception is enough.
            ends(run, "guardian", Deaths::exception, "INVARIANT: actor guardian met");
            ends(run, MortalCluster.JOURNAL_PLUGIN, Deaths::exception, "DISK: cannot write the journal");
        });
    }

    private void ends(Run run, String actor, Runnable failure, String reason) {
        MortalCluster cluster = run.cluster();
        CompletableFuture<Integer> death = kill(run, actor, random.nextInt(cluster.size()), failure);
        awaitDeath(cluster, actor);
        int member = death.join();
        assertThat(MortalCluster.await("the end after " + actor, cluster.end(member)))
                .startsWith(reason);
        cluster.restart(member);
        awaitSameKeys(cluster, member);
    }

    private CompletableFuture<Integer> kill(Run run, String actor, int turn, Runnable failure) {
        Deaths deaths = run.cluster().deaths;
        int member = turn % run.cluster().size();
        run.load().spread();
        run.chores().begin(member);
        CompletableFuture<Integer> death = deaths.next(
                actor, Chores.TRANSFER_ACTORS.contains(actor) ? Deaths.ANY : member, random.nextBoolean(), failure);
        if (IDLE.contains(actor)) {
            deaths.poke(actor);
        }
        return death;
    }

    private static void awaitDeath(MortalCluster cluster, String actor) {
        Eventually.holds("the death of " + actor, LIMIT, () -> {
            if (IDLE.contains(actor)) {
                cluster.deaths.poke(actor); // again: the first may have gone to an actor system that was replaced
            }
            boolean areAllAlive = IntStream.range(0, cluster.size()).allMatch(cluster::isAlive);
            boolean hasDied = !cluster.deaths.ordered().contains(actor);
            if (!hasDied && !areAllAlive) {
                assertNoneEnded(cluster); // fails with the reason
            }
            return hasDied;
        });
    }

    private static void assertNoneEnded(MortalCluster cluster) {
        IntStream.range(0, cluster.size())
                .forEach(member -> assertThat(cluster.end(member)).isNotDone());
    }

    private void underLoad(Consumer<Run> kills) throws IOException {
        try (MortalCluster cluster = new MortalCluster(directory, LOG_BYTES_MAX, 1);
                Watchers watchers = Watchers.start(cluster);
                Load load = Load.start(cluster)) {
            awaitAkkaCluster(cluster); // its actors start late
            load.putLarge("large", 300_000, LIMIT); // so that a snapshot has more than one chunk
            try (Chores chores = new Chores(cluster, watchers)) {
                load.around(() -> kills.accept(new Run(cluster, load, chores)));
                load.awaitProgress(WRITES_BETWEEN_KILLS, LIMIT);
                assertThat(chores.renew())
                        .as("the TTL of the lease that was kept alive")
                        .isPositive();
            }
            List<Op> ops = load.stop();
            Map<String, Long> answers = cluster.awaitAnswers();
            System.out.println("answers: " + answers);

            assertNoneEnded(cluster);
            Chores.KINDS.forEach(kind -> assertThat(answers).containsKey(kind + " done"));
            assertThat(cluster.deaths.names())
                    .as("every kind of actor is killed here")
                    .filteredOn(name -> !name.equals("guardian"))
                    .hasSameElementsAs(ACTORS);
            Evidence.judgeCompacted(cluster, ops, watchers);
            for (int member = 0; member < cluster.size(); member++) {
                awaitSameKeys(cluster, member);
                assertThat(cluster.member(member).status().alarms()).isEmpty();
            }
        }
    }

    /**
     * Each member's current keys must equal another's at that revision; retried only when one of them returns an error.
     */
    private static void awaitSameKeys(MortalCluster cluster, int member) {
        Eventually.holds("two members list their keys", LIMIT, () -> {
            try {
                Result.Found own = list(cluster, member, 0);
                assertThat(own.versions())
                        .isEqualTo(list(cluster, (member + 1) % cluster.size(), own.revision())
                                .versions());
                return true;
            } catch (CallFailedException e) {
                return false;
            }
        });
    }

    private static Result.Found list(MortalCluster cluster, int member, long revision) {
        return (Result.Found)
                cluster.endpoint(member).execute(new Action.Read(Watchers.FROM, Watchers.TO, revision, false), LIMIT);
    }

    private static void awaitAkkaCluster(MortalCluster cluster) {
        IntStream.range(0, cluster.size())
                .forEach(member -> Eventually.holds(
                        "all members are up in the Akka Cluster",
                        LIMIT,
                        () -> cluster.nodes(member).stream()
                                        .filter(node -> node.status().equals("Up") && node.reachable())
                                        .count()
                                == cluster.size()));
    }

    @Test
    void leasesOutliveTheirManager() {
        try (TestCluster cluster = TestCluster.create(Program.AKKAD, 3)) {
            List<ActorKiller> killers = Stream.generate(() -> new ActorKiller(ActorKiller.Plan.NONE))
                    .limit(3)
                    .toList();
            IntStream.range(0, 3)
                    .forEach(index -> cluster.member(index).decoratedBy(Decorators.ofActors(killers.get(index))));
            cluster.startAll();
            Leases leases = new Leases(cluster);
            leases.grant(1, 120);
            leases.grant(2, 5);
            leases.grant(3, 5);
            for (int kill = 0; kill < LEASE_MANAGER_KILLS; kill++) {
                assertThat(killers.get(kill % 3).kill(ActorKind.LEASE_MANAGER)).isTrue();
                leases.renew(2);
                Eventually.pass(Duration.ofMillis(300));
            }

            assertThat(leases.holdsKey(1)).isTrue();
            assertThat(leases.holdsKey(2)).isTrue();
            Eventually.holds("the lease that nobody renews runs out", LIMIT, () -> !leases.holdsKey(3));
            Eventually.holds("so does the one no longer renewed", LIMIT, () -> !leases.holdsKey(2));
            assertThat(leases.holdsKey(1)).isTrue();
        }
    }

    /** A few leases, each with the key {@code leased/ID}, through whichever member answers. */
    private record Leases(TestCluster cluster) {
        void grant(long id, long ttlSeconds) {
            submit(new Request.LeaseGrant(id, ttlSeconds));
            submit(new Request.Put(key(id), Bytes.utf8("x"), id, false, false, false));
        }

        void renew(long id) {
            ask((index, reply) -> cluster.member(index).node().keepAlive(id, reply::complete));
        }

        boolean holdsKey(long id) {
            Request read = new Request.Range(KeyRange.single(key(id)), 0, false, Request.RangeOptions.DEFAULT);
            return ((Response.Range) submit(read)).count() > 0;
        }

        private static Bytes key(long id) {
            return Bytes.utf8("leased/" + id);
        }

        private Response submit(Request request) {
            return ask((index, reply) -> cluster.member(index).node().submit(request, reply::complete));
        }

        /** Tries the members in turn until one succeeds. */
        private Response ask(BiConsumer<Integer, CompletableFuture<Outcome>> question) {
            for (int tries = 0; ; tries++) {
                CompletableFuture<Outcome> reply = new CompletableFuture<>();
                question.accept(tries % cluster.size(), reply);
                Outcome outcome = reply.completeOnTimeout(new Outcome.Refused(EtcdError.TIMEOUT), 1, TimeUnit.SECONDS)
                        .join();
                if (outcome instanceof Outcome.Done done) {
                    return done.response();
                }
                if (outcome instanceof Outcome.Refused refused && refused.error() == EtcdError.LEASE_EXISTS) {
                    return new Response.Done(0);
                }
                assertThat(tries).as("the last answer was %s", outcome).isLessThan(60);
                Eventually.pass(Duration.ofMillis(20));
            }
        }
    }
}
