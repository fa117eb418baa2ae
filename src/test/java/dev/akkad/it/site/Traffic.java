package dev.akkad.it.site;

import dev.akkad.Eventually;
import dev.akkad.it.site.Connection.Failed;
import dev.akkad.it.site.Connection.Login;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Four applications, with each library by certificate and by password. Each runs every workload. */
final class Traffic implements AutoCloseable {
    static final List<String> USERS = List.of("go-certificate", "go-password", "java-certificate", "java-password");

    private static final Duration PAUSE = Duration.ofMillis(400);
    private static final Duration BETWEEN_LISTS = Duration.ofSeconds(30);

    private final Site site;
    private final Violations violations;
    private final Catalog catalog;
    private final List<Ledger> ledgers = List.of(new Ledger("app/one/"), new Ledger("app/two/"));
    private final SharedLock lock = new SharedLock();
    private final Map<String, Ledger.Follower> followers = new HashMap<>();
    private final Map<String, Long> successes = new ConcurrentSkipListMap<>();
    private final Map<String, String> lastErrors = new ConcurrentHashMap<>();
    private final List<Connection> connections = new CopyOnWriteArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean isRunning;

    Traffic(Site site, Catalog catalog) {
        this.site = site;
        this.violations = site.violations();
        this.catalog = catalog;
    }

    static String password(String user) {
        return user.endsWith("password") ? "secret-of-" + user : "";
    }

    Connection connect(String user) {
        // jetcd reads its files once, so it has a copy of a long-lived certificate. The Go client's is renewed in
        // place.
        boolean isGo = user.startsWith("go");
        Login login =
                new Login(site.endpoints(), site.resolve(isGo ? "prod/clients/" + user : user), user, password(user));
        return isGo ? new GoConnection(site.goLoad(), login) : new JavaConnection(login);
    }

    /** Go's client, with the certificate in that folder and only one member's address. */
    GoConnection connect(String folder, Service member) {
        return new GoConnection(site.goLoad(), new Login(site.url(member), site.resolve(folder), "", ""));
    }

    /** The applications restart, and so take the present addresses and certificates. */
    void reconnect() {
        close();
        start();
    }

    void start() {
        isRunning = true;
        for (String user : USERS) {
            violations.await(
                    () -> user + " connects: " + lastErrors.get(user),
                    () -> attempt(user, () -> start(user, connect(user))));
        }
    }

    private void start(String user, Connection client) {
        connections.add(client);
        Ledger own = ledgers.get(USERS.indexOf(user) % 2);
        Ledger other = ledgers.get(1 - USERS.indexOf(user) % 2);
        Ledger.Follower follower = followers.computeIfAbsent(user, name -> other.new Follower());
        repeat(user + " writes", PAUSE, done -> {
            if (own.append(client)) {
                done.run();
            }
        });
        repeat(user + " reads", PAUSE, done -> {
            other.read(client);
            done.run();
        });
        repeat(user + " watches", PAUSE, done -> follower.follow(client, done));
        repeat(user + " locks", PAUSE, done -> {
            lock.takeTurn(client);
            done.run();
        });
        repeat(user + " lists the catalog", BETWEEN_LISTS, done -> {
            catalog.list(client);
            done.run();
        });
        repeat(
                user + " watches the catalog",
                PAUSE,
                done -> catalog.watch(
                        client, client.list("app/none", Connection.TIMEOUT).revision() + 1, done));
    }

    /** @param work is given what counts a success */
    private void repeat(String name, Duration pause, Consumer<Runnable> work) {
        threads.add(violations.start(name, () -> {
            while (isRunning) {
                attempt(name, () -> work.accept(() -> successes.merge(name, 1L, Long::sum)));
                LockSupport.parkNanos(pause.toNanos());
            }
        }));
    }

    /** Repeats work that a fault may interrupt, on a connection of its own. */
    void insist(String what, Consumer<Connection> work) {
        try (Connection client = connect("go-certificate")) {
            violations.await(
                    () -> what + ", after " + lastErrors.get(what), () -> attempt(what, () -> work.accept(client)));
        }
    }

    private boolean attempt(String name, Runnable call) {
        try {
            call.run();
            return true;
        } catch (Failed e) {
            lastErrors.put(name, e.toString());
            return false;
        }
    }

    /** Waits until every application has done each of these once more. */
    void awaitEach(String... workloads) {
        Map<String, Long> before = Map.copyOf(successes);
        for (String user : USERS) {
            for (String workload : workloads) {
                String name = user + " " + workload;
                violations.await(
                        () -> name + ", after " + lastErrors.get(name),
                        () -> successes.getOrDefault(name, 0L) > before.getOrDefault(name, 0L));
            }
        }
    }

    /** Waits for a write that began after this call. */
    void awaitAnyWrite() {
        LongSupplier writes = () -> USERS.stream()
                .mapToLong(user -> successes.getOrDefault(user + " writes", 0L))
                .sum();
        long wanted = writes.getAsLong() + USERS.size() + 1;
        violations.await(() -> "a majority serves writes: " + lastErrors, () -> writes.getAsLong() >= wanted);
    }

    /** Waits until a new client of that member alone has written, and has seen that in a new watch. */
    void awaitWatchAt(Service member) {
        String what = "a watch at " + member.name();
        try (GoConnection client = connect("prod/clients/go-certificate", member)) {
            violations.await(
                    () -> what + ", after " + lastErrors.get(what),
                    () -> attempt(what, () -> client.burst("app/probe/", 1, 0)));
        }
    }

    void rewind(long revision) {
        ledgers.forEach(ledger -> ledger.rewind(revision));
    }

    Map<String, Long> successes() {
        return successes;
    }

    /** It can be started again, and the watches then resume. */
    @Override
    public void close() {
        isRunning = false;
        Eventually.holds("the clients stop", () -> {
            threads.forEach(Thread::interrupt);
            return threads.stream().noneMatch(Thread::isAlive);
        });
        threads.clear();
        connections.forEach(Connection::close);
        connections.clear();
    }
}
