package dev.akkad.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.sim.check.Action;
import dev.akkad.sim.check.Commit;
import dev.akkad.sim.check.HistoryChecks;
import dev.akkad.sim.check.LinearizabilityCheck;
import dev.akkad.sim.check.Op;
import dev.akkad.sim.check.WatchRecord;
import dev.akkad.sim.check.Window;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** Checks a healed cluster against everything that its clients and watchers saw. */
public final class Evidence {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int WINDOW_REVISIONS = 150;
    private static final long BUDGET = 300_000;

    private Evidence() {}

    /**
     * Reads the log from each running member, requires that all are equal, and checks it against the history.
     *
     * @param ops every operation ever sent to this cluster
     */
    public static void judge(Members cluster, List<Op> ops, Watchers watchers) {
        judge(cluster, ops, watchers, (member, revision) -> log(cluster, member, revision));
    }

    /** The same where history was compacted, never past a watcher: the log of a member is what its watcher saw. */
    public static void judgeCompacted(Members cluster, List<Op> ops, Watchers watchers) {
        judge(cluster, ops, watchers, (member, revision) -> {
            watchers.await(member, revision, LIMIT);
            return watchers.records(member).stream()
                    .flatMap(record -> HistoryChecks.commits(record).stream())
                    .toList();
        });
    }

    private static void judge(
            Members cluster, List<Op> ops, Watchers watchers, BiFunction<Integer, Long, List<Commit>> logs) {
        List<Integer> alive = new ArrayList<>();
        for (int i = 0; i < cluster.size(); i++) {
            if (cluster.isAlive(i)) {
                alive.add(i);
            }
        }
        long revision = Eventually.find("a read", LIMIT, () -> revision(cluster.endpoint(alive.get(0))));
        alive.forEach(member -> watchers.await(member, revision, LIMIT));
        // A write that has timed out may still be committed. So the log is read after the watchers, and at least as
        // far.
        List<List<WatchRecord>> watched = alive.stream().map(watchers::records).toList();
        long end = Eventually.find("a read", LIMIT, () -> revision(cluster.endpoint(alive.get(0))));
        List<List<Commit>> all = alive.stream()
                .map(member -> logs.apply(member, end).stream()
                        .filter(commit -> commit.revision() <= end)
                        .toList())
                .toList();
        List<Commit> log = all.get(0);
        for (int i = 0; i < alive.size(); i++) {
            assertThat(all.get(i))
                    .as("the log of %s", cluster.name(alive.get(i)))
                    .isEqualTo(log);
        }
        assertThat(HistoryChecks.violations(ops, log)).as("the history").isEmpty();
        searchSamples(ops, log);
        watched.forEach(records -> judgeWatches(records, log, revision));
    }

    /** Empty for a member that has just restarted and does not serve yet. */
    private static Optional<Long> revision(Endpoint endpoint) {
        try {
            return Optional.of(endpoint.execute(Action.Read.of("k0")).revision());
        } catch (CallFailedException e) {
            endpoint.hurry();
            return Optional.empty();
        }
    }

    private static void judgeWatches(List<WatchRecord> records, List<Commit> log, long revision) {
        for (int i = 0; i < records.size(); i++) {
            boolean last = i == records.size() - 1;
            assertThat(HistoryChecks.violations(records.get(i), log, last ? revision : 0))
                    .as("watch %d of %d", i + 1, records.size())
                    .isEmpty();
        }
    }

    /** Everything from revision 2 to {@code revision}, as a watch on {@code member} reports it. */
    private static List<Commit> log(Members cluster, int member, long revision) {
        try (Watching watch = cluster.endpoint(member).watch("log", Watchers.FROM, Watchers.TO, 1)) {
            Eventually.holds(
                    "%s tells its log up to revision %d".formatted(cluster.name(member), revision),
                    LIMIT,
                    () -> watch.lastRevision() >= revision);
            return HistoryChecks.commits(watch.record());
        }
    }

    /**
     * The search does not rely on revisions, but is too slow for the whole history: it gets five evenly spread samples.
     */
    private static void searchSamples(List<Op> ops, List<Commit> log) {
        long last = 1L + log.size();
        for (int part = 0; part < 5; part++) {
            long from = Math.max(1, 1L + part * (last - WINDOW_REVISIONS) / 4);
            Window window = Window.of(ops, log, from, from + WINDOW_REVISIONS);
            assertThat(LinearizabilityCheck.check(window.model(), window.ops(), BUDGET))
                    .as("revisions %d to %d", from, from + WINDOW_REVISIONS)
                    .isNotEqualTo(LinearizabilityCheck.Verdict.ILLEGAL);
        }
    }
}
