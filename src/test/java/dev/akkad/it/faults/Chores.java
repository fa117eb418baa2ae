package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.base.Bytes;
import dev.akkad.it.cluster.Laggard;
import dev.akkad.it.cluster.LocalWatch;
import dev.akkad.it.cluster.MortalCluster;
import dev.akkad.it.cluster.Watchers;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.member.client.Member;
import dev.akkad.member.client.MemberAccess;
import dev.akkad.member.client.Reply;
import dev.akkad.member.client.SnapshotStream;
import dev.akkad.member.client.SnapshotStreamListener;
import dev.akkad.sim.check.Action;
import dev.akkad.sim.workload.Requests;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/**
 * Keeps each member busy with the requests that {@code Load} does not send and that create no revision. Also causes
 * snapshot transfers to followers while an actor that is only active then is due to be killed.
 */
final class Chores implements AutoCloseable {
    static final List<String> TRANSFER_ACTORS = List.of("snapshot-sender", "snapshots", "overflow");
    static final List<String> KINDS =
            List.of("keep-alive", "list", "hash", "compact", "defragment", "export", "add", "remove");

    private static final long LEASE = 77;
    private static final long LEASE_SECONDS = 10;
    private static final long PERIOD_MILLIS = 100;
    private static final int DEFRAGMENT_EVERY = 20;
    /** Without the follower that is held back there may be no quorum. */
    private static final int FILL_MILLIS_MAX = 1000;

    private static final Request LIST =
            new Request.Range(new KeyRange(Bytes.of(0), KeyRange.OPEN_END), 0, false, Request.RangeOptions.DEFAULT);
    private static final Request FILLER = Requests.of(Action.Write.delete("x".repeat(Laggard.LARGE_BYTES)));

    private final MortalCluster cluster;
    private final Watchers watchers;
    /** The address of a learner that never starts: bound, so that no other process listens there. */
    private final Socket learner = new Socket();

    private final Map<String, CompletableFuture<Outcome>> underWay = new TreeMap<>();
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(2);
    private final List<Future<?>> loops;
    private int turn;
    private int begun;
    private int transfers;

    Chores(MortalCluster cluster, Watchers watchers) throws IOException {
        this.cluster = cluster;
        this.watchers = watchers;
        learner.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        Eventually.holds("a lease", MortalCluster.LIMIT, () -> {
            MortalCluster.await(
                    "a grant", cluster.ask(0, "grant", submit(new Request.LeaseGrant(LEASE, LEASE_SECONDS))));
            return renew() > 0;
        });
        loops = List.of(
                threads.scheduleWithFixedDelay(
                        () -> begin(turn++ % cluster.size()), 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS),
                threads.scheduleWithFixedDelay(this::transfer, 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS));
    }

    /** Returns the TTL of the lease that has been kept alive from the start; 0 = it has expired. */
    long renew() {
        return Eventually.find("a renewal", MortalCluster.LIMIT, () -> {
            Outcome outcome = MortalCluster.await("a renewal", cluster.ask(0, "keep-alive", Chores::keepAlive));
            return outcome instanceof Outcome.Done done
                    ? Optional.of(((Response.LeaseKeepAlive) done.response()).ttlSeconds())
                    : Optional.empty();
        });
    }

    private static void keepAlive(Member member, Reply<Outcome> reply) {
        member.keepAlive(LEASE, reply);
    }

    private static BiConsumer<Member, Reply<Outcome>> submit(Request request) {
        return (member, reply) -> member.submit(request, reply);
    }

    /** Sends a member each kind of request that is not already in flight there. */
    synchronized void begin(int index) {
        if (!cluster.isAlive(index)) {
            return;
        }
        long watched = IntStream.range(0, cluster.size())
                .mapToLong(watchers::lastRevision)
                .min()
                .orElseThrow();
        ask(index, "keep-alive", Chores::keepAlive);
        ask(index, "barrier", MemberAccess::linearize);
        ask(index, "list", submit(LIST));
        ask(index, "hash", (member, reply) -> member.hashKv(0, reply));
        ask(index, "compact", submit(new Request.Compact(Math.max(1, watched), true)));
        ask(index, "export", (member, reply) -> new Download(reply).from(member));
        if (begun++ % DEFRAGMENT_EVERY == 0 || cluster.deaths.ordered().contains("reclaimer")) {
            ask(index, "defragment", MemberAccess::defragment);
        }
        LocalWatch.open(cluster.member(index), "passing", "y", "z", watched + 1).close();
        List<String> urls = List.of("http://127.0.0.1:" + learner.getLocalPort());
        cluster.member(index).members().stream()
                .filter(info -> info.peerUrls().equals(urls))
                .findFirst()
                .ifPresentOrElse(
                        info -> ask(index, "remove", change(MemberChange.Kind.REMOVE, info.id(), List.of())),
                        () -> ask(index, "add", change(MemberChange.Kind.ADD_LEARNER, 0, urls)));
    }

    private static BiConsumer<Member, Reply<Outcome>> change(MemberChange.Kind kind, long id, List<String> urls) {
        return (member, reply) -> member.changeMembers(kind, id, urls, reply);
    }

    private void ask(int index, String kind, BiConsumer<Member, Reply<Outcome>> request) {
        CompletableFuture<Outcome> last = underWay.get(kind + index);
        if (last == null || last.isDone()) {
            underWay.put(kind + index, cluster.ask(index, kind, request));
        }
    }

    /** Fills the leader's log while a follower is held back. */
    private void transfer() {
        Optional<Integer> leader = cluster.leader();
        boolean overflows = cluster.deaths.ordered().contains("overflow");
        List<String> victims = overflows ? List.of("overflow") : TRANSFER_ACTORS;
        if (leader.isEmpty() || !isToDie(victims)) {
            return;
        }
        int follower = (leader.get() + 1 + transfers++ % 2) % cluster.size();
        cluster.laggard.holdBack(MortalCluster.id(follower), overflows);
        Outcome outcome;
        do {
            outcome = cluster.ask(leader.get(), "filler", submit(FILLER))
                    .copy()
                    .completeOnTimeout(null, FILL_MILLIS_MAX, TimeUnit.MILLISECONDS)
                    .join();
            Eventually.pass(Duration.ofMillis(20));
        } while (outcome instanceof Outcome.Done && cluster.laggard.isHeldBack() && isToDie(victims));
        cluster.laggard.release();
        MortalCluster.await("the follower catches up", cluster.ask(follower, "barrier", MemberAccess::linearize));
    }

    private boolean isToDie(List<String> actors) {
        return !threads.isShutdown() && !Collections.disjoint(actors, cluster.deaths.ordered());
    }

    @Override
    public void close() throws IOException {
        List<Future<?>> failed = loops.stream().filter(Future::isDone).toList();
        threads.shutdown();
        Eventually.holds("the chores end", MortalCluster.LIMIT, threads::isTerminated);
        learner.close();
        failed.forEach(loop -> assertThat(loop).succeedsWithin(Duration.ZERO));
    }

    /** Reads a snapshot stream to its end. */
    private static final class Download implements SnapshotStreamListener {
        private final Reply<Outcome> reply;
        private final CompletableFuture<SnapshotStream> export = new CompletableFuture<>();
        private long bytesLeft;

        private Download(Reply<Outcome> reply) {
            this.reply = reply;
        }

        private void from(Member member) {
            export.complete(member.openSnapshotStream(this));
        }

        @Override
        public void onOpened(long bytes, String storageVersion) {
            bytesLeft = bytes;
            var unused = export.thenAccept(SnapshotStream::next);
        }

        @Override
        public void onPiece(Bytes piece) {
            bytesLeft -= piece.length();
            if (bytesLeft > 0) {
                export.join().next();
            } else {
                export.join().close();
                reply.complete(new Outcome.Done(new Response.Done(0)));
            }
        }

        @Override
        public void onFailed(EtcdError error) {
            var unused = export.thenAccept(SnapshotStream::close);
            reply.complete(new Outcome.Refused(error));
        }
    }
}
