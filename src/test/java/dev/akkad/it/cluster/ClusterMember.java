package dev.akkad.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.akkad.Eventually;
import dev.akkad.member.PortDecorator;
import dev.akkad.member.client.calls.MemberNode;
import dev.akkad.server.ActorMember;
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
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One member in either {@link Form}, with its directory, ports and log. */
public final class ClusterMember implements AutoCloseable {
    private static final Duration START_LIMIT = Duration.ofMinutes(3);
    private static final Duration KILL_LIMIT = Duration.ofMinutes(1);
    private static final String NEEDS_PROCESS = "%s needs a process: mark the test @AsProcesses";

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

    /** Replaces its TCP peer URL, "" = none. */
    private String peerSocketUrl = "";

    /** Further peer URLs, at which it listens as well. */
    private final List<String> morePeerUrls = new ArrayList<>();

    private Form form = ClusterExtension.form();
    private PortDecorator ports = PortDecorator.NONE;
    private volatile @Nullable MemberRun run;
    private int incarnation;

    public ClusterMember(Program program, String name, Path directory, int clientPort, int peerPort) {
        this.program = program;
        this.executable = program.executable();
        this.name = name;
        this.directory = directory;
        this.clientPort = clientPort;
        this.peerPort = peerPort;
        ClusterExtension.register(this);
    }

    /** Later starts have this form, unless the program is etcd. */
    ClusterMember in(Form otherForm) {
        form = otherForm;
        return this;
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
        return peerUrl(host, advertisedPeerPort == 0 ? peerPort : advertisedPeerPort);
    }

    private String peerUrl(String host, int port) {
        return peerSocketUrl.isEmpty() ? peerScheme + "://" + host + ":" + port : peerSocketUrl;
    }

    /** All that it advertises. */
    public List<String> peerUrls() {
        return withMore(peerUrl());
    }

    private List<String> withMore(String first) {
        return Stream.concat(Stream.of(first), morePeerUrls.stream()).toList();
    }

    public ClusterMember alsoAt(String url) {
        morePeerUrls.add(url);
        return this;
    }

    /** Advertises a different port than it listens on. */
    public void advertise(int otherPeerPort) {
        advertisedPeerPort = otherPeerPort;
    }

    /** Advertises a different host than it listens on. */
    public ClusterMember knownAs(String host) {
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
    public ClusterMember peersOverTls() {
        peerScheme = "https";
        return this;
    }

    public ClusterMember peersInPlainText() {
        peerScheme = "http";
        return this;
    }

    /** Leaves it without a TCP port for peers. */
    public ClusterMember peersOverSocket(String url) {
        peerSocketUrl = url;
        return this;
    }

    /** Gives it this address in a network of its own; outside clients can only use the Unix socket. */
    public ClusterMember livesAt(String address, Path socket) {
        peerHost = address;
        socketUrl = ",unix://" + socket;
        return this;
    }

    public Path dataDirectory() {
        return directory.resolve(name + ".etcd");
    }

    /** A name that distinguishes this incarnation from the member's earlier ones. */
    String incarnation() {
        return name + "#" + incarnation;
    }

    /** Adds flags to every later start. */
    public ClusterMember flags(String... flags) {
        extraFlags.addAll(Arrays.asList(flags));
        return this;
    }

    /** Later starts run this executable, another release of the same program, unchanged. */
    public ClusterMember program(Path otherExecutable) {
        executable = otherExecutable;
        return environment("AKKAD_NO_BUILD", "1");
    }

    /** Sets a variable for every later start. */
    public ClusterMember environment(String variable, String value) {
        extraEnvironment.put(variable, value);
        return this;
    }

    /** Every later start goes through this command, which must leave the member a child of ours. */
    public ClusterMember tracedBy(List<String> command) {
        tracer = command;
        return this;
    }

    /** Later starts run in this JVM, behind ports that inject faults. */
    public ClusterMember decoratedBy(PortDecorator decorator) {
        ports = decorator;
        return in(Form.THIS_JVM);
    }

    public List<String> command(String initialCluster) {
        List<String> command = new ArrayList<>(List.of(
                executable.toString(),
                "--name=" + name,
                "--data-dir=" + dataDirectory(),
                "--listen-client-urls=" + clientUrl() + socketUrl,
                "--advertise-client-urls=" + clientUrl(),
                "--listen-peer-urls=" + String.join(",", withMore(peerUrl(peerHost, peerPort)))));
        if (!initialCluster.isEmpty()) {
            command.add("--initial-advertise-peer-urls=" + String.join(",", peerUrls()));
            command.add("--initial-cluster=" + initialCluster);
        }
        command.addAll(extraFlags);
        return command;
    }

    /**
     * Starts it and returns at once.
     *
     * @param initialCluster "" = omit the cluster and its own peer URL, because it has data
     */
    public void start(String initialCluster) {
        assertThat(isAlive()).as("%s runs already", name).isFalse();
        incarnation++;
        List<String> command = command(initialCluster);
        run = program == Program.AKKAD && form == Form.THIS_JVM ? startInThisJvm(command) : startProcess(command);
    }

    private MemberRun startInThisJvm(List<String> command) {
        // A failpoint may halt the JVM.
        boolean needsProcess = !tracer.isEmpty()
                || extraEnvironment.keySet().stream().anyMatch(variable -> variable.matches("(AKKAD|GOFAIL)_.*"))
                || extraFlags.stream().anyMatch(flag -> flag.startsWith("--log-"));
        assertThat(needsProcess).as(NEEDS_PROCESS, name).isFalse();
        return JvmRun.start(name, command.subList(1, command.size()), Map.copyOf(extraEnvironment), ports, logFile());
    }

    private MemberRun startProcess(List<String> command) {
        if (program == Program.AKKAD) {
            ClusterExtension.countMemberJvm();
        }
        Map<String, String> environment = new HashMap<>(program.environment());
        environment.putAll(extraEnvironment);
        return ProcessRun.start(Stream.concat(tracer.stream(), command.stream()).toList(), environment, logFile());
    }

    /** Waits for the line that scripts around etcd wait for. */
    public void awaitReady() {
        Eventually.holds(name + " says it is ready", START_LIMIT, () -> {
            if (!isAlive()) {
                fail("%s ended with %d while starting:%n%s", name, awaitEnd(KILL_LIMIT), log());
            }
            return log().contains(program.readyLine());
        });
    }

    /** Waits until its Raft log no longer begins at index 1, which follows a store write in the background. */
    public void awaitLogCompaction() {
        Eventually.holds(name + " compacts its log", () -> log().contains("saved snapshot to disk"));
    }

    public boolean isAlive() {
        return run != null && run.isAlive();
    }

    public long pid() {
        assertThat(running()).as(NEEDS_PROCESS, name).isInstanceOf(ProcessRun.class);
        return ((ProcessRun) running()).process().pid();
    }

    /** The server of a ready member in this JVM. */
    public ActorMember server() {
        return ((JvmRun) running()).server();
    }

    /** What the client port of a ready member in this JVM calls. */
    public MemberNode node() {
        return server().system().node();
    }

    public double metric(String metric) {
        return HttpPage.metric(clientUrl(), metric);
    }

    /** {@code kill -9}: returns when it is gone. */
    public void kill() {
        running().kill();
        awaitEnd(KILL_LIMIT);
    }

    /** SIGTERM: returns the exit code, and fails if it outlives the limit. */
    public int terminate(Duration limit) {
        running().terminate();
        return awaitEnd(limit);
    }

    /** Waits until it ends; returns the exit code. */
    public int awaitEnd(Duration limit) {
        MemberRun ending = Objects.requireNonNull(run);
        assertThat(ending.ends(limit))
                .as(() -> "%s is gone within %s; its log ends:%n%s".formatted(name, limit, lastLines()))
                .isTrue();
        return ending.exitCode();
    }

    /** Reports cut long messages at their end, where a log has the cause. */
    String lastLines() {
        List<String> lines = log().lines().toList();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - 20), lines.size()));
    }

    boolean hasStarted() {
        return run != null;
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
        MemberRun last = run;
        if (last != null) {
            last.kill();
            assertThat(last.ends(KILL_LIMIT))
                    .as("%s is gone after its kill", name)
                    .isTrue();
        }
    }

    private Path logFile() {
        return directory.resolve("%s-%d.log".formatted(name, incarnation));
    }

    private MemberRun running() {
        assertThat(isAlive()).as("%s runs", name).isTrue();
        return Objects.requireNonNull(run);
    }
}
