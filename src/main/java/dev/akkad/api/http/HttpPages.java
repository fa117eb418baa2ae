package dev.akkad.api.http;

import dev.akkad.api.call.ListenAddress;
import dev.akkad.api.call.Loop;
import dev.akkad.api.call.MethodTable;
import dev.akkad.api.metrics.HealthCheckNames;
import dev.akkad.api.metrics.ServerVersion;
import dev.akkad.base.EtcdVersion;
import dev.akkad.heap.Budget;
import dev.akkad.tls.TlsContext;
import io.netty.handler.codec.DateFormatter;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Date;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Plain HTTP on the client port: health checks, metrics, debug pages and the JSON gateway. */
public final class HttpPages implements Handler<HttpServerRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(HttpPages.class);
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final String NAME_IGNORED =
            "CommonName of client sending a request against gateway will be ignored and not used as expected\n";
    private static final int OK = 200;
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
        this.metrics = new MetricsPage(loop.metrics());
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
    public void handle(HttpServerRequest request) {
        // The client has disconnected: there is nothing to report.
        request.exceptionHandler(gone -> {});
        request.response().exceptionHandler(gone -> {});
        String path = request.path() == null ? "" : request.path();
        if (!PageMemory.admit(request, gateway == null ? Budget.CALLS : gateway.budgetOf(path))) {
            return;
        }
        if (!isMetricsOnly) {
            String refusal = access.refusal(request);
            if (refusal != null) {
                text(request, HttpAccess.MISDIRECTED, refusal);
                return;
            }
            access.allowOrigin(request);
            if (HttpMethod.OPTIONS.equals(request.method())) {
                request.response().end();
                return;
            }
        }
        route(request, path);
    }

    private void route(HttpServerRequest request, String path) {
        if (!Gateway.owns(path)) {
            HandWrittenProbes.outlastHalfClose(request);
        }
        String clean = clean(path);
        if (!clean.equals(path)) {
            request.response().putHeader("Location", clean + (request.query() == null ? "" : "?" + request.query()));
            text(request, TEMPORARY_REDIRECT, "");
        } else if (gateway != null && Gateway.owns(path)) {
            if (isNamedByItsCertificateAlone(request)) {
                text(request, BAD_REQUEST, NAME_IGNORED);
            } else {
                gateway.handle(request, path);
            }
        } else if (path.equals("/version") && !isMetricsOnly) {
            onGet(request, this::version);
        } else if (path.equals("/debug/vars") && !isMetricsOnly) {
            onGet(request, this::debugVars);
        } else if (path.startsWith("/debug/pprof") || path.equals("/debug/requests") || path.equals("/debug/events")) {
            text(request, NOT_FOUND, "404 page not found\nakkad runs on the JVM: try jcmd PID JFR.start\n");
        } else if (path.equals("/health")) {
            onGetOrHead(request, this::health);
        } else if (path.equals("/metrics")) {
            metrics.serve(request); // whatever the method, as in etcd
        } else if (!routeChecks(request, path, "/livez", HealthCheckNames.LIVEZ)
                && !routeChecks(request, path, "/readyz", checks.readyz())) {
            notFound(request);
        }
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

    public static void grpcOnly(HttpServerRequest request) {
        if (PageMemory.admit(request, Budget.CALLS)) {
            text(request, NOT_FOUND, "this port serves only gRPC; HTTP is at --listen-client-http-urls\n");
        }
    }

    /** The gateway ignores certificate names, because they may belong to a proxy: such a client gets an error. */
    private boolean isNamedByItsCertificateAlone(HttpServerRequest request) {
        return request.isSSL()
                && loop.settings().listen().stream().anyMatch(ListenAddress::namesUsers)
                && loop.member().isAuthEnabled()
                && request.getHeader("Authorization") == null
                && !TlsContext.commonName(request.connection().sslSession()).isEmpty()
                && loop.member().startup().isWhole(); // until then the auth state is unknown and the call waits
    }

    /** {@code /readyz} and {@code /readyz/} run all checks, {@code /readyz/name} that one. */
    private boolean routeChecks(HttpServerRequest request, String path, String root, List<String> names) {
        if (path.equals(root) || path.equals(root + "/")) {
            onGetOrHead(request, get -> new CheckRun(get, root.substring(1), names).start());
            return true;
        }
        if (!path.startsWith(root + "/")) {
            return false;
        }
        String name = path.substring(root.length() + 1);
        if (names.contains(name)) {
            onGetOrHead(request, get -> new CheckRun(get, root.substring(1), List.of(name)).start());
        } else {
            notFound(request);
        }
        return true;
    }

    /** For probes such as {@code wget --spider}. */
    private static void onGetOrHead(HttpServerRequest request, Handler<HttpServerRequest> page) {
        if (HttpMethod.HEAD.equals(request.method())) {
            page.handle(request);
        } else {
            onGet(request, page);
        }
    }

    private static void onGet(HttpServerRequest request, Handler<HttpServerRequest> page) {
        if (HttpMethod.GET.equals(request.method())) {
            page.handle(request);
        } else {
            request.response().putHeader("Allow", "GET");
            text(request, METHOD_NOT_ALLOWED, "Method Not Allowed\n");
        }
    }

    private static void notFound(HttpServerRequest request) {
        text(request, NOT_FOUND, "404 page not found\n");
    }

    private void version(HttpServerRequest request) {
        ServerVersion version = loop.settings().version();
        String cluster = loop.member().status().version().cluster();
        // As Go's server does. A backup compares its clock with this one.
        request.response().putHeader("Date", DateFormatter.format(Date.from(Instant.now())));
        json(request, OK, EtcdVersion.json(version.server(), cluster));
    }

    private void health(HttpServerRequest request) {
        Set<String> excluded = new HashSet<>(request.params().getAll("exclude"));
        boolean serializable = "true".equals(request.params().get("serializable"));
        checks.health(excluded, serializable, reason -> {
            boolean healthy = reason.isEmpty();
            loop.metrics().onHealthCheck(healthy);
            if (!healthy) {
                LOG.warn("serving /health false; {}", reason);
            }
            StringBuilder page =
                    new StringBuilder("{\"health\":\"").append(healthy).append("\",\"reason\":");
            JsonText.quote(reason, page).append('}');
            json(request, healthy ? OK : SERVICE_UNAVAILABLE, page.toString());
        });
    }

    private void debugVars(HttpServerRequest request) {
        send(
                request,
                OK,
                "application/json; charset=utf-8",
                DebugVars.page(loop.member().status()));
    }

    private static void json(HttpServerRequest request, int status, String body) {
        send(request, status, "application/json", body);
    }

    static void text(HttpServerRequest request, int status, String body) {
        request.response().putHeader("X-Content-Type-Options", "nosniff");
        send(request, status, TEXT, body);
    }

    private static void send(HttpServerRequest request, int status, String contentType, String body) {
        HttpServerResponse response = request.response();
        if (!response.closed()) {
            response.setStatusCode(status).putHeader("Content-Type", contentType);
            end(request, Buffer.buffer(body));
        }
    }

    /** Over HTTP/2, Vert.x would send the body in answer to HEAD too. */
    static void end(HttpServerRequest request, Buffer body) {
        if (HttpMethod.HEAD.equals(request.method())) {
            request.response()
                    .putHeader("Content-Length", Integer.toString(body.length()))
                    .end();
        } else {
            PageMemory.countPage(request, body.length());
            request.response().end(body);
        }
    }

    /** One run of several checks; the page is written when the last result is in. */
    private final class CheckRun {
        private final HttpServerRequest request;
        private final String type;
        private final List<String> names;
        private final boolean verbose;
        private final SortedMap<String, String> failures = new TreeMap<>();

        /** @param type livez or readyz */
        CheckRun(HttpServerRequest request, String type, List<String> all) {
            this.request = request;
            this.type = type;
            Set<String> excluded = new HashSet<>(request.params().getAll("exclude"));
            this.names = all.stream().filter(name -> !excluded.contains(name)).toList();
            this.verbose = request.params().contains("verbose");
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
            }
            text(request, healthy ? OK : SERVICE_UNAVAILABLE, page.toString());
        }

        private static String line(String name, String failure) {
            return failure.isEmpty() ? "[+]" + name + " ok\n" : "[-]" + name + " failed: " + failure + "\n";
        }
    }
}
