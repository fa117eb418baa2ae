package dev.akkad.it.rude;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.akkad.Eventually;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the behaviours of a draw share: the member that they call, and the record of what it has promised them. */
final class Scene implements AutoCloseable {
    /** The address of all rude clients. */
    static final String ADDRESS = "127.0.0.1";

    /** The prefix of all that rude clients write, which may be deleted to make room. */
    static final String SCRATCH = "/scratch/";

    /** A lease that outlives the draw. */
    static final long LEASE = 1;

    /** For each wait. The default is more than a loaded machine needs. */
    static final Duration LIMIT = Duration.ofSeconds(Long.getLong("akkad.it.rude.patience", 120));

    private final TestCluster cluster;
    private final ClusterMember target;
    private final Outcomes outcomes = new Outcomes();
    private final Queue<Runnable> closers = new ConcurrentLinkedQueue<>();
    private final Queue<Runnable> waits = new ConcurrentLinkedQueue<>();
    private final Queue<Runnable> endings = new ConcurrentLinkedQueue<>();
    private final AtomicInteger unanswered = new AtomicInteger();
    private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();
    private volatile String token = "";

    Scene(TestCluster cluster, ClusterMember target) {
        this.cluster = cluster;
        this.target = target;
    }

    ClusterMember target() {
        return target;
    }

    Outcomes outcomes() {
        return outcomes;
    }

    /** "" = authentication is off. */
    String token() {
        return token;
    }

    void enableAuthentication() {
        cluster.enableAuthentication();
        token = insist(connect(), Api.LOGIN, Api.ROOT).getToken();
    }

    Connection connect() {
        return connect(1).get(0);
    }

    List<Connection> connect(int count) {
        List<Connection> all = Stream.generate(() -> new Connection(target, ADDRESS, token, outcomes))
                .limit(count)
                .toList();
        all.forEach(connection -> closeAtTheEnd(connection::close));
        await(
                "clients can connect",
                () -> all.stream().filter(Connection::isEstablished).toList().equals(all));
        return all;
    }

    /** Does something so many times, spread over so many new connections, and lets the draw wait until it arrives. */
    void spread(int times, int connections, BiConsumer<Connection, Integer> action) {
        List<Connection> all = connect(connections);
        IntStream.range(0, times).forEach(i -> action.accept(all.get(i % connections), i));
        RangeRequest last = Api.get("last").toBuilder().setSerializable(true).build();
        all.forEach(connection -> ask(connection, Api.RANGE, last));
    }

    /** Returns at once. The member must answer or refuse, even without a majority. */
    void ask(Connection connection, Api.Method<?> method, MessageLite request) {
        expect(connection.ask(method, request));
    }

    /** The same for a put of a key that is written only once. If it is acknowledged, it must be there afterwards. */
    void put(Connection connection, String key, ByteString value) {
        expect(connection
                .ask(Api.PUT, Api.put(key, value))
                .thenAccept(answer -> answer.response()
                        .ifPresent(put -> acknowledged.put(key, put.getHeader().getRevision()))));
    }

    private void expect(CompletableFuture<?> answer) {
        unanswered.incrementAndGet();
        var unused = answer.thenRun(unanswered::decrementAndGet);
    }

    void awaitAnswers() {
        await("each call is answered or refused", () -> unanswered.get() == 0);
    }

    /** The revision of each acknowledged put, by its key. */
    Map<String, Long> acknowledged() {
        return Map.copyOf(acknowledged);
    }

    /** Waits for the answer or the refusal. */
    <A extends MessageLite> Connection.Answer<A> call(
            Connection connection, Api.Method<A> method, MessageLite request) {
        CompletableFuture<Connection.Answer<A>> answer = connection.ask(method, request);
        return answer.orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS)
                .exceptionally(late -> fail("%s is neither answered nor refused within %s", method.name(), LIMIT))
                .join();
    }

    /** Repeats a call while it is refused, as etcd's clients do. Each refusal must still be clear. */
    <A extends MessageLite> A insist(Connection connection, Api.Method<A> method, MessageLite request) {
        return find(
                method.name() + " succeeds",
                () -> call(connection, method, request).response());
    }

    void await(String what, BooleanSupplier condition) {
        await(what, LIMIT, condition);
    }

    void await(String what, Duration limit, BooleanSupplier condition) {
        find(what, limit, () -> Optional.of(true).filter(any -> condition.getAsBoolean()));
    }

    <T> T find(String what, Supplier<Optional<T>> search) {
        return find(what, LIMIT, search);
    }

    /** Gives up as soon as a member has ended. */
    private <T> T find(String what, Duration limit, Supplier<Optional<T>> search) {
        return Eventually.find(what, limit, () -> {
            assertThat(cluster.members()).allMatch(ClusterMember::isAlive);
            return search.get();
        });
    }

    /** Adds a wait that may need a majority. It runs before the well-behaved clients come. */
    void whenTheMajorityIsThere(Runnable wait) {
        waits.add(wait);
    }

    void runWaits() {
        waits.forEach(Runnable::run);
    }

    /** Adds a behaviour's last step, which runs with a majority, after the well-behaved clients were served. */
    void inTheEnd(Runnable ending) {
        endings.add(ending);
    }

    void runEndings() {
        endings.forEach(Runnable::run);
    }

    void closeAtTheEnd(Runnable closer) {
        closers.add(closer);
    }

    /** The rude clients go away. */
    @Override
    public void close() {
        Stream.generate(closers::poll).takeWhile(Objects::nonNull).forEach(Runnable::run);
    }
}
