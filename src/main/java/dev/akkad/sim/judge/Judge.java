package dev.akkad.sim.judge;

import dev.akkad.sim.check.Action;
import dev.akkad.sim.check.Commit;
import dev.akkad.sim.check.LinearizabilityCheck;
import dev.akkad.sim.check.Op;
import dev.akkad.sim.check.RevisionCheck;
import dev.akkad.sim.check.Violation;
import dev.akkad.sim.check.WatchCheck;
import dev.akkad.sim.check.WatchRecord;
import dev.akkad.sim.check.Window;
import dev.akkad.sim.report.Findings;
import dev.akkad.sim.world.SimMember;
import dev.akkad.sim.world.SimWatcher;
import dev.akkad.sim.world.World;
import java.util.ArrayList;
import java.util.List;

/** The checks at the end of a run: compares all that clients and watchers observed with what was committed. */
public final class Judge {
    private static final int WINDOWS = 4;
    private static final int WINDOW_REVISIONS = 120;
    private static final int WINDOW_REVISIONS_MIN = 15;
    private static final long BUDGET = 100_000;

    private final World world;

    public Judge(World world) {
        this.world = world;
    }

    public void judge() {
        List<Commit> log = world.revisions().commits();
        List<Op> ops = new ArrayList<>();
        for (Op op : world.history().ops()) {
            if (op.result() != null || op.action() instanceof Action.Write) {
                ops.add(op); // an unanswered read constrains nothing
            }
        }
        ops.addAll(world.leases().ends(log));
        RevisionCheck.find(ops, log).forEach(violation -> unsafe(violation, ""));
        world.tally().add("operations checked", ops.size());
        search(ops, log);
        for (SimWatcher watcher : world.watchers()) {
            watches(watcher, log);
        }
        for (SimMember member : world.members()) {
            if (member.isUp() && member.disk().isRotten()) {
                world.unsafe(member.name() + " runs on a journal that is damaged");
            }
        }
    }

    /** Checks only the watches. Each revision that a bump skipped counts as a put of a key that nobody watches. */
    public void watchesAcrossBumps() {
        List<Commit> log = new ArrayList<>();
        for (Commit commit : world.revisions().commits()) {
            for (long skipped = log.size() + 2L; skipped < commit.revision(); skipped++) {
                log.add(new Commit(skipped, List.of(new Action.Put("", ""))));
            }
            log.add(commit);
        }
        world.watchers().forEach(watcher -> watches(watcher, log));
    }

    /** @param watcher empty if it is no watch's */
    private void unsafe(Violation violation, String watcher) {
        Op op = violation.op();
        Findings.Place place = op == null ? world.placeOf(violation.revision(), watcher) : world.placeOf(op);
        world.findings().add(Findings.Kind.SAFETY, world.withClientNames(violation.text()), place);
    }

    private void watches(SimWatcher watcher, List<Commit> log) {
        List<WatchRecord> records = watcher.records();
        for (WatchRecord record : records) {
            WatchCheck.find(record, log, 0).forEach(violation -> unsafe(violation, watcher.name()));
        }
        world.tally().add("watches checked", records.size());
    }

    /** The linearizability search trusts no revision but is expensive, so it checks evenly spaced windows. */
    private void search(List<Op> all, List<Commit> log) {
        List<Op> ops = all.stream()
                .filter(op -> !(op.action() instanceof Action.Read read) || read.revision() == 0)
                .toList();
        long last = 1L + log.size();
        for (int part = 0; part < WINDOWS; part++) {
            long from = Math.max(1, 1L + part * (last - WINDOW_REVISIONS) / (WINDOWS - 1));
            search(ops, log, from, WINDOW_REVISIONS);
        }
    }

    /** Splits a window that exceeds the budget, because an undecided window has not passed. */
    private void search(List<Op> ops, List<Commit> log, long from, int revisions) {
        Window window = Window.of(ops, log, from, from + revisions);
        switch (LinearizabilityCheck.check(window.model(), window.ops(), BUDGET)) {
            case LINEARIZABLE ->
                world.tally().add("operations searched", window.ops().size());
            case ILLEGAL ->
                unsafe(
                        new Violation(
                                "revisions %d to %d are not linearizable: no order of calls explains the answers"
                                        .formatted(from, from + revisions),
                                null,
                                from + revisions),
                        "");
            case UNDECIDED -> {
                if (revisions < 2 * WINDOW_REVISIONS_MIN) {
                    world.tally().count("searches given up");
                } else {
                    search(ops, log, from, revisions / 2);
                    search(ops, log, from + revisions / 2, revisions / 2);
                }
            }
        }
    }
}
