package dev.akkad.server;

import dev.akkad.base.input.FileText;
import dev.akkad.member.consensus.witness.WitnessStore;
import dev.akkad.server.config.BackupLocation;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.flags.StartupException;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The server's only link to a witness's storage. Without {@code --witness-file} it loads no class of it. */
final class WitnessHook {
    private WitnessHook() {}

    /** A wiped survivor would serve an empty cluster, and its waiting peer is no leader that could summon it. */
    static void requireNoLoneFounder(ServerSettings settings) {
        if (settings.witnessFile() != null && settings.peer().initialCluster().size() == 1) {
            throw StartupException.settings(
                    "a member with --witness-file founds no cluster alone, because it cannot tell whether it has"
                            + " lost the data of a pair; name both members in --initial-cluster");
        }
    }

    /** Reads the file, and does not touch the storage. */
    static Optional<WitnessStore> open(ServerSettings settings) {
        Path file = settings.witnessFile();
        if (file == null) {
            return Optional.empty();
        }
        BackupLocation backup = settings.backup();
        List<Path> data = Stream.concat(Stream.of(settings.dataDir()), Stream.ofNullable(settings.walDir()))
                .toList();
        try {
            return Optional.of((WitnessStore) LibraryLoader.storage()
                    .loadClass("dev.akkad.tools.backup.storage.WitnessFile")
                    .getMethod("open", Path.class, Path.class, List.class)
                    .invoke(null, file, backup == null ? null : backup.file(), data));
        } catch (IOException | URISyntaxException | ReflectiveOperationException | LinkageError e) {
            throw StartupException.settings(
                    "--witness-file: " + FileText.of(Objects.requireNonNullElse(e.getCause(), e)));
        }
    }
}
