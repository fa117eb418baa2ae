package dev.akkad.member.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import akka.remote.RemoteActorRefProvider;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Ports;
import dev.akkad.Quiet;
import dev.akkad.Slow;
import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.member.Decorators;
import dev.akkad.member.MemberSystem;
import dev.akkad.member.PortDecorator;
import dev.akkad.member.client.Reply;
import dev.akkad.member.client.WatchListener;
import dev.akkad.member.client.WatchStream;
import dev.akkad.member.client.auth.AuthSettings;
import dev.akkad.member.client.calls.Inspection;
import dev.akkad.member.client.calls.MemberNode;
import dev.akkad.member.membership.autopilot.Admissions;
import dev.akkad.member.membership.belonging.JoinRules;
import dev.akkad.member.membership.version.Build;
import dev.akkad.member.peer.codec.MemberReport;
import dev.akkad.member.peer.remote.ClusterNode;
import dev.akkad.member.peer.remote.PeerTransport;
import dev.akkad.member.peer.remote.RemoteSettings;
import dev.akkad.member.peer.state.PeerReports;
import dev.akkad.member.runtime.environment.MemberPorts;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.supervision.BehaviorDecorator;
import dev.akkad.store.DataDir;
import dev.akkad.store.directory.Identity;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import scala.Option;

/** The Akka Cluster recovers from trouble while every member serves puts and a watch, in one term. */
@ExtendWith(Quiet.class)
@Slow
final class RemotingTest {
    private static final long CLUSTER = 0xa77a;
    private static final int SIZE = 3;
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final Bytes KEY = Bytes.utf8("k");

    private final List<Integer> ports = Ports.free(SIZE + 1);
    private final List<Observed> members = new ArrayList<>();
    private final Queue<String> harm = new ConcurrentLinkedQueue<>();
    private int puts;
    private long term;
    private Observed leader;
    private Observed follower;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        for (int id = 1; id <= SIZE; id++) {
            members.add(new Observed(id, directory.resolve("m" + id)));
        }
        members.forEach(member -> within(member.system.node().whenReady()));
        members.forEach(Observed::watch);
        Eventually.holds("the Akka Cluster forms", LIMIT, this::areAllUp);
        var status = members.get(0).system.node().status();
        term = status.raft().term();
        leader = members.get((int) status.leaderId() - 1);
        follower = members.get((int) status.leaderId() % SIZE);
    }

    @AfterEach
    void stop() {
        members.stream()
                .map(member -> member.system.stop(700).toCompletableFuture())
                .toList()
                .forEach(RemotingTest::within);
    }

    @Test
    @Group.Units
    void aQuarantineAndADowningCostClientsNothing() {
        heals(leader, () -> quarantine(follower.akka, leader.akka));
        assertThat(leader.akka.settings().config().getDuration("akka.remote.artery.advanced.inject-handshake-interval"))
                .as("no peer needs Artery for Raft")
                .isEqualTo(Duration.ofMinutes(1));
        survives(follower, this::downTheFollower, () -> true);
    }

    @Test
    @Group.Units
    void theAkkaClusterCarriesReportsAndAMemberThatOthersReachIsNotAbsent() {
        Observed third = members.get(follower.id % SIZE);
        Inspection seen = third.system.inspection();
        Admissions admissions = third.system.node().admissions();
        members.forEach(member -> member.linksLoseReports = true);
        awaitChangedReport(follower, third);
        assertThat(seen.exchange().of(follower.id).report())
                .returns(Build.VERSION, MemberReport::version)
                .returns(1L, MemberReport::watchers);

        follower.cutFrom.add((long) third.id);
        Eventually.holds(
                "one member has missed it for long",
                LIMIT,
                () -> seen.clock().monotonicMillis()
                                - ((MemberNode) seen.member())
                                        .context()
                                        .peerState()
                                        .connections
                                        .lastHeardMillis(follower.id)
                                        .orElseThrow()
                        > JoinRules.ABSENCE.toMillis());
        assertThat(admissions.isAbsent(follower.id, JoinRules.ABSENCE)).isFalse();

        follower.cutFrom.add((long) leader.id);
        Eventually.holds("it is absent", LIMIT, () -> admissions.isAbsent(follower.id, JoinRules.ABSENCE));
    }

    @Test
    @Group.Units
    void reportsThatTheAkkaClusterLosesAreFetchedOnThePeerLink() {
        members.forEach(member -> member.system.node().exchange.publishThrough((to, lost) -> true));

        awaitChangedReport(follower, leader);
    }

    private static void awaitChangedReport(Observed from, Observed at) {
        from.system.inspection().reports().pageUrl("http://page");
        Eventually.holds("the report arrives", LIMIT, () -> {
            PeerReports.Received received = at.system.inspection().exchange().of(from.id);
            return received != null && received.report().pageUrl().equals("http://page");
        });
    }

    /** The member's threads outlive the system, and must not keep it and its buffers in a thread-local cache. */
    @Test
    @Group.Units
    void aReplacedActorSystemIsGarbageCollected() {
        WeakReference<Object> replaced = new WeakReference<>(leader.akka.classicSystem());

        heals(leader, () -> leader.akka.terminate());

        serveUntil("the replaced system is collected", () -> {
            System.gc();
            return replaced.get() == null;
        });
    }

    /** Akka removes the downed node only once its failure detector has given up on it. */
    @Test
    @Group.Units
    void aDownedNodeJoinsAgain() {
        heals(follower, this::downTheFollower);
    }

    @Test
    @Group.Units
    void theEndOfTheActorSystemThatRunsArteryCostsNothing() {
        heals(leader, () -> leader.akka.terminate());
        heals(follower, () -> follower.akka.terminate());
    }

    @Test
    @Group.Units
    void aQuarantineOfEveryMemberCostsNothing() {
        List<ActorSystem<?>> before =
                members.stream().<ActorSystem<?>>map(member -> member.akka).toList();

        heals(
                leader,
                () -> IntStream.range(0, SIZE)
                        .forEach(index -> quarantine(before.get(index), before.get((index + 1) % SIZE))));
    }

    @Test
    @Group.Units
    void aNewPeerUrlOfTheLeaderCostsNothing() {
        heals(leader, () -> move(leader, "http://localhost:" + ports.get(leader.id - 1)));

        assertThat(follower.system.cluster())
                .extracting(ClusterNode::address)
                .contains("localhost:" + ports.get(leader.id - 1));
    }

    @Test
    @Group.Units
    void aLeaderReturnsFromAPeerUrlWhereItDoesNotListen() {
        move(leader, url(SIZE + 1));
        serveUntil("it has moved", () -> leader.akka.address().getPort().get().equals(ports.get(SIZE)));

        heals(leader, () -> {});
    }

    private static void quarantine(ActorSystem<?> judge, ActorSystem<?> other) {
        var provider = (RemoteActorRefProvider) ((ExtendedActorSystem) judge.classicSystem()).provider();
        long uid = ((ExtendedActorSystem) other.classicSystem()).uid();
        provider.transport().quarantine(other.address(), Option.apply(uid), "the test says so");
    }

    private void downTheFollower() {
        Cluster.get(leader.akka).down(follower.akka.address());
    }

    private void move(Observed member, String url) {
        call(reply -> follower.system.node().changeMembers(MemberChange.Kind.UPDATE, member.id, List.of(url), reply));
    }

    private void heals(Observed victim, Runnable trouble) {
        survives(victim, trouble, this::areAllUp);
    }

    @SuppressWarnings("ReferenceEquality")
    private void survives(Observed victim, Runnable trouble, BooleanSupplier isOver) {
        ActorSystem<?> before = victim.akka;
        trouble.run();
        serveUntil(
                "the node is replaced",
                () -> victim.akka != before && before.whenTerminated().isCompleted() && isOver.getAsBoolean());

        for (Observed member : members) {
            Eventually.holds("the watch has every put", LIMIT, () -> member.events.get() == puts);
            assertThat(member.system.node().status().raft().term()).isEqualTo(term);
            assertThat(member.storeOpenings).hasValue(1);
            assertThat(member.system.mailboxes()).containsKeys("raft", "akkad-joiner");
        }
        assertThat(harm).isEmpty();
    }

    private void serveUntil(String what, BooleanSupplier condition) {
        Request put = new Request.Put(KEY, KEY, 0, false, false, false);
        Eventually.holds(what, LIMIT, () -> {
            Observed member = members.get(puts++ % SIZE);
            call(reply -> member.system.node().submit(put, reply));
            assertThat(harm).isEmpty();
            return condition.getAsBoolean();
        });
    }

    private boolean areAllUp() {
        return members.stream()
                .map(member -> member.system.cluster())
                .allMatch(nodes -> nodes.size() == SIZE
                        && nodes.stream().allMatch(node -> node.status().equals("Up") && node.reachable()));
    }

    private static void call(Consumer<Reply<Outcome>> request) {
        CompletableFuture<Outcome> answer = new CompletableFuture<>();
        request.accept(answer::complete);
        assertThat(within(answer)).isInstanceOf(Outcome.Done.class);
    }

    private static <T> T within(CompletableFuture<T> future) {
        return future.copy().orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS).join();
    }

    private String url(int id) {
        return "http://127.0.0.1:" + ports.get(id - 1);
    }

    /** The election time-out is long, so that a busy machine causes no election. */
    private MemberSettings settings(int id, Path directory) {
        return new MemberSettings(
                "m" + id,
                directory,
                CLUSTER,
                id,
                IntStream.rangeClosed(1, SIZE)
                        .mapToObj(i -> new MemberRecord(i, "m" + i, List.of(url(i)), List.of(), false))
                        .toList(),
                List.of("http://127.0.0.1:1"),
                new MemberSettings.Timing(Duration.ofMillis(20), 5, 250, Duration.ofMinutes(10), LIMIT),
                new MemberSettings.Limits(0, 1 << 20, 128, 10_000, 5_000, 16 << 20),
                MemberSettings.AutoCompaction.OFF,
                MemberSettings.Maintenance.DEFAULT,
                AuthSettings.DEFAULT,
                MemberSettings.Reconfiguration.DEFAULT);
    }

    /** A member with one watch. It finds the Akka Cluster's actor system where the joiner starts. */
    private final class Observed implements PortDecorator, BehaviorDecorator, WatchListener {
        private final int id;
        private final AtomicInteger storeOpenings = new AtomicInteger();
        private final AtomicInteger events = new AtomicInteger();
        private final CompletableFuture<Void> watching = new CompletableFuture<>();
        private final MemberSystem system;
        private final Set<Long> cutFrom = ConcurrentHashMap.newKeySet();
        private volatile boolean linksLoseReports;
        private volatile ActorSystem<?> akka;

        Observed(int id, Path directory) throws IOException {
            this.id = id;
            DataDir data = DataDir.open(directory);
            data.found(new Identity(CLUSTER, id, "m" + id));
            system = MemberSystem.start(
                    settings(id, directory),
                    RemoteSettings.ofUrls(url(id), url(id)),
                    true,
                    data,
                    this,
                    hosted -> {},
                    (ending, reason) -> harm.add("member " + id + " ends: " + reason));
        }

        void watch() {
            WatchStream stream = system.node().openWatch(this);
            stream.request(Integer.MAX_VALUE);
            stream.create(new WatchStream.Create(0, KeyRange.single(KEY), 0, false, false, false, false, false));
            RemotingTest.within(watching);
        }

        @Override
        public void onResponse(WatchResponse response) {
            watching.complete(null);
            events.addAndGet(response.events().size());
        }

        @Override
        public void onError(EtcdError error) {
            harm.add("the watch of member " + id + " ends: " + error);
        }

        @Override
        public PeerTransport transport(PeerTransport real) {
            return new PeerTransport() {
                @Override
                public void send(long to, Lane lane, Bytes payload) {
                    if (!cutFrom.contains(to)
                            && !(linksLoseReports && payload.utf8().contains("pictured"))) {
                        real.send(to, lane, payload);
                    }
                }

                @Override
                public void receiver(Receiver receiver) {
                    real.receiver(receiver);
                }

                @Override
                public void resolve(long memberId, List<String> peerUrls) {
                    real.resolve(memberId, peerUrls);
                }
            };
        }

        @Override
        public MemberPorts ports(MemberPorts real) {
            return Decorators.ofActors(this).ports(real);
        }

        @Override
        public <T> Behavior<T> within(String name, Behavior<T> behavior) {
            return Behaviors.setup(context -> {
                if (name.equals("joiner")) {
                    akka = context.getSystem();
                } else if (name.equals("keyspace")) {
                    storeOpenings.incrementAndGet();
                }
                return behavior;
            });
        }
    }
}
