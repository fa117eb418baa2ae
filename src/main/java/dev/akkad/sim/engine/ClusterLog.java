package dev.akkad.sim.engine;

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
import org.slf4j.event.Level;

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
    /** By {@link EngineThreads#member}. */
    private final Map<String, MemberLog> settings = new ConcurrentHashMap<>();

    private final Deque<String> lines = new ArrayDeque<>();

    private ClusterLog(int cluster) {
        this.cluster = cluster;
    }

    static ClusterLog open(int cluster) {
        ClusterLog log = new ClusterLog(cluster);
        OPEN.put(cluster, log);
        return log;
    }

    /** The cluster's own threads log as its first member does. */
    void configure(EngineThreads threads, MemberLog member) {
        settings.put(threads.member(), member);
        settings.computeIfAbsent(
                EngineThreads.ofCluster(cluster).member(), all -> new MemberLog(all, member.level(), member.outputs()));
    }

    /** Whether the current thread works for a member with {@code --log-level=debug}. */
    static boolean isDebugging() {
        EngineThreads owner = OPEN.isEmpty() ? null : EngineThreads.current();
        ClusterLog log = owner == null ? null : OPEN.get(owner.cluster());
        return owner != null && log != null && log.settingsOf(owner).takes(Level.DEBUG);
    }

    /** Gives a line to the cluster for which the current thread works, and to the host's logging as a debug line. */
    static void write(Level level, String text) {
        String line = level.name().toLowerCase(Locale.ROOT) + " "
                + text.substring(0, Math.min(text.length(), LINE_CHARS_MAX));
        EngineThreads owner = EngineThreads.current();
        ClusterLog log = owner == null ? null : OPEN.get(owner.cluster());
        if (owner == null || log == null) {
            HOST.log(System.Logger.Level.DEBUG, owner == null ? line : owner.member() + " " + line);
            return;
        }
        MemberLog member = log.settingsOf(owner);
        if (member.takes(level)) {
            String named = member.name() + " " + line;
            log.add(TIME.format(LocalTime.now(ZoneId.systemDefault())) + " " + named, member);
            HOST.log(System.Logger.Level.DEBUG, named);
        }
    }

    private MemberLog settingsOf(EngineThreads owner) {
        MemberLog member = settings.get(owner.member());
        return member == null ? new MemberLog(owner.member(), Level.INFO, List.of()) : member;
    }

    /** For what no test asked for, and must not stay unnoticed. */
    static void warnHost(String text) {
        HOST.log(System.Logger.Level.WARNING, text);
    }

    private synchronized void add(String line, MemberLog member) {
        if (lines.size() == LINES_MAX) {
            lines.remove();
        }
        lines.add(line);
        member.outputs().forEach(output -> output.accept(line));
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
