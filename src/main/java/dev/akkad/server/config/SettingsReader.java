package dev.akkad.server.config;

import dev.akkad.base.SizeLimits;
import dev.akkad.input.GoText;
import dev.akkad.input.Secrets;
import dev.akkad.input.Typed;
import dev.akkad.input.TypedPaths;
import dev.akkad.member.MemberSettings;
import dev.akkad.member.QueueLimits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Turns flag values into {@link ServerSettings} with etcd's checks, in etcd's order and words. */
public final class SettingsReader {
    private static final Duration WATCH_PROGRESS_MIN = Duration.ofMillis(100);
    private static final Map<String, String> DEPRECATED = Map.of(
            "max-snapshots",
            "is deprecated in 3.6 and will be decommissioned in 3.8.",
            "v2-deprecation",
            "is deprecated and scheduled for removal in v3.8."
                    + " The default value is enforced, ignoring user input.");
    private static final int ELECTION_MILLIS_MAX = 50_000;
    private static final long REQUEST_BYTES_RECOMMENDED = 10L << 20;
    private static final long QUOTA_BYTES_DEFAULT = 2L << 30;
    private static final long LOG_BYTES_MIN = 16L << 20;

    /** The in-memory log gets a sixteenth of the heap; the key index and clients need the rest. */
    private static final int LOG_HEAP_SHARE = 16;

    private final FlagValues values;
    private final boolean isFile;
    private final DiscoveryService service;
    private final List<String> warnings;

    private SettingsReader(FlagValues values, boolean isFile, DiscoveryService service, List<String> warnings) {
        this.isFile = isFile;
        this.service = service;
        this.values = values;
        this.warnings = warnings;
    }

    /** @throws StartupException with a one-line reason */
    public static ServerSettings read(
            CommandLine commandLine, Map<String, String> environment, DiscoveryService service) {
        List<String> warnings = new ArrayList<>();
        boolean isLab = commandLine.values().bool(LabFlags.LAB); // before variables are merged in
        FlagValues values = sources(commandLine, environment, warnings);
        boolean isFile = values != commandLine.values();
        try {
            if (values.isSet("discovery-endpoints")) { // dry run: invalid settings must not use up a discovery slot
                new SettingsReader(values, isFile, (flags, id, alone) -> alone, new ArrayList<>()).read(null);
            }
            return new SettingsReader(values, isFile, service, warnings)
                    .read(LabFlags.read(isLab, values, environment, warnings));
        } catch (IllegalArgumentException e) {
            throw StartupException.settings(String.valueOf(e.getMessage()));
        }
    }

    private static FlagValues sources(CommandLine commandLine, Map<String, String> environment, List<String> warnings) {
        String file = commandLine
                .values()
                .given(Flags.CONFIG_FILE)
                .orElseGet(() -> environment.getOrDefault(Flag.variable(Flags.CONFIG_FILE), ""));
        if (file.isEmpty()) {
            Environment.apply(environment, commandLine, warnings);
            return commandLine.values();
        }
        warnings.add("loading server configuration from " + file
                + "; other command line flags and environment variables are ignored");
        return ConfigFile.read(TypedPaths.of(file), warnings);
    }

    private ServerSettings read(@Nullable LabFlags lab) {
        warnOfIgnored();
        applyEtcdDefaults();
        String name = Typed.name(values.text("name"));
        Timing timing = timing();
        List<EtcdUrl> listenPeer = bindable("listen-peer-urls");
        List<EtcdUrl> listenClient = bindable("listen-client-urls");
        List<EtcdUrl> advertisePeer = withHosts("initial-advertise-peer-urls");
        List<EtcdUrl> advertiseClient = advertisedClientUrls();
        if (!isFile && values.isSet("listen-client-urls") && !values.isSet("advertise-client-urls")) {
            throw StartupException.settings(
                    "--advertise-client-urls is required when --listen-client-urls is set explicitly");
        }
        PeerSettings peer =
                new PeerReader(values, dataDir(name), service, warnings).read(name, listenPeer, advertisePeer);
        Map<FeatureGate, Boolean> gates = FeatureGate.parse(values.gateAssignments());
        gates.forEach(this::warnOfGate);
        TransportSecurity security = new SecurityReader(values, dataDir(name), warnings).read();
        return new ServerSettings(
                name,
                dataDir(name),
                values.path("wal-dir"),
                unsafeNoFsync(),
                values.bool("keep-log"),
                peer,
                client(listenClient, DefaultHost.replace(advertiseClient, listenClient, "advertise-client-urls")),
                limits(),
                new MemberSettings.Reconfiguration(
                        values.bool("strict-reconfig-check"),
                        (int) inRange("max-learners", 0, Integer.MAX_VALUE),
                        values.bool("force-new-cluster")),
                timing,
                CompactionFlags.parse(values.text("auto-compaction-mode"), values.text("auto-compaction-retention")),
                upkeep(gates),
                AuthFlags.read(values, warnings),
                gates,
                log(),
                security,
                lab,
                values.shown(),
                warnings.stream().map(Secrets::redact).toList());
    }

    private void warnOfIgnored() {
        for (String name : values.names()) {
            if (Flags.named(name).support() == Flag.Support.IGNORED) {
                warnings.add("--" + name + " " + DEPRECATED.getOrDefault(name, "is accepted and has no effect"));
            }
        }
    }

    private void applyEtcdDefaults() {
        Flag count = Flags.named("snapshot-count");
        if (values.number(count.name()) == 0) {
            values.set(count, count.fallback());
        }
        Flag progress = Flags.named("watch-progress-notify-interval");
        if (values.duration(progress.name()).toNanos() <= 0) {
            values.set(progress, progress.fallback());
        } else if (values.duration(progress.name()).compareTo(WATCH_PROGRESS_MIN) < 0) {
            values.set(progress, GoText.duration(WATCH_PROGRESS_MIN));
            warnings.add("adjusting watch progress notify interval to minimum period");
        }
    }

    private void warnOfGate(FeatureGate gate, boolean isOn) {
        boolean isOnByDefault = gate.stage() == FeatureGate.Stage.BETA;
        if (isOn != isOnByDefault && !gate.hasEffect()) {
            warnings.add("feature gate " + gate.text() + " is accepted and has no effect");
        }
    }

    private boolean unsafeNoFsync() {
        boolean isUnsafe = values.bool("unsafe-no-fsync");
        if (isUnsafe) {
            warnings.add("--unsafe-no-fsync: a power loss can lose acknowledged writes and leave the member"
                    + " unable to start");
        }
        return isUnsafe;
    }

    private Path dataDir(String name) {
        String given = values.text("data-dir");
        return TypedPaths.directory(given.isEmpty() ? name + ".etcd" : given);
    }

    private Timing timing() {
        long heartbeat = values.number("heartbeat-interval");
        long election = values.number("election-timeout");
        if (heartbeat == 0) {
            throw StartupException.settings("--heartbeat-interval must be >0 (set to 0ms)");
        }
        if (election == 0) {
            throw StartupException.settings("--election-timeout must be >0 (set to 0ms)");
        }
        if (5 * heartbeat > election) {
            throw StartupException.settings("--election-timeout[" + election
                    + "ms] should be at least as 5 times as --heartbeat-interval[" + heartbeat + "ms]");
        }
        if (election > ELECTION_MILLIS_MAX) {
            throw StartupException.settings("--election-timeout[" + election
                    + "ms] is too long, and should be set less than " + ELECTION_MILLIS_MAX + "ms");
        }
        return new Timing(
                (int) heartbeat,
                (int) election,
                values.bool("pre-vote"),
                values.bool("initial-election-tick-advance"),
                values.duration("watch-progress-notify-interval"),
                values.duration("warning-apply-duration"),
                values.duration("warning-unary-request-duration"));
    }

    private Duration positive(String name) {
        Duration value = values.duration(name);
        if (value.isZero() || value.isNegative()) {
            throw StartupException.settings("--" + name + " must be >0 (set to " + GoText.duration(value) + ")");
        }
        return value;
    }

    /** Checks that a listener can use the addresses as they are. */
    private List<EtcdUrl> bindable(String name) {
        List<EtcdUrl> urls = values.urls(name);
        for (EtcdUrl url : urls) {
            if (!url.isUnix() && !url.isBindable()) {
                throw StartupException.settings("expected IP in URL for binding (" + url + ")");
            }
        }
        return urls;
    }

    /** As in etcd, an empty list means the default. A member's client URLs are what tells that it has started. */
    private List<EtcdUrl> advertisedClientUrls() {
        List<EtcdUrl> urls = withHosts("advertise-client-urls");
        return urls.isEmpty() ? EtcdUrl.parseList(Flags.CLIENT_URL_DEFAULT) : urls;
    }

    private List<EtcdUrl> withHosts(String name) {
        List<EtcdUrl> urls = values.urls(name);
        for (EtcdUrl url : urls) {
            if (url.host().isEmpty()) {
                throw StartupException.settings("--" + name + " \"" + String.join(",", EtcdUrl.texts(urls))
                        + "\" must be \"host:port\" (unexpected empty host (" + url + "))");
            }
        }
        return urls;
    }

    private @Nullable EtcdUrl pageUrl() {
        List<EtcdUrl> urls = bindable("listen-page-url");
        if (urls.size() > 1 || urls.stream().anyMatch(EtcdUrl::isUnix)) {
            throw StartupException.settings(
                    "--listen-page-url=" + values.text("listen-page-url") + " (expected: one http or https URL)");
        }
        return urls.isEmpty() ? null : urls.get(0);
    }

    private ClientSettings client(List<EtcdUrl> listenUrls, List<EtcdUrl> advertiseUrls) {
        for (EtcdUrl url : values.urls("listen-client-http-urls")) {
            if (url.port() != 0
                    && listenUrls.stream().anyMatch(other -> other.address().equals(url.address()))) {
                throw StartupException.settings(
                        "cannot bind both --listen-client-urls and --listen-client-http-urls on the same url " + url);
            }
        }
        String metrics = values.text("metrics");
        if (!metrics.equals("basic") && !metrics.equals("extensive")) {
            throw StartupException.settings("--metrics=" + metrics + " (expected: basic or extensive)");
        }
        return new ClientSettings(
                listenUrls,
                bindable("listen-client-http-urls"),
                advertiseUrls,
                bindable("listen-metrics-urls"),
                pageUrl(),
                values.number("max-concurrent-streams"),
                new ClientSettings.Keepalive(
                        values.duration("grpc-keepalive-min-time"),
                        values.duration("grpc-keepalive-interval"),
                        values.duration("grpc-keepalive-timeout")),
                values.bool("enable-grpc-gateway"),
                values.list("cors"),
                values.list("host-whitelist"),
                metrics.equals("extensive"),
                values.bool("socket-reuse-port"));
    }

    private MemberSettings.Limits limits() {
        long quota = values.number("quota-backend-bytes");
        long requestBytes = values.number("max-request-bytes");
        if (requestBytes > REQUEST_BYTES_RECOMMENDED) {
            warnings.add("exceeded recommended request limit: --max-request-bytes=" + requestBytes);
        }
        long heapBytes = Runtime.getRuntime().maxMemory();
        long logBytesMax = Math.max(LOG_BYTES_MIN, heapBytes / LOG_HEAP_SHARE);
        SizeLimits sizes = SizeLimits.ofHeap(heapBytes);
        return new MemberSettings.Limits(
                quota == 0 ? QUOTA_BYTES_DEFAULT : Math.max(0, quota),
                requestBytesMax(sizes, heapBytes),
                (int) inRange("max-txn-ops", 1, Integer.MAX_VALUE),
                inRange("snapshot-count", 1, Long.MAX_VALUE),
                inRange("snapshot-catchup-entries", 0, Long.MAX_VALUE),
                logBytesMax,
                QueueLimits.forLog(logBytesMax),
                sizes);
    }

    /** A generous flag is common and seldom used up, so it is lowered to what the heap allows, not refused. */
    private int requestBytesMax(SizeLimits sizes, long heapBytes) {
        long asked = inRange("max-request-bytes", 1, SizeLimits.REQUEST_BYTES_MAX);
        if (asked > sizes.entryBytesMax()) {
            warnings.add("--max-request-bytes=" + asked + " needs a heap of more than "
                    + (asked * SizeLimits.HEAP_SHARE >> 20) + " MiB (-Xmx in AKKAD_JAVA_OPTS); requests above "
                    + sizes.entryBytesMax() + " bytes are refused");
        } else if (asked > Math.max(SizeLimits.ENTRY_BYTES_MIN, heapBytes / SizeLimits.CONCURRENT_HEAP_SHARE)) {
            warnings.add("requests of --max-request-bytes=" + asked + " at several members at once need a heap of "
                    + (asked * SizeLimits.CONCURRENT_HEAP_SHARE >> 20) + " MiB (-Xmx in AKKAD_JAVA_OPTS)");
        }
        return (int) Math.min(asked, sizes.entryBytesMax());
    }

    private MemberSettings.Maintenance upkeep(Map<FeatureGate, Boolean> gates) {
        Duration compareEvery = values.duration("corrupt-check-time");
        Duration compactions = positive("compact-hash-check-time");
        long batch = values.number("compaction-batch-limit");
        Duration pause = values.duration("compaction-sleep-interval");
        return new MemberSettings.Maintenance(
                gates.getOrDefault(FeatureGate.INITIAL_CORRUPT_CHECK, false),
                compareEvery.isNegative() ? Duration.ZERO : compareEvery,
                gates.getOrDefault(FeatureGate.COMPACT_HASH_CHECK, false) ? compactions : Duration.ZERO,
                batch > 0 ? (int) Math.min(batch, Integer.MAX_VALUE) : MemberSettings.Maintenance.COMPACTION_BATCH,
                pause.isZero() || pause.isNegative() ? MemberSettings.Maintenance.COMPACTION_PAUSE : pause,
                values.number("bootstrap-defrag-threshold-megabytes") << 20,
                gates.getOrDefault(FeatureGate.LEASE_CHECKPOINT, false)
                        ? MemberSettings.Maintenance.LEASE_CHECKPOINT_INTERVAL
                        : Duration.ZERO);
    }

    private long inRange(String name, long min, long max) {
        long value = values.number(name);
        if (value < min || value > max) {
            throw StartupException.settings("--" + name + "=" + value + " (expected: " + min + ".." + max + ")");
        }
        return value;
    }

    private LogSettings log() {
        String level = values.text("log-level").toLowerCase(Locale.ROOT).replace("warning", "warn");
        if (!LogSettings.LEVELS.contains(level)) {
            throw StartupException.settings("unrecognized level: \"" + level + "\"");
        }
        String format = values.text("log-format");
        if (!format.equals("json") && !format.equals("console")) {
            throw StartupException.settings("unknown log format: \"" + format + "\"");
        }
        List<String> outputs = values.list("log-outputs");
        if (outputs.size() > 1 && outputs.contains("default")) {
            throw StartupException.settings("multi logoutput for \"default\" is not supported yet");
        }
        if (outputs.size() > 1 && outputs.contains(LogSettings.JOURNAL)) {
            throw StartupException.settings(
                    "running with systemd/journal but other '--log-outputs' values (" + outputs + ") are configured");
        }
        List<String> targets = outputs.isEmpty()
                ? List.of("stderr")
                : outputs.stream()
                        .map(output -> output.equals("default") ? "stderr" : output)
                        .toList();
        LogRotation rotation = null;
        if (values.bool("enable-log-rotation")) {
            LogRotation.requireOneFile(targets);
            rotation = LogRotation.parse(values.text("log-rotation-config-json"));
        }
        return new LogSettings(level, targets, format.equals("console"), rotation);
    }
}
