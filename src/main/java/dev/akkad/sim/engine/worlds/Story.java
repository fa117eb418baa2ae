package dev.akkad.sim.engine.worlds;

import dev.akkad.sim.SimulatedCluster;
import dev.akkad.sim.report.ClusterStory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What the processes of one world asked, what they were told, and what was really done. */
final class Story {
    static final String LOST_ANSWERS = "lost answers";
    static final String LOST_LEASES = "lost leases";
    static final String CALLS = "calls";

    private final SimulatedCluster cluster;
    private final AnswerCheck answers;
    private final Sites sites;
    private final LeasedKeys leasedKeys;
    private final WatchGaps watchGaps;
    /** Lines wait for the end: a write may be done after its caller has given up. */
    private final List<Supplier<Line>> lines = new ArrayList<>();

    /** The process that was answered for each revision. */
    private final NavigableMap<Long, String> writers = new TreeMap<>();

    private final SortedMap<String, Long> counts = new TreeMap<>();
    private final Set<String> notices = new TreeSet<>();

    Story(SimulatedCluster cluster, AnswerCheck answers, Sites sites) {
        this.cluster = cluster;
        this.answers = answers;
        this.sites = sites;
        this.leasedKeys = new LeasedKeys(cluster, answers.history());
        this.watchGaps = new WatchGaps(answers.history());
    }

    /** A fault of a process. @param nanos how long it lasts; 0 if that is not known */
    void befalls(String process, Line.Kind kind, String text, long nanos) {
        long now = cluster.loop().nowNanos();
        add(new Line(now, process, text, "", kind).during(now, now + nanos), Function.identity());
    }

    /** @param stack of the event loop. Without a line of the program, it only waits for a monitor of jetcd's. */
    void blocksEventLoop(String process, StackTraceElement[] stack) {
        String site = sites.of(stack);
        if (!site.isEmpty()) {
            add(
                    new Line(
                            cluster.loop().nowNanos(),
                            process,
                            "BLOCKS jetcd's event loop",
                            site,
                            Line.Kind.BLOCKED_EVENT_LOOP),
                    Function.identity());
            notices.add(site + " blocks jetcd's event loop: while a listener or dependent stage waits,"
                    + " its client sends and receives nothing");
        }
    }

    /** @param hindsight applied at the end of the world, when it is known */
    void add(Line line, Function<Line, Line> hindsight) {
        lines.add(() -> hindsight.apply(line));
        cluster.tell("process", line.process(), line::text);
    }

    /** Its next life, if any, knows nothing. */
    void ended(String process) {
        leasedKeys.processEnded(process);
        watchGaps.processEnded(process);
    }

    void wrote(String process, long revision) {
        writers.put(revision, process);
    }

    /** The last write of another process between two revisions. */
    Optional<Map.Entry<Long, String>> otherWriter(String process, long after, long before) {
        return writers.subMap(after, false, before, false).descendingMap().entrySet().stream()
                .filter(write -> !write.getValue().equals(process))
                .findFirst();
    }

    void count(String what) {
        counts.merge(what, 1L, Long::sum);
    }

    SortedMap<String, Long> counts() {
        return counts;
    }

    /** What the summary tells the user, even if all worlds pass. */
    Set<String> notices() {
        return notices;
    }

    Sites sites() {
        return sites;
    }

    LeasedKeys leasedKeys() {
        return leasedKeys;
    }

    WatchGaps watchGaps() {
        return watchGaps;
    }

    /** On the calling thread. */
    CallStory call(String process, String method) {
        count(CALLS);
        return new CallStory(this, cluster, answers, process, method);
    }

    /** In the order of time. */
    List<Line> lines(ClusterStory ofCluster) {
        return Stream.of(
                        ofCluster.incidents().stream().map(Line::of),
                        lines.stream().map(Supplier::get),
                        leasedKeys.losses())
                .flatMap(Function.identity())
                .sorted(Comparator.comparingLong(Line::nanos))
                .toList();
    }
}
