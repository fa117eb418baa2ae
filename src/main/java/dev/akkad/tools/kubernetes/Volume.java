package dev.akkad.tools.kubernetes;

import dev.akkad.base.Bytes;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.lineage.Position;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.storage.MachineStore;
import dev.akkad.store.DataDir;
import dev.akkad.store.OfflineStore;
import dev.akkad.store.directory.RebuildFiles;
import dev.akkad.store.level.Directories;
import dev.akkad.tools.backup.StoredData;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A member's volume. Each change is one rename, so the init container may be killed at any moment.
 *
 * <pre>
 * data/               the data directory
 * data/.epoch         the incarnation that it belongs to; absent = 0
 * data.next/          what a founder is building
 * data.removed/       the data of the last member here that was removed
 * data.before-EPOCH/  the data from before a recovery; never deleted
 * </pre>
 */
class Volume {
    private final Path data;

    Volume(Path data) {
        this.data = data;
    }

    /** Damaged files count, because they may hold what no backup has. */
    boolean hasData() {
        return DataDir.isFounded(data)
                || Files.isDirectory(data.resolve("member")) && DataDir.hasLog(data)
                || new RebuildFiles(data).hasFilesAside();
    }

    /** 0 = unknown. */
    long memberId() throws IOException {
        return new RebuildFiles(data).memberId();
    }

    long incarnation() throws IOException {
        Path file = data.resolve(RebuildFiles.EPOCH);
        try {
            return Files.exists(file) ? Long.parseLong(Files.readString(file).strip()) : 0;
        } catch (NumberFormatException e) {
            throw new IOException(file + " holds no number", e);
        }
    }

    void setIncarnation(long incarnation) throws IOException {
        Directories.createPrivate(data);
        Directories.replace(data.resolve(RebuildFiles.EPOCH), (incarnation + "\n").getBytes(StandardCharsets.US_ASCII));
    }

    /** Returns where the data are now. */
    Path keepFromBefore(long incarnation) throws IOException {
        Path kept = beside("before-" + incarnation);
        for (int number = 2; Files.exists(kept); number++) {
            kept = beside("before-" + incarnation + "-" + number);
        }
        Directories.rename(data, kept);
        return kept;
    }

    /** Returns where the data are now. */
    Path keepAsRemoved() throws IOException {
        Path kept = beside("removed");
        Directories.delete(kept);
        Directories.rename(data, kept);
        return kept;
    }

    /** Deletes what an earlier attempt has left there. */
    Path newNext() throws IOException {
        Directories.delete(beside("next"));
        return beside("next");
    }

    /** Makes what the founder has built the data directory, if the cluster has begun its incarnation. */
    void adoptNext(long incarnation) throws IOException {
        if (incarnation == 0 || new Volume(beside("next")).incarnation() != incarnation) {
            return;
        }
        if (Files.exists(data)) {
            keepFromBefore(incarnation);
        }
        Directories.rename(beside("next"), data);
    }

    /** The data in place, and those aside, without reading their stores. */
    List<DataDirectory> directories() throws IOException {
        List<DataDirectory> directories = new ArrayList<>();
        String name = data.getFileName().toString();
        for (Path directory :
                Directories.named(data.resolveSibling("."), Pattern.quote(name) + "(?!\\.next$)([._-].*)?")) {
            Volume held = new Volume(directory);
            if (Files.isDirectory(directory) && held.hasData()) {
                directories.add(new DataDirectory(
                        DataDirectory.IN_PLACE
                                + directory.getFileName().toString().substring(name.length()),
                        held.incarnation(),
                        held.memberId(),
                        "",
                        Position.of(Lineage.UNKNOWN),
                        0,
                        lastWrite(directory)));
            }
        }
        return directories;
    }

    Optional<DataDirectory> inPlace() throws IOException {
        return directories().stream().filter(DataDirectory::isInPlace).findAny();
    }

    private static Instant lastWrite(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return Instant.ofEpochMilli(files.map(Path::toFile)
                    .filter(file -> file.isFile() && !file.getName().equals("lock"))
                    .mapToLong(File::lastModified)
                    .max()
                    .orElse(0));
        }
    }

    /** Adds what its store and its journal say. */
    DataDirectory read(DataDirectory unread) throws IOException {
        Path directory = pathOf(unread.name());
        if (!DataDir.isFounded(directory)) {
            throw new IOException("it has no member's identity");
        }
        try (OfflineStore offline = new OfflineStore(directory)) {
            MachineStore store = offline.storeWithoutValues();
            Bytes own = store.get(MachineStore.Bucket.MEMBERS, Bytes.utf8(Long.toHexString(unread.member())));
            return new DataDirectory(
                    unread.name(),
                    unread.incarnation(),
                    unread.member(),
                    own == null
                            ? ""
                            : Peers.hostOf(MemberRecord.decode(own).peerUrls().get(0)),
                    StoredData.positionOf(store),
                    StoredData.unstoredCommands(offline),
                    unread.time());
        }
    }

    /** Puts data that lie aside in place. After a crash, the next call goes on. */
    void bringBack(String directory, long incarnation) throws IOException {
        Path aside = pathOf(directory);
        if (!aside.equals(data) && new Volume(aside).hasData()) {
            new Volume(aside).setIncarnation(incarnation);
            if (Files.exists(data)) {
                keepFromBefore(incarnation);
            }
            Directories.rename(aside, data);
        }
        if (!hasData() || !aside.equals(data) && incarnation() != incarnation) {
            throw new IOException("its volume has no " + directory);
        }
    }

    private Path pathOf(String directory) {
        return data.resolveSibling(data.getFileName() + directory.substring(DataDirectory.IN_PLACE.length()));
    }

    private Path beside(String suffix) {
        return data.resolveSibling(data.getFileName() + "." + suffix);
    }
}
