package dev.akkad.store.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.Group;
import dev.akkad.Slow;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.store.Fixtures;
import dev.akkad.store.StoreScript;
import dev.akkad.store.level.DamagedException;
import dev.akkad.store.level.Directories;
import dev.akkad.store.records.CheckpointStore;
import dev.akkad.store.table.TableSettings;
import dev.akkad.store.table.Tables;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.SortedMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever happens to its files, a store is exactly what was written last, or it says that it is damaged. */
@Slow
final class StoreDamageTest {
    private static final StoreScript SCRIPT = new StoreScript(10, 4);
    /** Four batches to a table, and a catalog of several records. */
    private static final TableSettings SETTINGS = new TableSettings(3_072, false);

    private static final int BATCHES = 22;

    @TempDir
    Path directory;

    private List<Path> files;

    @BeforeEach
    void fill() throws IOException {
        Tables.create(directory);
        try (Tables tables = Tables.open(directory, SETTINGS);
                TableStore store = store(tables)) {
            SCRIPT.write(store, BATCHES);
        }
        files = Directories.list(directory);
        assertThat(files).as("a catalog, sealed tables and an open one").hasSizeGreaterThan(3);
    }

    private TableStore store(Tables tables) throws IOException {
        return new TableStore(tables, Fixtures.endlessSpace(directory));
    }

    /** Damage that a client's read meets must also be found by a start or a scrub, with no client asking. */
    private boolean isNoticed(String what) throws IOException {
        try (Tables tables = Tables.open(directory, SETTINGS);
                TableStore store = store(tables)) {
            try {
                assertThat(SCRIPT.check(store)).as("applied index").isEqualTo(BATCHES);
                return false;
            } catch (UncheckedIOException e) {
                assertThat(e).hasCauseInstanceOf(DamagedException.class);
                assertThatThrownBy(() -> store.scrub(Long.MAX_VALUE)).isInstanceOf(DamagedException.class);
                return true;
            }
        } catch (DamagedException e) {
            assertThat(e).hasMessageContaining(directory.toString());
            return true;
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(what, e);
        }
    }

    @Test
    @Group.Units
    void noFlippedByteChangesTheContents() throws IOException {
        for (Path file : files) {
            byte[] sound = Files.readAllBytes(file);
            int noticed = 0;
            for (int at = 0; at < sound.length; at++) {
                byte[] flipped = sound.clone();
                flipped[at] ^= (byte) (1 << at % 8);
                Files.write(file, flipped, StandardOpenOption.WRITE); // truncating would make ext4 flush
                noticed += isNoticed("byte " + at + " of " + file) ? 1 : 0;
            }
            Files.write(file, sound);
            assertThat(noticed).as("%s", file).isPositive();
        }
    }

    @Test
    @Group.Units
    void aShortenedFileIsRefused() throws IOException {
        for (Path file : files) {
            byte[] sound = Files.readAllBytes(file);
            try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
                for (int length = sound.length - 1; length >= 0; length--) {
                    open.setLength(length);
                    assertThat(isNoticed(length + " bytes of " + file)).isTrue();
                }
            }
            Files.write(file, sound);
        }
    }

    @Test
    void aMissingFileIsRefusedAndTheOthersStay() throws IOException {
        for (Path file : files) {
            byte[] sound = Files.readAllBytes(file);
            Files.delete(file);
            SortedMap<Path, String> before = FileTree.hashes(directory);
            assertThat(isNoticed("without " + file)).isTrue();
            assertThat(FileTree.hashes(directory)).isEqualTo(before);
            Files.write(file, sound);
        }
    }

    @Test
    void aFileInThePlaceOfAnotherIsRefused() throws IOException {
        for (Path file : files) {
            byte[] sound = Files.readAllBytes(file);
            for (Path other : files) {
                if (!other.equals(file)) {
                    Files.write(file, Files.readAllBytes(other));
                    assertThat(isNoticed(other + " in the place of " + file)).isTrue();
                }
            }
            Files.write(file, sound);
        }
    }

    /** A copy must not give a damaged value a fresh checksum. */
    @Test
    void aValueThatRotsAfterTheStartIsNeitherServedNorCopied() throws IOException {
        try (Tables tables = Tables.open(directory, SETTINGS);
                TableStore store = store(tables)) {
            byte[] bytes = Files.readAllBytes(files.get(0));
            bytes[40] ^= 1;
            Files.write(files.get(0), bytes);

            assertThatThrownBy(() -> SCRIPT.check(store)).hasCauseInstanceOf(DamagedException.class);
            assertThatThrownBy(store::defragmentAll).isInstanceOf(DamagedException.class);
            try (CheckpointStore.Snapshot snapshot = store.snapshot()) {
                assertThatThrownBy(() -> snapshot.next(1 << 20)).hasCauseInstanceOf(DamagedException.class);
            }
        }
        assertThat(isNoticed("after the next start")).isTrue();
    }
}
