package dev.akkad.member.keyspace.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.base.Bytes;
import dev.akkad.machine.Machine;
import dev.akkad.machine.MachineSettings;
import dev.akkad.machine.mvcc.IndexCache;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.Request;
import dev.akkad.store.level.Directories;
import dev.akkad.store.level.SpaceGuard;
import dev.akkad.store.state.TableStore;
import dev.akkad.store.table.TableSettings;
import dev.akkad.store.table.Tables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class IndexCacheKeeperTest {
    private static final int BATCH = 1_000;
    private static final int KEYS = IndexCache.KEYS_MIN + BATCH;

    @TempDir
    private Path root;

    private Tables tables;
    private TableStore store;
    private Machine machine;
    private long usableBytes = 1L << 40;
    private boolean hasAmpleSpace = true;
    private long defragmentations;
    private long millis;
    private final IndexCacheKeeper keeper =
            new IndexCacheKeeper(() -> machine, () -> hasAmpleSpace, () -> defragmentations, () -> millis);

    @BeforeEach
    void fill() throws IOException {
        Tables.create(root);
        tables = Tables.open(root, TableSettings.STANDARD.withoutSync());
        openMachine();
        putAndCompact(KEYS);
    }

    private void openMachine() throws IOException {
        store = new TableStore(
                tables, new SpaceGuard(() -> usableBytes, new SpaceGuard.Marks(0, 0, 0), root.resolve("reserve")));
        machine = Machine.open(store, new MachineSettings(BATCH, 1L << 30, 1));
    }

    @AfterEach
    void close() {
        store.close();
        tables.close();
    }

    @Test
    @Group.Units
    void itRewritesAfterManyChangesAtOnceAndAfterFewLater() throws IOException {
        assertThat(isFreshAfterWork()).isTrue();

        putAndCompact(KEYS / 5);
        assertThat(isFreshAfterWork()).isFalse();
        putAndCompact(KEYS / 4);
        assertThat(isFreshAfterWork()).isTrue();

        putAndCompact(1);
        assertThat(isFreshAfterWork()).isFalse();
        millis += IndexCacheKeeper.OUTDATED_MAX.toMillis() - 1;
        putAndCompact(1);
        assertThat(isFreshAfterWork()).isFalse();
        millis++;
        assertThat(isFreshAfterWork()).isTrue();

        putAndCompact(1);
        defragmentations++;
        assertThat(isFreshAfterWork()).isTrue();

        apply(new Request.DeleteRange(KeyRange.prefixed(Bytes.utf8("k1")), false));
        putAndCompact(1);
        assertThat(isFreshAfterWork()).isFalse();
        assertThat(files()).as("too few keys").isEmpty();
    }

    @Test
    void itLeavesScarceSpaceToTheStore() throws IOException {
        keeper.step();
        assertThat(files()).containsExactly("index-cache.part");
        hasAmpleSpace = false;
        keeper.step();
        assertThat(files()).isEmpty();

        hasAmpleSpace = true;
        assertThat(isFreshAfterWork()).isTrue();

        putAndCompact(KEYS / 4);
        failForLackOfSpace();

        putAndCompact(1);
        assertThat(isFreshAfterWork()).isFalse();
        millis += IndexCacheKeeper.RETRY_DELAY.toMillis();
        assertThat(isFreshAfterWork()).isTrue();
    }

    @Test
    @Group.Units
    void aCacheThatWasInTheWayOfItsSuccessorIsReplacedWithoutAnotherCompaction() throws IOException {
        assertThat(isFreshAfterWork()).isTrue();
        putAndCompact(KEYS / 4);
        failForLackOfSpace();

        millis += IndexCacheKeeper.RETRY_DELAY.toMillis();

        assertThat(isFreshAfterWork()).isTrue();
    }

    @Test
    void aFailureDoesNotDelayTheCacheOfTheNextStore() throws IOException {
        failForLackOfSpace();

        store.close();
        openMachine();

        assertThat(isFreshAfterWork()).isTrue();
    }

    @Test
    void aRestartedKeyspaceGetsACacheAndTheNextOneUsesIt() throws IOException {
        keeper.step();
        store.close();
        openMachine();
        assertThat(isFreshAfterWork()).isTrue();
        assertThat(files()).containsExactly("index-cache");

        store.close();
        openMachine();
        assertThat(machine.indexCache().revision()).isEqualTo(machine.revision());
        assertThat(keeper.step()).isEqualTo(IndexCacheKeeper.CHECK_INTERVAL);
    }

    @Test
    void itCommitsNothingIntoAStoreThatWasClosed() throws IOException {
        keeper.step();
        tables.close();

        assertThat(isFreshAfterWork()).isFalse();
        assertThat(files()).containsExactly("index-cache.part");
    }

    private void failForLackOfSpace() throws IOException {
        usableBytes = 5 << 20;
        assertThat(isFreshAfterWork()).isFalse();
        assertThat(files()).isEmpty();
        usableBytes = 1L << 40;
    }

    private boolean isFreshAfterWork() {
        assertThat(IntStream.range(0, 10).anyMatch(step -> keeper.step().equals(IndexCacheKeeper.CHECK_INTERVAL)))
                .as("the work ends")
                .isTrue();
        return machine.indexCache().revision() == machine.revision();
    }

    private List<String> files() throws IOException {
        return Directories.named(root, "index-cache.*").stream()
                .map(file -> file.getFileName().toString())
                .toList();
    }

    private void putAndCompact(int keys) throws IOException {
        for (int from = 0; from < keys; from += BATCH) {
            List<Request.Op> puts = IntStream.range(from, Math.min(keys, from + BATCH))
                    .<Request.Op>mapToObj(
                            i -> new Request.Put(Bytes.utf8("k" + i), Bytes.EMPTY, 0, false, false, false))
                    .toList();
            apply(new Request.Txn(List.of(), puts, List.of()));
        }
        apply(new Request.Compact(machine.revision(), false));
        machine.compactSome(Integer.MAX_VALUE, Long.MAX_VALUE);
        machine.applied();
        store.write(Objects.requireNonNull(store.seal()));
    }

    private void apply(Request request) {
        machine.apply(machine.appliedIndex() + 1, 1, request);
    }
}
