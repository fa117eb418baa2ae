package dev.akkad.ctl.utl;

import dev.akkad.ctl.backup.History;
import dev.akkad.ctl.backup.Points;
import dev.akkad.ctl.backup.Replay;
import dev.akkad.ctl.backup.Repository;
import dev.akkad.ctl.backup.SnapshotWriter;
import dev.akkad.ctl.backup.Spans;
import dev.akkad.ctl.backup.Verification;
import dev.akkad.ctl.backup.storage.Storage;
import dev.akkad.ctl.backup.storage.Targets;
import dev.akkad.ctl.cli.Command;
import dev.akkad.ctl.cli.Failure;
import dev.akkad.ctl.cli.Flag;
import dev.akkad.ctl.cli.Values;
import dev.akkad.ctl.command.BackupFlags;
import dev.akkad.ctl.command.SnapshotTarget;
import dev.akkad.ctl.daemon.CommandWorkspace;
import dev.akkad.store.level.DamagedException;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** {@code akkadutl backup}. None of these commands writes to the backup. */
final class BackupCommands {
    static final Command<Job> BACKUP = Command.group(
            "backup",
            "Reads what akkadctl backup run has stored in a directory or at s3://bucket/prefix",
            List.of(
                    Command.<Job>of(
                                    "list",
                                    "<target>",
                                    "Lists the restorable revisions and times, and the gaps",
                                    BackupCommands::list)
                            .with(BackupFlags.STORAGE)
                            .examples("backup list s3://bucket/prod", "also with -w table or -w json"),
                    Command.<Job>of(
                                    "verify",
                                    "<target>",
                                    "Reads every object, replays the changes and compares hashes",
                                    BackupCommands::verify,
                                    BackupFlags.WORK_DIR)
                            .with(BackupFlags.STORAGE)
                            .examples("backup verify /mnt/backup", "exits 1 if anything is damaged or missing"),
                    Command.<Job>of(
                                    "restore",
                                    "<target> <filename or ->",
                                    "Writes a snapshot file of a revision or a moment",
                                    BackupCommands::restore,
                                    Flag.integer("rev", 0, "revision to restore (default: the newest)"),
                                    Flag.text("time", "", "moment to restore, in RFC 3339"),
                                    BackupFlags.GENERATION,
                                    BackupFlags.WORK_DIR)
                            .with(BackupFlags.STORAGE)
                            .examples(
                                    "backup restore /mnt/backup out.db --time 2027-01-05T10:41:00Z",
                                    "for snapshot restore")));

    @FunctionalInterface
    private interface Reading<T> {
        T read(Replay replay) throws Failure, IOException;
    }

    private BackupCommands() {}

    private static <T> T read(Job job, int words, Reading<T> reading) throws Failure, IOException {
        if (job.words().size() != words) {
            throw Failure.arguments(
                    job.line().title() + " expects " + job.line().command().synopsis());
        }
        try (Storage storage =
                        Targets.open(job.words().get(0), job.flags(), job.io().err()::println);
                CommandWorkspace workspace =
                        new CommandWorkspace(job.io(), CommandWorkspace.workDirectory(job.flags()), () -> "")) {
            Repository repository = new Repository(storage);
            return reading.read(new Replay(repository, repository.restorableCatalog(), workspace));
        }
    }

    private static void list(Job job) throws Failure, IOException {
        Function<List<Spans.Span>, String> format = SpanText.in(job.format());
        Spans found = read(job, 1, replay -> Spans.of(replay.repository(), replay.catalog(), replay.workspace()));
        job.io().out().print(format.apply(found.spans()));
        requireIntact(found.damage());
    }

    private static void verify(Job job) throws Failure, IOException {
        Verification.Result result =
                read(job, 1, replay -> Verification.from(replay.catalog().all().first(), replay));
        job.io().out().println(result.summary());
        requireIntact(result.damage());
    }

    private static void requireIntact(List<String> damage) throws Failure {
        if (!damage.isEmpty()) {
            throw new Failure(Failure.ERROR, String.join("\nError: ", damage));
        }
    }

    private static void restore(Job job) throws Failure, IOException {
        Points.Point restored = read(job, 2, replay -> {
            Points.Point point = point(job.flags(), replay);
            if (!restoreByIndex(job, replay, point)) {
                try (SnapshotTarget target = new SnapshotTarget(job.words().get(1), job.io())) {
                    write(replay.to(point), target);
                }
            }
            return point;
        });
        job.io().out().flush();
        job.io()
                .err()
                .println("it holds revision " + restored.revision() + " of generation "
                        + restored.snapshot().generation());
    }

    /** Damage may show only at the end, so the target must be one that can be discarded. */
    private static boolean restoreByIndex(Job job, Replay replay, Points.Point point) throws Failure, IOException {
        try (SnapshotTarget target = new SnapshotTarget(job.words().get(1), job.io())) {
            Optional<History> history = target.isFile() ? replay.streamTo(point) : Optional.empty();
            if (history.isPresent()) {
                write(history.get(), target);
            }
            return history.isPresent();
        } catch (DamagedException e) {
            replay.workspace().log("warning: " + e.getMessage() + "; trying again without the snapshot's index");
            return false;
        }
    }

    private static void write(History history, SnapshotTarget target) throws IOException {
        try (history) {
            SnapshotWriter.write(history, target.stream());
            target.publish();
        }
    }

    private static Points.Point point(Values flags, Replay replay) throws Failure, IOException {
        if (flags.isGiven("rev") && flags.isGiven("time")) {
            throw Failure.arguments("--rev and --time exclude each other");
        }
        Points points = new Points(replay.repository(), replay.catalog(), flags.number("generation"));
        if (flags.isGiven("time")) {
            return points.at(time(flags.text("time")));
        }
        return flags.isGiven("rev") ? points.at(flags.number("rev")) : points.newest();
    }

    private static Instant time(String text) throws Failure {
        try {
            return OffsetDateTime.parse(text.replace(' ', 'T').replace(',', '.'))
                    .toInstant();
        } catch (DateTimeException e) {
            throw Failure.arguments("--time=" + text + " (expected: RFC 3339, such as 2027-01-05T10:41:00Z)");
        }
    }
}
