package dev.akkad.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Ports;
import dev.akkad.Quiet;
import dev.akkad.Slow;
import dev.akkad.base.Bytes;
import dev.akkad.it.cluster.Deaths;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.member.client.Reply;
import dev.akkad.member.client.SnapshotStream;
import dev.akkad.member.client.SnapshotStreamListener;
import dev.akkad.member.client.WatchListener;
import dev.akkad.member.client.WatchStream;
import dev.akkad.member.client.auth.AuthSettings;
import dev.akkad.member.client.calls.MemberNode;
import dev.akkad.member.peer.remote.RemoteSettings;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.supervision.ActorKiller;
import dev.akkad.member.runtime.supervision.ActorKind;
import dev.akkad.store.DataDir;
import dev.akkad.store.directory.Identity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Each kind of actor dies of a message while clients wait for everything that a member does. */
@ExtendWith(Quiet.class)
@Slow
final class ActorDeathsTest {
    private static final long CLUSTER = 7;
    private static final long MEMBER = 1;
    private static final long LEASE = 77;
    private static final int ROUNDS = 2;

    /** The actors that receive messages while a member works. */
    private static final List<String> ACTORS = List.of(
            "raft",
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
            "export");

    @TempDir
    private Path directory;

    private final Deaths deaths = new Deaths();
    private final String url = "http://127.0.0.1:" + Ports.free(1).get(0);

    private MemberSystem start(ActorKiller killer, Consumer<String> ended) throws Exception {
        MemberSettings settings = new MemberSettings(
                "m1",
                directory,
                CLUSTER,
                MEMBER,
                List.of(new MemberRecord(MEMBER, "m1", List.of(url), List.of(), false)),
                List.of("http://127.0.0.1:1"),
                new MemberSettings.Timing(Duration.ofMillis(20), 5, 50, Duration.ofMinutes(10), Duration.ofMillis(100)),
                new MemberSettings.Limits(0, 1 << 20, 128, 10_000, 5_000, 16 << 20),
                MemberSettings.AutoCompaction.OFF,
                MemberSettings.Maintenance.DEFAULT,
                AuthSettings.DEFAULT,
                MemberSettings.Reconfiguration.DEFAULT);
        DataDir data = DataDir.open(directory);
        data.found(new Identity(CLUSTER, MEMBER, "m1"));
        MemberSystem system = MemberSystem.start(
                settings,
                RemoteSettings.ofUrls(url, url),
                true,
                data,
                Decorators.ofActors(killer),
                hosted -> {},
                (ending, reason) -> ended.accept(ending + ": " + reason));
        within(system.node().whenReady());
        return system;
    }

    private static <T> T within(CompletableFuture<T> future) throws Exception {
        return future.get(60, TimeUnit.SECONDS);
    }

    private static CompletableFuture<Outcome> ask(Consumer<Reply<Outcome>> question) {
        CompletableFuture<Outcome> answer = new CompletableFuture<>();
        question.accept(answer::complete);
        return answer;
    }

    private static CompletableFuture<Outcome> put(MemberNode node, String key, long lease) {
        return ask(reply ->
                node.submit(new Request.Put(Bytes.utf8(key), Bytes.utf8("x"), lease, false, false, false), reply));
    }

    private static CompletableFuture<Outcome> list(MemberNode node) {
        KeyRange all = new KeyRange(Bytes.of(0), KeyRange.OPEN_END);
        return ask(reply -> node.submit(new Request.Range(all, 0, false, Request.RangeOptions.DEFAULT), reply));
    }

    /** Everything that a client may wait for. */
    private List<CompletableFuture<Outcome>> askForEverything(MemberNode node, String key) {
        List<CompletableFuture<Outcome>> answers = new ArrayList<>();
        long revision = node.revision(); // before the put, or two rounds may compact at the same one
        answers.add(put(node, key, 0));
        answers.add(ask(node::linearize));
        answers.add(list(node));
        answers.add(list(node));
        answers.add(ask(reply -> node.submit(new Request.Compact(revision, true), reply)));
        answers.add(ask(reply -> node.hashKv(0, reply)));
        answers.add(ask(node::defragment));
        answers.add(ask(reply -> node.changeMembers(MemberChange.Kind.UPDATE, MEMBER, List.of(url), reply)));
        return answers;
    }

    /** Returns when the copy ends, complete or not. */
    private static CompletableFuture<Void> copy(MemberNode node) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        AtomicReference<SnapshotStream> export = new AtomicReference<>();
        CompletableFuture<Void> connected = new CompletableFuture<>();
        export.set(node.openSnapshotStream(new SnapshotStreamListener() {
            @Override
            public void onOpened(long bytes, String storageVersion) {
                var unused = connected.thenRun(() -> export.get().next());
            }

            @Override
            public void onPiece(Bytes piece) {
                export.get().close();
                over.complete(null);
            }

            @Override
            public void onFailed(EtcdError error) {
                over.complete(null);
            }
        }));
        connected.complete(null);
        return over;
    }

    private static WatchStream watch(MemberNode node) {
        return node.openWatch(new WatchListener() {
            @Override
            public void onResponse(WatchResponse response) {}

            @Override
            public void onError(EtcdError error) {}
        });
    }

    @Test
    @Group.Units
    void noCallHangsWhenAnyActorFails() throws Exception {
        List<String> ends = new ArrayList<>();
        MemberSystem system = start(deaths.of(0), ends::add);
        try {
            MemberNode node = system.node();
            within(ask(reply -> node.submit(new Request.LeaseGrant(LEASE, 600), reply)));
            within(put(node, "leased", LEASE));
            List<String> keys = new ArrayList<>(List.of("leased"));
            for (int round = 0; round < ROUNDS; round++) {
                for (String actor : ACTORS) {
                    String key = actor + round;
                    keys.add(key);
                    var death = deaths.next(actor, 0, false, Deaths::exception);
                    List<CompletableFuture<Outcome>> answers = askForEverything(node, key);
                    CompletableFuture<Void> copied = copy(node);
                    watch(node).close();
                    CompletableFuture<Outcome> renewed = ask(reply -> node.keepAlive(LEASE, reply));

                    assertThat(death).as(actor).succeedsWithin(60, TimeUnit.SECONDS);
                    for (CompletableFuture<Outcome> answer : answers) {
                        assertThat(within(answer)).as(actor).isInstanceOf(Outcome.Done.class);
                    }
                    within(copied);
                    if (!actor.equals("leases")) { // it dies of the renewal, and the client sends the next one
                        assertThat(within(renewed)).as(actor).isInstanceOf(Outcome.Done.class);
                    }
                }
            }

            Response.Range range = (Response.Range) ((Outcome.Done) within(list(node))).response();
            assertThat(range.count())
                    .as("what was acknowledged, and what is leased")
                    .isEqualTo(keys.size());
            assertThat(ends).isEmpty();
        } finally {
            within(system.stop(700).toCompletableFuture());
        }
    }

    /** A kill finds its victim by the actor's path, which a renamed actor would no longer match. */
    @Test
    void aKillReachesEachKindOfActor() throws Exception {
        Map<ActorKind, String> names = Map.of(
                ActorKind.RAFT_MEMBER, "raft",
                ActorKind.RAFT_JOURNAL, "journal",
                ActorKind.KEYSPACE, "keyspace",
                ActorKind.LEASE_MANAGER, "leases",
                ActorKind.WATCH_SESSIONS, "watch-session");
        BlockingQueue<String> failures = new LinkedBlockingQueue<>();
        CompletableFuture<Void> watching = new CompletableFuture<>();
        ActorKiller killer = new ActorKiller(new ActorKiller.Plan() {
            @Override
            public ActorKiller.Strike strike(String actor, Object message) {
                if (actor.equals("watch-session")) {
                    watching.complete(null);
                }
                return null;
            }

            @Override
            public void failed(String actor, RuntimeException failure) {
                failures.add(actor + ": " + failure.getMessage());
            }
        });
        assertThat(killer.kill(ActorKind.KEYSPACE)).as("before the start").isFalse();
        MemberSystem system = start(killer, ended -> {});
        try {
            watch(system.node());
            within(watching);
            for (ActorKind kind : ActorKind.values()) {
                assertThat(killer.kill(kind)).isTrue();

                assertThat(failures.poll(60, TimeUnit.SECONDS))
                        .isEqualTo(names.get(kind) + ": crash injected: kill " + kind);
                assertThat(within(put(system.node(), kind.name(), 0))).isInstanceOf(Outcome.Done.class);
            }
        } finally {
            within(system.stop(700).toCompletableFuture());
        }
    }

    @Test
    @Group.Units
    void anErrorInAnyActorStopsTheMemberAndLosesNoData() throws Exception {
        int keys = 0;
        for (String actor : ACTORS) {
            CompletableFuture<String> end = new CompletableFuture<>();
            MemberSystem system = start(deaths.of(0), end::complete);
            try {
                MemberNode node = system.node();
                assertThat(within(put(node, actor, 0))).isInstanceOf(Outcome.Done.class);
                keys++;
                assertThat(((Response.Range) ((Outcome.Done) within(list(node))).response()).count())
                        .isEqualTo(keys);

                var death = deaths.next(actor, 0, false, Deaths::error);
                var unusedAnswers = askForEverything(node, actor);
                var unusedCopy = copy(node);
                watch(node).close();
                var unusedRenewal = ask(reply -> node.keepAlive(LEASE, reply));

                assertThat(death).as(actor).succeedsWithin(60, TimeUnit.SECONDS);
                assertThat(within(end)).startsWith("INVARIANT: actor " + actor + " met a broken invariant");
                assertThat(within(ask(node::linearize))).isEqualTo(new Outcome.Refused(EtcdError.STOPPED));
            } finally {
                within(system.stop(700).toCompletableFuture());
            }
        }
    }
}
