package dev.akkad.sim.engine;

import dev.akkad.base.Bytes;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.member.health.meter.Drops;
import dev.akkad.member.peer.remote.PeerTransport;
import dev.akkad.member.runtime.system.SystemClock;
import dev.akkad.member.runtime.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Carries payloads between the members of one JVM, in order, and only within a side of a partition. Thread-safe. */
final class LocalNetwork {
    /** What may wait for one member, as on a real connection; more is dropped, and Raft resends. */
    private static final long QUEUED_BYTES_MAX =
            HeapPlan.ofThisProcess().sizes().queuedBytesMax();

    private final Clock clock = new SystemClock();
    private final Map<Long, Link> links = new ConcurrentHashMap<>();
    /** The side of each isolated member; all others are on side 0. */
    private volatile Map<Long, Integer> sides = Map.of();

    private int partitions;

    /** Connects one incarnation of a member. Its payloads wait until it has set its receiver. */
    Link connect(long memberId, Drops drops, EngineThreads threads, Pause pause) {
        Link link = new Link(memberId, drops, threads, pause);
        links.put(memberId, link);
        return link;
    }

    synchronized void isolate(Set<Long> together) {
        Map<Long, Integer> next = new HashMap<>(sides);
        int side = ++partitions;
        together.forEach(id -> next.put(id, side));
        sides = next;
    }

    synchronized void heal() {
        sides = Map.of();
    }

    boolean connects(long one, long other) {
        Map<Long, Integer> now = sides;
        return now.getOrDefault(one, 0).equals(now.getOrDefault(other, 0));
    }

    /** One incarnation's end of the network. */
    final class Link implements PeerTransport {
        private final long self;
        private final Drops drops;
        private final Pause pause;
        private final ExecutorService inbox;
        private final AtomicLong queuedBytes = new AtomicLong();
        private final Set<Long> removed = ConcurrentHashMap.newKeySet();
        private final CountDownLatch listening = new CountDownLatch(1);
        private volatile @Nullable Receiver receiver;

        private Link(long self, Drops drops, EngineThreads threads, Pause pause) {
            this.self = self;
            this.drops = drops;
            this.pause = pause;
            this.inbox = Executors.newSingleThreadExecutor(threads.factory("peers"));
        }

        @Override
        public void send(long to, Lane lane, Bytes payload) {
            Link target = links.get(to);
            if (target != null && !inbox.isShutdown() && connects(self, to)) {
                target.offer(self, payload);
            }
        }

        private void offer(long from, Bytes payload) {
            if (queuedBytes.get() > QUEUED_BYTES_MAX) {
                drops.add(Drops.Reason.QUEUE_FULL, from, 1, clock.monotonicMillis());
                return;
            }
            queuedBytes.addAndGet(payload.length());
            enqueue(() -> deliver(from, payload));
        }

        private void enqueue(Runnable delivery) {
            try {
                inbox.execute(delivery);
            } catch (RejectedExecutionException killed) {
                // Lost, like a packet to a dead process.
            }
        }

        private void deliver(long from, Bytes payload) {
            try {
                listening.await();
            } catch (InterruptedException killed) {
                return;
            }
            pause.pass();
            queuedBytes.addAndGet(-payload.length());
            if (removed.contains(from)) {
                Objects.requireNonNull(receiver).turnedAway(from);
            } else {
                Objects.requireNonNull(receiver).receive(from, payload);
            }
        }

        @Override
        public void receiver(Receiver next) {
            receiver = next;
            listening.countDown();
        }

        @Override
        public void resolve(long memberId, List<String> peerUrls) {
            if (peerUrls.isEmpty()) {
                removed.add(memberId);
            }
        }

        /** From now on it neither sends nor receives. */
        void close() {
            inbox.shutdownNow();
            if (links.remove(self, this)) {
                links.values().stream()
                        .filter(other -> connects(self, other.self))
                        .forEach(other -> other.onExit(self));
            }
        }

        /** Behind the peer's last payloads, as the end of a connection is. */
        private void onExit(long peer) {
            Receiver current = receiver;
            if (current != null) {
                enqueue(() -> current.suspect(peer, true));
            }
        }
    }
}
