package dev.akkad.tools.backup.storage;

import dev.akkad.base.input.FileText;
import dev.akkad.base.input.Typed;
import dev.akkad.base.input.TypedPaths;
import dev.akkad.member.consensus.witness.WitnessStore;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Values;
import dev.akkad.tools.session.BackupFlags;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Opens the witness that a file names. The file has the format of a {@link BackupFile}, with only the target and the
 * flags for S3. Opening does not touch the storage, which may be down, and the result needs no closing.
 */
public final class WitnessFile {
    /** It includes the time to load the SDK and to find credentials. */
    private static final Duration S3_DEADLINE = Duration.ofSeconds(20);

    /** A directory has no other time-out, so "Healthy" outlasts one that hangs by this and the checks' interval. */
    private static final Duration DIRECTORY_DEADLINE = Duration.ofSeconds(10);

    private static final Duration S3_FIRST_TIMEOUT = Duration.ofSeconds(1);
    private static final int S3_THREADS_MAX = 8;

    private WitnessFile() {}

    public static WitnessStore open(Path file) throws Failure, IOException {
        return open(file, null, List.of());
    }

    /** Refuses a witness that overlaps the backup or the member's data. {@code WitnessHook} calls it by name. */
    public static WitnessStore open(Path file, @Nullable Path backupFile, List<Path> dataDirectories)
            throws Failure, IOException {
        BackupFile witness = BackupFile.read(file);
        Values flags = new Values(BackupFlags.STORAGE);
        witness.offerTo(flags, name -> true);
        List<String> others = new ArrayList<>();
        dataDirectories.forEach(directory -> others.add(directory.toString()));
        Optional.ofNullable(backupFile).flatMap(WitnessFile::backupTarget).ifPresent(others::add);
        WitnessStore store = store(witness.target(), flags, others);
        for (String other : others) {
            if (Targets.overlap(witness.target(), other)) {
                throw Failure.arguments("the witness " + witness.target() + " overlaps " + other
                        + "; keep it apart from backups and data directories, which get copied, restored and deleted");
            }
        }
        return store;
    }

    private static WitnessStore store(String target, Values flags, List<String> others) throws Failure {
        Optional<Targets.Bucket> bucket = Targets.bucket(target);
        if (bucket.isPresent()) {
            S3Settings settings = S3Settings.of(flags, Typed.environment());
            return new ThreadedWitness(
                    new S3Witness(settings, bucket.get(), S3_FIRST_TIMEOUT), S3_THREADS_MAX, S3_DEADLINE);
        }
        List<Path> directories = others.stream()
                .filter(other -> Targets.bucket(other).isEmpty())
                .map(other -> TypedPaths.of(other).toAbsolutePath().normalize())
                .toList();
        return new ThreadedWitness(
                new DirectoryWitness(Targets.directory(target, flags), directories), 1, DIRECTORY_DEADLINE);
    }

    /** Only one member needs to have that file, and a mistake in it stops none. */
    private static Optional<String> backupTarget(Path backupFile) {
        try {
            return Optional.of(BackupFile.read(backupFile).target());
        } catch (Failure | IOException e) {
            LoggerFactory.getLogger(WitnessFile.class)
                    .warn("cannot check that the witness is apart from the backup: {}", FileText.of(e));
            return Optional.empty();
        }
    }
}
