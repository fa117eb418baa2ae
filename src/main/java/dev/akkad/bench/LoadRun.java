package dev.akkad.bench;

import dev.akkad.tools.client.Connection;
import dev.akkad.tools.client.Loops;
import dev.akkad.tools.load.ErrorCount;
import dev.akkad.tools.load.Lane;
import dev.akkad.tools.load.Latencies;
import dev.akkad.tools.load.Worker;
import io.netty.channel.EventLoop;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Connections on event loops, over which workloads run one after the other. */
public final class LoadRun implements AutoCloseable {
    private static final long TIMEOUT_SECONDS = 10;
    private static final double NANOS_PER_SECOND = 1e9;

    private final LoadSettings settings;
    private final Loops loops;
    private final List<EventLoop> threads = new ArrayList<>();
    private final List<Connection> connections = new ArrayList<>();

    private LoadRun(LoadSettings settings) {
        this.settings = settings;
        loops = new Loops(settings.threads());
        for (int i = 0; i < settings.threads(); i++) {
            threads.add(loops.next());
        }
    }

    public static LoadRun connect(LoadSettings settings) throws BenchException, InterruptedException {
        LoadRun run = new LoadRun(settings);
        try {
            run.connectAll();
            return run;
        } catch (BenchException | InterruptedException e) {
            run.close();
            throw e;
        }
    }

    private void connectAll() throws BenchException, InterruptedException {
        List<Target> endpoints = settings.endpoints();
        for (int i = 0; i < settings.connections(); i++) {
            Target endpoint = endpoints.get(i % endpoints.size());
            connections.add(Futures.await(
                    endpoint.connect(loops, threads.get(i % threads.size())),
                    TIMEOUT_SECONDS,
                    "connect to " + endpoint));
        }
        int each = (settings.clients() + settings.connections() - 1) / settings.connections();
        for (Connection connection : connections) {
            if (each > connection.streamsMax()) {
                throw new BenchException("the server allows " + connection.streamsMax()
                        + " streams on a connection: take more --connections");
            }
        }
    }

    /** Puts every key once. */
    public void fill(KeySpace space, int valueLength) throws BenchException, InterruptedException {
        Report report = run(UnaryLoad.fill(space, valueLength), 0, 0, space.keys(), 0, Probe.NONE);
        if (report.errorCount() > 0) {
            throw new BenchException("filling the key space failed: " + ReportText.plain(report));
        }
    }

    /** Warms up and measures as the settings say. */
    public Report run(Workload workload, Probe probe) throws BenchException, InterruptedException {
        return run(workload, settings.warmupSeconds(), settings.seconds(), settings.total(), settings.rate(), probe);
    }

    private Report run(Workload workload, double warmupSeconds, double seconds, long total, double rate, Probe probe)
            throws BenchException, InterruptedException {
        List<Worker> workers = new ArrayList<>();
        for (EventLoop thread : threads) {
            workers.add(new Worker(thread, workers.size()));
        }
        workload.prepare(connections, workers.stream().map(Worker::lane).toList());
        for (int i = 0; i < settings.clients(); i++) {
            int connection = i % connections.size();
            Worker worker = workers.get(connection % workers.size());
            worker.clients().add(workload.client(i, connections.get(connection), worker.lane()));
        }
        long start = System.nanoTime();
        if (rate > 0) {
            List<Worker> busy = workers.stream()
                    .filter(worker -> !worker.clients().isEmpty())
                    .toList();
            Worker.pace(busy, start, rate);
        }
        long from = start + (long) (warmupSeconds * NANOS_PER_SECOND);
        long to = from + (long) (seconds * NANOS_PER_SECOND);
        int before = 0;
        for (Worker worker : workers) {
            long share = total == 0 ? -1 : share(total, before, worker.clients().size());
            before += worker.clients().size();
            worker.begin(from, to, share);
        }
        return measure(workload, workers, from, to, total > 0, rate, probe);
    }

    /** The share of {@code total} for the clients after the first {@code before}. The shares add up exactly. */
    private long share(long total, int before, int clients) {
        return total * (before + clients) / settings.clients() - total * before / settings.clients();
    }

    private Report measure(
            Workload workload, List<Worker> workers, long from, long to, boolean bounded, double rate, Probe probe)
            throws BenchException, InterruptedException {
        CompletableFuture<Void> idle = CompletableFuture.allOf(
                workers.stream().map(worker -> worker.lane().idle()).toArray(CompletableFuture<?>[]::new));
        awaitUntil(idle, from);
        long processorFrom = processorNanos();
        probe.windowBegins();
        if (bounded) {
            awaitProgress(idle, workers, TIMEOUT_SECONDS + (rate > 0 ? (long) (workers.size() / rate) : 0));
        } else {
            awaitUntil(idle, to);
        }
        probe.windowEnds();
        long processorNanos = processorNanos() - processorFrom;
        awaitUntil(idle, System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS));
        List<Lane.Tally> tallies = tallies(workers);
        long untilLast = tallies.stream()
                .mapToLong(tally -> tally.lastNanos() - from)
                .max()
                .orElse(0);
        // A server that falls behind an even stream answers after the window, and must not seem to have kept up.
        return report(workload, tallies, bounded ? untilLast : Math.max(to - from, untilLast), processorNanos);
    }

    private Report report(Workload workload, List<Lane.Tally> tallies, long windowNanos, long processorNanos) {
        Latencies latencies = tallies.get(0).latencies();
        Map<Integer, ErrorCount> errors = new HashMap<>(tallies.get(0).errors());
        for (Lane.Tally tally : tallies.subList(1, tallies.size())) {
            latencies.addAll(tally.latencies());
            tally.errors().forEach((status, error) -> errors.merge(status, error, ErrorCount::and));
        }
        return new Report(
                workload.name(),
                workload.unit(),
                settings.clients(),
                settings.connections(),
                latencies.count(),
                windowNanos / NANOS_PER_SECOND,
                Report.Latency.of(latencies),
                errors,
                tallies.stream()
                        .mapToLong(tally -> tally.active() + tally.unsent())
                        .sum(),
                processorNanos / NANOS_PER_SECOND);
    }

    /** Waits for all clients, but gives up when no request has completed for a while. */
    private static void awaitProgress(CompletableFuture<Void> idle, List<Worker> workers, long seconds)
            throws BenchException, InterruptedException {
        long seen = -1;
        while (!idle.isDone()) {
            long ended = tallies(workers).stream().mapToLong(Lane.Tally::ended).sum();
            if (ended == seen) {
                return;
            }
            seen = ended;
            awaitUntil(idle, System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds));
        }
    }

    private static void awaitUntil(Future<?> idle, long nanos) throws BenchException, InterruptedException {
        try {
            idle.get(Math.max(0, nanos - System.nanoTime()), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            // The deadline was reached, as intended.
        } catch (ExecutionException e) {
            throw new BenchException("the run failed: " + e.getCause(), e);
        }
    }

    private static List<Lane.Tally> tallies(List<Worker> workers) throws BenchException, InterruptedException {
        List<Lane.Tally> tallies = new ArrayList<>();
        for (Worker worker : workers) {
            tallies.add(Futures.await(worker.tally(), TIMEOUT_SECONDS, "count"));
        }
        return tallies;
    }

    private static long processorNanos() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof com.sun.management.OperatingSystemMXBean system
                ? system.getProcessCpuTime()
                : 0;
    }

    @Override
    public void close() {
        loops.close();
    }
}
