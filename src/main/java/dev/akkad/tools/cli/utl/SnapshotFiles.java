package dev.akkad.tools.cli.utl;

import dev.akkad.base.Bytes;
import dev.akkad.base.EtcdVersion;
import dev.akkad.base.input.TypedPaths;
import dev.akkad.machine.Machine;
import dev.akkad.machine.MachineSettings;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Response;
import dev.akkad.store.DataDir;
import dev.akkad.store.OfflineStore;
import dev.akkad.store.SnapshotFile;
import dev.akkad.store.level.Checksums;
import dev.akkad.store.records.CheckpointStore;
import dev.akkad.store.state.TableStore;
import dev.akkad.store.table.Salvage;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.print.Sizes;
import dev.akkad.tools.print.Table;
import dev.akkad.tools.session.Progress;
import dev.akkad.tools.session.SnapshotTarget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.List;

/** The actions of akkadutl's commands, except {@code log dump}. */
public final class SnapshotFiles {
    private static final int PIECE_BYTES = 1 << 20;

    private SnapshotFiles() {}

    static void status(Job job) throws Failure, IOException {
        status(job, job.flags().text("write-out"));
    }

    public static void status(Job job, String format) throws Failure, IOException {
        Path file = job.onlyFile("snapshot status");
        if (!Files.exists(file)) {
            throw Failure.error("stat " + file + ": no such file or directory");
        }
        job.io()
                .out()
                .print(StatusCommand.text(file, Job.requireFormat(format), job.flags(), job::remark)
                        .orElseThrow(
                                () -> new Failure(Failure.BAD_FEATURE, "protobuf not supported as output format")));
    }

    /** A snapshot is read at random offsets, so an intact one from a pipe would look damaged. */
    static void requireSeekable(Path file) throws IOException {
        if (Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file)) {
            throw new IOException(file + " is not a regular file; write the snapshot to one first");
        }
    }

    public static void restore(Job job) throws Failure, IOException {
        job.onlyFile("snapshot restore");
        RestoreCommand.restore(job.words().get(0), job.flags(), job.io(), job::remark);
    }

    static void save(Job job) throws Failure, IOException {
        if (job.words().size() != 2) {
            throw Failure.arguments("snapshot save requires a data directory and a file name");
        }
        Path directory = TypedPaths.of(job.words().get(0));
        String version = job.flags().text("cluster-version");
        if (!version.matches("(3\\.[5-7])?")) {
            throw Failure.arguments("--cluster-version=" + version + " (expected: 3.5, 3.6 or 3.7)");
        }
        requireDataDir(directory);
        SalvageReport report = new SalvageReport(job.io().err());
        Salvage salvage = job.flags().isSet("salvage") ? new Salvage(report) : null;
        try (SnapshotTarget target = new SnapshotTarget(job.words().get(1), job.io());
                OfflineStore offline = job.whenUnlocked(() -> new OfflineStore(directory, salvage))) {
            Rescue rescue = Rescue.of(offline);
            copy(offline, version.isEmpty() ? "" : version + ".0", target, new Progress(job.io(), "snapshot"));
            target.publish();
            if (salvage != null) {
                report.summarize();
            }
            job.remark(rescue.summary());
            rescue.warn(job);
        }
    }

    private static void copy(OfflineStore offline, String version, SnapshotTarget to, Progress progress)
            throws IOException {
        MessageDigest sha = Checksums.sha256();
        try (CheckpointStore.EtcdFile copy = offline.etcdFile(version)) {
            while (!copy.measure(10_000)) {
                progress.at(0, offline.liveBytes());
            }
            for (Bytes piece = copy.next(PIECE_BYTES); piece != null; piece = copy.next(PIECE_BYTES)) {
                sha.update(piece.unsafeArray());
                to.write(ByteBuffer.wrap(piece.unsafeArray()));
                progress.at(to.size(), copy.bytes());
            }
        } finally {
            progress.end();
        }
        to.write(ByteBuffer.wrap(sha.digest()));
    }

    /** Hashes a data directory or a snapshot file; the result equals that of a running member. */
    static void hashKv(Job job) throws Failure, IOException {
        Path file = job.onlyFile(
                job.line().title().substring(job.line().path().get(0).name().length() + 1));
        if (Files.isDirectory(file)) {
            requireDataDir(file);
            hashDirectory(job, file);
            return;
        }
        try (SnapshotFile snapshot = SnapshotFile.open(file)) {
            snapshot.check();
            print(job, snapshot.machine(true).hashKv(job.flags().number("rev")));
        } catch (AssertionError e) {
            throw Failure.error(file + " holds a history that does not fit together: " + e.getMessage());
        }
    }

    private static void hashDirectory(Job job, Path path) throws Failure, IOException {
        try (OfflineStore offline = job.whenUnlocked(() -> new OfflineStore(path))) {
            Rescue.of(offline).warn(job);
            print(
                    job,
                    Machine.open(offline.store(), MachineSettings.DEFAULT)
                            .hashKv(job.flags().number("rev")));
        }
    }

    private static void print(Job job, Outcome outcome) throws Failure {
        if (!(outcome instanceof Outcome.Done done && done.response() instanceof Response.HashKv hash)) {
            throw Failure.error(
                    outcome instanceof Outcome.Refused refused ? refused.error().text() : outcome.toString());
        }
        String value = Integer.toUnsignedString(hash.hash());
        String revision = Long.toString(hash.hashRevision());
        String compacted = Long.toString(hash.compactRevision());
        switch (job.format()) {
            case "simple" -> job.println(value + ", " + revision + ", " + compacted);
            case "json" ->
                job.println("{\"hash\":" + value + ",\"hashRevision\":" + revision + ",\"compactRevision\":" + compacted
                        + "}");
            case "fields" -> {
                job.println("\"Hash\" : " + value);
                job.println("\"Hash revision\" : " + revision);
                job.println("\"Compact revision\" : " + compacted);
            }
            case "table" ->
                job.io()
                        .out()
                        .print(Table.text(
                                List.of("hash", "hash revision", "compact revision"),
                                List.of(List.of(value, revision, compacted))));
            default -> throw new Failure(Failure.BAD_FEATURE, "protobuf not supported as output format");
        }
    }

    static void defragment(Job job) throws Failure, IOException {
        Path directory = TypedPaths.of(job.required("data-dir"));
        requireDataDir(directory);
        if (DataDir.isFormat1(directory)) {
            job.remark("left " + directory
                    + " as it is: it is of format 1,"
                    + " and the migration at the member's next start defragments it");
            return;
        }
        try (DataDir dir = job.whenUnlocked(() -> DataDir.open(directory));
                TableStore store = dir.openStore()) {
            long before = store.sizeBytes();
            store.defragmentAll();
            job.remark("finished defragmenting directory " + directory + ": " + Sizes.text(before) + " before, "
                    + Sizes.text(store.sizeBytes()) + " now");
        }
    }

    static void requireDataDir(Path directory) throws Failure {
        if (!DataDir.isFounded(directory)) {
            throw Failure.error(directory + " is not an akkad data directory");
        }
    }

    static void version(Job job) {
        job.println("etcdutl version: " + EtcdVersion.RELEASE);
        job.println("API version: " + EtcdVersion.MINOR);
    }

    /** Only validates: akkad's storage format does not depend on the etcd version. */
    static void migrate(Job job) throws Failure, IOException {
        Path directory = TypedPaths.of(job.required("data-dir"));
        String target = job.required("target-version");
        if (!target.matches("\\d+\\.\\d+")) {
            throw Failure.error("failed to parse target version: " + target + " is not in dotted-tri format");
        }
        requireDataDir(directory);
        DataDir.inspect(directory);
        job.println("nothing to migrate: akkad's storage does not depend on the etcd version;"
                + " use a snapshot to move to etcd");
    }
}
