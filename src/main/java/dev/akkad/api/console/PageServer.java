package dev.akkad.api.console;

import dev.akkad.api.call.CallPolicy;
import dev.akkad.api.call.ClientConnections;
import dev.akkad.api.call.HttpAdmission;
import dev.akkad.api.call.ListenAddress;
import dev.akkad.api.call.Oversight;
import dev.akkad.api.port.Listener;
import dev.akkad.api.port.PortLoop;
import dev.akkad.api.port.PortThreads;
import dev.akkad.base.heap.Reservation;
import dev.akkad.base.net.http.HttpExchange;
import dev.akkad.base.net.http.RequestHead;
import dev.akkad.base.tls.TlsContext;
import dev.akkad.machine.request.Privilege;
import dev.akkad.member.client.FaultApi;
import dev.akkad.member.client.Startup;
import dev.akkad.member.client.calls.Inspection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The page's port: its routes, and the timer of its samples. */
public final class PageServer {
    private static final long SAMPLE_MILLIS = 1000;
    private static final int METHOD_NOT_ALLOWED = 405;

    private static final String NOW = "GET /api/now";
    private static final String ACTORS = "GET /api/actors";

    /** The only routes that tell nothing of keys, clients or users. */
    private static final List<String> HEALTH = List.of(NOW, ACTORS);

    /** The faults that the page offers. Ending the process is not among them, for nothing here could bring it back. */
    private static final List<String> FAULTS = List.of("kill", "pause", "disk", "link", "heal");

    /**
     * @param tls null = none
     * @param hosts the names that may be used for this member, beside localhost
     * @param restriction why only the cluster's health is shown; null = this port demands what the client port does
     * @param lab null without {@code --lab}
     */
    public record Settings(
            String host,
            int port,
            @Nullable TlsContext tls,
            List<String> hosts,
            @Nullable String restriction,
            @Nullable FaultApi lab,
            Oversight oversight) {}

    private final PortThreads threads = new PortThreads("akkad-page", 1);
    private final PortLoop loop = threads.firstLoop();
    private final AtomicBoolean isAskingPeers = new AtomicBoolean();
    private final Inspection member;
    private final @Nullable String restriction;
    private final Gate gate;
    private final Assets assets;
    private final PageAudit audit;
    private final Logins logins;
    private final Workers workers = new Workers();
    private final Recorder recorder;
    private final Viewers viewers;
    /** By method and path. */
    private final Map<String, Consumer<Exchange>> routes = new HashMap<>();

    private final CompletableFuture<Integer> port = new CompletableFuture<>();

    private PageServer(Inspection member, Settings settings) {
        TlsContext tls = settings.tls();
        this.member = member;
        this.restriction = settings.restriction();
        this.gate = new Gate(settings.hosts());
        this.assets = new Assets("/index.html", settings.lab() != null);
        this.audit = new PageAudit(member, settings.oversight().audit());
        this.logins = new Logins(member, audit, tls != null && tls.settings().namesUsers());
        this.recorder = new Recorder(member);
        this.viewers = new Viewers(member, recorder, settings.lab() != null, restriction);
        KeyRoutes keys = new KeyRoutes(member, workers);
        routes.put("POST /api/login", logins::login);
        routes.put("POST /api/logout", logins::logout);
        route(NOW, Privilege.AUTHENTICATED, this::now);
        route(
                ACTORS,
                Privilege.AUTHENTICATED,
                new ActorRoutes(member.member().meters().actors())::actors);
        route("GET /api/follow", Privilege.AUTHENTICATED, viewers::follow);
        route("GET /api/folders", Privilege.AUTHENTICATED, keys::folders);
        route("GET /api/value", Privilege.AUTHENTICATED, keys::value);
        route("GET /api/download", Privilege.AUTHENTICATED, keys::download);
        route("GET /api/history", Privilege.AUTHENTICATED, keys::history);
        route("GET /api/size", Privilege.AUTHENTICATED, keys::size);
        route("GET /api/largest", Privilege.AUTHENTICATED, keys::largest);
        UsageRoutes usage = new UsageRoutes(member, workers);
        route("GET /api/tenants", Privilege.USER, usage::tenants);
        route("GET /api/owners", Privilege.ROOT, usage::owners);
        route(
                "GET /api/clients",
                Privilege.ROOT,
                new ClientRoutes(settings.oversight().top())::clients);
        route("GET /api/watches", Privilege.ROOT, new WatchRoutes(member, loop)::watches);
        route("GET /api/leases", Privilege.ROOT, new LeaseRoutes(member, workers)::leases);
        if (settings.lab() != null) {
            routeLab(settings.lab());
        }
    }

    /** Returns at once; see {@link #port}. */
    public static PageServer start(Inspection member, Settings settings) {
        PageServer page = new PageServer(member, settings);
        page.loop.offload(() -> page.listen(settings));
        return page;
    }

    private void listen(Settings settings) {
        try {
            ListenAddress address = new ListenAddress(settings.host(), settings.port(), settings.tls());
            ClientConnections connections =
                    new ClientConnections(member.member().heap());
            int bound = new Listener(threads, address, connections, new Pages(this::serve))
                    .open(null)
                    .join();
            loop.repeat(SAMPLE_MILLIS, this::sample);
            port.complete(bound);
        } catch (RuntimeException e) {
            port.completeExceptionally(e instanceof CompletionException ? e.getCause() : e);
        }
    }

    /** Completes when it listens, or fails with the reason why it cannot. */
    public CompletionStage<Integer> port() {
        return port;
    }

    private void sample() {
        recorder.sample();
        viewers.sampled();
        if (viewers.isAnybodyLooking()) {
            askPeers();
        }
    }

    private void askPeers() {
        if (isAskingPeers.compareAndSet(false, true)) {
            loop.offload(() -> {
                try {
                    member.exchange().askPeers();
                } finally {
                    isAskingPeers.set(false);
                }
            });
        }
    }

    private void now(Exchange exchange) {
        if (!recorder.hasSample()) {
            recorder.sample();
        }
        if (!viewers.isAnybodyLooking()) {
            askPeers();
        }
        viewers.now(exchange);
    }

    private void route(String name, Privilege privilege, Consumer<Exchange> handler) {
        routes.put(name, exchange -> authorized(exchange, privilege, () -> handler.accept(exchange)));
    }

    private void authorized(Exchange exchange, Privilege privilege, Runnable then) {
        audit.read(exchange);
        member.member().as(exchange.caller()).authorize(privilege, exchange.then(allowed -> {
            try {
                exchange.identify(recorder.identity());
                then.run();
            } catch (IllegalArgumentException malformed) {
                exchange.fail(Exchange.BAD_REQUEST, String.valueOf(malformed.getMessage()));
            }
        }));
    }

    private void routeLab(FaultApi lab) {
        route("GET /api/lab", Privilege.ROOT, exchange -> relay(exchange, lab.answer("GET", "", "")));
        for (String fault : FAULTS) {
            routes.put(
                    "POST /api/lab/" + fault,
                    exchange -> exchange.withBody(body -> authorized(
                            exchange, Privilege.ROOT, () -> relay(exchange, lab.answer("POST", "/" + fault, body)))));
        }
    }

    private static void relay(Exchange exchange, FaultApi.Answer answer) {
        exchange.answer(answer.status(), answer.body().strip());
    }

    private void serve(HttpExchange http) {
        Reservation reservation = HttpAdmission.admit(http, CallPolicy.ADMINISTRATION);
        if (reservation == null || !gate.admits(http)) {
            return;
        }
        RequestHead request = http.head();
        String path = request.path();
        boolean isGet = request.is("GET");
        if (isGet && !path.startsWith("/api/")) {
            assets.serve(http);
            return;
        }
        Exchange exchange = new Exchange(http, reservation, loop::execute, logins::of);
        String name = request.method() + " " + path;
        Consumer<Exchange> route = routes.get(name);
        Startup startup = member.member().startup();
        if (route == null) {
            exchange.fail(isGet || path.startsWith("/api/") ? Exchange.NOT_FOUND : METHOD_NOT_ALLOWED, "no such route");
        } else if (!startup.isWhole()) {
            StartupAnswer.send(
                    exchange, member.settings().name(), startup, member.member().pair());
        } else if (restriction != null
                && (!HEALTH.contains(name) || member.member().isAuthEnabled())) {
            // With users even health needs a login, and a login would let anybody try passwords.
            exchange.fail(Exchange.FORBIDDEN, restriction);
        } else {
            route.accept(exchange);
        }
    }

    public void close() {
        workers.close();
        var unused = threads.close();
    }
}
