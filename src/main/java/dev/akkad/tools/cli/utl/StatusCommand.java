package dev.akkad.tools.cli.utl;

import dev.akkad.base.input.FileText;
import dev.akkad.base.input.TypedPaths;
import dev.akkad.store.ReadProgress;
import dev.akkad.store.SnapshotFile;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.parser.Invocation;
import dev.akkad.tools.parser.Values;
import dev.akkad.tools.print.Sizes;
import dev.akkad.tools.print.Table;
import dev.akkad.tools.session.SnapshotFlags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** {@code snapshot status} of every program: checks a file's hash and structure and prints a summary. */
public final class StatusCommand {
    public static final Command<Invocation> COMMAND = Command.<Invocation>of(
                    "status",
                    "<file>",
                    "Verifies and summarizes a snapshot file or an etcd member's database",
                    StatusCommand::status,
                    Flag.text("write-out", "simple", "set the output format (fields, json, simple, table)")
                            .or('w'))
            .with(SnapshotFlags.STATUS)
            .examples("snapshot status backup.db -w table", "hash, revision, keys and size");

    private StatusCommand() {}

    private static void status(Invocation call) throws Failure, IOException {
        String format = call.flags().text("write-out");
        try {
            String text = text(TypedPaths.of(call.words().get(0)), format, call.flags(), call.err()::println)
                    .orElseThrow(() -> Failure.error(
                            "unsupported output format: " + format + " (expected: fields, json, simple or table)"));
            call.out().print(format.equals("table") ? Table.inAscii(text) : text);
        } catch (IllegalArgumentException e) {
            throw Failure.error(FileText.of(e));
        }
    }

    /** Empty for an unknown format, which the two programs report differently. */
    static Optional<String> text(Path file, String format, Values flags, Consumer<String> warnings) throws IOException {
        SnapshotFile.Status status = read(file, !flags.isSet("skip-hash-check"), warnings);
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

    private static SnapshotFile.Status read(Path file, boolean checksHash, Consumer<String> warnings)
            throws IOException {
        SnapshotFiles.requireSeekable(file);
        boolean hasHash = Files.isRegularFile(file) && SnapshotFile.hasHash(Files.size(file));
        try (SnapshotFile snapshot =
                checksHash && hasHash ? SnapshotFile.openVerified(file, ReadProgress.NONE) : SnapshotFile.open(file)) {
            if (checksHash && !hasHash) {
                warnings.accept("Warning: " + file + " has no SHA-256: it is truncated or was copied from a data"
                        + " directory. Only its structure is checked; restore needs --skip-hash-check.");
            }
            return snapshot.status();
        }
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
