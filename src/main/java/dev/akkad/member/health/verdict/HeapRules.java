package dev.akkad.member.health.verdict;

import dev.akkad.base.ByteCounts;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.machine.request.StandbyState;
import dev.akkad.member.health.verdict.Finding.Advice;
import dev.akkad.member.peer.codec.MemberReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Heaps that the data have nearly filled, and their budgets that clients have filled. */
record HeapRules(ClusterView seen) {
    /** A write is refused if it would pass the limit, so the data stop just below it. */
    private static final double AT_LIMIT = 0.97;

    /** With less history than this fraction of the data, a compaction is not worth advising. */
    private static final int HISTORY_SHARE_MIN = 50;

    /** Leases are worth naming from this fraction of the data on, and keys are no longer when only as much is left. */
    private static final int LEASE_SHARE_MIN = 10;

    List<Optional<Finding>> findings() {
        return List.of(ownHeaps(), smallestVoter(), fullBudgets());
    }

    private Optional<Finding> ownHeaps() {
        List<MemberView> members = seen.reporting(
                report -> report.heapBytes() > 0 && report.heapPlan().isNearLimit(report.heapDataBytes()));
        if (members.isEmpty()) {
            return Optional.empty();
        }
        List<MemberView> limiting = members.stream()
                .filter(member -> member.isVoter() && seen.own().enforcesHeap())
                .toList();
        List<MemberView> full = limiting.stream()
                .filter(member -> member.reports(HeapRules::isAtLimit))
                .toList();
        String consequence = limiting.isEmpty()
                ? "No write is refused for that, and a member exits when its heap is exhausted."
                : "Lease grants will be refused first, and puts when the data reach their limit.";
        String headline = full.isEmpty()
                ? "The heap of " + Words.names(members) + " is nearly full. " + consequence
                : "The heap of " + Words.names(full) + " is full. Puts are refused; reads and deletes work.";
        Finding.Kind kind = full.isEmpty() ? Finding.Kind.HEAP_NEARLY_FULL : Finding.Kind.HEAP_FULL;
        List<String> because =
                new ArrayList<>(members.stream().map(HeapRules::usage).toList());
        if (hasManyLeases()) {
            because.add(leases());
        }
        return Optional.of(new Finding(kind, headline, 0, members, because, advice(members)));
    }

    private boolean hasManyLeases() {
        return seen.takers().leaseBytes() > seen.own().heapDataBytes() / LEASE_SHARE_MIN;
    }

    private String leases() {
        Takers takers = seen.takers();
        String owner = takers.largestOwner()
                .filter(largest -> !largest.name().isEmpty())
                .map(largest -> ", and the client %s holds %s"
                        .formatted(largest.name(), Words.count(largest.leases(), "lease", "leases")))
                .orElse("");
        return "Of that, %s take %s%s."
                .formatted(
                        Words.count(takers.leases(), "lease", "leases"), ByteCounts.text(takers.leaseBytes()), owner);
    }

    /**
     * A member admits writes as if its own data were in the smallest voter's heap. So it may refuse them while that
     * voter, which has finished a compaction sooner, has room again.
     */
    private Optional<Finding> smallestVoter() {
        MemberView smallest =
                seen.members(member -> member.isVoter() && member.reports(own -> own.heapBytes() > 0)).stream()
                        .min(Comparator.comparingLong(
                                member -> member.reported().heapBytes()))
                        .orElse(null);
        if (smallest == null || smallest.reports(HeapRules::isAtLimit)) {
            return Optional.empty();
        }
        long limit = smallest.reported().heapPlan().limitBytes();
        List<MemberView> refusing = seen.reporting(
                report -> report.enforcesHeap() && report.heapDataBytes() >= AT_LIMIT * limit && !isAtLimit(report));
        return Finding.about(
                refusing,
                Finding.Kind.HEAP_FULL,
                Words.subject(refusing, "refuses", "refuse") + " puts: the data there would not fit into the heap of "
                        + smallest.name() + ".",
                member -> "Keys, history and leases take %s on %s; the heap of %s allows them %s."
                        .formatted(
                                ByteCounts.text(member.reported().heapDataBytes()),
                                member.name(),
                                smallest.name(),
                                ByteCounts.text(limit)),
                Advice.of("After a compaction this passes, because running reads delay it for at most 30 s."),
                restartAdvice(List.of(smallest), largestData(refusing)));
    }

    private Optional<Finding> fullBudgets() {
        List<MemberView> members = seen.reporting(report -> !report.fullBudget().isEmpty());
        return Finding.about(
                members,
                Finding.Kind.BUDGET_FULL,
                "Clients have filled a budget of the heap of " + Words.names(members)
                        + ". The clients that hold the most are refused first.",
                member -> "On " + member.name() + ", " + member.reported().fullBudget() + ".",
                Advice.of("If one client holds most of it, that client probably leaks connections or streams."
                        + " Restart it."),
                Advice.of("Otherwise spread the clients over the members, or raise -Xmx in AKKAD_JAVA_OPTS."));
    }

    private static boolean isAtLimit(MemberReport report) {
        return report.heapDataBytes() >= AT_LIMIT * report.heapPlan().limitBytes();
    }

    private static String usage(MemberView member) {
        MemberReport report = member.reported();
        return "Keys, history and leases take %s on %s; its heap of %s allows them %s."
                .formatted(
                        ByteCounts.text(report.heapDataBytes()),
                        member.name(),
                        ByteCounts.text(report.heapBytes()),
                        ByteCounts.text(report.heapPlan().limitBytes()));
    }

    private static long largestData(List<MemberView> members) {
        return members.stream()
                .mapToLong(member -> member.reported().heapDataBytes())
                .reduce(0, Math::max);
    }

    private static Advice restartAdvice(List<MemberView> members, long dataBytes) {
        return Advice.of("Restart " + Words.names(members) + (members.size() > 1 ? ", one at a time," : "") + " with "
                + HeapPlan.advisedOption(dataBytes) + " in AKKAD_JAVA_OPTS, and twice as much memory.");
    }

    private List<Advice> advice(List<MemberView> members) {
        long dataBytes = largestData(members);
        List<Advice> advice = new ArrayList<>();
        advice.add(restartAdvice(members, dataBytes));
        if (seen.mode() != StandbyState.Mode.SERVING) {
            return advice;
        }
        if (hasManyLeases()) {
            advice.add(Advice.of(
                    "Or stop the client that leaks leases, and revoke them. This shows who holds them:",
                    seen.command("lease owners")));
        }
        if (seen.takers().leaseBytes() > dataBytes - dataBytes / LEASE_SHARE_MIN) {
            return advice;
        }
        boolean hasHistory = seen.own().historyBytes() >= dataBytes / HISTORY_SHARE_MIN;
        if (hasHistory && seen.own().revision() == seen.compactRevision()) {
            advice.add(
                    Advice.of("Or put any small key, and ask again: only then can a compaction free the last delete."));
        } else if (hasHistory) {
            advice.add(Advice.of(
                    "Or drop the history; after a delete, that takes two rounds. Every key keeps its current value;"
                            + " watchers that are behind must start again:",
                    seen.command("compaction " + seen.own().revision())));
        }
        advice.add(Advice.of(
                "Or delete keys, in parts if need be. After each part, put any small key, and then compact."));
        return advice;
    }
}
