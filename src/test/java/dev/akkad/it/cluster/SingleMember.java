package dev.akkad.it.cluster;

import dev.akkad.Ports;
import dev.akkad.embed.AkkadCluster;
import dev.akkad.server.ActorMember;
import dev.akkad.server.config.ServerSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A fresh, running one-member cluster of akkad or etcd, removed completely when closed.
 *
 * <p>Its data is on a memory file system where there is one, because these tests need no durability and start many
 * members. Members for large data use the disk.
 */
public final class SingleMember implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Path MEMORY = Path.of("/dev/shm");
    private static final String NAME = "m1";

    private final Path directory;
    private int clientPort;
    private final int peerPort;
    private AutoCloseable running = () -> {};
    private @Nullable ActorMember here;
    private boolean isEmbedded;
    private @Nullable MemberProcess process;

    private SingleMember(boolean isSmall) {
        try {
            directory = isSmall && Files.isWritable(MEMORY)
                    ? Files.createTempDirectory(MEMORY, "akkad-it-")
                    : Files.createTempDirectory("akkad-it-");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        List<Integer> ports = Ports.free(2);
        clientPort = ports.get(0);
        peerPort = ports.get(1);
    }

    /** etcd itself. */
    public static SingleMember etcd(String... flags) {
        return process(new SingleMember(true), Program.ETCD, Map.of(), flags);
    }

    /** akkad as a process of its own. */
    public static SingleMember akkadProcess(String... flags) {
        return process(new SingleMember(true), Program.AKKAD, Map.of(), flags);
    }

    /** etcd itself, for large data. */
    public static SingleMember etcdOnDisk(String... flags) {
        return process(new SingleMember(false), Program.ETCD, Map.of(), flags);
    }

    /** akkad as a process of its own, for large data. */
    public static SingleMember akkadOnDisk(String javaOptions, String... flags) {
        return process(new SingleMember(false), Program.AKKAD, Map.of("AKKAD_JAVA_OPTS", javaOptions), flags);
    }

    /** akkad-embed: in memory and without a peer port, and much quicker to start. */
    public static SingleMember akkadEmbedded(String... flags) {
        AkkadCluster cluster =
                AkkadCluster.builder().withAdditionalArgs(List.of(flags)).start();
        SingleMember member = new SingleMember(true);
        member.clientPort = cluster.clientEndpoints().get(0).getPort();
        member.isEmbedded = true;
        member.running = cluster;
        return member;
    }

    /** A whole server inside this JVM. */
    public static SingleMember akkadHere(String... flags) {
        SingleMember member = new SingleMember(true);
        List<String> arguments = new ArrayList<>(List.of(
                "--name=" + NAME,
                "--data-dir=" + member.directory.resolve(NAME),
                "--listen-client-urls=" + member.clientUrl(),
                "--advertise-client-urls=" + member.clientUrl(),
                "--listen-peer-urls=" + member.peerUrl(),
                "--initial-advertise-peer-urls=" + member.peerUrl(),
                "--initial-cluster=" + NAME + "=" + member.peerUrl()));
        arguments.addAll(List.of(flags));
        ActorMember started = ActorMember.start(ServerSettings.of(arguments, Map.of()));
        member.here = started;
        member.running = () -> {
            started.stop();
            started.termination().toCompletableFuture().get(LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        };
        try {
            started.ready().toCompletableFuture().get(LIMIT.toMillis(), TimeUnit.MILLISECONDS);
            return member;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        } catch (ExecutionException | TimeoutException e) {
            member.close();
            throw new IllegalStateException(e);
        }
    }

    private static SingleMember process(
            SingleMember member, Program program, Map<String, String> environment, String... flags) {
        MemberProcess process =
                new MemberProcess(program, NAME, member.directory, member.clientPort, member.peerPort).flags(flags);
        environment.forEach(process::environment);
        member.process = process;
        member.running = process;
        try {
            process.start(NAME + "=" + process.peerUrl());
            process.awaitReady();
            return member;
        } catch (Throwable e) {
            member.close();
            throw e;
        }
    }

    /** Ends its process with SIGTERM or SIGKILL, and returns when a new one serves the same data. */
    public void restart(boolean isOrderly) {
        MemberProcess member = Objects.requireNonNull(process);
        if (isOrderly) {
            member.terminate(LIMIT);
        } else {
            member.kill();
        }
        member.start(NAME + "=" + member.peerUrl());
        member.awaitReady();
    }

    /** What its latest process has logged. */
    public String log() {
        return Objects.requireNonNull(process).log();
    }

    /** The one inside this JVM. */
    public ActorMember here() {
        return Objects.requireNonNull(here);
    }

    /** {@code host:port} of the client port. */
    public String endpoint() {
        return "127.0.0.1:" + clientPort;
    }

    public String clientUrl() {
        return "http://" + endpoint();
    }

    public String peerUrl() {
        return isEmbedded ? "http://m1.invalid:2380" : "http://127.0.0.1:" + peerPort;
    }

    /** The value of a metric without labels, as the member reports it. */
    public double metric(String name) {
        return HttpPage.get(clientUrl() + "/metrics").lines(name + " ").stream()
                .mapToDouble(line -> Double.parseDouble(line.substring(name.length() + 1)))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no metric " + name));
    }

    @Override
    public void close() {
        try {
            running.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        } finally {
            FileTree.delete(directory);
        }
    }
}
