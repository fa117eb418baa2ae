package dev.akkad.tools.cli.utl;

import dev.akkad.base.input.FileText;
import dev.akkad.server.RestoredMember;
import dev.akkad.store.level.DamagedException;
import dev.akkad.tools.backup.Heartbeat;
import dev.akkad.tools.backup.Points;
import dev.akkad.tools.backup.Replay;
import dev.akkad.tools.backup.RestoreCheck;
import dev.akkad.tools.daemon.ScratchDirectory;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.session.BackupFlags;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * {@code akkadutl backup rehearse}. It cannot harm the cluster: it takes no member's settings, so it knows no peer and
 * no witness, it starts nothing that listens or dials, and its view of the backup cannot write.
 */
final class Rehearsal {
    static final Command<Job> COMMAND = Command.<Job>of(
                    "rehearse",
                    "<target>",
                    "Restores into a temporary directory, checks the result, reports on it and deletes it",
                    Rehearsal::run,
                    BackupFlags.IDENTITY,
                    BackupFlags.WORK_DIR)
            .with(BackupRestore.POINT)
            .with(BackupFlags.STORAGE)
            .examples("backup rehearse backup.yml --identity backup.key", "safe beside the cluster; also with -w json");

    /** A data directory must name a member. Nothing ever uses this one's address. */
    private static final String PEER_URL = "http://rehearsal.invalid:2380";

    private Rehearsal() {}

    private static void run(Job job) throws Failure, IOException {
        String format = job.format();
        if (!format.matches("simple|json")) {
            throw new Failure(Failure.BAD_FEATURE, format + " not supported as output format; use simple or json");
        }
        long began = System.nanoTime();
        RehearsalReport report = BackupCommands.readOnly(job, replay -> inScratch(job, replay, began));
        job.println(format.equals("json") ? report.json(Instant.now()) : report.text(Instant.now()));
        if (report.loss().isPresent()) {
            throw Failure.error("the backup has lost its end: " + report.loss().get())
                    .withHint("akkadutl: bring those objects back, or let akkadctl backup run catch up");
        }
    }

    private static RehearsalReport inScratch(Job job, Replay replay, long began) throws Failure, IOException {
        try (ScratchDirectory scratch = new ScratchDirectory(replay.workspace(), "akkad-rehearsal-")) {
            return rehearse(job, replay, scratch.path().resolve("data"), began);
        } catch (IOException | RuntimeException e) {
            // A signal breaks reads and writes, which says nothing about the backup.
            if (Thread.currentThread().isInterrupted()) {
                throw new Failure(Failure.INTERRUPTED, "interrupted").withCause(e);
            }
            if (e instanceof DamagedException) {
                throw Failure.error(FileText.of(e)).withHint("akkadutl: backup verify lists all that is damaged");
            }
            throw e;
        }
    }

    private static RehearsalReport rehearse(Job job, Replay replay, Path directory, long began)
            throws Failure, IOException {
        RestoredMember member = RestoredMember.of("rehearsal", "rehearsal=" + PEER_URL, "rehearsal", PEER_URL);
        Points.Point point = BackupRestore.exactCopy(job, replay, directory, member);
        long restored = System.nanoTime();
        TrialStart start = TrialStart.of(directory);
        long opened = System.nanoTime();
        Points points =
                new Points(replay.repository(), replay.catalog(), job.flags().number("generation"));
        return new RehearsalReport(
                point,
                start.keys(),
                RestoreCheck.of(replay, point, start.hash()),
                lastSeen(replay, points, point.snapshot().generation()),
                Duration.ofNanos(restored - began),
                Duration.ofNanos(opened - restored),
                points.lostAfter(point));
    }

    /** An object may be newer than the last heartbeat, and heartbeats expire before their generation does. */
    private static Instant lastSeen(Replay replay, Points points, long generation) throws IOException {
        Stream<Instant> end = points.ends().stream()
                .filter(each -> each.generation() == generation)
                .map(Points.End::time);
        return Stream.concat(
                        end, replay.catalog().heartbeats(generation).stream().map(Heartbeat::time))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }
}
