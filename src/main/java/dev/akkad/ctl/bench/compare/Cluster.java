package dev.akkad.ctl.bench.compare;

import dev.akkad.ctl.bench.BenchException;
import dev.akkad.ctl.bench.Members;
import dev.akkad.ctl.bench.Target;
import dev.akkad.ctl.client.Endpoint;
import dev.akkad.ctl.client.Loops;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The processes of one cluster on free ports of loopback, with empty directories and default flags. */
final class Cluster {
    private static final String HOST = "127.0.0.1";
    private static final long READY_SECONDS_MAX = 120;
    private static final long STOP_SECONDS_MAX = 10;
    private static final long POLL_NANOS = 10_000_000;
    private static final int DELETE_TRIES_MAX = 10;

    /** All running processes and their directories, for the shutdown hook. */
    private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();

    private static final Set<Path> DIRECTORIES = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(Cluster::cleanUp));
    }

    private final Product product;
    private final Path directory;
    private final List<Integer> clientPorts;
    private final List<Integer> peerPorts;
    private final List<Process> processes = new ArrayList<>();
    private final @Nullable Certificate certificate;
    private long startNanos;
    private double readySeconds;

    private Cluster(Product product, int members, Path directory, @Nullable Certificate certificate)
            throws IOException {
        this.certificate = certificate;
        this.product = product;
        this.directory = directory;
        List<Integer> ports = FreePorts.find(2 * members);
        clientPorts = ports.subList(0, members);
        peerPorts = ports.subList(members, 2 * members);
    }

    /** Starts the members and waits until each answers a linearizable read. */
    static Cluster start(Product product, int members, Path directory) throws IOException, InterruptedException {
        return start(product, members, directory, false);
    }

    /** @param tls whether clients and peers use TLS, with certificates on both sides */
    static Cluster start(Product product, int members, Path directory, boolean tls)
            throws IOException, InterruptedException {
        DIRECTORIES.add(directory);
        Cluster cluster = new Cluster(
                product, members, Files.createDirectories(directory), tls ? Certificate.make(directory, HOST) : null);
        try {
            cluster.startAll();
            return cluster;
        } catch (IOException | InterruptedException e) {
            cluster.remove();
            throw e;
        }
    }

    private void startAll() throws IOException, InterruptedException {
        startNanos = System.nanoTime();
        for (int i = 0; i < clientPorts.size(); i++) {
            ProcessBuilder builder = new ProcessBuilder(command(i))
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(Redirect.appendTo(log(i).toFile()));
            // The launcher has already built akkad; a rebuild would disturb the measurement.
            builder.environment().put("AKKAD_NO_BUILD", "1");
            builder.environment().keySet().removeIf(name -> name.startsWith("ETCD_"));
            Process process = builder.start();
            RUNNING.add(process);
            processes.add(process);
        }
        try (Loops loops = new Loops(1)) {
            for (int i = 0; i < processes.size(); i++) {
                awaitReady(loops, i);
            }
        }
        readySeconds = (System.nanoTime() - startNanos) / 1e9;
    }

    private void awaitReady(Loops loops, int member) throws IOException, InterruptedException {
        while (!Members.serves(loops, endpoints().get(member), 5)) {
            boolean late = System.nanoTime() - startNanos > TimeUnit.SECONDS.toNanos(READY_SECONDS_MAX);
            if (late || !processes.get(member).isAlive()) {
                throw new BenchException(
                        product.name() + (late ? " is not ready" : " has ended") + ": " + lastLine(member));
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private List<String> command(int member) {
        String scheme = certificate == null ? "http://" : "https://";
        String client = scheme + HOST + ":" + clientPorts.get(member);
        String peer = scheme + HOST + ":" + peerPorts.get(member);
        List<String> command = new ArrayList<>(List.of(
                product.program().toString(),
                "--name=m" + member,
                "--data-dir=" + directory.resolve("m" + member + ".etcd"),
                "--listen-client-urls=" + client,
                "--advertise-client-urls=" + client,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster="
                        + IntStream.range(0, peerPorts.size())
                                .mapToObj(i -> "m" + i + "=" + scheme + HOST + ":" + peerPorts.get(i))
                                .collect(Collectors.joining(","))));
        if (certificate != null) {
            command.addAll(certificate.flags());
        }
        return command;
    }

    private Path log(int member) {
        return directory.resolve("m" + member + ".log");
    }

    private String lastLine(int member) throws IOException {
        try (Stream<String> lines = Files.lines(log(member))) {
            return lines.reduce((first, second) -> second).orElse("its log is empty");
        }
    }

    List<Target> endpoints() {
        return clientPorts.stream()
                .map(port -> new Target(new Endpoint(HOST, port), certificate == null ? null : certificate.client()))
                .toList();
    }

    List<Long> pids() {
        return processes.stream().map(Process::pid).toList();
    }

    /** The time from the most recent start of the first process until all members had answered. */
    double readySeconds() {
        return readySeconds;
    }

    /** The time since the most recent start of the first process. */
    double ageSeconds() {
        return (System.nanoTime() - startNanos) / 1e9;
    }

    Product product() {
        return product;
    }

    /** The mean of the members' resident memory. */
    double residentMebibytes() throws IOException {
        double sum = 0;
        for (long pid : pids()) {
            sum += ProcessFigures.residentMebibytes(pid);
        }
        return sum / processes.size();
    }

    /** Like {@link #remove}, without the seconds that an orderly stop takes. */
    void discard() throws InterruptedException, IOException {
        processes.forEach(Process::destroyForcibly);
        remove();
    }

    /** Stops the members and starts them again on their data. */
    void restart() throws IOException, InterruptedException {
        stop();
        startAll();
    }

    /** Stops the processes with SIGTERM, then SIGKILL, and keeps the directories. */
    void stop() throws InterruptedException {
        processes.forEach(Process::destroy);
        for (Process process : processes) {
            if (!process.waitFor(STOP_SECONDS_MAX, TimeUnit.SECONDS)) {
                process.destroyForcibly().waitFor();
            }
            RUNNING.remove(process);
        }
        processes.clear();
    }

    /** Ends the processes and removes their directories. */
    void remove() throws InterruptedException, IOException {
        stop();
        delete(directory);
        DIRECTORIES.remove(directory);
    }

    /** Has the shutdown hook end a process that is no member, such as a load. */
    static Process endAtExit(Process process) {
        RUNNING.add(process);
        var unused = process.onExit().thenAccept(RUNNING::remove);
        return process;
    }

    /** The shutdown hook. The main thread may be deleting the same files concurrently. */
    private static void cleanUp() {
        RUNNING.forEach(process -> process.destroyForcibly().onExit().join());
        for (Path directory : DIRECTORIES) {
            try {
                delete(directory);
                Files.deleteIfExists(Objects.requireNonNull(directory.getParent()));
            } catch (IOException e) {
                System.err.println("akkad bench: " + directory + " may be left behind: " + e);
            }
        }
    }

    static void delete(Path directory) throws IOException {
        for (int tries = 0; Files.exists(directory); tries++) {
            try (Stream<Path> all = Files.walk(directory)) {
                for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.deleteIfExists(path);
                }
            } catch (UncheckedIOException | NoSuchFileException | DirectoryNotEmptyException e) {
                if (tries == DELETE_TRIES_MAX) {
                    throw new IOException("cannot remove " + directory, e);
                }
            }
        }
    }
}
