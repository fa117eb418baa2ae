package dev.akkad.kubernetes;

import dev.akkad.store.DataDir;
import dev.akkad.store.directory.RebuildFiles;
import dev.akkad.store.level.Directories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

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
record Volume(Path data) {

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
        return epochOf(data);
    }

    private static long epochOf(Path directory) throws IOException {
        Path file = directory.resolve(RebuildFiles.EPOCH);
        try {
            return Files.exists(file) ? Long.parseLong(Files.readString(file).strip()) : 0;
        } catch (NumberFormatException e) {
            throw new IOException(file + " holds no number", e);
        }
    }

    static void setEpoch(Path directory, long epoch) throws IOException {
        Directories.createPrivate(directory);
        Directories.replace(directory.resolve(RebuildFiles.EPOCH), (epoch + "\n").getBytes(StandardCharsets.US_ASCII));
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
        if (epoch == 0 || epochOf(beside("next")) != epoch) {
            return;
        }
        if (Files.exists(data)) {
            keepFromBefore(epoch);
        }
        Directories.rename(beside("next"), data);
    }

    private Path beside(String suffix) {
        return data.resolveSibling(data.getFileName() + "." + suffix);
    }
}
