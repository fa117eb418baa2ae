package dev.akkad.ctl.utl;

import dev.akkad.ctl.cli.Command;
import dev.akkad.ctl.cli.Failure;
import dev.akkad.ctl.cli.Flag;
import dev.akkad.ctl.cli.Invocation;
import dev.akkad.ctl.print.Sizes;
import dev.akkad.ctl.print.Table;
import dev.akkad.input.FileText;
import dev.akkad.input.TypedPaths;
import dev.akkad.store.SnapshotFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** {@code snapshot status} of both akkad and akkadutl: checks a file's structure and prints a summary. */
public final class StatusCommand {
    public static final Command<Invocation> COMMAND = Command.<Invocation>of(
                    "status",
                    "<file>",
                    "Summarizes a snapshot file or an etcd member's database; only restore verifies the SHA-256",
                    StatusCommand::status,
                    Flag.text("write-out", "simple", "set the output format (fields, json, simple, table)")
                            .or('w'))
            .examples("snapshot status backup.db -w table", "hash, revision, keys and size");

    private StatusCommand() {}

    private static void status(Invocation call) throws Failure, IOException {
        String format = call.flags().text("write-out");
        try {
            String text = text(TypedPaths.of(call.words().get(0)), format)
                    .orElseThrow(() -> new Failure(
                            Failure.ERROR,
                            "unsupported output format: " + format + " (expected: fields, json, simple or table)"));
            call.out().print(format.equals("table") ? Table.inAscii(text) : text);
        } catch (IllegalArgumentException e) {
            throw new Failure(Failure.ERROR, FileText.of(e));
        }
    }

    /** Empty for an unknown format, which the two programs report differently. */
    static Optional<String> text(Path file, String format) throws IOException {
        SnapshotFile.Status status;
        try (SnapshotFile snapshot = SnapshotFile.open(file)) {
            status = snapshot.status();
        }
        return Optional.ofNullable(
                switch (format) {
                    case "simple" -> String.join(", ", cells(status)) + "\n";
                    case "table" ->
                        Table.text(
                                List.of("hash", "revision", "total keys", "total size", "version"),
                                List.of(cells(status)));
                    case "json" ->
                        "{\"hash\":" + Integer.toUnsignedString(status.hash()) + ",\"revision\":" + status.revision()
                                + ",\"totalKey\":" + status.totalKeys() + ",\"totalSize\":" + status.totalBytes()
                                + ",\"version\":\""
                                + status.version() + "\"}\n";
                    case "fields" ->
                        "\"Hash\" : " + Integer.toUnsignedString(status.hash()) + "\n\"Revision\" : "
                                + status.revision() + "\n\"Keys\" : " + status.totalKeys() + "\n\"Size\" : "
                                + status.totalBytes()
                                + "\n\"Version\" : " + status.version() + "\n";
                    default -> null;
                });
    }

    private static List<String> cells(SnapshotFile.Status status) {
        return List.of(
                Integer.toHexString(status.hash()),
                Long.toString(status.revision()),
                Long.toString(status.totalKeys()),
                Sizes.text(status.totalBytes()),
                status.version());
    }
}
