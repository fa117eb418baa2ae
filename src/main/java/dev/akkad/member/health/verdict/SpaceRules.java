package dev.akkad.member.health.verdict;

import dev.akkad.base.ByteCounts;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.StandbyState;
import dev.akkad.member.health.verdict.Finding.Advice;
import dev.akkad.member.health.verdict.Finding.Kind;
import dev.akkad.member.peer.codec.MemberReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Quotas and disks. The advice depends on whether history or live data take the space. */
final class SpaceRules {
    private static final double NEAR_QUOTA = 0.8;
    private static final double AT_QUOTA = 0.95;

    /** If akkad can free less, something else has filled the disk. */
    private static final long WORTH_BYTES = 4 << 20;

    private final ClusterView seen;
    private final List<Long> alarmed;
    private final List<MemberView> fullDisks;
    private final List<MemberView> nearQuota;

    SpaceRules(ClusterView seen) {
        this.seen = seen;
        this.alarmed = seen.alarmed(Request.AlarmType.NOSPACE);
        this.fullDisks = seen.reporting(MemberReport::diskFull);
        this.nearQuota = seen.reporting(report -> isNearQuota(report.sizeBytes(), report));
    }

    private static boolean isNearQuota(long bytes, MemberReport report) {
        return report.quotaBytes() > 0 && bytes >= NEAR_QUOTA * report.quotaBytes();
    }

    List<Optional<Finding>> findings() {
        List<MemberView> members = seen.members(
                member -> alarmed.contains(member.id()) || fullDisks.contains(member) || nearQuota.contains(member));
        if (members.isEmpty() && alarmed.isEmpty()) {
            return List.of();
        }
        List<String> because = new ArrayList<>();
        if (!alarmed.isEmpty()) {
            because.add(Words.list(alarmed.stream().map(seen::name).sorted().toList()) + " raised the NOSPACE alarm.");
        }
        members.stream().filter(MemberView::isCurrent).map(SpaceRules::usage).forEach(because::add);
        because.add(composition());
        Kind kind = alarmed.isEmpty() && !seen.own().diskFull() ? Kind.NEAR_QUOTA : Kind.NO_SPACE;
        return List.of(Optional.of(new Finding(kind, headline(), 0, members, because, advice())));
    }

    private String headline() {
        String refusal = "Puts are refused; reads and deletes work.";
        if (!fullDisks.isEmpty()) {
            return "The disk of " + Words.names(fullDisks) + " is nearly full. "
                    + (affectsOnlyReplicas(fullDisks) ? "A replica without space stops following." : refusal);
        }
        if (alarmed.isEmpty()) {
            return affectsOnlyReplicas(nearQuota)
                    ? "The data are near or above the quota of a replica."
                    : "Puts will be refused when the data reach their quota.";
        }
        return (nearQuota.isEmpty() ? "The NOSPACE alarm is raised. " : "The data have reached their quota. ")
                + refusal;
    }

    private boolean affectsOnlyReplicas(List<MemberView> full) {
        return alarmed.isEmpty()
                && full.stream().allMatch(member -> member.reported().replica());
    }

    private static String usage(MemberView member) {
        MemberReport report = member.reported();
        return member.name() + " stores " + ByteCounts.text(report.sizeBytes())
                + (report.quotaBytes() > 0 ? "; its quota is " + ByteCounts.text(report.quotaBytes()) + "." : ".");
    }

    private String composition() {
        MemberReport own = seen.own();
        return "Live data: %s in %s. History: %s (%d %%). Compacted, not yet freed: %s."
                .formatted(
                        ByteCounts.text(own.liveBytes()),
                        Words.count(own.keys(), "key", "keys"),
                        ByteCounts.text(own.historyBytes()),
                        100 * own.historyBytes() / Math.max(1, own.sizeBytes()),
                        ByteCounts.text(Math.max(0, own.sizeBytes() - own.inUseBytes())));
    }

    private List<Advice> advice() {
        List<Advice> advice = new ArrayList<>();
        if (!fullDisks.isEmpty()) {
            boolean mayStop = seen.survivor().filter(fullDisks::contains).isEmpty();
            advice.add(Advice.of("Free space on the disk of " + Words.names(fullDisks)
                    + (mayStop ? ", or stop that member." : ".")));
        }
        if (!seen.alarmed(Request.AlarmType.CORRUPT).isEmpty()) {
            advice.add(Advice.of("Replace the member whose data differ first: ending NOSPACE ends CORRUPT too."));
            return advice;
        }
        List<MemberView> replicas =
                nearQuota.stream().filter(member -> member.reported().replica()).toList();
        if (!replicas.isEmpty()) {
            advice.add(Advice.of("Give " + Words.names(replicas) + " the voters' --quota-backend-bytes."));
        }
        List<MemberReport> full = nearQuota.stream()
                .map(MemberView::reported)
                .filter(report -> !report.replica())
                .toList();
        long live = seen.own().liveBytes();
        if (full.stream().anyMatch(report -> live >= AT_QUOTA * report.quotaBytes())) {
            advice.add(Advice.of("Live data take the space, so a compaction alone will not help. Delete keys, or raise"
                    + " --quota-backend-bytes. The verdict then shows the next commands."));
            return advice;
        }
        if (full.stream().anyMatch(report -> isNearQuota(live, report))) {
            advice.add(Advice.of("Live data take most of the space: delete keys, or raise --quota-backend-bytes."));
        }
        // One large put can raise the alarm far below the quota.
        boolean isMostlyHistory = !alarmed.isEmpty()
                && fullDisks.isEmpty()
                && hasHistory()
                && seen.own().historyBytes() > live;
        boolean freesDisk =
                fullDisks.stream().anyMatch(member -> member.reported().sizeBytes() - live >= WORTH_BYTES);
        if (!fullDisks.isEmpty() && !freesDisk && live >= WORTH_BYTES) {
            advice.add(Advice.of("Or delete keys, in parts if need be. The verdict then shows the next commands."));
        }
        if (!full.isEmpty() || isMostlyHistory || freesDisk) {
            advice.addAll(reclaim(isMostlyHistory
                    || freesDisk
                    || full.stream().anyMatch(report -> isNearQuota(report.inUseBytes(), report))));
        }
        if (!alarmed.isEmpty()) {
            advice.add(Advice.of(
                    "Once there is space, end the alarm (--autopilot does so itself):",
                    seen.commandWithout(fullDisks, "alarm disarm")));
            if (fullDisks.isEmpty()) {
                advice.add(Advice.of("If the alarm returns at once, delete keys or raise --quota-backend-bytes."));
            }
        }
        return advice;
    }

    private boolean hasHistory() {
        return seen.own().revision() > seen.compactRevision();
    }

    private List<Advice> reclaim(boolean needsCompaction) {
        if (seen.mode() != StandbyState.Mode.SERVING) {
            return List.of(Advice.of("A standby repeats the compactions of its source: compact there."));
        }
        // A learner or a stopped member would fail --cluster.
        Finding.Command defragment = seen.all().allMatch(MemberView::isWorkingVoter)
                ? seen.command("defrag --cluster")
                : ClusterView.commandAt(seen.members(MemberView::isWorkingVoter), "defrag");
        if (!hasHistory() || !needsCompaction) {
            return List.of(Advice.of("Free the space of compacted revisions:", defragment));
        }
        return List.of(
                Advice.of(
                        "Drop the history and free its space. Every key keeps its current value;"
                                + " watchers that are behind must start again:",
                        seen.command("compaction " + seen.own().revision()),
                        defragment),
                Advice.of("To keep history short, set --auto-compaction-retention=1h, or less, on every member."));
    }
}
