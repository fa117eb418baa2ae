package dev.akkad.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One member as a process of its own, with its directory, ports and log. */
public final class MemberProcess implements AutoCloseable {
    private static final Duration START_LIMIT = Duration.ofMinutes(3);

    private final Program program;
    private Path executable;
    private final String name;
    private final Path directory;
    private final int clientPort;
    private int peerPort;
    /** 0 = the port it listens on. */
    private int advertisedPeerPort;

    private final List<String> extraFlags = new ArrayList<>();
    private final Map<String, String> extraEnvironment = new HashMap<>();
    private List<String> tracer = List.of();
    private String peerScheme = "http";
    private String peerHost = "127.0.0.1";
    /** "" = the host it listens on. */
    private String advertisedPeerHost = "";
    /** An additional client URL, "" = none. */
    private String socketUrl = "";

    /** Further peer URLs, at which it listens as well. */
    private final List<String> morePeerUrls = new ArrayList<>();

    private @Nullable Process process;
    private int incarnation;

    public MemberProcess(Program program, String name, Path directory, int clientPort, int peerPort) {
        this.program = program;
        this.executable = program.executable();
        this.name = name;
        this.directory = directory;
        this.clientPort = clientPort;
        this.peerPort = peerPort;
    }

    public String name() {
        return name;
    }

    /** {@code host:port} of the client port. */
    public String endpoint() {
        return "127.0.0.1:" + clientPort;
    }

    public String clientUrl() {
        return "http://" + endpoint();
    }

    public int clientPort() {
        return clientPort;
    }

    public int peerPort() {
        return peerPort;
    }

    /** Where others reach it. */
    public String peerUrl() {
        String host = advertisedPeerHost.isEmpty() ? peerHost : advertisedPeerHost;
        return peerScheme + "://" + host + ":" + (advertisedPeerPort == 0 ? peerPort : advertisedPeerPort);
    }

    /** All that it advertises. */
    public List<String> peerUrls() {
        return withMore(peerUrl());
    }

    private List<String> withMore(String first) {
        return Stream.concat(Stream.of(first), morePeerUrls.stream()).toList();
    }

    public MemberProcess alsoAt(String url) {
        morePeerUrls.add(url);
        return this;
    }

    /** Advertises a different port than it listens on. */
    public void advertise(int otherPeerPort) {
        advertisedPeerPort = otherPeerPort;
    }

    /** Advertises a different host than it listens on. */
    public MemberProcess knownAs(String host) {
        advertisedPeerHost = host;
        return this;
    }

    /** Where it listens for its peers. */
    public InetSocketAddress listener() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), peerPort);
    }

    /** Its next start listens for peers on another port. */
    public void moveTo(int otherPeerPort) {
        peerPort = otherPeerPort;
    }

    /** TLS between members; needs flags that say with which certificates. */
    public MemberProcess peersOverTls() {
        peerScheme = "https";
        return this;
    }

    /** Gives it this address in a network of its own; outside clients can only use the Unix socket. */
    public MemberProcess livesAt(String address, Path socket) {
        peerHost = address;
        socketUrl = ",unix://" + socket;
        return this;
    }

    public Path dataDirectory() {
        return directory.resolve(name + ".etcd");
    }

    /** A name that distinguishes this process from the member's earlier ones. */
    String incarnation() {
        return name + "#" + incarnation;
    }

    /** Adds flags to every later start. */
    public MemberProcess flags(String... flags) {
        extraFlags.addAll(Arrays.asList(flags));
        return this;
    }

    /** Later starts run this executable, another release of the same program, unchanged. */
    public MemberProcess program(Path otherExecutable) {
        executable = otherExecutable;
        return environment("AKKAD_NO_BUILD", "1");
    }

    /** Sets a variable for every later start. */
    public MemberProcess environment(String variable, String value) {
        extraEnvironment.put(variable, value);
        return this;
    }

    /** Every later start goes through this command, which must leave the member a child of ours. */
    public MemberProcess tracedBy(List<String> command) {
        tracer = command;
        return this;
    }

    public List<String> command(String initialCluster) {
        List<String> command = new ArrayList<>(List.of(
                executable.toString(),
                "--name=" + name,
                "--data-dir=" + dataDirectory(),
                "--listen-client-urls=" + clientUrl() + socketUrl,
                "--advertise-client-urls=" + clientUrl(),
                "--listen-peer-urls=" + String.join(",", withMore(peerScheme + "://" + peerHost + ":" + peerPort))));
        if (!initialCluster.isEmpty()) {
            command.add("--initial-advertise-peer-urls=" + String.join(",", peerUrls()));
            command.add("--initial-cluster=" + initialCluster);
        }
        command.addAll(extraFlags);
        return command;
    }

    /**
     * Starts the process and returns at once.
     *
     * @param initialCluster "" = omit the cluster and its own peer URL, because it has data
     */
    public void start(String initialCluster) {
        assertThat(isAlive()).as("%s runs already", name).isFalse();
        incarnation++;
        List<String> command = new ArrayList<>(tracer);
        command.addAll(command(initialCluster));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
                .redirectErrorStream(true)
                .redirectOutput(logFile().toFile());
        builder.environment().putAll(program.environment());
        builder.environment().putAll(extraEnvironment);
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Leftovers.watch(process);
    }

    /** Waits for the line that scripts around etcd wait for. */
    public void awaitReady() {
        Eventually.holds(name + " says it is ready", START_LIMIT, () -> {
            assertThat(isAlive()).as("%s died while starting:%n%s", name, log()).isTrue();
            return log().contains(program.readyLine());
        });
    }

    public boolean isAlive() {
        return process != null && process.isAlive();
    }

    public long pid() {
        return running().pid();
    }

    /** {@code kill -9}: returns when the process is gone. */
    public void kill() {
        Process victim = running();
        Shell.destroy(victim);
        awaitExit(victim, Duration.ofSeconds(10));
    }

    /** SIGTERM: returns the exit code, and fails if the process outlives the limit. */
    public int terminate(Duration limit) {
        Shell.signal("TERM", pid());
        return awaitExit(running(), limit);
    }

    /** Waits until it ends by itself; returns the exit code. */
    public int awaitEnd(Duration limit) {
        return awaitExit(java.util.Objects.requireNonNull(process), limit);
    }

    public void pause() {
        Shell.signal("STOP", pid());
    }

    public void resume() {
        Shell.signal("CONT", pid());
    }

    /** The peak resident memory of this process, 0 if the system does not report it. */
    public long peakResidentBytes() {
        return peakResidentBytes(pid());
    }

    public static long peakResidentBytes(long pid) {
        try (var lines = Files.lines(Path.of("/proc/" + pid + "/status"))) {
            return lines.filter(line -> line.startsWith("VmHWM:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) * 1024)
                    .findFirst()
                    .orElse(0);
        } catch (IOException | UncheckedIOException e) {
            return 0;
        }
    }

    /** Everything this incarnation has written. */
    public String log() {
        try {
            return Files.readString(logFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        if (process != null) {
            Shell.destroy(process);
        }
    }

    private Path logFile() {
        return directory.resolve("%s-%d.log".formatted(name, incarnation));
    }

    private Process running() {
        assertThat(isAlive()).as("%s runs", name).isTrue();
        return java.util.Objects.requireNonNull(process);
    }

    private int awaitExit(Process ending, Duration limit) {
        try {
            assertThat(ending.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS))
                    .as("%s is gone within %s:%n%s", name, limit, log())
                    .isTrue();
            return ending.exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
