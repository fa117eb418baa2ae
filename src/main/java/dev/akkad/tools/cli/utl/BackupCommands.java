package dev.akkad.tools.cli.utl;

import dev.akkad.base.input.FileText;
import dev.akkad.base.input.TypedPaths;
import dev.akkad.tools.backup.Catalog;
import dev.akkad.tools.backup.Heartbeat;
import dev.akkad.tools.backup.KeyUse;
import dev.akkad.tools.backup.Name;
import dev.akkad.tools.backup.Points;
import dev.akkad.tools.backup.Pruner;
import dev.akkad.tools.backup.Replay;
import dev.akkad.tools.backup.Repository;
import dev.akkad.tools.backup.Retention;
import dev.akkad.tools.backup.Spans;
import dev.akkad.tools.backup.TargetRecord;
import dev.akkad.tools.backup.Verification;
import dev.akkad.tools.backup.encryption.Identities;
import dev.akkad.tools.backup.storage.ReadOnlyStorage;
import dev.akkad.tools.backup.storage.Storage;
import dev.akkad.tools.backup.storage.Targets;
import dev.akkad.tools.daemon.CommandWorkspace;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.session.BackupFlags;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** {@code akkadutl backup}. Only prune, pin and unpin write to the backup. */
final class BackupCommands {
    static final Command<Job> BACKUP = Command.group(
            "backup",
            "Reads and prunes what akkadctl backup run has stored in a directory or at s3://bucket/prefix",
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
                                    Flag.bool("newest", "only what a restore of the newest revision needs"),
                                    BackupFlags.IDENTITY,
                                    BackupFlags.WORK_DIR)
                            .with(BackupFlags.STORAGE)
                            .examples("backup verify /mnt/backup", "exits 1 if anything is damaged, missing or locked"),
                    Command.<Job>of(
                                    "keys",
                                    "<target>",
                                    "Lists which keys the stored objects need",
                                    BackupCommands::keys,
                                    BackupFlags.IDENTITY)
                            .with(BackupFlags.STORAGE)
                            .examples(
                                    "backup keys /mnt/backup --identity new.key",
                                    "exits 1 while another key is needed"),
                    Command.<Job>of(
                                    "holds",
                                    "<target>",
                                    "Prints \"nothing\" for an unused target, and otherwise what it holds",
                                    BackupCommands::holds)
                            .with(BackupFlags.STORAGE)
                            .examples("backup holds backup.yml", "as members ask before they found a cluster"),
                    BackupRestore.COMMAND,
                    Rehearsal.COMMAND,
                    Command.<Job>of(
                                    "prune",
                                    "<target>",
                                    "Deletes what has expired, for a backup that runs with --no-delete",
                                    BackupCommands::prune,
                                    Flag.bool("dry-run", "only list what would be deleted"))
                            .with(BackupFlags.RETENTION)
                            .with(BackupFlags.STORAGE)
                            .examples("backup prune s3://bucket/prod", "for a daily job with the right to delete"),
                    Command.<Job>of(
                                    "pin",
                                    "<target>",
                                    "Keeps a revision restorable, whatever the retention",
                                    BackupCommands::pin,
                                    BackupFlags.IDENTITY)
                            .with(BackupRestore.POINT)
                            .with(BackupFlags.STORAGE)
                            .examples("backup pin s3://bucket/prod", "the newest revision, as before an upgrade"),
                    Command.<Job>of(
                                    "unpin",
                                    "<target> <revision>",
                                    "Leaves a pinned revision to the retention again",
                                    BackupCommands::unpin,
                                    BackupFlags.GENERATION)
                            .with(BackupFlags.STORAGE)
                            .examples("backup unpin s3://bucket/prod 4711", "backup list shows the pins"),
                    Command.<Job>of(
                                    "keygen",
                                    "<file>",
                                    "Writes a new private key as age-keygen does, and prints its recipient",
                                    BackupCommands::keygen)
                            .examples("backup keygen backup.key", "for --identity; the output is for --encrypt-to")));

    @FunctionalInterface
    interface Reading<T> {
        T read(Replay replay) throws Failure, IOException;
    }

    private BackupCommands() {}

    private static void requireWords(Job job, int words) throws Failure {
        if (job.words().size() != words) {
            throw Failure.arguments(
                    job.line().title() + " expects " + job.line().command().synopsis());
        }
    }

    static <T> T read(Job job, int words, Reading<T> reading) throws Failure, IOException {
        requireWords(job, words);
        return read(job, job.words().get(0), reading);
    }

    static <T> T read(Job job, String target, Reading<T> reading) throws Failure, IOException {
        return readAndClose(job, Targets.open(target, job.flags(), job::remark), reading);
    }

    /** Reads the only argument's backup through a view that cannot change it. */
    static <T> T readOnly(Job job, Reading<T> reading) throws Failure, IOException {
        requireWords(job, 1);
        Storage storage = Targets.open(job.words().get(0), job.flags(), job::remark);
        return readAndClose(job, new ReadOnlyStorage(storage), reading);
    }

    private static <T> T readAndClose(Job job, Storage storage, Reading<T> reading) throws Failure, IOException {
        try (storage;
                CommandWorkspace workspace =
                        new CommandWorkspace(job.io(), CommandWorkspace.workDirectory(job.flags()), () -> "")) {
            Repository repository = job.flags().isGiven("identity")
                    ? Repository.forReading(storage, job.flags())
                    : new Repository(storage);
            T result = reading.read(new Replay(repository, repository.restorableCatalog(), workspace));
            repository.warningOfUnencrypted().ifPresent(workspace::log);
            return result;
        }
    }

    private static void holds(Job job) throws Failure, IOException {
        requireWords(job, 1);
        try (Storage storage = Targets.open(job.words().get(0), job.flags(), job::remark)) {
            Catalog catalog = new Repository(storage).catalog();
            job.println(catalog.newest(Name.Kind.SNAPSHOT)
                    .map(snapshot -> "a cluster, with a snapshot of " + snapshot.time())
                    .orElse(catalog.all().isEmpty() ? "nothing" : "the remains of a cluster, without a snapshot"));
        }
    }

    private static void list(Job job) throws Failure, IOException {
        Function<List<Spans.Span>, String> format = SpanText.in(job.format());
        Spans found = read(job, 1, replay -> {
            Spans spans = Spans.of(replay.repository(), replay.catalog(), replay.workspace());
            job.io().out().print(format.apply(spans.spans()));
            job.io().out().flush();
            // Not on standard output, whose lines scripts take for spans.
            replay.catalog().all(Name.Kind.PINNED).forEach(pin -> job.remark("pinned: " + describe(pin)));
            return spans;
        });
        requireIntact(job, found.damage(), found.archived());
    }

    private static String describe(Name pin) {
        return "revision " + pin.pinned() + " of generation " + pin.generation();
    }

    private static void verify(Job job) throws Failure, IOException {
        Verification.Result result = read(job, 1, replay -> {
            Catalog catalog = replay.catalog();
            TargetRecord.read(replay.repository().storage(), catalog)
                    .damage()
                    .ifPresent(damage -> replay.workspace().log("warning: " + damage));
            if (job.flags().isSet("newest")) {
                describeNewest(replay);
            }
            return Verification.from(
                    job.flags().isSet("newest")
                            ? catalog.all(Name.Kind.SNAPSHOT).last()
                            : catalog.all().first(),
                    replay);
        });
        job.println(result.summary());
        List<String> errors = new ArrayList<>(result.damage());
        result.locked().stream()
                .findFirst()
                .ifPresent(first -> errors.add(first + "; akkadutl backup keys lists what is locked"));
        requireIntact(job, errors, result.archived());
    }

    private static void describeNewest(Replay replay) {
        List<Heartbeat> beats = replay.catalog().heartbeats();
        if (!beats.isEmpty()) {
            replay.workspace()
                    .log("the backup last saw its cluster at "
                            + beats.get(beats.size() - 1).time());
        }
        try {
            var unused = new Points(replay.repository(), replay.catalog(), 0).newest();
        } catch (IOException e) {
            replay.workspace().log("warning: a restore would stop: " + FileText.of(e));
        }
    }

    private static void keys(Job job) throws Failure, IOException {
        List<String> errors = new ArrayList<>();
        int locked = read(job, 1, replay -> {
            Repository repository = replay.repository();
            TargetRecord record = TargetRecord.read(repository.storage(), replay.catalog());
            int objects = 0;
            for (KeyUse use : KeyUse.of(replay, errors::add)) {
                boolean isLocked = repository.hasIdentities() && use.isLockedIn(repository);
                job.println(describe(use, record) + (isLocked ? ", locked" : ""));
                objects += isLocked ? use.objects() : 0;
            }
            return objects;
        });
        if (locked > 0) {
            errors.add(locked + " objects need another key than those of --identity");
        }
        requireIntact(job, errors, List.of());
    }

    private static String describe(KeyUse use, TargetRecord record) {
        List<String> known = record.abbreviationsOf(use.recipients());
        String keys = known.isEmpty()
                ? "unrecorded recipients %016x".formatted(use.recipients())
                : String.join("... or ", known) + "...";
        return (use.recipients() == 0 ? "no key" : keys) + ": " + use.objects() + " objects, up to revision "
                + use.lastRevision() + " of generation " + use.last().generation() + " at " + use.newest()
                + (use.pinned() > 0 ? ", " + use.pinned() + " pinned" : "");
    }

    private static void requireIntact(Job job, List<String> damage, List<String> archived) throws Failure {
        job.io().out().flush();
        archived.forEach(text -> job.remark("warning: " + text));
        if (!damage.isEmpty()) {
            throw Failure.error(String.join("\nError: ", damage));
        }
    }

    private static void prune(Job job) throws Failure, IOException {
        Retention.Given given = Retention.Given.in(job.flags());
        boolean isDry = job.flags().isSet("dry-run");
        Pruner.Plan done = read(job, 1, replay -> {
            Instant now = Instant.now();
            Storage storage = replay.repository().storage();
            TargetRecord record = TargetRecord.read(storage, replay.catalog());
            Pruner pruner = new Pruner(replay.repository(), record.retention(given, replay.catalog(), now));
            Pruner.Plan plan = pruner.plan(replay.catalog(), now);
            if (isDry) {
                plan.expired().forEach(job::println);
            } else {
                pruner.carryOut(plan, now);
                pruner.abortUploads(now);
                pruner.deleteOldHeartbeats(replay.catalog(), now);
                // Last, because full storage would refuse it before.
                if (record.replace(storage, record.withRetention(pruner.retention()))
                        .isEmpty()) {
                    throw new IOException("another process has changed the target's record meanwhile; prune again");
                }
            }
            return plan;
        });
        job.println((isDry ? "would delete" : "deleted") + " expired objects: " + done.summary());
    }

    private static void pin(Job job) throws Failure, IOException {
        Name set = read(job, 1, replay -> {
            Points.Point point = BackupRestore.point(job.flags(), replay);
            Name pin = point.snapshot().pin(point.revision());
            Repository repository = replay.repository();
            requireWhole(replay, replay.catalog(), pin);
            repository.mark(pin);
            requireWhole(replay, repository.catalog(), pin); // a retention may have been quicker
            return pin;
        });
        job.println("pinned " + describe(set));
    }

    private static void requireWhole(Replay replay, Catalog catalog, Name pin) throws IOException {
        Catalog pinned = catalog.only(catalog.pinnedBy(pin));
        List<Spans.Span> spans = pinned.all().isEmpty()
                ? List.of()
                : Spans.ofPart(replay.repository(), pinned, replay.workspace()).spans();
        if (spans.isEmpty() || spans.get(0).last() < pin.pinned()) {
            throw new IOException("the backup cannot restore " + describe(pin) + "; see akkadutl backup verify");
        }
    }

    private static void unpin(Job job) throws Failure, IOException {
        long generation = job.flags().number("generation");
        List<Name> removed = read(job, 2, replay -> {
            List<Name> pins = replay.catalog().all(Name.Kind.PINNED).stream()
                    .filter(pin ->
                            Long.toString(pin.pinned()).equals(job.words().get(1)))
                    .filter(pin -> generation == 0 || pin.generation() == generation)
                    .toList();
            if (pins.stream().map(Name::generation).distinct().count() != 1) {
                throw new IOException("revision " + job.words().get(1)
                        + (pins.isEmpty()
                                ? " is not pinned"
                                : " is pinned in several generations; choose with --generation"));
            }
            for (Name pin : pins) {
                replay.repository().storage().delete(pin.toString());
            }
            return pins;
        });
        job.println("unpinned " + describe(removed.get(0)));
    }

    private static void keygen(Job job) throws Failure, IOException {
        requireWords(job, 1);
        job.println(Identities.generate(TypedPaths.of(job.words().get(0))));
    }
}
