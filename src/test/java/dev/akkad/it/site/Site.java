package dev.akkad.it.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Judges;
import dev.akkad.Ports;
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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Three members and their backup on loopback, from the installed package and {@code akkadutl init}. */
final class Site implements AutoCloseable {
    static final Duration CERTIFICATE_LIFE = Duration.ofMinutes(4);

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
            client-limits: ../../limits.yml
            log-rotation-config-json: '{"maxsize":1,"maxbackups":2}'
            """;
    private static final String BACKUP_SETTINGS = """
            changes-interval: 2s
            full-interval: 30s
            verify-interval: 1m
            keep-changes: 3m
            keep-daily: 1
            stale-after: 1m
            """;
    private static final String LIMITS = """
            - {client: root}
            - {client: batch, bytes-per-second: 1KiB}
            - {client: "*", calls-per-second: 100, bytes-per-second: 50MiB, watches: 100}
            """;

    private final Path directory;
    private final Path goLoad;
    private final Violations violations = new Violations();
    private final Map<String, String> environment = new HashMap<>();
    private final List<Service> members = new ArrayList<>();
    private final List<String> urls = new ArrayList<>();
    private final PeerProxy network =
            new PeerProxy(member -> members.get(member).pid());
    private final Service backup;

    Site(Path directory, Path goLoad) {
        this.directory = directory;
        this.goLoad = goLoad;
        environment.put("PATH", resolve("package/usr/bin") + ":" + System.getenv("PATH"));
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("AKKAD_NO_BUILD", "1");
        environment.put("TMPDIR", resolve("tmp").toString());
        environment.put("ETCDCTL", Judges.etcdctl().toString());
        backup = service("backup", "-Xmx256m -XX:TieredStopAtLevel=1", "akkadctl backup run prod/n1/backup.yml");
    }

    /** @param hasSignedTokens whether tokens expire even while they are in use */
    void prepare(Path deb, String jvm, boolean hasSignedTokens) {
        new PackageRoot(resolve("package")).install(deb);
        List<Integer> clientPorts = Ports.free(3);
        List<Integer> peerPorts = Ports.free(3);
        StringBuilder hosts = new StringBuilder();
        for (int i = 0; i < 3; i++) {
            String name = "n" + (i + 1);
            members.add(service(
                    name,
                    MEMBER_JVM + " " + jvm,
                    "'%s' slow-disk \"$PWD/package/usr/bin/akkad\" --config-file prod/%s/akkad.yml"
                            .formatted(goLoad, name)));
            urls.add("https://127.0.0.1:" + clientPorts.get(i));
            int advertised = network.add(new InetSocketAddress(InetAddress.getLoopbackAddress(), peerPorts.get(i)));
            hosts.append(" %s=127.0.0.1:%d:%d".formatted(name, clientPorts.get(i), advertised));
        }
        run("mkdir backups tmp; akkadutl init prod" + hosts + " --backup \"$PWD/backups\"")
                .ok();
        write("limits.yml", LIMITS);
        write("token.key", "the secret with which this test signs its tokens");
        String tokens = hasSignedTokens ? "jwt,sign-method=HS256,ttl=30s,priv-key=" + resolve("token.key") : "simple";
        for (int i = 0; i < 3; i++) {
            configure(
                    "prod/n%d/akkad.yml".formatted(i + 1),
                    MEMBER_SETTINGS
                            + "auth-token: %s%nlisten-peer-urls: https://127.0.0.1:%d%n"
                                    .formatted(tokens, peerPorts.get(i))
                            + freePage());
        }
        configure("prod/n1/backup.yml", BACKUP_SETTINGS);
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

    List<String> urls() {
        return urls;
    }

    String endpoints() {
        return String.join(",", urls);
    }

    @Override
    public void close() {
        services().forEach(Service::close);
        network.close();
    }
}
