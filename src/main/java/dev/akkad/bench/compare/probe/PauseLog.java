package dev.akkad.bench.compare.probe;

import dev.akkad.bench.compare.process.Cluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The times for which the JVMs of a cluster's members have stopped all threads, for a collection or anything else. */
public final class PauseLog {
    /** A member's working directory is its cluster's. */
    public static final String JAVA_OPTION = "-Xlog:safepoint:file=pauses-%p.log::filecount=0";

    private static final Pattern TOTAL = Pattern.compile("Total: (\\d+) ns");

    private final Map<Path, Integer> earlierLines = new HashMap<>();

    /** Counts from now. */
    public PauseLog(Cluster cluster) throws IOException {
        for (long pid : cluster.pids()) {
            Path file = cluster.directory().resolve("pauses-" + pid + ".log");
            if (Files.exists(file)) {
                earlierLines.put(file, Files.readAllLines(file).size());
            }
        }
    }

    /** Not a number for etcd. */
    public double longestMillis() throws IOException {
        double longest = earlierLines.isEmpty() ? Double.NaN : 0;
        for (Map.Entry<Path, Integer> log : earlierLines.entrySet()) {
            List<String> lines = Files.readAllLines(log.getKey());
            for (String line : lines.subList(log.getValue(), lines.size())) {
                Matcher total = TOTAL.matcher(line);
                if (total.find()) {
                    longest = Math.max(longest, Long.parseLong(total.group(1)) / 1e6);
                }
            }
        }
        return longest;
    }
}
