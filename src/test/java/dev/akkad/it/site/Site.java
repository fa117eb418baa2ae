package dev.akkad.it.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Judges;
import dev.akkad.Ports;
import dev.akkad.bench.compare.process.DelayProxy;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.faults.PeerProxy;
import dev.akkad.it.packaging.PackageRoot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Three members or a pair, and their backup on loopback, from the installed package and {@code akkadutl init}. */
final class Site implements AutoCloseable {
    static final Duration CERTIFICATE_LIFE = Duration.ofMinutes(4);
    static final Duration STALE_AFTER = Duration.ofSeconds(30);

    /** The most that the default time-outs suit. At this distance, the followers of three commit by themselves. */
    private static final Duration ROUND_TRIP = Duration.ofMillis(10);

    /** An undo takes one transaction for each key. */
    private static final Duration COMMAND_LIMIT = Duration.ofMinutes(8);

    /** The whole heap is resident from the start, so that growth of the process is growth of its native memory. */
    private static final String MEMBER_JVM = "-Xms96m -Xmx96m -XX:+AlwaysPreTouch";

    private static final String MEMBER_SETTINGS = """
            auto-compaction-retention: 90s
            compact-hash-check-time: 10s
            snapshot-count: 1000
            snapshot-catchup-entries: 200
            auth-token-ttl: 10
            bcrypt-cost: 6
            corrupt-check-time: 10s
            client-limits: limits.yml
            log-rotation-config-json: '{"maxsize":1,"maxbackups":2}'
            """;
    private static final String BACKUP_SETTINGS = """
            changes-interval: 2s
            full-interval: 30s
            verify-interval: 1m
            keep-changes: 3m
            keep-daily: 1
            stale-after: %ds
            """.formatted(STALE_AFTER.toSeconds());
    private static final String LIMITS = """
            - {client: root}
            - {client: fleet}
            - {client: batch, bytes-per-second: 1KiB}
            - {client: "*", calls-per-second: 100, bytes-per-second: 50MiB, watches: 100}
            """;

    private final Path directory;
    private final Path goLoad;
    private final Violations violations = new Violations();
    private final Map<String, String> environment = new HashMap<>();
    private final boolean isPair;
    private final String memberJvm;
    /** In the order of the proxy's indexes, with those that were retired. */
    private final List<Host> hosts = new CopyOnWriteArrayList<>();

    private final List<Service> members = new CopyOnWriteArrayList<>();
    private final PeerProxy network =
            new PeerProxy(host -> hosts.get(host).member().pid());
    private final DelayProxy distance = new DelayProxy(ROUND_TRIP);
    private final Service backup;

    private record Host(Service member, int clientPort, int peerPort) {}

    /** @param jvm further options for the members */
    Site(Path directory, Path goLoad, boolean isPair, String jvm) {
        this.isPair = isPair;
        this.memberJvm = MEMBER_JVM + " " + jvm;
        this.directory = directory;
        this.goLoad = goLoad;
        environment.put("PATH", resolve("package/usr/bin") + ":" + System.getenv("PATH"));
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("AKKAD_NO_BUILD", "1");
        environment.put("TMPDIR", resolve("tmp").toString());
        environment.put("ETCDCTL", Judges.etcdctl().toString());
        backup = service("backup", "-Xmx256m -XX:TieredStopAtLevel=1", "akkadctl backup run backup-host/backup.yml");
    }

    /** @param hasSignedTokens whether tokens expire even while they are in use */
    void prepare(Path deb, boolean hasSignedTokens) {
        new PackageRoot(resolve("package")).install(deb);
        String founders = Stream.generate(this::addHost).limit(isPair ? 2 : 3).collect(Collectors.joining(" "));
        run("mkdir backups tmp; akkadutl init prod %s --backup \"$PWD/backups\" --backup-hosts n1%s"
                        .formatted(founders, isPair ? " --witness \"$PWD/witness\"; mkdir witness" : ""))
                .ok();
        write("prod/limits.yml", LIMITS);
        write("token.key", "the secret with which this test signs its tokens");
        String tokens = hasSignedTokens ? "jwt,sign-method=HS256,ttl=30s,priv-key=" + resolve("token.key") : "simple";
        configure("prod/settings.yml", MEMBER_SETTINGS + "auth-token: " + tokens + "\n");
        configure("prod/backup.yml", BACKUP_SETTINGS);
        run("akkadutl update prod").ok();
        hosts.forEach(host -> enlist(host.member()));
        followBackup();
    }

    /** Returns the new host as {@code akkadutl} takes it. Its member is {@link #newestHost}. */
    String addHost() {
        String name = "n" + (hosts.size() + 1);
        String command = "'%s' slow-disk \"$PWD/package/usr/bin/akkad\" --config-file prod/%s/akkad.yml";
        List<Integer> ports = Ports.free(2);
        hosts.add(new Host(service(name, memberJvm, command.formatted(goLoad, name)), ports.get(0), ports.get(1)));
        int advertised = network.add(new InetSocketAddress(InetAddress.getLoopbackAddress(), delayed(ports.get(1))));
        return "%s=127.0.0.1:%d:%d".formatted(name, ports.get(0), advertised);
    }

    private int delayed(int port) {
        try {
            return distance.add(port);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Service newestHost() {
        return hosts.get(hosts.size() - 1).member();
    }

    /** Counts a host whose folder exists among the members. It listens behind the proxy that it advertises. */
    void enlist(Service member) {
        configure(
                "prod/%s/akkad.yml".formatted(member.name()),
                "listen-peer-urls: https://127.0.0.1:%d%n"
                                .formatted(hosts.get(place(member)).peerPort())
                        + freePage());
        members.add(member);
    }

    /** The member whose folder has the backup's key of root. */
    Service backupHost() {
        return members.stream()
                .filter(member -> Files.exists(resolve("prod/" + member.name() + "/backup-client.key")))
                .findFirst()
                .orElseThrow();
    }

    /** The backup's next start is on its present host. */
    void followBackup() {
        run("ln -sfn prod/%s backup-host".formatted(backupHost().name())).ok();
    }

    private static String freePage() {
        return "listen-page-url: https://127.0.0.1:%d%n".formatted(Ports.free(1).get(0));
    }

    /** Prepares a cluster of one member in the folder {@code staging}, in place of an earlier one. */
    Service prepareStaging() {
        List<Integer> ports = Ports.free(2);
        run("rm -rf staging; akkadutl init staging s1=127.0.0.1:%d:%d".formatted(ports.get(0), ports.get(1)))
                .ok();
        configure("staging/s1/akkad.yml", freePage());
        return service("staging", "-Xmx256m -XX:TieredStopAtLevel=1", "akkad --config-file staging/s1/akkad.yml");
    }

    private Service service(String name, String jvm, String command) {
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", "exec " + command).directory(directory.toFile());
        builder.environment().putAll(environment);
        builder.environment().put("AKKAD_JAVA_OPTS", jvm);
        return new Service(name, builder, violations);
    }

    /** Adds or replaces top-level keys of a settings file. */
    void configure(String file, String settings) {
        String keys = settings.lines().map(line -> line.split(":", 2)[0]).collect(Collectors.joining("|"));
        write(file, read(resolve(file)).replaceAll("(?m)^(" + keys + "):.*\n", "") + settings);
    }

    /** Runs a script in the operator's shell, which is connected to the cluster as root. */
    Shell.Result run(String script) {
        String preamble = """
                cd "$0"; [ ! -f prod/admin/env ] || . prod/admin/env
                export ETCDCTL_DIAL_TIMEOUT=15s ETCDCTL_COMMAND_TIMEOUT=15s AKKAD_JAVA_OPTS=-XX:TieredStopAtLevel=1
                etcdctl() { "$ETCDCTL" "$@"; }
                """;
        Shell.Result result =
                Shell.run(COMMAND_LIMIT, environment, List.of("bash", "-ec", preamble + script, directory.toString()));
        assertThat(result.stderr()).as(script).doesNotContain("\tat ");
        return result;
    }

    /** Repeats a script that a fault may interrupt, as an operator would. Returns its output. */
    String insist(String script) {
        AtomicReference<Shell.Result> last = new AtomicReference<>();
        violations.await(last::toString, () -> {
            last.set(run(script));
            if (last.get().exit() != 0) {
                Violations.log("  to be repeated: " + script + ": "
                        + last.get().stderr().lines().reduce("", (earlier, later) -> later));
            }
            return last.get().exit() == 0;
        });
        return last.get().ok();
    }

    static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void write(String file, String text) {
        try {
            Files.writeString(resolve(file), text, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Path resolve(String path) {
        return directory.resolve(path);
    }

    Path goLoad() {
        return goLoad;
    }

    Violations violations() {
        return violations;
    }

    List<Service> members() {
        return members;
    }

    Service backup() {
        return backup;
    }

    List<Service> services() {
        return Stream.concat(members.stream(), Stream.of(backup)).toList();
    }

    PeerProxy network() {
        return network;
    }

    /** The member's index in {@link #network}. */
    int place(Service member) {
        return hosts.stream().map(Host::member).toList().indexOf(member);
    }

    /** The next member, in a circle. */
    Service after(Service member) {
        return members.get((members.indexOf(member) + 1) % members.size());
    }

    boolean isPair() {
        return isPair;
    }

    String url(Service member) {
        return "https://127.0.0.1:" + hosts.get(place(member)).clientPort();
    }

    List<String> urls() {
        return members.stream().map(this::url).toList();
    }

    String endpoints() {
        return String.join(",", urls());
    }

    @Override
    public void close() throws IOException {
        hosts.forEach(host -> host.member().close());
        backup.close();
        network.close();
        distance.close();
    }
}
