package dev.akkad.engine;

import dev.akkad.embed.AkkadException;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The last lines that one cluster's members have logged. Thread-safe. */
final class ClusterLog {
    private static final int LINES_MAX = 1000;
    private static final int LINE_CHARS_MAX = 4000;
    private static final int LINES_IN_A_FAILURE = 20;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT);

    /** By number. SLF4J has one set of loggers for the whole engine, so they must look their cluster up. */
    private static final Map<Integer, ClusterLog> OPEN = new ConcurrentHashMap<>();

    private static final System.Logger HOST = System.getLogger("dev.akkad");

    private final int cluster;
    private final Deque<String> lines = new ArrayDeque<>();

    private ClusterLog(int cluster) {
        this.cluster = cluster;
    }

    static ClusterLog open(int cluster) {
        ClusterLog log = new ClusterLog(cluster);
        OPEN.put(cluster, log);
        return log;
    }

    /** Gives a line to the cluster for which the current thread works, and to the host's logging as a debug line. */
    static void write(String level, String text) {
        EngineThreads owner = EngineThreads.current();
        String line = (owner == null ? "" : owner.member() + " ") + level + " "
                + text.substring(0, Math.min(text.length(), LINE_CHARS_MAX));
        ClusterLog log = owner == null ? null : OPEN.get(owner.cluster());
        if (log != null) {
            log.add(TIME.format(LocalTime.now(ZoneId.systemDefault())) + " " + line);
        }
        HOST.log(System.Logger.Level.DEBUG, line);
    }

    /** For what no test asked for, and must not stay unnoticed. */
    static void warnHost(String text) {
        HOST.log(System.Logger.Level.WARNING, text);
    }

    private synchronized void add(String line) {
        if (lines.size() == LINES_MAX) {
            lines.remove();
        }
        lines.add(line);
    }

    synchronized List<String> lines() {
        return List.copyOf(lines);
    }

    AkkadException failure(String what) {
        List<String> all = lines();
        StringBuilder text = new StringBuilder(what);
        all.subList(Math.max(0, all.size() - LINES_IN_A_FAILURE), all.size())
                .forEach(line -> text.append("\n  ").append(line));
        return new AkkadException(text.toString(), null);
    }

    /** Takes no more lines. */
    void close() {
        OPEN.remove(cluster);
    }
}
