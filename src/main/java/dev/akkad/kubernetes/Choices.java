package dev.akkad.kubernetes;

import dev.akkad.backup.Points;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The data with which the cluster could go on, each with its command. Pure. */
record Choices(Volumes volumes, DataRule rule, boolean isServing) {
    private static final int GENERATIONS_MAX = 10;

    /** @param holdings by pod */
    String text(Map<String, List<Holding>> holdings) {
        List<String> lines = new ArrayList<>();
        if (rule.state().history() != 0) {
            lines.add(
                    "The cluster last served history %x.".formatted(rule.state().history()));
        }
        holdings.forEach((pod, held) -> held.forEach(holding -> lines.add(ofVolume(pod, holding))));
        List<Points.End> ends = rule.backup().ends();
        for (Points.End end : ends.subList(Math.max(0, ends.size() - GENERATIONS_MAX), ends.size())) {
            lines.add("the backup's generation " + end.generation() + ": " + BackupView.describe(end)
                    + recover("backup --generation " + end.generation()));
        }
        if (!rule.backup().problem().isEmpty()) {
            lines.add("the backup cannot be read here: " + rule.backup().problem()
                    + (isServing ? "" : recover("backup")));
        }
        if (!isServing) {
            lines.add("no keys at all" + recover("empty"));
        }
        return String.join("\n", lines) + "\n";
    }

    private String ofVolume(String pod, Holding holding) {
        boolean isBehind = rule.newerThan(holding).isPresent();
        String line = pod + (holding.isInPlace() ? "" : ", " + holding.directory()) + ": " + holding.describe()
                + (isBehind ? "; the backup has more" : "")
                + (rule.state().isDismissed(holding) ? "; decided against" : "");
        boolean isWaiting = volumes.pods().stream()
                .anyMatch(
                        each -> each.name().equals(pod) && volumes.waiting(each).isPresent());
        if (isServing && holding.isInPlace() && !isWaiting) {
            return line;
        }
        if (!volumes.scale().isVoter(pod) && !isWaiting && holding.isInPlace()) {
            return line + "; the chart forces no replica, but you can save its keys\n  "
                    + volumes.exec(pod, "snapshot save /var/lib/akkad/replica.db");
        }
        // The name comes from a member, and an operator will paste the command.
        if (volumes.scale().isVoter(pod) && holding.directory().matches("[\\w.-]+")) {
            line += recover(pod
                    + (holding.isInPlace() ? "" : " --directory " + holding.directory())
                    + (isBehind ? " --discard-newer" : ""));
        }
        return isServing && holding.isInPlace()
                ? line + "\n  or, to keep these data aside and join the serving cluster:\n  "
                        + volumes.command("dismiss " + pod + " --yes")
                : line;
    }

    private String recover(String words) {
        return "\n  " + volumes.command("recover " + words + (isServing ? " --replace" : "") + " --yes");
    }
}
