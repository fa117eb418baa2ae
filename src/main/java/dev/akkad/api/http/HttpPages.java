package dev.akkad.api.http;

import dev.akkad.api.call.CallPolicy;
import dev.akkad.api.call.HttpAdmission;
import dev.akkad.api.call.ListenAddress;
import dev.akkad.api.call.Loop;
import dev.akkad.api.call.MethodTable;
import dev.akkad.api.metrics.HealthCheckNames;
import dev.akkad.api.metrics.ServerVersion;
import dev.akkad.base.EtcdVersion;
import dev.akkad.base.heap.Reservation;
import dev.akkad.base.net.http.HttpExchange;
import dev.akkad.base.net.http.RequestHead;
import dev.akkad.base.tls.TlsContext;
import dev.akkad.machine.auth.User;
import io.netty.handler.codec.DateFormatter;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Date;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Plain HTTP on the client port: health checks, metrics, debug pages and the JSON gateway. */
public final class HttpPages implements Consumer<HttpExchange> {
    private static final Logger LOG = LoggerFactory.getLogger(HttpPages.class);
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final String NAME_IGNORED =
            "CommonName of client sending a request against gateway will be ignored and not used as expected\n";
    static final int OK = 200;
    private static final int TEMPORARY_REDIRECT = 307;
    private static final int BAD_REQUEST = 400;
    private static final int NOT_FOUND = 404;
    private static final int METHOD_NOT_ALLOWED = 405;
    static final int SERVICE_UNAVAILABLE = 503;

    private final Loop loop;
    private final HealthChecks checks;
    private final MetricsPage metrics;
    private final HttpAccess access;
    private final @Nullable Gateway gateway;
    private final boolean isMetricsOnly;

    private HttpPages(Loop loop, @Nullable Gateway gateway, boolean isMetricsOnly) {
        this.loop = loop;
        this.checks = new HealthChecks(loop);
        this.metrics = new MetricsPage(loop);
        this.access = new HttpAccess(loop.settings().http());
        this.gateway = gateway;
        this.isMetricsOnly = isMetricsOnly;
    }

    public static HttpPages forClients(Loop loop, MethodTable methods) {
        return new HttpPages(loop, loop.settings().http().gateway() ? new Gateway(loop, methods) : null, false);
    }

    /** For listeners of {@code --listen-metrics-urls}. */
    public static HttpPages forMetrics(Loop loop) {
        return new HttpPages(loop, null, true);
    }

    @Override
    public void accept(HttpExchange exchange) {
        RequestHead request = exchange.head();
        String path = request.path();
        Reservation reservation =
                HttpAdmission.admit(exchange, gateway == null ? CallPolicy.ADMINISTRATION : gateway.policyOf(path));
        if (reservation == null) {
            return;
        }
        String refusal = isMetricsOnly ? null : access.refusal(request);
        if (refusal != null) {
            text(exchange, HttpAccess.MISDIRECTED, refusal);
            return;
        }
        if (!access.admitsOrigin(request)) {
            text(exchange, HttpAccess.FORBIDDEN, HttpAccess.FOREIGN_ORIGIN);
            return;
        }
        if (!isMetricsOnly) {
            access.allowOrigin(exchange);
            if (request.is("OPTIONS")) {
                exchange.respond(OK, "");
                return;
            }
        }
        try {
            route(exchange, path, reservation);
        } catch (IllegalArgumentException malformed) {
            text(exchange, BAD_REQUEST, "malformed address\n");
        }
    }

    private void route(HttpExchange exchange, String path, Reservation reservation) {
        if (!Gateway.owns(path)) {
            exchange.outlastHalfClose();
        }
        String clean = clean(path);
        if (!clean.equals(path)) {
            exchange.setHeader("Location", clean + exchange.head().query());
            text(exchange, TEMPORARY_REDIRECT, "");
        } else if (gateway != null && Gateway.owns(path)) {
            if (isNamedByItsCertificateAlone(exchange.head()) && !Gateway.isLogin(path)) {
                text(exchange, BAD_REQUEST, NAME_IGNORED);
            } else {
                gateway.handle(exchange, path, reservation);
            }
        } else if (path.equals("/version") && !isMetricsOnly) {
            onGet(exchange, this::version);
        } else if (path.equals("/debug/vars") && !isMetricsOnly) {
            onGet(exchange, this::debugVars);
        } else if (path.startsWith("/debug/pprof") || path.equals("/debug/requests") || path.equals("/debug/events")) {
            text(exchange, NOT_FOUND, "404 page not found\nakkad runs on the JVM: try jcmd PID JFR.start\n");
        } else if (path.equals("/health")) {
            onGetOrHead(exchange, this::health);
        } else if (path.equals("/metrics")) {
            metrics.serve(exchange, viewerOfMetrics(exchange.head())); // whatever the method, as in etcd
        } else if (!routeChecks(exchange, path, "/livez", HealthCheckNames.LIVEZ)
                && !routeChecks(exchange, path, "/readyz", checks.readyz())) {
            notFound(exchange);
        }
    }

    /** The port for metrics is the operator's. On the client port, a tenant must see only its own usage. */
    private String viewerOfMetrics(RequestHead request) {
        SSLSession tls = request.tls();
        if (isMetricsOnly) {
            return User.ROOT;
        }
        return tls != null && loop.settings().listen().stream().allMatch(ListenAddress::namesUsers)
                ? TlsContext.commonName(tls)
                : "";
    }

    /** Removes empty segments, {@code .} and {@code ..}; Go's server redirects to this form. */
    private static String clean(String path) {
        if (!path.contains("//") && !path.contains("/.")) {
            return path;
        }
        Deque<String> parts = new ArrayDeque<>();
        for (String part : path.split("/", -1)) {
            if (part.equals("..")) {
                parts.pollLast();
            } else if (!part.isEmpty() && !part.equals(".")) {
                parts.add(part.replace("\\", "%5C")); // browsers would read a host after it
            }
        }
        return "/" + String.join("/", parts) + (path.endsWith("/") && !parts.isEmpty() ? "/" : "");
    }

    public static void grpcOnly(HttpExchange exchange) {
        if (HttpAdmission.admit(exchange, CallPolicy.ADMINISTRATION) != null) {
            text(exchange, NOT_FOUND, "this port serves only gRPC; HTTP is at --listen-client-http-urls\n");
        }
    }

    /** The gateway ignores certificate names, because they may belong to a proxy: such a client gets an error. */
    private boolean isNamedByItsCertificateAlone(RequestHead request) {
        SSLSession tls = request.tls();
        return tls != null
                && loop.settings().listen().stream().anyMatch(ListenAddress::namesUsers)
                && loop.member().isAuthEnabled()
                && request.header("Authorization") == null
                && !TlsContext.commonName(tls).isEmpty()
                && loop.member().startup().isWhole(); // until then the auth state is unknown and the call waits
    }

    /** {@code /readyz} and {@code /readyz/} run all checks, {@code /readyz/name} that one. */
    private boolean routeChecks(HttpExchange exchange, String path, String root, List<String> names) {
        if (path.equals(root) || path.equals(root + "/")) {
            onGetOrHead(exchange, get -> new CheckRun(get, root.substring(1), names).start());
            return true;
        }
        if (!path.startsWith(root + "/")) {
            return false;
        }
        String name = path.substring(root.length() + 1);
        if (names.contains(name)) {
            onGetOrHead(exchange, get -> new CheckRun(get, root.substring(1), List.of(name)).start());
        } else {
            notFound(exchange);
        }
        return true;
    }

    /** For probes such as {@code wget --spider}. */
    private static void onGetOrHead(HttpExchange exchange, Consumer<HttpExchange> page) {
        if (exchange.head().is("HEAD")) {
            page.accept(exchange);
        } else {
            onGet(exchange, page);
        }
    }

    private static void onGet(HttpExchange exchange, Consumer<HttpExchange> page) {
        if (exchange.head().is("GET")) {
            page.accept(exchange);
        } else {
            exchange.setHeader("Allow", "GET");
            text(exchange, METHOD_NOT_ALLOWED, "Method Not Allowed\n");
        }
    }

    private static void notFound(HttpExchange exchange) {
        text(exchange, NOT_FOUND, "404 page not found\n");
    }

    private void version(HttpExchange exchange) {
        ServerVersion version = loop.settings().version();
        String cluster = loop.member().status().version().cluster();
        // As Go's server does. A backup compares its clock with this one.
        exchange.setHeader("Date", DateFormatter.format(Date.from(Instant.now())));
        json(exchange, OK, EtcdVersion.json(version.server(), cluster));
    }

    private void health(HttpExchange exchange) {
        Set<String> excluded = new HashSet<>(exchange.head().parameters("exclude"));
        boolean serializable = exchange.head().parameter("serializable", "").equals("true");
        checks.health(excluded, serializable, reason -> {
            boolean healthy = reason.isEmpty();
            loop.metrics().onHealthCheck(healthy);
            if (!healthy) {
                LOG.warn("serving /health false; {}", reason);
            }
            StringBuilder page =
                    new StringBuilder("{\"health\":\"").append(healthy).append("\",\"reason\":");
            JsonText.quote(reason, page).append('}');
            json(exchange, healthy ? OK : SERVICE_UNAVAILABLE, page.toString());
        });
    }

    private void debugVars(HttpExchange exchange) {
        send(
                exchange,
                OK,
                "application/json; charset=utf-8",
                DebugVars.page(loop.member().status()));
    }

    private static void json(HttpExchange exchange, int status, String body) {
        send(exchange, status, "application/json", body);
    }

    static void text(HttpExchange exchange, int status, String body) {
        exchange.setHeader("X-Content-Type-Options", "nosniff");
        send(exchange, status, TEXT, body);
    }

    private static void send(HttpExchange exchange, int status, String contentType, String body) {
        exchange.setHeader("Content-Type", contentType).respond(status, body);
    }

    /** One run of several checks; the page is written when the last result is in. */
    private final class CheckRun {
        private final HttpExchange exchange;
        private final String type;
        private final List<String> names;
        private final boolean verbose;
        private final SortedMap<String, String> failures = new TreeMap<>();

        /** @param type livez or readyz */
        CheckRun(HttpExchange exchange, String type, List<String> all) {
            this.exchange = exchange;
            this.type = type;
            Set<String> excluded = new HashSet<>(exchange.head().parameters("exclude"));
            this.names = all.stream().filter(name -> !excluded.contains(name)).toList();
            this.verbose = !exchange.head().parameters("verbose").isEmpty();
        }

        void start() {
            if (names.isEmpty()) {
                finish();
            }
            for (String name : names) {
                if (isExcused()) {
                    onResult(name, "");
                } else {
                    checks.run(name, failure -> onResult(name, failure));
                }
            }
        }

        /** A member that is catching up is alive: a probe that restarted it would only start it over. */
        private boolean isExcused() {
            return type.equals("livez") && !loop.member().startup().isWhole();
        }

        private void onResult(String name, String failure) {
            loop.metrics().checks().onCheck(type, name, failure.isEmpty());
            failures.put(name, failure);
            if (failures.size() == names.size()) {
                finish();
            }
        }

        private void finish() {
            boolean healthy = failures.values().stream().allMatch(String::isEmpty);
            StringBuilder page = new StringBuilder();
            if (verbose || !healthy) {
                failures.forEach((name, failure) -> page.append(line(name, failure)));
            }
            if (healthy) {
                page.append("ok\n");
            } else {
                LOG.atWarn()
                        .addKeyValue("path", "/" + type)
                        .addKeyValue("reason", page.toString())
                        .log("Health check error");
            }
            text(exchange, healthy ? OK : SERVICE_UNAVAILABLE, page.toString());
        }

        private static String line(String name, String failure) {
            return failure.isEmpty() ? "[+]" + name + " ok\n" : "[-]" + name + " failed: " + failure + "\n";
        }
    }
}
