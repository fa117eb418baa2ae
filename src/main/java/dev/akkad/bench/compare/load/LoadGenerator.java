package dev.akkad.bench.compare.load;

import dev.akkad.bench.KeySpace;
import dev.akkad.bench.LoadRun;
import dev.akkad.bench.LoadSettings;
import dev.akkad.bench.Probe;
import dev.akkad.bench.Report;
import dev.akkad.bench.Target;
import java.io.IOException;
import java.util.List;

/** The client that runs a load's closed loop against a cluster: akkad's own, or {@link GoLoad}. */
public interface LoadGenerator {
    /** @param fills whether to put all keys first */
    public record Job(List<Target> targets, Load load, boolean fills, double warmupSeconds, double seconds) {}

    Report run(Job job, Probe probe) throws IOException, InterruptedException;

    /** The loads of {@code akkad bench}, in this JVM. */
    static LoadGenerator builtIn(KeySpace space, int valueLength) {
        return (job, probe) -> {
            Load load = job.load();
            try (LoadRun run = LoadRun.connect(new LoadSettings(
                    job.targets(), load.clients(), load.connections(), 1, 0, job.warmupSeconds(), job.seconds()))) {
                KeySpace keys = load.space(space);
                if (job.fills()) {
                    run.fill(keys, valueLength);
                }
                return run.run(load.workload(keys, valueLength, job.targets().get(0)), probe);
            }
        };
    }
}
