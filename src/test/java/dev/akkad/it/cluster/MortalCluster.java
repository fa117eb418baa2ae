package dev.akkad.it.cluster;

import dev.akkad.Eventually;
import dev.akkad.Ports;
import dev.akkad.base.Bytes;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Outcome;
import dev.akkad.member.MemberSystem;
import dev.akkad.member.PortDecorator;
import dev.akkad.member.client.Member;
import dev.akkad.member.client.Reply;
import dev.akkad.member.client.auth.AuthSettings;
import dev.akkad.member.peer.remote.ClusterNode;
import dev.akkad.member.peer.remote.PeerTransport;
import dev.akkad.member.peer.remote.RemoteSettings;
import dev.akkad.member.runtime.environment.MemberPorts;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.time.Clock;
import dev.akkad.sim.check.Action;
import dev.akkad.sim.check.Result;
import dev.akkad.store.DataDir;
import dev.akkad.store.directory.Identity;
import dev.akkad.store.journal.JournalLog;
import dev.akkad.store.records.CheckpointStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/**
 * Three members in this JVM, on real disks and sockets but without client ports, whose actors can be killed and which
 * can be started again. Every request is tracked until it is answered, however soon its client gives up.
 */
public final class MortalCluster implements Members, AutoCloseable {
    public static final Duration LIMIT = Duration.ofSeconds(90);
    /** More than heartbeats and acknowledgements take. */
    public static final int DELAYED_BYTES = 1000;

    public static final String JOURNAL_PLUGIN = "journal-plugin";

    private static final long CLUSTER = 0xdead;
    private static final int SIZE = 3;

    public final Deaths deaths = new Deaths();
    public final Laggard laggard = new Laggard();

    private final Path directory;
    private final long logBytesMax;
    private final int clockSlowdown;
    private final List<Integer> ports = Ports.free(SIZE);
    private final Map<Integer, Incarnation> members = new ConcurrentHashMap<>();
    private final Map<String, Long> answers = new ConcurrentSkipListMap<>();
    private final Map<Integer, Executor> links = new ConcurrentHashMap<>();
    private final AtomicInteger starts = new AtomicInteger();

    /**
     * @param logBytesMax a follower that lacks more may need a snapshot
     * @param clockSlowdown stretches the time-outs of requests, not Raft's ticks
     */
    public MortalCluster(Path directory, long logBytesMax, int clockSlowdown) {
        this.clockSlowdown = clockSlowdown;
        this.directory = directory;
        this.logBytesMax = logBytesMax;
        try {
            IntStream.range(0, SIZE).forEach(index -> members.put(index, new Incarnation(index)));
            members.values()
                    .forEach(member -> await("a start", member.system.node().whenReady()));
        } catch (Throwable e) {
            close();
            throw e;
        }
    }

    public static <T> T await(String what, CompletableFuture<T> future) {
        Eventually.holds(what, LIMIT, future::isDone);
        return future.join();
    }

    public static long id(int index) {
        return index + 1L;
    }

    public String peerUrl(int index, String host) {
        return "http://" + host + ":" + ports.get(index);
    }

    private MemberSettings settings(int index) {
        List<MemberRecord> founding = IntStream.range(0, SIZE)
                .mapToObj(i -> new MemberRecord(id(i), name(i), List.of(peerUrl(i, "127.0.0.1")), List.of(), false))
                .toList();
        return new MemberSettings(
                name(index),
                directory.resolve(name(index)),
                CLUSTER,
                id(index),
                founding,
                List.of("http://" + name(index) + ".invalid:2379"),
                new MemberSettings.Timing(Duration.ofMillis(20), 3, 25, Duration.ofMinutes(10), LIMIT),
                new MemberSettings.Limits(0, 1 << 20, 128, 100_000, 5_000, logBytesMax),
                new MemberSettings.AutoCompaction(MemberSettings.AutoCompaction.Mode.REVISION, Integer.MAX_VALUE),
                new MemberSettings.Maintenance(
                        false,
                        Duration.ofMillis(500),
                        Duration.ZERO,
                        10,
                        Duration.ofMillis(10),
                        0,
                        Duration.ZERO,
                        Optional.empty()),
                AuthSettings.DEFAULT,
                new MemberSettings.Reconfiguration(false, 1, false));
    }

    public Member member(int index) {
        return members.get(index).system.node();
    }

    public List<ClusterNode> nodes(int index) {
        return members.get(index).system.cluster();
    }

    public Optional<Integer> leader() {
        return IntStream.range(0, SIZE)
                .filter(index -> isAlive(index) && member(index).status().leaderId() == id(index))
                .boxed()
                .findFirst();
    }

    /** Its payloads from {@link #DELAYED_BYTES} on wait, as on a slow connection. */
    public void delaySends(int index, Duration delay) {
        links.put(index, CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS, Runnable::run));
    }

    /** Completes with the reason when the member stops by itself. */
    public CompletableFuture<String> end(int index) {
        return members.get(index).end;
    }

    public void restart(int index) {
        members.get(index).stop();
        members.put(index, new Incarnation(index));
        await("a restart", members.get(index).system.node().whenReady());
    }

    /** Restarts a member with flags that name another port, and does not wait. {@code opening} runs in each opening. */
    public void restartElsewhere(int index, Runnable opening) {
        members.get(index).stop();
        members.put(
                index,
                new Incarnation(index, "http://127.0.0.1:" + Ports.free(1).get(0), opening));
    }

    /** @param kind the name under which the response is counted */
    public CompletableFuture<Outcome> ask(int index, String kind, BiConsumer<Member, Reply<Outcome>> request) {
        return members.get(index).ask(kind, request);
    }

    /** How often each response occurred, such as {@code Put done} or {@code Put TIMEOUT}, once all have arrived. */
    public Map<String, Long> awaitAnswers() {
        members.values()
                .forEach(member -> List.copyOf(member.open)
                        .forEach(call -> await("the answer to " + call.kind() + " on " + member.name, call.answer())));
        return new TreeMap<>(answers);
    }

    @Override
    public int size() {
        return SIZE;
    }

    @Override
    public boolean isAlive(int index) {
        return !end(index).isDone();
    }

    @Override
    public String name(int index) {
        return "m" + id(index);
    }

    @Override
    public String incarnation(int index) {
        return members.get(index).name;
    }

    @Override
    public Endpoint endpoint(int index) {
        return members.get(index);
    }

    @Override
    public void close() {
        members.values().forEach(Incarnation::stop);
    }

    private record Call(String kind, CompletableFuture<Outcome> answer) {}

    /** One incarnation of a member. */
    private final class Incarnation implements PortDecorator, Endpoint {
        private final int index;
        private final String name;
        private final CompletableFuture<String> end = new CompletableFuture<>();
        /** Breaks streams and calls, as the end of a process does. */
        private final CompletableFuture<Void> gone = new CompletableFuture<>();

        private final Set<Call> open = ConcurrentHashMap.newKeySet();
        private final Runnable opening;
        private final MemberSystem system;
        private final Endpoint endpoint;

        private Incarnation(int index) {
            this(index, peerUrl(index, "127.0.0.1"), () -> {});
        }

        private Incarnation(int index, String url, Runnable opening) {
            this.index = index;
            this.opening = opening;
            this.name = name(index) + "/" + starts.incrementAndGet();
            MemberSettings settings = settings(index);
            try {
                DataDir data = DataDir.open(settings.dataDir());
                if (data.identity().isEmpty()) {
                    data.found(new Identity(CLUSTER, id(index), settings.name()));
                }
                system = MemberSystem.start(
                        settings,
                        RemoteSettings.ofUrls(url, url),
                        true,
                        data,
                        this,
                        hosted -> {},
                        (ending, reason) -> end.complete(ending + ": " + reason));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            endpoint = new LocalEndpoint(system.node(), (request, client) -> {
                var unused = ask(request.getClass().getSimpleName(), (member, reply) -> member.submit(request, reply))
                        .thenAccept(client::complete);
            });
        }

        private CompletableFuture<Outcome> ask(String kind, BiConsumer<Member, Reply<Outcome>> request) {
            CompletableFuture<Outcome> answer = new CompletableFuture<>();
            Call call = new Call(kind, answer);
            open.add(call);
            Reply<Outcome> reply = outcome -> {
                answers.merge(
                        kind + " " + (outcome instanceof Outcome.Refused no ? no.error() : "done"), 1L, Long::sum);
                open.remove(call);
                answer.complete(outcome);
            };
            if (gone.isDone()) {
                reply.complete(new Outcome.Refused(EtcdError.STOPPED));
            } else {
                request.accept(system.node(), reply);
            }
            return answer;
        }

        private void stop() {
            if (!gone.isDone()) {
                await("a stop", system.stop(700).toCompletableFuture());
                gone.complete(null);
                open.forEach(call -> call.answer().complete(new Outcome.Refused(EtcdError.STOPPED)));
            }
        }

        @Override
        public Result execute(Action action, Duration deadline) {
            return endpoint.execute(action, deadline);
        }

        @Override
        public Watching watch(String watchName, String from, String to, long startRevision) {
            Watching watching = endpoint.watch(watchName, from, to, startRevision);
            var unused = gone.thenRun(() -> watching.ended("the member is gone"));
            return watching;
        }

        @Override
        public void hurry() {
            // There is no connection.
        }

        @Override
        public Clock clock(Clock real) {
            return new Clock() {
                @Override
                public long monotonicNanos() {
                    return real.monotonicNanos() / clockSlowdown;
                }

                @Override
                public long monotonicMillis() {
                    return real.monotonicMillis() / clockSlowdown;
                }

                @Override
                public long wallMillis() {
                    return real.wallMillis();
                }
            };
        }

        @Override
        public MemberPorts ports(MemberPorts real) {
            MemberPorts.StoreSource stores = new MemberPorts.StoreSource() {
                @Override
                public CheckpointStore open() throws IOException {
                    opening.run();
                    return real.stores().open();
                }

                @Override
                public void adopt(long snapshot) throws IOException {
                    real.stores().adopt(snapshot);
                }
            };
            return new MemberPorts(
                    real.incoming(), stores, real.upkeep(), real.cluster(), real.fatal(), deaths.of(index));
        }

        @Override
        public PeerTransport transport(PeerTransport real) {
            return new PeerTransport() {
                @Override
                public void send(long to, Lane lane, Bytes payload) {
                    Executor link =
                            payload.length() < DELAYED_BYTES ? Runnable::run : links.getOrDefault(index, Runnable::run);
                    laggard.pass(to, lane, payload.length(), () -> link.execute(() -> real.send(to, lane, payload)));
                }

                @Override
                public void receiver(Receiver receiver) {
                    real.receiver(receiver);
                }

                @Override
                public void resolve(long id, List<String> peerUrls) {
                    real.resolve(id, peerUrls);
                }
            };
        }

        /** Akka creates the plugin, so the fault is injected into the storage below it. */
        @Override
        public JournalLog journal(JournalLog real) {
            Class<?>[] types = {JournalLog.class};
            return (JournalLog) Proxy.newProxyInstance(getClass().getClassLoader(), types, (proxy, method, args) -> {
                if (method.getName().equals("append")) {
                    deaths.strike(JOURNAL_PLUGIN, index, method);
                }
                try {
                    return method.invoke(real, args);
                } catch (InvocationTargetException e) {
                    throw e.getCause();
                }
            });
        }
    }
}
