package dev.akkad.bench.compare.process;

import dev.akkad.bench.BenchException;
import dev.akkad.bench.Members;
import dev.akkad.bench.Target;
import dev.akkad.tools.client.Endpoint;
import dev.akkad.tools.client.Loops;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The processes of one cluster on free ports of loopback, with empty directories. */
public final class Cluster {
    public static final String HOST = "127.0.0.1";
    private static final long READY_SECONDS_MAX = 120;
    private static final long STOP_SECONDS_MAX = 10;
    private static final long LEARNER_POLL_MILLIS = 100;
    private static final long POLL_NANOS = 10_000_000;

    private final Product product;
    private final Path directory;
    private final List<Integer> clientPorts;
    private final List<Integer> peerPorts;
    private final Map<Integer, Integer> proxyPortsByPeerPort = new HashMap<>();
    private final List<Process> processes = new ArrayList<>();
    private final @Nullable Certificate certificate;
    private boolean seeded;
    private long startNanos;
    private Instant startTime = Instant.EPOCH;
    private double readySeconds;
    private Runnable endClients = () -> {};

    private Cluster(Product product, int members, Path directory, @Nullable Certificate certificate)
            throws IOException {
        this.certificate = certificate;
        this.product = product;
        this.directory = directory;
        List<Integer> ports = FreePorts.find(2 * members);
        clientPorts = new ArrayList<>(ports.subList(0, members));
        peerPorts = new ArrayList<>(ports.subList(members, 2 * members));
    }

    /** Starts the members and waits until each answers a linearizable read. */
    public static Cluster start(Product product, int members, Path directory) throws IOException, InterruptedException {
        return start(product, members, directory, false);
    }

    /** @param tls whether clients and peers use TLS, with certificates on both sides */
    public static Cluster start(Product product, int members, Path directory, boolean tls)
            throws IOException, InterruptedException {
        return start(product, members, directory, tls ? new NamedClients(directory, List.of()).members() : null);
    }

    public static Cluster start(Product product, int members, Path directory, @Nullable Certificate certificate)
            throws IOException, InterruptedException {
        return start(product, members, directory, certificate, null);
    }

    /** Fills a member's data directory before its first start. */
    public interface Seed {
        /** @param identity the flags that a member and a restore have in common */
        void plant(List<String> identity) throws IOException, InterruptedException;
    }

    public static Cluster start(
            Product product, int members, Path directory, @Nullable Certificate certificate, @Nullable Seed seed)
            throws IOException, InterruptedException {
        return new Cluster(product, members, Cleanup.createDirectories(directory), certificate).startFirst(seed);
    }

    /** The members reach each other through the proxy, and clients reach them directly. */
    public static Cluster startBehind(DelayProxy proxy, Product product, int members, Path directory)
            throws IOException, InterruptedException {
        Cluster cluster = new Cluster(product, members, Cleanup.createDirectories(directory), null);
        for (int port : cluster.peerPorts) {
            cluster.proxyPortsByPeerPort.put(port, proxy.add(port));
        }
        return cluster.startFirst(null);
    }

    private Cluster startFirst(@Nullable Seed seed) throws IOException, InterruptedException {
        try {
            if (seed != null) {
                plant(seed);
            }
            startAll();
            return this;
        } catch (IOException | InterruptedException e) {
            remove();
            throw e;
        }
    }

    private void plant(Seed seed) throws IOException, InterruptedException {
        seeded = true;
        for (int i = 0; i < clientPorts.size(); i++) {
            seed.plant(identity(i));
        }
    }

    private void startAll() throws IOException, InterruptedException {
        startNanos = System.nanoTime();
        startTime = Instant.now();
        for (int i = 0; i < clientPorts.size(); i++) {
            processes.add(launch(i, command(i)));
        }
        try (Loops loops = new Loops(1)) {
            for (int i = 0; i < processes.size(); i++) {
                awaitReady(loops, i);
            }
        }
        readySeconds = (System.nanoTime() - startNanos) / 1e9;
    }

    private Process launch(int member, List<String> command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(Redirect.appendTo(log(member).toFile()));
        // The launcher has already built akkad; a rebuild would disturb the measurement.
        builder.environment().put("AKKAD_NO_BUILD", "1");
        builder.environment().keySet().removeIf(name -> name.startsWith("ETCD_"));
        if (!product.javaOptions().isEmpty()) {
            // The user's options come last, and so prevail.
            builder.environment().merge("AKKAD_JAVA_OPTS", product.javaOptions(), (given, ours) -> ours + " " + given);
        }
        return Cleanup.start(builder);
    }

    /**
     * Adds a learner to a cluster without TLS, and removes it again once it has applied all that the leader had.
     *
     * @return the seconds from the start of its process until then
     */
    public double catchUpLearner(double secondsMax) throws IOException, InterruptedException {
        Target leader = Members.leader(endpoints());
        int learner = processes.size();
        List<Integer> ports = FreePorts.find(2);
        long id = Members.addLearner(leader, "http://" + HOST + ":" + ports.get(1));
        clientPorts.add(ports.get(0));
        peerPorts.add(ports.get(1));
        try (Loops loops = new Loops(1)) {
            long index = Members.status(leader).getRaftAppliedIndex();
            List<String> command = command(learner);
            command.add("--initial-cluster-state=existing");
            long begin = System.nanoTime();
            processes.add(launch(learner, command));
            while (!Members.hasApplied(loops, endpoints().get(learner), index)) {
                if (System.nanoTime() - begin > secondsMax * 1e9 || !ended().isEmpty()) {
                    throw new BenchException("the learner has not caught up: " + lastLine(learner));
                }
                TimeUnit.MILLISECONDS.sleep(LEARNER_POLL_MILLIS);
            }
            return (System.nanoTime() - begin) / 1e9;
        } finally {
            if (processes.size() > learner) {
                processes.remove(learner).destroyForcibly().waitFor();
            }
            clientPorts.remove(learner);
            peerPorts.remove(learner);
            Cleanup.delete(dataDirectory(learner));
            Members.remove(leader, id);
        }
    }

    /** Adds a replica to a cluster without TLS, and waits until it serves. */
    public Target addReplica() throws IOException, InterruptedException {
        int replica = processes.size();
        List<Integer> ports = FreePorts.find(2);
        Members.addLearner(Members.leader(endpoints()), url(ports.get(1)));
        clientPorts.add(ports.get(0));
        peerPorts.add(ports.get(1));
        List<String> command = command(replica);
        command.addAll(List.of("--initial-cluster-state=existing", "--replica"));
        startNanos = System.nanoTime();
        processes.add(launch(replica, command));
        try (Loops loops = new Loops(1)) {
            awaitReady(loops, replica);
        }
        return endpoints().get(replica);
    }

    private void awaitReady(Loops loops, int member) throws IOException, InterruptedException {
        while (!isReady(loops, endpoints().get(member))) {
            boolean late = System.nanoTime() - startNanos > TimeUnit.SECONDS.toNanos(READY_SECONDS_MAX);
            if (late || !processes.get(member).isAlive()) {
                throw new BenchException(
                        product.name() + (late ? " is not ready" : " has ended") + ": " + lastLine(member));
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /** A seed may make a standby, which refuses linearizable reads. */
    private boolean isReady(Loops loops, Target member) throws InterruptedException {
        return seeded ? Members.hasLeader(loops, member) : Members.serves(loops, member, 5);
    }

    private List<String> command(int member) {
        String client = url(clientPorts.get(member));
        List<String> command = new ArrayList<>(List.of(
                product.program().toString(),
                "--listen-client-urls=" + client,
                "--advertise-client-urls=" + client,
                "--listen-peer-urls=" + url(peerPorts.get(member))));
        command.addAll(0, product.wrapper());
        command.addAll(identity(member));
        command.addAll(product.flags());
        if (certificate != null) {
            command.addAll(certificate.flags());
        }
        return command;
    }

    private List<String> identity(int member) {
        return List.of(
                "--name=m" + member,
                "--data-dir=" + dataDirectory(member),
                "--initial-advertise-peer-urls=" + advertisedPeerUrl(member),
                "--initial-cluster="
                        + IntStream.range(0, peerPorts.size())
                                .mapToObj(i -> "m" + i + "=" + advertisedPeerUrl(i))
                                .collect(Collectors.joining(",")));
    }

    private String advertisedPeerUrl(int member) {
        int port = peerPorts.get(member);
        return url(proxyPortsByPeerPort.getOrDefault(port, port));
    }

    private String url(int port) {
        return (certificate == null ? "http://" : "https://") + HOST + ":" + port;
    }

    private Path dataDirectory(int member) {
        return directory.resolve("m" + member + ".etcd");
    }

    private Path log(int member) {
        return directory.resolve("m" + member + ".log");
    }

    private String lastLine(int member) throws IOException {
        try (Stream<String> lines = Files.lines(log(member))) {
            return lines.reduce((first, second) -> second).orElse("its log is empty");
        }
    }

    /** For each member whose process has ended, its exit code and last log line. */
    public List<String> ended() throws IOException {
        List<String> ended = new ArrayList<>();
        for (int i = 0; i < processes.size(); i++) {
            if (!processes.get(i).isAlive()) {
                ended.add("m" + i + " has ended with code " + processes.get(i).exitValue() + ": " + lastLine(i));
            }
        }
        return ended;
    }

    /** The time from the most recent start until the last member logged that its store is open; NaN if one has not. */
    public double storeOpenSeconds() throws IOException {
        double seconds = 0;
        for (int i = 0; i < processes.size(); i++) {
            try (Stream<String> lines = Files.lines(log(i))) {
                Optional<Instant> opened = MemberLog.storeOpened(lines).filter(startTime::isBefore);
                seconds = Math.max(
                        seconds,
                        opened.map(time -> Duration.between(startTime, time).toNanos() / 1e9)
                                .orElse(Double.NaN));
            }
        }
        return seconds;
    }

    public List<Target> endpoints() {
        return clientPorts.stream()
                .map(port -> new Target(new Endpoint(HOST, port), certificate == null ? null : certificate.client()))
                .toList();
    }

    public List<String> clientUrls() {
        return clientPorts.stream().map(this::url).toList();
    }

    public Path directory() {
        return directory;
    }

    /** What a table calls a cluster of this size. */
    public static String title(int members) {
        return members == 1 ? "one member" : members + " members";
    }

    public List<Long> pids() {
        return processes.stream().map(Process::pid).toList();
    }

    /** The time from the most recent start of the first process until all members had answered. */
    public double readySeconds() {
        return readySeconds;
    }

    /** The time since the most recent start of the first process. */
    public double ageSeconds() {
        return (System.nanoTime() - startNanos) / 1e9;
    }

    public Product product() {
        return product;
    }

    /** The mean of the members' resident memory. */
    public double residentMebibytes() throws IOException {
        return mean(ProcessFigures::residentMebibytes);
    }

    /** Reads one figure of a process. */
    public interface Gauge {
        double of(long pid) throws IOException;
    }

    /** The mean over the members. */
    public double mean(Gauge gauge) throws IOException {
        double sum = 0;
        for (long pid : pids()) {
            sum += gauge.of(pid);
        }
        return sum / processes.size();
    }

    /** Like {@link #remove}, without the seconds that an orderly stop takes. */
    public void discard() throws InterruptedException, IOException {
        processes.forEach(Process::destroyForcibly);
        remove();
    }

    /** Stops the members and starts them again on their data. */
    public void restart() throws IOException, InterruptedException {
        stop();
        startAll();
    }

    /** Like {@link #restart}, after SIGKILL. */
    public void killAndRestart() throws IOException, InterruptedException {
        processes.forEach(Process::destroyForcibly);
        restart();
    }

    /** Kills one member and starts it again, without waiting for it. */
    public void killAndLaunch(int member) throws IOException, InterruptedException {
        kill(member);
        processes.set(member, launch(member, command(member)));
    }

    public void kill(int member) throws InterruptedException {
        processes.get(member).destroyForcibly().waitFor();
    }

    /** Suspends one member's process for that long. */
    public void freeze(int member, long seconds) throws IOException, InterruptedException {
        signal(member, "STOP");
        try {
            TimeUnit.SECONDS.sleep(seconds);
        } finally {
            signal(member, "CONT");
        }
    }

    private void signal(int member, String name) throws IOException, InterruptedException {
        String command = "kill -" + name + " " + processes.get(member).pid();
        if (new ProcessBuilder("sh", "-c", command).start().waitFor() != 0) {
            throw new BenchException(command + " has failed");
        }
    }

    /** Starts one member again if its process has ended, and waits until it serves. */
    public void revive(int member) throws IOException, InterruptedException {
        startNanos = System.nanoTime();
        if (!processes.get(member).isAlive()) {
            processes.set(member, launch(member, command(member)));
        }
        try (Loops loops = new Loops(1)) {
            awaitReady(loops, member);
        }
    }

    /** The places of the members in {@link #endpoints}, beginning with the leader's. */
    public List<Integer> leaderFirst() throws IOException, InterruptedException {
        int leader = endpoints().indexOf(Members.leader(endpoints()));
        return IntStream.range(0, processes.size())
                .mapToObj(i -> (leader + i) % processes.size())
                .toList();
    }

    /** Stops the processes with SIGTERM, then SIGKILL, and keeps the directories. */
    void stop() throws InterruptedException {
        processes.forEach(Process::destroy);
        for (Process process : processes) {
            awaitStop(process);
        }
        processes.clear();
    }

    public void stop(int member) throws InterruptedException {
        processes.get(member).destroy();
        awaitStop(processes.get(member));
    }

    private static void awaitStop(Process process) throws InterruptedException {
        if (!process.waitFor(STOP_SECONDS_MAX, TimeUnit.SECONDS)) {
            process.destroyForcibly().waitFor();
        }
    }

    /** @param endClients ends processes that use this cluster and its directory */
    public void onRemoval(Runnable endClients) {
        this.endClients = endClients;
    }

    /** Ends the processes and removes their directories. */
    public void remove() throws InterruptedException, IOException {
        endClients.run();
        stop();
        Cleanup.delete(directory);
    }
}
