package dev.akkad.member.verdict;

import dev.akkad.member.verdict.Finding.Advice;
import java.util.List;
import java.util.Optional;

/** Budgets of the heap that clients have filled. */
record BudgetRules(ClusterView seen) {
    List<Optional<Finding>> findings() {
        List<MemberView> members = seen.reporting(report -> !report.fullBudget().isEmpty());
        if (members.isEmpty()) {
            return List.of();
        }
        return List.of(Optional.of(Finding.about(
                members,
                Finding.Kind.BUDGET_FULL,
                "Clients have filled a budget of the heap of " + Words.names(members)
                        + ". The clients that hold the most are refused first.",
                member -> "On " + member.name() + ", " + member.reported().fullBudget() + ".",
                Advice.of("If one client holds most of it, that client probably leaks connections or streams."
                        + " Restart it."),
                Advice.of("Otherwise spread the clients over the members, or raise -Xmx in AKKAD_JAVA_OPTS."))));
    }
}
