package dev.akkad.tools.cli.command.monitor;

import dev.akkad.base.ByteCounts;
import dev.akkad.machine.wire.pb.verdictpb.VerdictResponse;
import dev.akkad.machine.wire.pb.verdictpb.VerdictResponse.Finding;
import dev.akkad.machine.wire.pb.verdictpb.VerdictResponse.Row;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/** Lays a verdict out in 80 columns. */
final class StatusText {
    private static final int WIDTH = 80;
    private static final List<String> COLUMNS = List.of("  NAME", "ID", "ROLE", "VERSION", "UP", "SIZE", "BEHIND");
    private static final String GAP = "  ";
    private static final String UNKNOWN = "-";

    private final Function<VerdictResponse.Command, List<String>> commands;
    private final StringBuilder text = new StringBuilder();

    /** @param commands gives a command's words, quoted for a shell */
    StatusText(Function<VerdictResponse.Command, List<String>> commands) {
        this.commands = commands;
    }

    String of(VerdictResponse verdict) {
        verdict.getFindingsList().forEach(this::finding);
        if (verdict.getMembersCount() > 0) {
            members(verdict);
            String judge = verdict.getJudge().isEmpty() ? "" : ", as seen by " + verdict.getJudge();
            text.append('\n');
            String backup = verdict.getBackup();
            if (!backup.isEmpty() && !verdict.getFindings(0).getBecauseList().contains(backup)) {
                paragraph("", backup);
            }
            if (!verdict.getLineage().isEmpty()) {
                paragraph("", verdict.getLineage());
            }
            paragraph(
                    "",
                    "Cluster " + verdict.getCluster() + ", term " + verdict.getTerm() + ", revision "
                            + verdict.getRevision() + judge + ".");
        }
        return text.toString().stripTrailing();
    }

    private void finding(Finding finding) {
        paragraph("", finding.getTitle() + ": " + finding.getHeadline());
        finding.getBecauseList().forEach(reason -> paragraph("  ", reason));
        for (VerdictResponse.Advice advice : finding.getAdviceList()) {
            paragraph("  - ", advice.getText());
            advice.getCommandsList().forEach(command -> wrap("      ", "        ", " \\", commands.apply(command)));
        }
        text.append('\n');
    }

    private void paragraph(String start, String sentences) {
        wrap(start, " ".repeat(Math.max(2, start.length())), "", List.of(sentences.split("\\s+")));
    }

    /** A word that is longer than a line, such as a path, stays whole. */
    private void wrap(String start, String indent, String continuation, List<String> words) {
        StringBuilder line = new StringBuilder(start);
        String separator = "";
        for (String word : words) {
            if (!separator.isEmpty() && line.length() + 1 + word.length() + continuation.length() > WIDTH) {
                text.append(line).append(continuation).append('\n');
                line.setLength(0);
                separator = indent;
            }
            line.append(separator).append(word);
            separator = " ";
        }
        text.append(line).append('\n');
    }

    private void members(VerdictResponse verdict) {
        List<String> marked = verdict.getFindingsList().stream()
                .flatMap(finding -> finding.getMembersList().stream())
                .toList();
        List<List<String>> rows = new ArrayList<>(List.of(COLUMNS));
        verdict.getMembersList().forEach(row -> rows.add(cells(row, marked.contains(row.getName()))));
        int[] widths = new int[COLUMNS.size()];
        Arrays.setAll(
                widths,
                column ->
                        rows.stream().mapToInt(row -> row.get(column).length()).reduce(0, Math::max));
        int excess = Arrays.stream(widths).sum() + GAP.length() * (widths.length - 1) - WIDTH;
        if (excess > 0) {
            widths[0] = Math.max(1, widths[0] - excess);
        }
        rows.forEach(row -> row(row, widths));
    }

    /** A name that does not fit gets a line of its own. */
    private void row(List<String> cells, int[] widths) {
        StringBuilder line = new StringBuilder();
        for (int column = 0; column < widths.length; column++) {
            String cell = cells.get(column);
            int padding = widths[column] - cell.length();
            line.append(cell)
                    .append(padding < 0 ? "\n" + " ".repeat(widths[column]) : " ".repeat(padding))
                    .append(GAP);
        }
        text.append(line.toString().stripTrailing()).append('\n');
    }

    private static List<String> cells(Row row, boolean isMarked) {
        return List.of(
                (isMarked ? "! " : "  ") + row.getName().replaceAll("\\s", " "),
                row.getId(),
                row.getRole(),
                row.getVersion().isEmpty() ? UNKNOWN : row.getVersion().split("\\+", 2)[0], // without build metadata
                row.getUptimeSeconds() == 0 ? UNKNOWN : uptime(Duration.ofSeconds(row.getUptimeSeconds())),
                row.getSizeBytes() == 0 ? UNKNOWN : ByteCounts.text(row.getSizeBytes()),
                row.hasEntriesBehind() ? Long.toString(row.getEntriesBehind()) : UNKNOWN);
    }

    private static String uptime(Duration time) {
        if (time.toHours() >= 2) {
            return time.toDays() >= 2 ? time.toDays() + "d" : time.toHours() + "h";
        }
        return time.toMinutes() >= 2 ? time.toMinutes() + "m" : time.toSeconds() + "s";
    }
}
