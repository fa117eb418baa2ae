package dev.akkad.member.keyspace.read;

import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.ActorContext;
import dev.akkad.machine.request.Request;
import dev.akkad.member.client.pending.PendingRead;
import dev.akkad.member.client.pending.PendingRequests;
import dev.akkad.member.runtime.supervision.Supervision;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;

/**
 * Routes reads to the readers. Reads of few keys have their own {@link PointReaders}, so that a large range never
 * delays them or a health check. Other ranges go round-robin to the list readers, and watch history has one more.
 * Hashes may take long and have their own reader, which runs them in order; so a client that saw a compaction complete
 * finds its hash.
 *
 * <p>The list and hash readers share a thread pool with a single queue. A fork-join pool would be unfair, because its
 * workers stay with their own actors for as long as those have messages.
 */
public final class Readers {
    /** A range limited to this many keys is small: the first part of a stream, a health check, a lock's oldest key. */
    private static final int FEW_KEYS = 16;

    private static final int LISTS = 2;
    private static final int POINTS = 8;
    private static final DispatcherSelector POINT = DispatcherSelector.fromConfig("akkad.point-dispatcher");
    private static final DispatcherSelector DISK = DispatcherSelector.fromConfig("akkad.disk-read-dispatcher");
    private static final DispatcherSelector READ = DispatcherSelector.fromConfig("akkad.read-dispatcher");

    private final PointReaders points;
    private final List<ReaderQueue> lists;
    private final ReaderQueue hashes;
    private final ReaderQueue history;
    private final PendingRequests pending;
    private final AtomicInteger turn = new AtomicInteger();

    public Readers(
            List<ReaderQueue> points,
            List<ReaderQueue> lists,
            ReaderQueue hashes,
            ReaderQueue history,
            PendingRequests pending) {
        this.points = new PointReaders(points);
        this.lists = List.copyOf(lists);
        this.hashes = hashes;
        this.history = history;
        this.pending = pending;
    }

    /** Spawns the readers as children of {@code context}; {@code lanes} holds their queues by name. */
    public static Readers spawn(
            ActorContext<?> context, Reader.Shared shared, Map<String, ReaderQueue> lanes, Supervision supervision) {
        BiFunction<String, Props, ReaderQueue> start = (name, props) -> {
            ReaderQueue lane = lanes.computeIfAbsent(name, unused -> new ReaderQueue());
            lane.servedBy(supervision.spawn(context, name, lane.reader(shared), props));
            return lane;
        };
        List<ReaderQueue> lists = new ArrayList<>();
        for (int i = 0; i < LISTS; i++) {
            lists.add(start.apply("reader-" + i, READ));
        }
        ReaderQueue hashes = start.apply("reader-hashes", READ);
        List<ReaderQueue> points = new ArrayList<>(List.of(start.apply("reader-points", POINT)));
        for (int i = 1; i < POINTS; i++) {
            ReaderQueue lane = lanes.computeIfAbsent("reader-points-" + i, unused -> new ReaderQueue());
            lane.servedBy(supervision.spawnAnother(context, "reader-points", i, lane.reader(shared), DISK));
            points.add(lane);
        }
        return new Readers(points, lists, hashes, start.apply("reader-history", READ), shared.inFlight().pending);
    }

    public void read(List<PendingRead> reads) {
        List<PendingRead> small = new ArrayList<>(reads.size());
        for (PendingRead read : reads) {
            if (isSmall(read)) {
                small.add(read);
            } else if (pending.begin(read.id())) {
                // Marked as begun, so that it does not time out while queued behind other large ranges.
                list(new ReadWork.Reads(List.of(read)));
            }
        }
        if (!small.isEmpty()) {
            points.read(small);
        }
    }

    void list(ReadWork piece) {
        lists.get(Math.floorMod(turn.getAndIncrement(), lists.size())).add(piece);
    }

    void history(ReadWork piece) {
        history.add(piece);
    }

    public void hash(ReadWork piece) {
        hashes.add(piece);
    }

    static boolean isSmall(PendingRead read) {
        return read.request() == null
                || (read.request() instanceof Request.Range range
                        && (range.range().isSingle() || range.options().countOnly() || isShort(range.options())));
    }

    /** The limit bounds the work only in key order and without filters; otherwise it bounds just the response. */
    private static boolean isShort(Request.RangeOptions options) {
        boolean isInKeyOrder =
                options.target() == Request.SortTarget.KEY && options.order() != Request.SortOrder.DESCEND;
        return options.limit() > 0
                && options.limit() <= FEW_KEYS
                && isInKeyOrder
                && options.filter().equals(Request.RevisionFilter.NONE);
    }
}
