package dev.akkad.tools.kubernetes;

import dev.akkad.tools.backup.Points;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The data with which the cluster could go on, each with its command. Pure. */
record Choices(Volumes volumes, ClusterState state, BackupView backup, boolean isServing) {
    private static final int GENERATIONS_MAX = 10;

    /** @param directories by pod */
    String text(Map<String, List<DataDirectory>> directories) {
        List<String> lines = new ArrayList<>();
        if (state.hasHistory()) {
            lines.add("The cluster last served history %x.".formatted(state.history()));
        }
        directories.forEach((pod, held) -> held.forEach(directory -> lines.add(ofVolume(pod, directory))));
        List<Points.End> ends = backup.ends();
        for (Points.End end : ends.subList(Math.max(0, ends.size() - GENERATIONS_MAX), ends.size())) {
            lines.add("the backup's generation " + end.generation() + ": " + BackupView.describe(end)
                    + recover("backup --generation " + end.generation()));
        }
        if (!backup.isReadable()) {
            lines.add("the backup cannot be read here: " + backup.problem() + (isServing ? "" : recover("backup")));
        }
        if (!isServing) {
            lines.add("no keys at all" + recover("empty"));
        }
        return String.join("\n", lines) + "\n";
    }

    private String ofVolume(String pod, DataDirectory directory) {
        boolean isBehind = backup.newerThan(directory).isPresent();
        String line = pod + (directory.isInPlace() ? "" : ", " + directory.name()) + ": " + directory.describe()
                + (isBehind ? "; the backup has more" : "")
                + (state.isDismissed(directory) ? "; decided against" : "");
        boolean isWaiting = volumes.pod(pod).flatMap(volumes::waiting).isPresent();
        if (isServing && directory.isInPlace() && !isWaiting) {
            return line;
        }
        if (!volumes.scale().isVoter(pod) && !isWaiting && directory.isInPlace()) {
            return line + "; the chart forces no replica, but you can save its keys\n  "
                    + volumes.exec(pod, "snapshot save /var/lib/akkad/replica.db --allow-stale");
        }
        // The name comes from a member, and an operator will paste the command.
        if (volumes.scale().isVoter(pod) && directory.name().matches("[\\w.-]+")) {
            line += recover(pod
                    + (directory.isInPlace() ? "" : " --directory " + directory.name())
                    + (isBehind ? " --discard-newer" : ""));
        }
        return isServing && directory.isInPlace()
                ? line + "\n  or, to keep these data aside and join the serving cluster:\n  "
                        + volumes.command("dismiss " + pod + " --yes")
                : line;
    }

    private String recover(String words) {
        return "\n  " + volumes.command("recover " + words + (isServing ? " --replace" : "") + " --yes");
    }
}
