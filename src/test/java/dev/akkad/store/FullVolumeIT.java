package dev.akkad.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.faults.SmallVolume;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.store.level.Directories;
import dev.akkad.store.level.NoSpaceException;
import dev.akkad.store.records.CheckpointStore;
import dev.akkad.store.state.TableStore;
import dev.akkad.store.table.TableSettings;
import dev.akkad.store.table.Tables;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Another process takes the space after the guard has seen enough of it, so the store meets a real ENOSPC, at each page
 * that it writes. It says so, stays readable and whole, and goes on when there is space.
 */
@SharesTheMachine
@Group.Disk
final class FullVolumeIT {
    private static final int PAGE_BYTES = 4096;
    private static final StoreScript SCRIPT = new StoreScript(14_000, 5_000);
    private static final TableSettings SETTINGS = new TableSettings(64 * 1024, true);

    @TempDir
    Path temp;

    private SmallVolume volume;
    private Path directory;

    @FunctionalInterface
    private interface Work {
        void run() throws IOException;
    }

    @BeforeEach
    void mount() throws IOException {
        try {
            volume = SmallVolume.mount(temp.resolve("volume"), 2);
        } catch (IOException e) {
            abort("this machine lets us mount nothing, some containers forbid it: " + e.getMessage());
        }
        directory = volume.inside().resolve("store");
        Tables.create(directory);
    }

    @AfterEach
    void unmount() {
        if (volume != null) {
            volume.close();
        }
    }

    @Test
    void aWriteIsRetried() throws IOException {
        try (Tables tables = Tables.open(directory, SETTINGS);
                TableStore store = new TableStore(tables, Fixtures.endlessSpace(temp))) {
            int refusals = 0;
            for (int index = 1; index <= 20; index++) {
                SCRIPT.stage(store);
                CheckpointStore.Sealed batch = store.seal();
                refusals += refusals(store, () -> store.write(batch));
                assertThat(SCRIPT.check(store)).isEqualTo(index);
            }
            assertThat(refusals).isGreaterThan(40);
            store.defragmentAll();
            assertNothingLeaked(store);
        }
    }

    @Test
    void aCopyIsRetried() throws IOException {
        try (Tables tables = Tables.open(directory, SETTINGS);
                TableStore store = new TableStore(tables, Fixtures.endlessSpace(temp))) {
            int refusals = 0;
            for (int round = 0; round < 5; round++) {
                SCRIPT.write(store, 8);
                try (TableStore.Steps steps = store.defragment()) {
                    for (boolean[] more = {true}; more[0]; ) {
                        refusals += refusals(store, () -> more[0] = steps.step());
                    }
                }
                SCRIPT.check(store);
                assertNothingLeaked(store);
            }
            assertThat(refusals).isGreaterThan(20);
        }
    }

    /** Tries with no space, then with a page more each time. After each try, a start must find a whole store. */
    private int refusals(TableStore store, Work work) throws IOException {
        for (int pages = 0; pages < 100; pages++) {
            volume.leave((long) pages * PAGE_BYTES);
            try {
                work.run();
                return pages;
            } catch (NoSpaceException e) {
                assertThat(store.revision(new Revision(1, 0))).isNotNull();
            } finally {
                volume.free();
                try (Tables tables = Tables.open(directory, SETTINGS);
                        TableStore started = new TableStore(tables, Fixtures.endlessSpace(temp))) {
                    assertThat(SCRIPT.check(started)).isEqualTo(store.durableIndex());
                }
            }
        }
        throw new AssertionError("refused although there is space");
    }

    /** Counts the volume's pages, so that a deleted file which is still open counts too. */
    private void assertNothingLeaked(TableStore store) throws IOException {
        long rounding = (long) Directories.list(directory).size() * PAGE_BYTES;
        assertThat((2L << 20) - volume.usableBytes()).isLessThan(store.sizeInUseBytes() + rounding + 30_000);
    }
}
