package dev.akkad.tools.cli.utl;

import dev.akkad.base.input.Typed;
import dev.akkad.base.input.TypedPaths;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.server.Recovery;
import dev.akkad.server.Restore;
import dev.akkad.server.RestoredMember;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.flags.StartupException;
import dev.akkad.store.RestoreArea;
import dev.akkad.store.SnapshotFile;
import dev.akkad.store.directory.Ownership;
import dev.akkad.store.level.DamagedException;
import dev.akkad.tools.backup.History;
import dev.akkad.tools.backup.LockedObjectException;
import dev.akkad.tools.backup.Name;
import dev.akkad.tools.backup.Origin;
import dev.akkad.tools.backup.Points;
import dev.akkad.tools.backup.Replay;
import dev.akkad.tools.backup.SnapshotWriter;
import dev.akkad.tools.backup.StateName;
import dev.akkad.tools.daemon.ScratchFile;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.parser.Values;
import dev.akkad.tools.session.BackupFlags;
import dev.akkad.tools.session.SnapshotTarget;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/** {@code akkadutl backup restore}: into a snapshot file, or into the data directory of one member. */
final class BackupRestore {
    /** The flags that choose a revision. */
    static final List<Flag> POINT = List.of(
            Flag.integer("rev", 0, "revision (default: the newest)"),
            Flag.text("time", "", "moment, such as 2027-01-05T10:41:00Z, '10:41 UTC' or '15m ago'"),
            BackupFlags.GENERATION);

    /** As a member reads them. */
    private static final List<Flag> MEMBER = List.of(
            Flag.text("data-dir", "", "create this data directory, not a file; it must be new or empty"),
            Flag.text("config-file", "", "the member's settings file, in place of its flags"),
            Flag.text("name", "", "the member's --name"),
            Flag.text("initial-cluster", "", "the member's --initial-cluster"),
            Flag.text("initial-cluster-token", "", "the member's --initial-cluster-token"),
            Flag.text("initial-advertise-peer-urls", "", "the member's --initial-advertise-peer-urls"));

    static final Command<Job> COMMAND = Command.<Job>of(
                    "restore",
                    "<target> <filename or -> | <target> --data-dir <directory> [-- <the member's flags>]",
                    "Writes a snapshot file, or a member's data directory, of a revision or a moment",
                    BackupRestore::run,
                    Flag.integer(
                            "bump-revision",
                            0,
                            "with a directory: add this, and compact; 0 = no (default: past all revisions)"),
                    Flag.text("state", "", "the exact state, by the name that an earlier restore has printed"),
                    BackupFlags.IDENTITY,
                    BackupFlags.WORK_DIR)
            .with(POINT)
            .with(MEMBER)
            .with(BackupFlags.STORAGE)
            .examples(
                    "backup restore s3://bucket/prod --config-file akkad.yml",
                    "on each member, after all disks were lost",
                    "backup restore /mnt/backup out.db --time '2027-01-05 10:41 +01:00'",
                    "for snapshot restore");

    /** Where a snapshot goes. */
    private interface Sink {
        void write(History history) throws Failure, IOException;
    }

    private final Job job;
    private final Replay replay;
    private final Points.Point point;
    private final Optional<StateName> named;
    /** The point's snapshot, or an earlier one if that is damaged. */
    private Name base;

    private String contents = "";
    private Set<Long> settled = Set.of();

    private BackupRestore(Job job, Replay replay) throws Failure, IOException {
        this.job = job;
        this.replay = replay;
        Values flags = job.flags();
        this.named = flags.isGiven("state") ? Optional.of(state(flags)) : Optional.empty();
        this.point = named.isPresent() ? named.get().point() : point(flags, replay);
        this.base = point.snapshot();
        if (Stream.of("state", "rev", "time").noneMatch(flags::isGiven)) {
            new Points(replay.repository(), replay.catalog(), flags.number("generation"))
                    .lostAfter(point)
                    .ifPresent(loss -> replay.workspace().log("warning: " + loss + "; this restores what is left"));
        }
    }

    private static StateName state(Values flags) throws Failure {
        if (Stream.of("rev", "time", "generation", "bump-revision").anyMatch(flags::isGiven)) {
            throw Failure.arguments("--state excludes --rev, --time, --generation and --bump-revision");
        }
        return StateName.parse(flags.text("state"))
                .orElseThrow(() -> Failure.arguments(
                        "--state=" + flags.text("state") + " (expected: a name that a restore has printed)"));
    }

    static Points.Point point(Values flags, Replay replay) throws Failure, IOException {
        if (flags.isGiven("rev") && flags.isGiven("time")) {
            throw Failure.arguments("--rev and --time exclude each other");
        }
        Points points = new Points(replay.repository(), replay.catalog(), flags.number("generation"));
        if (flags.isGiven("time")) {
            return points.at(flags.moment("time"));
        }
        return flags.isGiven("rev") ? points.at(flags.number("rev")) : points.newest();
    }

    private static void run(Job job) throws Failure, IOException {
        Values flags = job.flags();
        boolean hasMemberFlags = job.line().dash() == 1
                && job.words().size() > 1
                && job.words().get(1).startsWith("--");
        if (!flags.isGiven("data-dir") && !flags.isGiven("config-file") && !hasMemberFlags) {
            if (flags.isGiven("bump-revision") || MEMBER.stream().anyMatch(flag -> flags.isGiven(flag.name()))) {
                throw Failure.arguments("--bump-revision and a member's flags need --data-dir");
            }
            BackupCommands.read(job, 2, replay -> new BackupRestore(job, replay).toFile());
            return;
        }
        ServerSettings member = member(
                flags, hasMemberFlags ? job.words().subList(1, job.words().size()) : List.of());
        Path directory = flags.isGiven("data-dir") ? TypedPaths.directory(flags.text("data-dir")) : member.dataDir();
        RestoredMember restored = RestoredMember.of(member);
        RestoreArea.requireEmpty(directory);
        BackupCommands.read(
                job,
                hasMemberFlags ? job.words().size() : 1,
                replay -> new BackupRestore(job, replay).toDirectory(directory, restored));
        if (member.witnessFile() != null) {
            job.remark("its first start fences the witness, unless the old cluster still serves;"
                    + " to test the backup, use backup rehearse");
        }
    }

    /** By the member's own rules, with its variables. */
    private static ServerSettings member(Values flags, List<String> more) throws Failure {
        List<String> given = MEMBER.stream()
                .map(Flag::name)
                .filter(name -> flags.isGiven(name) && !name.equals("data-dir"))
                .toList();
        if (given.contains("config-file") && given.size() + more.size() > 1) {
            throw Failure.arguments("--config-file excludes the member's other flags, which it would ignore");
        }
        for (String word : more) {
            if (word.matches("--(state|rev|time|generation|identity|bump-revision)(=.*)?")) {
                throw Failure.arguments(word + " must stand before --, which begins the member's flags");
            }
        }
        if (flags.number("bump-revision") < 0) {
            throw Failure.arguments("--bump-revision must not be negative");
        }
        try {
            return ServerSettings.of(
                    Stream.concat(more.stream(), given.stream().map(name -> "--" + name + "=" + flags.text(name)))
                            .toList(),
                    Typed.environment());
        } catch (StartupException e) {
            throw Failure.arguments(e.text());
        }
    }

    private Points.Point toFile() throws Failure, IOException {
        String name = job.words().get(1);
        boolean isFile;
        try (SnapshotTarget probe = new SnapshotTarget(name, job.io())) {
            isFile = probe.isFile();
        }
        restore(isFile, history -> {
            try (SnapshotTarget target = new SnapshotTarget(name, job.io())) {
                SnapshotWriter.write(history, target.stream());
                target.publish();
            }
        });
        return report(bump());
    }

    static Points.Point recover(Job job, Replay replay, Recovery recovery) throws Failure, IOException {
        BackupRestore restore = new BackupRestore(job, replay);
        String name = recovery.settings().name();
        String givenUp = job.flags().text("instead-of");
        RecoveryClaim.requireFree(replay, name, givenUp);
        RecoveryGuard guard = new RecoveryGuard(job, replay, recovery, restore.parent());
        restore.settled = guard.check();
        if (recovery.hasData()) { // only now, so that nobody is told to move the data of a cluster that serves
            throw Failure.error(recovery.settings().dataDir() + " still holds data")
                    .withHint("akkadutl: --compare says whether the backup has more;"
                            + " to recover, move that directory away");
        }
        try {
            restore.fill(recovery.prepare(), recovery.alone(), restore.bump(), revision -> {});
            RecoveryClaim.requireFree(replay, name, givenUp);
            recovery.requirePublishable();
            guard.fence();
            RecoveryClaim.make(replay, name, givenUp);
            recovery.publish();
        } finally {
            recovery.cleanUp();
        }
        job.println("recovered revision " + restore.point.revision() + "; " + restore.contents);
        return restore.point;
    }

    private void fill(Path directory, RestoredMember member, long bump, LongConsumer restored)
            throws Failure, IOException {
        restore(true, history -> {
            try (ScratchFile file = new ScratchFile(replay.workspace().directory());
                    RestoreBars bars = new RestoreBars(job.io(), System::nanoTime)) {
                SnapshotWriter.write(history, file.out());
                long revision = new Restore(
                                Path.of(point.snapshot().toString()),
                                true,
                                new RestoreArea.Options(bump, false, parent()),
                                settled)
                        .into(SnapshotFile.open(file.channel()), directory, member, bars);
                restored.accept(revision);
            }
        });
    }

    private Points.Point toDirectory(Path directory, RestoredMember member) throws Failure, IOException {
        long bump = bump();
        fill(
                directory,
                member,
                bump,
                revision -> job.println(
                        "restored " + directory + " at revision " + revision + " for " + member.identity()));
        Ownership.advice(directory).ifPresent(job::remark);
        if (member.members().size() > 1) {
            job.remark("the other members must restore the same: give them --state " + state(bump));
        } else {
            job.remark("this is a cluster of one; for more members, restore with their --initial-cluster");
        }
        return report(bump);
    }

    /**
     * Keeps the revisions, so that the result can be compared with the backup.
     *
     * @return with the snapshot that it really began with
     */
    static Points.Point exactCopy(Job job, Replay replay, Path directory, RestoredMember member)
            throws Failure, IOException {
        BackupRestore restore = new BackupRestore(job, replay);
        restore.fill(directory, member, 0, revision -> {});
        return restore.state(0).point();
    }

    private Lineage parent() throws IOException {
        Origin origin = Origin.of(replay.repository().header(base));
        return origin.lineage().inCluster(origin.clusterId());
    }

    private StateName state(long bump) {
        return new StateName(new Points.Point(base, point.revision()), bump);
    }

    /**
     * Clients may have seen any revision of any generation, and some that were never stored. The result is a round
     * number, so that members agree on it even if another generation grows between their restores.
     */
    private long bump() throws IOException {
        if (named.isPresent()) {
            return named.get().bump();
        }
        if (job.flags().isGiven("bump-revision")) {
            return job.flags().number("bump-revision");
        }
        long highest = new Points(replay.repository(), replay.catalog(), 0).highest();
        return (highest / Lineage.REVISION_GAP + 2) * Lineage.REVISION_GAP - point.revision();
    }

    /** @param canDiscard whether the sink can take back what it got: with an index, damage shows only at the end */
    private void restore(boolean canDiscard, Sink sink) throws Failure, IOException {
        try {
            Optional<History> streamed = canDiscard ? replay.streamTo(point) : Optional.empty();
            if (streamed.isPresent()) {
                write(streamed.get(), sink);
                return;
            }
        } catch (DamagedException e) {
            replay.workspace().log("warning: " + e.getMessage() + "; trying again without the snapshot's index");
        } catch (LockedObjectException e) {
            // The replay below tells a missing key from a damaged object.
        }
        write(named.isPresent() ? replay.exactlyTo(point) : replay.to(point, chosen -> base = chosen), sink);
    }

    private void write(History history, Sink sink) throws Failure, IOException {
        try (history) {
            contents = "it has %d keys, as of %s"
                    .formatted(
                            history.keys(),
                            history.arrival().orElse(point.snapshot().time()));
            sink.write(history);
        }
    }

    private Points.Point report(long bump) {
        job.io().out().flush();
        job.remark("its state is " + state(bump));
        job.remark(contents);
        job.remark("it holds revision " + point.revision() + " of generation "
                + point.snapshot().generation());
        return point;
    }
}
