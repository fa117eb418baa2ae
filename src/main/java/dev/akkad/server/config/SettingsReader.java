package dev.akkad.server.config;

import dev.akkad.base.input.GoText;
import dev.akkad.base.input.Secrets;
import dev.akkad.base.input.Typed;
import dev.akkad.base.input.TypedPaths;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.server.flags.CommandLine;
import dev.akkad.server.flags.ConfigFile;
import dev.akkad.server.flags.Environment;
import dev.akkad.server.flags.EtcdDefaults;
import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.server.flags.FeatureGate;
import dev.akkad.server.flags.Flag;
import dev.akkad.server.flags.FlagValues;
import dev.akkad.server.flags.Flags;
import dev.akkad.server.flags.Protections;
import dev.akkad.server.flags.StartupException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Turns flag values into {@link ServerSettings} with etcd's checks, in etcd's order and words. */
public final class SettingsReader {
    private static final Map<String, String> DEPRECATED = Map.of(
            "max-snapshots",
            "is deprecated in 3.6 and will be decommissioned in 3.8.",
            "v2-deprecation",
            "is deprecated and scheduled for removal in v3.8."
                    + " The default value is enforced, ignoring user input.");
    private static final int ELECTION_MILLIS_MAX = 50_000;
    private static final Duration RAFT_TIMEOUT_MIN = Duration.ofSeconds(5);
    private static final long STREAMS_MAX = 0xffff_ffffL;

    /** A faster timer would fill the mailbox of the corruption checks. */
    private static final Duration CHECK_INTERVAL_MIN = Duration.ofMillis(10);

    /** Where etcd 3.7 has another default than the flag table, which follows etcd 3.5. */
    private static final Map<String, String> LATER_DEFAULTS =
            Map.of("discovery-fallback", "exit", "backend-bbolt-freelist-type", "");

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
        boolean isLab = commandLine.values().bool("lab"); // before variables are merged in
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
        boolean hasOthers = Flags.bySpellings().keySet().stream()
                .filter(name -> !name.equals(Flags.CONFIG_FILE))
                .map(Flag::variable)
                .anyMatch(variable -> commandLine.variables().contains(variable) || environment.containsKey(variable));
        if (hasOthers) {
            warnings.add("loading server configuration from " + file
                    + "; other command line flags and environment variables are ignored");
        }
        FlagValues values = ConfigFile.read(TypedPaths.of(file), warnings);
        Protections.requireInFile(commandLine, environment, values);
        return values;
    }

    private ServerSettings read(@Nullable LabFlags lab) {
        warnOfIgnored();
        EtcdDefaults.apply(values, isFile, warnings);
        String name = Typed.name(values.text("name"));
        Timing timing = timing();
        List<EtcdUrl> listenPeer = bindable("listen-peer-urls");
        List<EtcdUrl> listenClient = bindable("listen-client-urls");
        List<EtcdUrl> advertisePeer = withHosts("initial-advertise-peer-urls");
        List<EtcdUrl> advertiseClient = withHosts("advertise-client-urls");
        if (!isFile && values.isSet("listen-client-urls") && !values.isSet("advertise-client-urls")) {
            throw StartupException.settings(
                    "--advertise-client-urls is required when --listen-client-urls is set explicitly");
        }
        PeerSettings peer =
                new PeerReader(values, dataDir(name), service, warnings).read(name, listenPeer, advertisePeer);
        Map<FeatureGate, Boolean> gates = FeatureGate.parse((values.bool("autopilot") ? "CompactHashCheck=true," : "")
                // No alarm remembers that a replica is corrupt, so a restart must not let it serve.
                + (values.bool("replica") ? "InitialCorruptCheck=true," : "")
                + values.gateAssignments());
        gates.forEach(this::warnOfGate);
        TransportSecurity security = new SecurityReader(values, dataDir(name), warnings).read(peer);
        return new ServerSettings(
                name,
                dataDir(name),
                values.path("wal-dir"),
                unsafeNoFsync(),
                values.bool("keep-log"),
                peer,
                client(listenClient, DefaultHost.replace(advertiseClient, listenClient, "advertise-client-urls")),
                OversightFlags.read(values),
                new LimitFlags(values, warnings).read(),
                new MemberSettings.Reconfiguration(
                        values.bool("strict-reconfig-check"),
                        (int) Math.min(inRange("max-learners", 0, Long.MAX_VALUE), Integer.MAX_VALUE),
                        values.bool("force-new-cluster"),
                        values.bool("replica"),
                        AutopilotFlags.read(values, peer)),
                timing,
                CompactionFlags.parse(
                        values.text("auto-compaction-mode"), values.text("auto-compaction-retention"), warnings),
                upkeep(gates),
                AuthFlags.read(values, warnings),
                gates,
                LogFlags.read(values),
                security,
                lab,
                TracingSettings.read(values, warnings),
                BackupLocation.read(values, peer),
                RecoveryFlags.witnessFile(values),
                RecoveryFlags.read(values),
                values.shown(),
                warnings.stream().map(Secrets::redact).toList());
    }

    private void warnOfIgnored() {
        for (String name : values.names()) {
            if (Flags.named(name).support() == Flag.Support.IGNORED
                    && !values.isDefault(name)
                    && !values.text(name).equals(LATER_DEFAULTS.get(name))) {
                warnings.add("--" + name + " " + DEPRECATED.getOrDefault(name, "is accepted and has no effect"));
            }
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
        Path directory = TypedPaths.directory(given.isEmpty() ? name + ".etcd" : given);
        return Files.exists(directory) ? directory : directory.normalize(); // ".." may follow a missing directory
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
        if (heartbeat > election / 5) {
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
                values.bool("fast-failover"),
                values.bool("wait-for-leader"),
                values.bool("apply-ahead-of-disk"),
                values.bool("commit-at-followers"),
                values.duration("watch-progress-notify-interval"),
                values.duration("warning-apply-duration"),
                values.duration("warning-unary-request-duration"),
                peerSilence());
    }

    /** As in etcd, these flags can only lengthen the time-out. */
    private Duration peerSilence() {
        Duration longer = values.durationAtLeast("raft-read-timeout", values.duration("raft-write-timeout"));
        return longer.compareTo(RAFT_TIMEOUT_MIN) > 0 ? longer : Duration.ZERO;
    }

    private void requirePositive(String name) {
        Duration value = values.duration(name);
        if (value.isZero() || value.isNegative()) {
            throw StartupException.settings("--" + name + " must be >0 (set to " + GoText.duration(value) + ")");
        }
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
            warnings.add("--metrics=" + metrics + " (expected: basic or extensive): using basic instead");
        }
        return new ClientSettings(
                listenUrls,
                bindable("listen-client-http-urls"),
                FrontUrl.of(values),
                values.bool("front-serves"),
                advertiseUrls,
                bindable("listen-metrics-urls"),
                pageUrl(),
                inRange("max-concurrent-streams", 0, STREAMS_MAX),
                new ClientSettings.Keepalive(
                        values.durationAtLeast("grpc-keepalive-min-time", Duration.ZERO),
                        values.durationAtLeast("grpc-keepalive-interval", Duration.ZERO),
                        values.durationAtLeast("grpc-keepalive-timeout", Duration.ZERO)),
                values.bool("enable-grpc-gateway"),
                values.list("cors"),
                values.list("host-whitelist"),
                metrics.equals("extensive"),
                values.bool("socket-reuse-port"));
    }

    private MemberSettings.Maintenance upkeep(Map<FeatureGate, Boolean> gates) {
        requirePositive("compact-hash-check-time");
        Duration compactions = values.durationAtLeast("compact-hash-check-time", CHECK_INTERVAL_MIN);
        // A replica without an interval of its own compares whenever the leader does.
        boolean followsLeader = values.bool("replica") && !values.isSet("corrupt-check-time");
        boolean compares =
                !followsLeader && values.duration("corrupt-check-time").toNanos() > 0;
        long batch = values.number("compaction-batch-limit");
        Duration pause = values.duration("compaction-sleep-interval");
        return new MemberSettings.Maintenance(
                gates.getOrDefault(FeatureGate.INITIAL_CORRUPT_CHECK, false),
                compares ? values.durationAtLeast("corrupt-check-time", CHECK_INTERVAL_MIN) : Duration.ZERO,
                gates.getOrDefault(FeatureGate.COMPACT_HASH_CHECK, false) ? compactions : Duration.ZERO,
                batch > 0 ? (int) Math.min(batch, Integer.MAX_VALUE) : MemberSettings.Maintenance.COMPACTION_BATCH,
                pause.isZero()
                        ? MemberSettings.Maintenance.COMPACTION_PAUSE
                        : values.durationAtLeast("compaction-sleep-interval", Duration.ZERO),
                (long) values.count("bootstrap-defrag-threshold-megabytes") << 20,
                gates.getOrDefault(FeatureGate.LEASE_CHECKPOINT, false)
                        ? MemberSettings.Maintenance.LEASE_CHECKPOINT_INTERVAL
                        : Duration.ZERO,
                Optional.ofNullable(values.path("backup-file")).map(BackupLocation::firstReportWithin));
    }

    private long inRange(String name, long min, long max) {
        long value = values.number(name);
        if (value < min || value > max) {
            throw StartupException.settings("--" + name + "=" + value + " (expected: " + min + ".." + max + ")");
        }
        return value;
    }
}
