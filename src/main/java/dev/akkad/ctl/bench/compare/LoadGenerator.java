package dev.akkad.ctl.bench.compare;

import dev.akkad.ctl.bench.KeySpace;
import dev.akkad.ctl.bench.LoadRun;
import dev.akkad.ctl.bench.LoadSettings;
import dev.akkad.ctl.bench.Probe;
import dev.akkad.ctl.bench.Report;
import dev.akkad.ctl.bench.Target;
import java.io.IOException;
import java.util.List;

/** The client that runs a row's closed loop against a cluster: akkad's own, or {@link GoLoad}. */
interface LoadGenerator {
    /** @param fills whether to put all keys first */
    record Job(List<Target> targets, Row row, boolean fills, double warmupSeconds, double seconds) {}

    Report run(Job job, Probe probe) throws IOException, InterruptedException;

    /** The loads of {@code akkad bench}, in this JVM. */
    static LoadGenerator builtIn(KeySpace space, int valueLength) {
        return (job, probe) -> {
            Row row = job.row();
            try (LoadRun run = LoadRun.connect(new LoadSettings(
                    job.targets(), row.clients(), row.connections(), 1, 0, job.warmupSeconds(), job.seconds()))) {
                KeySpace keys = row.space(space);
                if (job.fills()) {
                    run.fill(keys, valueLength);
                }
                return run.run(row.workload(keys, valueLength, job.targets().get(0)), probe);
            }
        };
    }
}
