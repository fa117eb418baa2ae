package dev.akkad.kubernetes;

import dev.akkad.backup.StoredData;
import dev.akkad.base.Bytes;
import dev.akkad.lineage.Lineage;
import dev.akkad.lineage.Position;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.storage.MachineStore;
import dev.akkad.store.DataDir;
import dev.akkad.store.OfflineStore;
import dev.akkad.store.directory.RebuildFiles;
import dev.akkad.store.level.Directories;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A member's volume. Each change is one rename, so the init container may be killed at any moment.
 *
 * <pre>
 * data/               the data directory
 * data/.epoch         the epoch that it belongs to; absent = 0
 * data.next/          what a seed is building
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

    long epoch() throws IOException {
        Path file = data.resolve(RebuildFiles.EPOCH);
        try {
            return Files.exists(file) ? Long.parseLong(Files.readString(file).strip()) : 0;
        } catch (NumberFormatException e) {
            throw new IOException(file + " holds no number", e);
        }
    }

    void setEpoch(long epoch) throws IOException {
        Directories.createPrivate(data);
        Directories.replace(data.resolve(RebuildFiles.EPOCH), (epoch + "\n").getBytes(StandardCharsets.US_ASCII));
    }

    /** Returns where the data are now. */
    Path keepFromBefore(long epoch) throws IOException {
        Path kept = beside("before-" + epoch);
        for (int number = 2; Files.exists(kept); number++) {
            kept = beside("before-" + epoch + "-" + number);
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

    /** Makes what the seed has built the data directory, if the cluster has begun its epoch. */
    void adoptNext(long epoch) throws IOException {
        if (epoch == 0 || new Volume(beside("next")).epoch() != epoch) {
            return;
        }
        if (Files.exists(data)) {
            keepFromBefore(epoch);
        }
        Directories.rename(beside("next"), data);
    }

    /** The data in place, and those aside, without reading their stores. */
    List<Holding> holdings() throws IOException {
        List<Holding> holdings = new ArrayList<>();
        String name = data.getFileName().toString();
        for (Path directory :
                Directories.named(data.resolveSibling("."), Pattern.quote(name) + "(?!\\.next$)([._-].*)?")) {
            Volume held = new Volume(directory);
            if (Files.isDirectory(directory) && held.hasData()) {
                holdings.add(new Holding(
                        Holding.IN_PLACE + directory.getFileName().toString().substring(name.length()),
                        held.epoch(),
                        held.memberId(),
                        "",
                        Position.of(Lineage.UNKNOWN),
                        0,
                        lastWrite(directory)));
            }
        }
        return holdings;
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
    Holding read(Holding holding) throws IOException {
        Path directory = pathOf(holding.directory());
        if (!DataDir.isFounded(directory)) {
            throw new IOException("it has no member's identity");
        }
        try (OfflineStore offline = new OfflineStore(directory)) {
            MachineStore store = offline.storeWithoutValues();
            Bytes own = store.get(MachineStore.Bucket.MEMBERS, Bytes.utf8(Long.toHexString(holding.member())));
            return new Holding(
                    holding.directory(),
                    holding.epoch(),
                    holding.member(),
                    own == null
                            ? ""
                            : Peers.hostOf(MemberRecord.decode(own).peerUrls().get(0)),
                    StoredData.positionOf(store),
                    StoredData.unstoredCommands(offline),
                    holding.time());
        }
    }

    /** Puts data that lie aside in place. After a crash, the next call goes on. */
    void bringBack(String directory, long epoch) throws IOException {
        Path aside = pathOf(directory);
        if (!aside.equals(data) && new Volume(aside).hasData()) {
            new Volume(aside).setEpoch(epoch);
            if (Files.exists(data)) {
                keepFromBefore(epoch);
            }
            Directories.rename(aside, data);
        }
        if (!hasData() || !aside.equals(data) && epoch() != epoch) {
            throw new IOException("its volume has no " + directory);
        }
    }

    private Path pathOf(String directory) {
        return data.resolveSibling(data.getFileName() + directory.substring(Holding.IN_PLACE.length()));
    }

    private Path beside(String suffix) {
        return data.resolveSibling(data.getFileName() + "." + suffix);
    }
}
