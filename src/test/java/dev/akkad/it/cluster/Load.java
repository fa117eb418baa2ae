package dev.akkad.it.cluster;

import dev.akkad.Eventually;
import dev.akkad.sim.check.Action;
import dev.akkad.sim.check.History;
import dev.akkad.sim.check.Op;
import dev.akkad.sim.check.Result;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Clients that continuously write and read a few keys, and record what they see.
 *
 * <p>Client {@code i} uses member {@code i mod N} as long as that responds, then the next. There are no retries: a
 * failed operation is recorded as failed or unknown. Values are unique.
 *
 * <p>Each client makes ten calls a second, except {@link #around} a fault and while the test waits for writes.
 * At full speed they would take the processors from a JVM that starts, and all their history must be judged.
 */
public final class Load implements AutoCloseable {
    private static final Duration DEADLINE = Duration.ofSeconds(2);
    private static final Duration PAUSE = Duration.ofMillis(1);
    private static final Duration PACED_PAUSE = Duration.ofMillis(100);
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int WRITES_BEFORE_FAULT = 10;
    private static final int KEYS = 8;

    /** How one client divides its time. */
    enum Mix {
        /** Puts, deletes, swaps and transactions of two keys. */
        WRITES,
        /** Linearizable reads. */
        READS,
        /** One in two is a read from the member's own state. */
        MIXED
    }

    private final Members cluster;
    private final History history = new History(System::nanoTime);
    private final AtomicInteger nextClient = new AtomicInteger();
    private final AtomicLong acknowledged = new AtomicLong();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger spreads = new AtomicInteger();
    private volatile boolean stopping;
    private final AtomicInteger writesInFlight = new AtomicInteger();
    /** How many callers want full speed. */
    private final AtomicInteger hurries = new AtomicInteger();

    private final Set<Thread> clients = ConcurrentHashMap.newKeySet();

    private Load(Members cluster) {
        this.cluster = cluster;
    }

    /** One client of each kind for each member. */
    public static Load start(Members cluster) {
        Load load = new Load(cluster);
        for (int member = 0; member < cluster.size(); member++) {
            for (Mix mix : Mix.values()) {
                load.add(member, mix);
            }
        }
        return load;
    }

    private void add(int member, Mix mix) {
        threads.execute(() -> new Client(member, mix).run());
    }

    /** Puts a value of about this size, as part of the history; retries until that is acknowledged. */
    public void putLarge(String key, int bytes, Duration limit) {
        Client client = new Client(0, Mix.WRITES);
        Eventually.holds("a large put", limit, () -> {
            client.step(Action.Write.put(key, key + ++client.count + "-".repeat(bytes)));
            return client.lastModRevision > 0;
        });
    }

    /** Sends each client back to its first member: after many faults they would all use the same one. */
    public void spread() {
        spreads.incrementAndGet();
    }

    /** Injects a fault at full speed. Fails unless writes are being acknowledged, and one is in flight as it begins. */
    public void around(Runnable fault) {
        atFullSpeed(() -> {
            awaitProgress(WRITES_BEFORE_FAULT, LIMIT);
            Eventually.holds("a write is in flight at the fault", LIMIT, () -> writesInFlight.get() > 0);
            fault.run();
        });
    }

    public void atFullSpeed(Runnable work) {
        hurries.incrementAndGet();
        clients.forEach(LockSupport::unpark);
        try {
            work.run();
        } finally {
            hurries.decrementAndGet();
        }
    }

    /** Writes acknowledged so far. */
    long acknowledged() {
        return acknowledged.get();
    }

    /** Waits until {@code count} more writes are acknowledged. */
    public void awaitProgress(long count, Duration limit) {
        long wanted = acknowledged() + count;
        atFullSpeed(() -> Eventually.holds(count + " more acknowledged writes", limit, () -> acknowledged() >= wanted));
    }

    /** What the clients did so far. */
    public List<Op> history() {
        return history.ops();
    }

    /** Stops the clients and returns what they did. */
    public List<Op> stop() {
        close();
        return history.ops();
    }

    @Override
    public void close() {
        stopping = true;
        threads.shutdown();
        try {
            if (!threads.awaitTermination(20, TimeUnit.SECONDS)) {
                throw new IllegalStateException("clients do not end");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private final class Client {
        private final Mix mix;
        private final Random random;
        private int id;
        private int member;
        private int count;
        private long lastModRevision;

        private Client(int member, Mix mix) {
            this.member = member;
            this.mix = mix;
            this.id = nextClient.incrementAndGet();
            this.random = new Random(id);
        }

        private void run() {
            clients.add(Thread.currentThread());
            int first = member;
            int spreadsSeen = 0;
            while (!stopping) {
                if (spreads.get() > spreadsSeen) {
                    spreadsSeen = spreads.get();
                    member = first;
                }
                step(action());
                LockSupport.parkNanos((hurries.get() > 0 ? PAUSE : PACED_PAUSE).toNanos());
            }
        }

        private Action action() {
            String key = key();
            boolean write = mix == Mix.WRITES || mix == Mix.MIXED && random.nextInt(4) == 0;
            if (!write) {
                boolean all = random.nextInt(4) == 0;
                boolean serializable = mix == Mix.MIXED && random.nextBoolean();
                return new Action.Read(all ? "k" : key, all ? "l" : key + '\0', 0, serializable);
            }
            String value = "c%d-%d".formatted(id, ++count);
            return switch (random.nextInt(6)) {
                case 0 -> Action.Write.swap(key, lastModRevision, value);
                case 1 -> new Action.Write(List.of(), pair(key, value));
                case 2 -> Action.Write.delete(key);
                default -> Action.Write.put(key, value);
            };
        }

        /** Two puts that must show at one revision. */
        private List<Action.Change> pair(String key, String value) {
            return List.of(new Action.Put(key, value + "a"), new Action.Put(key + "x", value + "b"));
        }

        private String key() {
            return "k" + random.nextInt(KEYS);
        }

        private Result execute(Endpoint endpoint, Action action) {
            int writes = action instanceof Action.Write ? 1 : 0;
            writesInFlight.addAndGet(writes);
            try {
                return endpoint.execute(action, DEADLINE);
            } finally {
                writesInFlight.addAndGet(-writes);
            }
        }

        private void step(Action action) {
            History.Call call = history.call(id, cluster.incarnation(member), action);
            Endpoint endpoint = cluster.endpoint(member);
            try {
                Result result = execute(endpoint, action);
                call.returned(result);
                if (result instanceof Result.Wrote wrote && wrote.changed()) {
                    acknowledged.incrementAndGet();
                    lastModRevision = wrote.revision();
                }
            } catch (CallFailedException e) {
                if (e.isRefused()) {
                    call.refused();
                } else {
                    call.unknown();
                    id = nextClient.incrementAndGet();
                }
                endpoint.hurry();
                member = (member + 1) % cluster.size();
                Eventually.pass(Duration.ofMillis(10));
            }
        }
    }
}
