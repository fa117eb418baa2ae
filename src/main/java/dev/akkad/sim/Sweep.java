package dev.akkad.sim;

import dev.akkad.base.DaemonThreads;
import dev.akkad.sim.options.Options;
import dev.akkad.sim.report.Report;
import dev.akkad.sim.report.Tally;
import dev.akkad.sim.report.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Runs many seeds, one world per thread at a time. A seed's result does not depend on the other runs. */
public final class Sweep {
    private final long first;
    private final long last;
    private final LongFunction<Options> options;
    private final @Nullable Mutant mutant;
    private final Consumer<Report> onReport;
    private final AtomicLong next;
    private final Tally tally = new Tally();

    /**
     * @param options the options for each seed
     * @param mutant the mutant that all members run, if any
     * @param onReport called for each run, never concurrently, in no particular order
     */
    public Sweep(
            long first, long last, LongFunction<Options> options, @Nullable Mutant mutant, Consumer<Report> onReport) {
        this.first = first;
        this.last = last;
        this.options = options;
        this.mutant = mutant;
        this.onReport = onReport;
        this.next = new AtomicLong(first);
    }

    /** Runs them all; returns when the last one has ended. */
    public void run(int threads) throws InterruptedException {
        List<Thread> workers = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            workers.add(DaemonThreads.start("sweep-" + i, this::work));
        }
        for (Thread worker : workers) {
            worker.join();
        }
    }

    private void work() {
        for (long seed = next.getAndIncrement(); seed <= last; seed = next.getAndIncrement()) {
            record(Simulation.run(options.apply(seed), Trace.NONE, mutant));
        }
    }

    private synchronized void record(Report report) {
        tally.addAll(report.tally().all());
        onReport.accept(report);
    }

    /** The counters of all runs so far. */
    public Tally tally() {
        return tally;
    }

    /** The number of seeds. */
    public long size() {
        return last - first + 1;
    }
}
