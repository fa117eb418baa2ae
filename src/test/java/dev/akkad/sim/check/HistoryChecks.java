package dev.akkad.sim.check;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Runs the checks of a history for a test, which wants their violations as texts. */
public final class HistoryChecks {
    private HistoryChecks() {}

    public static List<String> violations(List<Op> ops, List<Commit> log) {
        return RevisionCheck.find(ops, log).stream().map(Violation::text).toList();
    }

    public static List<String> violations(WatchRecord watch, List<Commit> log, long completeTo) {
        return WatchCheck.find(watch, log, completeTo).stream()
                .map(Violation::text)
                .toList();
    }

    /** Reconstructs the commits from a complete watch on all keys that started at the first revision. */
    public static List<Commit> commits(WatchRecord watch) {
        Map<Long, List<Action.Change>> changes = new LinkedHashMap<>();
        for (WatchRecord.Delivery delivery : watch.deliveries()) {
            for (WatchRecord.Seen seen : delivery.events()) {
                changes.computeIfAbsent(seen.modRevision(), r -> new ArrayList<>())
                        .add(
                                seen.value() == null
                                        ? new Action.Delete(seen.key())
                                        : new Action.Put(seen.key(), seen.value()));
            }
        }
        return changes.entrySet().stream()
                .map(entry -> new Commit(entry.getKey(), entry.getValue()))
                .toList();
    }
}
