package dev.akkad.server.flags;

import static dev.akkad.server.flags.Flag.forgotten;
import static dev.akkad.server.flags.Flag.gate;
import static dev.akkad.server.flags.Flag.honoured;
import static dev.akkad.server.flags.Flag.ignored;
import static dev.akkad.server.flags.FlagKind.BOOL;
import static dev.akkad.server.flags.FlagKind.CLUSTER_STATE;
import static dev.akkad.server.flags.FlagKind.DURATION;
import static dev.akkad.server.flags.FlagKind.INT;
import static dev.akkad.server.flags.FlagKind.TEXT;
import static dev.akkad.server.flags.FlagKind.UINT;
import static dev.akkad.server.flags.FlagKind.URLS;

import dev.akkad.machine.lineage.Lineage;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Every flag of etcd 3.4 to 3.7 and akkad's own, in the order of the help text. */
public final class Flags {
    static final String CLIENT_URL_DEFAULT = "http://localhost:2379";

    public static final String CONFIG_FILE = "config-file";

    /** Flags that belong together, under the title the help text gives them. */
    public record Section(String title, List<Flag> flags) {}

    private static final List<Section> SECTIONS = List.of(
            new Section("Member", member()),
            new Section("Clustering", clustering()),
            new Section("Security", security()),
            new Section("Auth", auth()),
            new Section("Profiling and monitoring", monitoring()),
            new Section("Logging", logging()),
            new Section(
                    "Features",
                    Stream.concat(features().stream(), automation().stream()).toList()),
            new Section("Unsafe", unsafe()));
    private static final List<Flag> HIDDEN = hidden();
    private static final Map<String, Flag> BY_SPELLING = bySpelling();

    private Flags() {}

    public static List<Section> sections() {
        return SECTIONS;
    }

    /** Every accepted spelling with its flag; {@code experimental-} forms included. */
    public static Map<String, Flag> bySpellings() {
        return BY_SPELLING;
    }

    static Optional<Flag> find(String spelling) {
        return Optional.ofNullable(BY_SPELLING.get(spelling));
    }

    /**
     * Whether an invalid value of this variable or key only gets a warning: it has no effect, or etcd 3.7 does not read
     * it there.
     */
    static boolean toleratesInvalid(String spelling) {
        return named(spelling).support() != Flag.Support.HONOURED
                || spelling.startsWith(Flag.EXPERIMENTAL)
                || spelling.equals("version");
    }

    /** @throws IllegalArgumentException when etcd has no such flag: a spelling mistake in our own code */
    public static Flag named(String name) {
        return find(name).orElseThrow(() -> new IllegalArgumentException("no flag " + name));
    }

    private static List<Flag> member() {
        return Stream.concat(basics().stream(), serving().stream()).toList();
    }

    private static List<Flag> basics() {
        return List.of(
                honoured("name", TEXT, "default", "Name of this member."),
                honoured("data-dir", TEXT, "", "Where the member keeps its data; ${name}.etcd if empty."),
                honoured(
                        "paths-relative-to-file",
                        BOOL,
                        "false",
                        "In a configuration file: its relative paths begin at its directory."),
                honoured("wal-dir", TEXT, "", "Directory for the Raft journal, if not the data directory."),
                honoured("snapshot-count", UINT, "10000", "Log entries after which the log is compacted."),
                honoured(
                                "snapshot-catchup-entries",
                                UINT,
                                "5000",
                                "Log entries kept for slow followers; a member without peers keeps fewer.")
                        .orExperimental(),
                honoured("keep-log", BOOL, "false", "Keep compacted log entries on disk, for akkadutl log dump."),
                honoured("heartbeat-interval", UINT, "100", "Milliseconds between two heartbeats of a leader."),
                honoured("election-timeout", UINT, "1000", "Milliseconds without a leader before an election."),
                honoured(
                        "initial-election-tick-advance",
                        BOOL,
                        "true",
                        "Shorten the wait for the first election after a start."),
                honoured("listen-peer-urls", URLS, "http://localhost:2380", "Where to listen for other members."),
                honoured("listen-client-urls", URLS, CLIENT_URL_DEFAULT, "Where to listen for clients."),
                honoured(
                        "front",
                        TEXT,
                        "",
                        "URL=HOST:PORT,...: extra client URLs, which a standby relays to HOST:PORT."),
                honoured("front-serves", BOOL, "false", "The fronts serve although this cluster has won no cut-over."),
                honoured(
                        "listen-client-http-urls",
                        URLS,
                        "",
                        "Serve HTTP and JSON here; --listen-client-urls then serves only gRPC."),
                ignored("max-snapshots", UINT, "5", "There are no snapshot files."),
                ignored("max-wals", UINT, "5", "There are no log files to keep."),
                ignored("memory-mlock", BOOL, "false", "Memory is not locked.").orExperimental(),
                honoured("quota-backend-bytes", INT, "0", "Raise NOSPACE above this size; 0 = 2 GiB, < 0 = never."),
                honoured("fast-failover", BOOL, "true", "Replace a leader at once when its process has exited."),
                honoured(
                        "wait-for-leader",
                        BOOL,
                        "true",
                        "Keep gRPC clients away until there is a leader, after a start or a takeover."),
                honoured("apply-ahead-of-disk", BOOL, "true", "Let a slow disk delay no entry that a majority has."),
                honoured("commit-at-followers", BOOL, "true", "Save a distant follower's write its second round trip."),
                honoured("enforce-heap-limit", BOOL, "true", "Refuse writes before the data fill a voter's heap."),
                ignored("backend-bbolt-freelist-type", TEXT, "map", "There is no bbolt.")
                        .orExperimental(),
                ignored("backend-batch-interval", DURATION, "0s", "The store is written once a second."),
                ignored("backend-batch-limit", INT, "0", "The store is written once a second."));
    }

    private static List<Flag> serving() {
        return List.of(
                honoured("max-txn-ops", UINT, "128", "Operations allowed in one transaction."),
                honoured("max-request-bytes", UINT, "1572864", "Bytes allowed in one request."),
                honoured(
                        "max-concurrent-streams",
                        UINT,
                        "4294967295",
                        "Streams allowed on one connection; 0 = no limit."),
                honoured("grpc-keepalive-min-time", DURATION, "5s", "Disconnect a client that pings more often."),
                honoured(
                        "grpc-keepalive-interval",
                        DURATION,
                        "2h",
                        "Ping a client that is idle for this long; 0 = never."),
                honoured(
                        "grpc-keepalive-timeout",
                        DURATION,
                        "20s",
                        "Disconnect a client that does not answer a ping in time."),
                honoured("socket-reuse-port", BOOL, "false", "Let other processes listen on the client ports too."),
                honoured("socket-reuse-address", BOOL, "false", "Addresses in TIME_WAIT are always reused."),
                honoured("enable-grpc-gateway", BOOL, "true", "Serve the API as JSON under /v3/ too."),
                honoured(
                        "raft-read-timeout",
                        DURATION,
                        "5s",
                        "How long a silent peer connection is kept; counts only above 5s."),
                honoured(
                        "raft-write-timeout",
                        DURATION,
                        "5s",
                        "Like --raft-read-timeout; the longer of the two counts."),
                honoured("feature-gates", TEXT, "", "Switches: Name=true,Name2=false; or AllAlpha, AllBeta."));
    }

    private static List<Flag> clustering() {
        return List.of(
                honoured(
                        "initial-advertise-peer-urls",
                        URLS,
                        "http://localhost:2380",
                        "Where other members reach this member."),
                honoured(
                        "initial-cluster", TEXT, "default=http://localhost:2380", "name=url of every founding member."),
                honoured("initial-cluster-state", CLUSTER_STATE, "new", "new: form a cluster; existing: join one."),
                honoured(
                        "initial-cluster-token",
                        TEXT,
                        "etcd-cluster",
                        "Distinguishes clusters; hashed into their ids."),
                honoured("advertise-client-urls", URLS, CLIENT_URL_DEFAULT, "Where clients reach this member."),
                honoured("discovery-srv", TEXT, "", "Domain whose SRV records name the founding members."),
                honoured("discovery-srv-name", TEXT, "", "Suffix of the names of those records."),
                honoured("discovery-token", TEXT, "", "Name of the new cluster at a discovery service."),
                honoured("discovery-endpoints", TEXT, "", "Endpoints of the discovery service, comma separated."),
                honoured("discovery-dial-timeout", DURATION, "2s", "Timeout for connecting to the discovery service."),
                honoured(
                        "discovery-request-timeout", DURATION, "5s", "Timeout for a request to the discovery service."),
                honoured(
                        "discovery-keepalive-time",
                        DURATION,
                        "2s",
                        "Idle time after which the discovery service is pinged."),
                honoured("discovery-keepalive-timeout", DURATION, "6s", "Timeout for that ping."),
                honoured("discovery-insecure-transport", BOOL, "true", "Connect to the discovery service without TLS."),
                honoured(
                        "discovery-insecure-skip-tls-verify",
                        BOOL,
                        "false",
                        "Do not verify the discovery service's certificate."),
                honoured("discovery-cert", TEXT, "", "Client certificate for the discovery service, PEM."),
                honoured("discovery-key", TEXT, "", "Key of that certificate."),
                honoured("discovery-cacert", TEXT, "", "CA of the discovery service's certificate, PEM."),
                honoured("discovery-user", TEXT, "", "User name for the discovery service."),
                honoured("discovery-password", TEXT, "", "Password of that user."),
                ignored("discovery", TEXT, "", "There is no v2 discovery."),
                ignored("discovery-proxy", TEXT, "", "There is no v2 discovery."),
                ignored("discovery-fallback", TEXT, "proxy", "There is no v2 discovery."),
                honoured("strict-reconfig-check", BOOL, "true", "Refuse membership changes that risk the quorum."),
                honoured("pre-vote", BOOL, "true", "Run a pre-vote before each election."),
                honoured(
                        "auto-compaction-mode",
                        TEXT,
                        "periodic",
                        "periodic keeps a span of time; revision keeps a number of revisions."),
                honoured(
                        "auto-compaction-retention",
                        TEXT,
                        "0",
                        "History to keep: a duration (1 means 1h), or a number of revisions; 0 = all."),
                ignored("v2-deprecation", TEXT, "write-only", "There is no v2 store."));
    }

    private static List<Flag> security() {
        return List.of(
                honoured("cert-file", TEXT, "", "Certificate that this member shows to clients, PEM."),
                honoured("key-file", TEXT, "", "Private key of --cert-file, PEM."),
                honoured("client-cert-auth", BOOL, "false", "Require client certificates, from --trusted-ca-file."),
                honoured("trusted-ca-file", TEXT, "", "CA of the clients' certificates, PEM."),
                honoured("auto-tls", BOOL, "false", "Generate a self-signed certificate for the client port."),
                honoured("client-cert-file", TEXT, "", "Validated, but never used."),
                honoured("client-key-file", TEXT, "", "Key of that certificate."),
                honoured("client-crl-file", TEXT, "", "Revoked certificates of clients, PEM or DER."),
                honoured("client-cert-allowed-hostname", TEXT, "", "Names allowed in clients' certificates."),
                honoured(
                        "client-cert-allowed-cn",
                        TEXT,
                        "",
                        "Common names allowed in clients' certificates; etcd has this only in its configuration file."),
                honoured("peer-cert-file", TEXT, "", "Certificate that this member shows to other members, PEM."),
                honoured("peer-key-file", TEXT, "", "Private key of --peer-cert-file, PEM."),
                honoured("peer-client-cert-auth", BOOL, "false", "Require certificates from other members."),
                honoured("peer-trusted-ca-file", TEXT, "", "CA of the members' certificates, PEM."),
                honoured("peer-auto-tls", BOOL, "false", "Generate a self-signed certificate for the peer port."),
                honoured("peer-client-cert-file", TEXT, "", "Certificate for outgoing peer connections."),
                honoured("peer-client-key-file", TEXT, "", "Key of that certificate."),
                honoured("peer-cert-allowed-cn", TEXT, "", "Common names allowed in members' certificates."),
                honoured("peer-cert-allowed-hostname", TEXT, "", "Host names allowed in members' certificates."),
                honoured("peer-crl-file", TEXT, "", "Revoked certificates of members, PEM or DER."),
                honoured("crl-file", TEXT, "", "A further revocation list, for clients and members alike."),
                honoured(
                                "peer-skip-client-san-verification",
                                BOOL,
                                "false",
                                "Accept a peer whose certificate names neither its address nor a member.")
                        .orExperimental(),
                honoured("self-signed-cert-validity", UINT, "1", "Years that a self-signed certificate is valid."),
                honoured("cipher-suites", TEXT, "", "Cipher suites of TLS 1.2, comma separated."),
                honoured("tls-min-version", TEXT, "TLS1.2", "Oldest TLS: TLS1.2 or TLS1.3."),
                honoured("tls-max-version", TEXT, "", "Newest TLS: TLS1.2 or TLS1.3."),
                honoured("cors", TEXT, "", "Origins whose web pages may use the port, comma separated; * = all."),
                honoured("host-whitelist", TEXT, "*", "Host names accepted over plain HTTP, comma separated."));
    }

    private static List<Flag> auth() {
        return List.of(
                honoured(
                        "auth-token",
                        TEXT,
                        "simple",
                        "simple; or jwt,sign-method=RS256,priv-key=..,pub-key=..,ttl=5m; empty = no tokens."),
                honoured(
                        "initial-auth",
                        BOOL,
                        "false",
                        "Found, restore or promote with authentication on, and root known by certificate."),
                honoured("auth-token-ttl", UINT, "300", "Seconds from a simple token's last use to its expiry."),
                honoured("bcrypt-cost", UINT, "10", "Cost of hashing a password, 4 to 31."));
    }

    private static List<Flag> monitoring() {
        return List.of(
                ignored("enable-pprof", BOOL, "false", "There are no Go profiles."),
                honoured("metrics", TEXT, "basic", "basic, or extensive: durations of calls by method too."),
                honoured("listen-metrics-urls", URLS, "", "Where else to serve /metrics and /health."),
                honoured("audit-log", TEXT, "", "File that records who changed what, as JSON lines."),
                honoured("audit-level", TEXT, "changes", "What the audit log records: changes, or all to add reads."),
                honoured("audit-skip-prefix", TEXT, "", "Key prefixes that the audit log leaves out, comma-separated."),
                honoured("client-limits", TEXT, "", "File of limits by client and prefix; read again when it changes."),
                honoured("listen-page-url", URLS, "", "Where to serve a page that shows the cluster in a browser."),
                honoured(
                                "enable-distributed-tracing",
                                BOOL,
                                "false",
                                "Send traces of calls to an OpenTelemetry collector.")
                        .orExperimental(),
                honoured(
                                "distributed-tracing-address",
                                TEXT,
                                "localhost:4317",
                                "The collector's host:port, for OTLP over gRPC without TLS.")
                        .orExperimental(),
                honoured(
                                "distributed-tracing-service-name",
                                TEXT,
                                "etcd",
                                "service.name of the spans; the same on all members.")
                        .orExperimental(),
                honoured(
                                "distributed-tracing-instance-id",
                                TEXT,
                                "",
                                "service.instance.id of the spans; different on each member.")
                        .orExperimental(),
                honoured(
                                "distributed-tracing-sampling-rate",
                                INT,
                                "0",
                                "Calls traced per million; a caller's traceparent decides instead, if present.")
                        .orExperimental());
    }

    private static List<Flag> logging() {
        return List.of(
                ignored("logger", TEXT, "zap", "There is one logger."),
                honoured(
                        "log-outputs",
                        TEXT,
                        "default",
                        "default (stderr), stdout, stderr, systemd/journal, or files, comma separated."),
                honoured("log-level", TEXT, "info", "debug, info, warn, error, panic or fatal."),
                honoured("log-format", TEXT, "json", "json or console."),
                honoured("enable-log-rotation", BOOL, "false", "Rotate the log file."),
                honoured(
                        "log-rotation-config-json",
                        TEXT,
                        LogRotation.DEFAULT_JSON,
                        "How large (maxsize, MB), how many (maxbackups), how old (maxage, days)."),
                ignored("log-package-levels", TEXT, "", "There is one level for all."),
                ignored("debug", BOOL, "false", "Use --log-level=debug."),
                honoured("warning-apply-duration", DURATION, "100ms", "Warn when an apply takes longer.")
                        .orExperimental(),
                honoured("warning-unary-request-duration", DURATION, "300ms", "Warn when a unary call takes longer.")
                        .orExperimental());
    }

    private static List<Flag> features() {
        return List.of(
                honoured(
                                "watch-progress-notify-interval",
                                DURATION,
                                "10m",
                                "Interval of a watch's progress notifications.")
                        .orExperimental(),
                honoured("corrupt-check-time", DURATION, "5m", "Interval of the corruption check; 0 = never.")
                        .orExperimental(),
                honoured(
                                "compact-hash-check-time",
                                DURATION,
                                "1m",
                                "Interval of the check of compaction hashes, if CompactHashCheck is on.")
                        .orExperimental(),
                honoured("compaction-batch-limit", INT, "1000", "Revisions that a compaction removes per batch.")
                        .orExperimental(),
                honoured("compaction-sleep-interval", DURATION, "0s", "Pause between those batches; 0 = 10ms.")
                        .orExperimental(),
                honoured(
                        "compaction-hold-timeout",
                        DURATION,
                        "5m",
                        "How long a running read may keep compacted revisions."),
                honoured(
                                "bootstrap-defrag-threshold-megabytes",
                                UINT,
                                "0",
                                "Defragment at start if this much can be freed.")
                        .orExperimental());
    }

    private static List<Flag> automation() {
        return List.of(
                honoured(
                        "autopilot",
                        BOOL,
                        "false",
                        "Found, join, rejoin, repair and clear NOSPACE without an operator."),
                honoured(
                        "autopilot-grace-period",
                        DURATION,
                        "10s",
                        "How long a member without data must ask to rejoin before its old id is removed."),
                honoured(
                        "autopilot-secret-file",
                        TEXT,
                        "",
                        "File with a secret that all members share; it lets a member join."),
                honoured(
                        "backup-file",
                        TEXT,
                        "",
                        "File that names the cluster's backup; autopilot founds no cluster while that holds one."),
                honoured("backup-member", TEXT, "", "The founder that reads --backup-file for that; empty = each."),
                honoured(
                        "witness-file",
                        TEXT,
                        "",
                        "File that names a bucket or shared directory,"
                                + " by which two members survive the loss of either."),
                honoured(
                        "confirm-recovery",
                        TEXT,
                        "",
                        "The confirmation that a refused forcing or restored member has printed; it works once."),
                honoured(
                        "bump-revision",
                        INT,
                        Long.toString(Lineage.REVISION_GAP),
                        "What a forcing that removes members adds to the revision; 0 keeps revisions and watches."),
                honoured(
                        "nospace-compaction-retention",
                        DURATION,
                        "0s",
                        "With --autopilot, compact to this age under NOSPACE; 0 = never."),
                honoured(
                        "leader-priority",
                        INT,
                        "0",
                        "The leader hands over to a healthy voter with a higher priority."),
                honoured("replica", BOOL, "false", "As a learner, serve all calls, and never stop the cluster."),
                honoured("max-learners", INT, "1", "Maximum number of learners.")
                        .orExperimental(),
                ignored(
                                "downgrade-check-time",
                                DURATION,
                                "5s",
                                "Downgrade requests are served, but not polled for completion.")
                        .orExperimental());
    }

    private static List<Flag> unsafe() {
        return List.of(
                honoured(
                        "force-new-cluster",
                        BOOL,
                        "false",
                        "Continue as a cluster of one with the existing data; removes all other members."),
                honoured("unsafe-no-fsync", BOOL, "false", "Never fsync: a power loss loses data."),
                honoured("lab", BOOL, "false", "For tests only: let akkad lab and gofail inject faults."),
                honoured("listen-lab-url", URLS, "http://127.0.0.1:0", "Where the lab listens; port 0 = a free port."));
    }

    private static List<Flag> hidden() {
        return List.of(
                honoured(CONFIG_FILE, TEXT, "", "YAML or JSON file that replaces all other flags and variables."),
                honoured("version", BOOL, "false", "Show the version."),
                gate("experimental-initial-corrupt-check", "InitialCorruptCheck", false),
                gate("experimental-compact-hash-check-enabled", "CompactHashCheck", false),
                gate("experimental-enable-lease-checkpoint", "LeaseCheckpoint", false),
                gate("experimental-enable-lease-checkpoint-persist", "LeaseCheckpointPersist", false),
                gate("experimental-stop-grpc-service-on-defrag", "StopGRPCServiceOnDefrag", false),
                gate("experimental-set-member-localaddr", "SetMemberLocalAddr", false),
                gate("experimental-txn-mode-write-with-shared-buffer", "TxnModeWriteWithSharedBuffer", true),
                ignored("experimental-warning-unary-request-duration-threshold", DURATION, "0s", ""),
                ignored("experimental-enable-v2v3", TEXT, "", ""),
                ignored("enable-v2", BOOL, "false", ""),
                ignored("proxy", TEXT, "off", ""),
                ignored("proxy-failure-wait", UINT, "5000", ""),
                ignored("proxy-refresh-interval", UINT, "30000", ""),
                ignored("proxy-dial-timeout", UINT, "1000", ""),
                ignored("proxy-write-timeout", UINT, "5000", ""),
                ignored("proxy-read-timeout", UINT, "0", ""),
                forgotten("cluster-active-size"),
                forgotten("cluster-remove-delay"),
                forgotten("cluster-sync-interval"),
                forgotten("config"),
                forgotten("force"),
                forgotten("max-result-buffer"),
                forgotten("max-retry-attempts"),
                forgotten("peer-heartbeat-interval"),
                forgotten("peer-election-timeout"),
                forgotten("retry-interval"),
                forgotten("snapshot"),
                forgotten("test.coverprofile"),
                forgotten("test.outputdir"),
                forgotten("v"),
                forgotten("vv"));
    }

    private static Map<String, Flag> bySpelling() {
        Map<String, Flag> flags = new TreeMap<>();
        SECTIONS.forEach(section -> section.flags().forEach(flag -> add(flags, flag)));
        HIDDEN.forEach(flag -> add(flags, flag));
        return Collections.unmodifiableMap(flags);
    }

    private static void add(Map<String, Flag> flags, Flag flag) {
        flags.put(flag.name(), flag);
        if (flag.experimental()) {
            flags.put(Flag.EXPERIMENTAL + flag.name(), flag);
        }
    }
}
