package dev.akkad.api.metrics;

import dev.akkad.api.audit.AuditLog;
import dev.akkad.api.limit.LimitMeter;
import dev.akkad.base.EnumNames;
import dev.akkad.base.heap.Budget;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.base.heap.HeapPool;
import dev.akkad.machine.auth.User;
import dev.akkad.machine.tenant.TenantUsage;
import dev.akkad.member.client.Member;
import dev.akkad.member.client.MemberStatus;
import dev.akkad.member.client.Occupancy;
import dev.akkad.member.health.meter.Counts;
import dev.akkad.member.health.meter.Guard;
import dev.akkad.member.health.verdict.BackupState;
import dev.akkad.member.health.verdict.PairStatus;
import dev.akkad.member.membership.version.Build;
import dev.akkad.member.peer.remote.ClusterNode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Everything under /metrics, with etcd's names and buckets. It holds the client port's own counters; {@link #bind} adds
 * the status and the meters of a member. Thread-safe.
 */
public final class Metrics {
    private static final int CLIENT_VERSIONS_MAX = 64;
    private static final String OTHER_VERSIONS = "other";

    private final ServerVersion version;
    private final Options options;
    private final LongAdder received = new LongAdder();
    private final LongAdder sent = new LongAdder();
    private final LongAdder healthSuccesses = new LongAdder();
    private final LongAdder healthFailures = new LongAdder();
    private final Counts scrapes = new Counts();
    private final LongAdder scraping = new LongAdder();
    private final CheckMetrics checks = new CheckMetrics();
    private final MethodMetrics.Shared requests = new MethodMetrics.Shared();
    private final RuntimeMetrics runtime = new RuntimeMetrics();
    /** By type and client version, with a space between them. */
    private final Map<String, LongAdder> clientRequests = new ConcurrentHashMap<>();

    private volatile Function<String, List<TenantUsage>> tenantsSeenBy = _ -> List.of();
    /** The parts of the page that were added after construction. */
    private final List<Consumer<MetricFamilies>> sections = new CopyOnWriteArrayList<>();

    /**
     * What is measured.
     *
     * @param extensive whether call durations are kept per method, {@code --metrics=extensive}
     * @param slowRequest a unary call that takes longer is logged
     */
    public record Options(boolean extensive, Duration slowRequest) {
        public static final Options DEFAULT = new Options(false, Duration.ofMillis(300));
    }

    public Metrics(ServerVersion version) {
        this(version, Options.DEFAULT);
    }

    public Metrics(ServerVersion version, Options options) {
        this.version = version;
        this.options = options;
        List.of("200", "500", "503").forEach(scrapes::of);
    }

    /** Adds a feature gate; call once for each. @param stage ALPHA or BETA */
    public void feature(String name, String stage, boolean isOn) {
        sections.add(families -> families.gauges("etcd_server_feature_enabled", "Whether a feature gate is on.")
                .add(isOn ? 1 : 0, "name", name, "stage", stage));
    }

    /** Adds the member's status and meters; call once. */
    public void bind(Member member) {
        member.meters().ports().bindCalls(requests::totals);
        tenantsSeenBy = viewer ->
                member.diagnosis().occupancy(viewer).map(Occupancy::tenants).orElse(List.of());
        sections.add(families -> {
            MemberStatus status = member.status();
            StatusMetrics.write(families, status);
            new MeterMetrics(families).write(member.meters());
            new PeerMetrics(families, Long.toHexString(status.memberId()))
                    .write(member.meters().peers());
            long failed = member.meters().ports().failedGuards();
            MetricFamilies.Family guards = families.gauges(
                    "akkad_guard_failing",
                    "Whether TLS, authentication, the limits or the audit log are not in force as set.");
            for (Guard guard : Guard.values()) {
                guards.add(
                        (failed & guard.bit()) == 0 ? 0 : 1,
                        "guard",
                        guard.name().toLowerCase(Locale.ROOT));
            }
            families.gauge(
                    "akkad_answer_memory_bytes",
                    "Memory of responses that are being built or that clients have not read yet.",
                    member.heap().heldBytes(Budget.RESPONSES));
            heap(families, member.heap());
            backup(families, member.diagnosis().backup());
            member.pair().ifPresent(pair -> pair(families, pair.state()));
        });
    }

    private static void pair(MetricFamilies families, PairStatus.State current) {
        MetricFamilies.Family states = families.gauges(
                "akkad_pair_state", "1 for the current state of a pair with a witness, as this member sees it.");
        for (PairStatus.State state : PairStatus.State.values()) {
            states.add(state == current ? 1 : 0, "state", state.name().toLowerCase(Locale.ROOT));
        }
    }

    private static void backup(MetricFamilies families, BackupState state) {
        families.gauge(
                "akkad_server_backup_missing",
                "Whether the backup of --backup-file has not reported in time after the founding or recovery.",
                state instanceof BackupState.Missing ? 1 : 0);
        families.gauge(
                "akkad_server_backup_stale",
                "Whether the last reported backup is older than its --stale-after.",
                state instanceof BackupState.Stale ? 1 : 0);
    }

    private static void heap(MetricFamilies families, HeapPool heap) {
        families.gauge(
                "akkad_heap_data_bytes",
                "Heap that keys, history, leases and users take or have reserved.",
                heap.dataBytes());
        families.gauge(
                "akkad_heap_data_reserved_bytes",
                "The part of akkad_heap_data_bytes that is reserved and not yet in use.",
                heap.reservedBytes());
        families.gauge(
                "akkad_heap_data_limit_bytes",
                "Writes that add to the data are refused when a voter's reach this size.",
                heap.plan().limitBytes());
        families.gauge(
                "akkad_heap_advised_bytes",
                "The -Xmx with which the data could grow by half.",
                HeapPlan.advisedBytes(heap.dataBytes()));
        families.gauge(
                "akkad_watch_memory_bytes",
                "Heap of open watches, and of events that clients have not read yet.",
                heap.watches().heldBytes());
        families.gauges(
                "akkad_heap_budget_bytes", "What each budget of the heap holds.", "budget", byBudget(heap::heldBytes));
        families.gauges(
                "akkad_heap_budget_limit_bytes",
                "What each budget may hold, beside the data and the other budgets.",
                "budget",
                byBudget(heap::limitBytes));
        families.counters(
                "akkad_heap_budget_refusals_total",
                "How often a budget had no room for a connection, a call, a watch or a response.",
                "budget",
                byBudget(heap::refusals));
        families.counters(
                "akkad_heap_budget_reclaims_total",
                "Calls and connections that were ended to free the heap, by the budget in which they held most.",
                "budget",
                byBudget(heap::reclaims));
    }

    private static Map<String, Long> byBudget(ToLongFunction<Budget> value) {
        Map<String, Long> values = new TreeMap<>();
        Budget.ALL.forEach(budget -> values.put(budget.label(), value.applyAsLong(budget)));
        return values;
    }

    /** Adds the length of each actor's mailbox; call once. */
    public void bindMailboxes(Supplier<? extends Map<String, Long>> mailboxes) {
        sections.add(families -> families.gauges(
                "akkad_actor_mailbox_messages", "Messages that wait for each actor.", "actor", mailboxes.get()));
    }

    /** Adds the limits of clients; call once. */
    public void bindLimits(LimitMeter meter, BooleanSupplier isCurrent) {
        sections.add(families -> {
            MetricFamilies.Family limited =
                    families.counters("akkad_client_limited_total", "Calls and watches over a limit.");
            meter.counts()
                    .forEach((series, count) ->
                            limited.add(count, "rule", series.rule(), "action", EnumNames.of(series.action())));
            families.gauge(
                    "akkad_client_limits_loaded",
                    "Whether the limits in force are those of the --client-limits file.",
                    isCurrent.getAsBoolean() ? 1 : 0);
        });
    }

    /** Adds the fronts, for a member that has some; call once. */
    public void bindFronts(BooleanSupplier relay, LongSupplier open, LongSupplier accepted) {
        sections.add(families -> {
            families.gauge(
                    "akkad_front_relaying",
                    "Whether the fronts relay to their upstreams.",
                    relay.getAsBoolean() ? 1 : 0);
            families.gauge("akkad_front_connections", "Open connections of the fronts.", open.getAsLong());
            families.counter(
                    "akkad_front_accepted_total", "Connections that the fronts accepted.", accepted.getAsLong());
        });
    }

    /** Adds a setting that a cut-over compares; call once. */
    public void autoCompaction(boolean isOn) {
        sections.add(families -> families.gauge(
                "akkad_auto_compaction_enabled", "Whether --auto-compaction-retention is set.", isOn ? 1 : 0));
    }

    public void bindRefusedConnections(LongSupplier refused) {
        sections.add(families -> families.counter(
                "akkad_client_connections_refused_total",
                "Connections that were closed to keep file descriptors for the store and the peers.",
                refused.getAsLong()));
    }

    /** Adds the audit log; call once. */
    public void bindAudit(AuditLog log) {
        sections.add(families -> {
            families.counter(
                    "akkad_audit_dropped_lines_total", "Lines that found the audit log's queue full.", log.dropped());
            families.gauge(
                    "akkad_audit_failing", "Whether the last write of the audit log failed.", log.isFailing() ? 1 : 0);
        });
    }

    /** Starts timing garbage collections. Slow, so call it after the member has started. */
    public void listenToCollector(Member member) {
        runtime.listen(member.meters().pauses());
    }

    /** Lets go of the JVM's collectors, for a member that ends before its process. */
    public void close() {
        runtime.unsubscribe();
    }

    /** Adds this member's view of the Akka Cluster, for which etcd has no equivalent; call once. */
    public void bindCluster(Supplier<List<ClusterNode>> nodes) {
        sections.add(families -> writeCluster(families, nodes.get()));
    }

    private static void writeCluster(MetricFamilies families, List<ClusterNode> nodes) {
        Map<String, Long> byStatus = new TreeMap<>(Map.of("up", 0L));
        nodes.forEach(node -> byStatus.merge(node.status().toLowerCase(Locale.ROOT), 1L, Long::sum));
        families.gauges(
                "akkad_cluster_members",
                "Nodes of the Akka Cluster by status, as this member sees it.",
                "status",
                byStatus);
        families.gauge(
                "akkad_cluster_unreachable_members",
                "Nodes of the Akka Cluster whose heartbeats do not arrive here.",
                nodes.stream().filter(node -> !node.reachable()).count());
    }

    /** Adds the counters of a gRPC method; call once for each. */
    public MethodMetrics method(String type, String service, String method) {
        MethodMetrics counters = new MethodMetrics(requests, options.extensive(), type, service, method);
        sections.add(counters::write);
        requests.add(counters);
        return counters;
    }

    public void onReceivedBytes(long bytes) {
        received.add(bytes);
    }

    public void onSentBytes(long bytes) {
        sent.add(bytes);
    }

    /**
     * @param type unary or stream
     * @param clientVersion chosen by the client, so the number of distinct values is capped
     */
    public void onClientRequest(String type, String clientVersion) {
        LongAdder count = clientRequests.get(type + " " + clientVersion);
        if (count == null) {
            String label = clientRequests.size() < CLIENT_VERSIONS_MAX ? clientVersion : OTHER_VERSIONS;
            count = clientRequests.computeIfAbsent(type + " " + label, absent -> new LongAdder());
        }
        count.increment();
    }

    public CheckMetrics checks() {
        return checks;
    }

    public void onHealthCheck(boolean healthy) {
        (healthy ? healthSuccesses : healthFailures).increment();
    }

    public void onFailedScrape(int status) {
        scrapes.of(Integer.toString(status)).increment();
    }

    public long slowRequestNanos() {
        return options.slowRequest().toNanos();
    }

    /**
     * Writes the page from the current values: Prometheus text, format 0.0.4.
     *
     * @param viewer the user whose tenants it names, as in {@link Occupancy}
     */
    public byte[] scrape(String viewer) {
        scraping.increment();
        try {
            MetricFamilies families = new MetricFamilies();
            writePort(families);
            requests.write(families);
            checks.write(families);
            runtime.write(families);
            PlaceholderMetrics.write(families);
            TenantMetrics.write(families, tenantsSeenBy.apply(User.ROOT), tenantsSeenBy.apply(viewer));
            sections.forEach(section -> section.accept(families));
            scrapes.of("200").increment();
            return families.text().getBytes(StandardCharsets.UTF_8);
        } finally {
            scraping.decrement();
        }
    }

    private void writePort(MetricFamilies families) {
        MetricFamilies.Family byClient = families.counters("etcd_server_client_requests_total", "Client requests.");
        clientRequests.forEach((key, count) -> {
            String[] labels = key.split(" ", 2);
            byClient.add(count, "type", labels[0], "client_api_version", labels[1]);
        });
        families.counter("etcd_network_client_grpc_received_bytes_total", "Bytes of calls received.", received);
        families.counter("etcd_network_client_grpc_sent_bytes_total", "Bytes of calls sent.", sent);
        families.counter("etcd_server_health_success", "Health checks that succeeded.", healthSuccesses);
        families.counter("etcd_server_health_failures", "Health checks that failed.", healthFailures);
        families.counters("promhttp_metric_handler_requests_total", "Scrapes.", "code", scrapes.all());
        families.gauge("promhttp_metric_handler_requests_in_flight", "Scrapes under way.", scraping);
        families.gauge("etcd_server_version", "Version of this server.", 1, "server_version", version.server());
        families.gauge("akkad_build_info", "Version of akkad itself.", 1, "version", Build.VERSION);
        families.gauges("etcd_server_go_version", "The Java version, in place of etcd's Go version.")
                .add(1, "server_go_version", "java" + Runtime.version().feature());
    }
}
