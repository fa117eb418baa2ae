package dev.akkad.bench.compare.probe;

import dev.akkad.bench.compare.process.ProcessFigures;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * The processor time of a process so far. Linux counts nanoseconds for each living thread, but only hundredths of a
 * second for the process, which includes the threads that have ended.
 *
 * @param threadNanos by thread id; empty on a kernel without {@code schedstat}
 */
record ProcessorTime(double coarseSeconds, Map<String, Long> threadNanos) {
    /** User and system time are each rounded down to a hundredth. */
    private static final double ROUNDING_SECONDS = 0.02;

    static ProcessorTime of(long pid) throws IOException {
        double coarse = ProcessFigures.processorSeconds(pid);
        Map<String, Long> threads = new HashMap<>();
        try (DirectoryStream<Path> tasks = Files.newDirectoryStream(Path.of("/proc", Long.toString(pid), "task"))) {
            for (Path task : tasks) {
                try {
                    String figures = Files.readString(task.resolve("schedstat"));
                    threads.put(task.getFileName().toString(), Long.parseLong(figures.split(" ", 2)[0]));
                } catch (IOException e) {
                    // The thread has just ended, or the kernel has no such file: the coarse time covers both.
                }
            }
        }
        return new ProcessorTime(coarse, threads);
    }

    /** The exact time, unless the coarse time proves that it misses something. */
    double secondsSince(ProcessorTime before) {
        long nanos = 0;
        for (Map.Entry<String, Long> thread : threadNanos.entrySet()) {
            nanos += Math.max(0, thread.getValue() - before.threadNanos.getOrDefault(thread.getKey(), 0L));
        }
        double exact = nanos / 1e9;
        double coarse = coarseSeconds - before.coarseSeconds;
        return threadNanos.isEmpty() || coarse - exact > ROUNDING_SECONDS ? coarse : exact;
    }
}
