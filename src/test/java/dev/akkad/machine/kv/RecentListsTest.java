package dev.akkad.machine.kv;

import static dev.akkad.machine.MachineKit.ALL;
import static dev.akkad.machine.MachineKit.delete;
import static dev.akkad.machine.MachineKit.get;
import static dev.akkad.machine.MachineKit.key;
import static dev.akkad.machine.MachineKit.kv;
import static dev.akkad.machine.MachineKit.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.machine.Machine;
import dev.akkad.machine.MachineKit;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.mvcc.StoredKeyValues;
import dev.akkad.machine.request.Request.RangeOptions;
import dev.akkad.machine.request.Request.RevisionFilter;
import dev.akkad.machine.request.Request.SortOrder;
import dev.akkad.machine.request.Request.SortTarget;
import dev.akkad.store.DataDir;
import dev.akkad.store.directory.Identity;
import dev.akkad.store.memory.Disk;
import dev.akkad.store.memory.DiskFaults;
import dev.akkad.store.memory.DiskListener;
import dev.akkad.store.state.TableStore;
import java.io.IOException;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test checks its earlier lists last, which keeps them in memory. */
class RecentListsTest {
    private static final String OLD = "o".repeat(2_000);
    private static final String NEW = "n".repeat(2_000);

    private final MachineKit kit = new MachineKit();
    private DataDir data;
    private TableStore store;

    @BeforeEach
    void useAStoreOnDisk(@TempDir Path directory) throws IOException {
        data = DataDir.open(directory);
        data.found(new Identity(1, 1, "m"));
        store = data.openStore();
        kit.machine = Machine.open(store, kit.settings);
    }

    @AfterEach
    void close() throws IOException {
        store.close();
        data.close();
    }

    private static Map<Revision, Bytes> records(List<KeyValue> list) {
        return ((StoredKeyValues) list).shared();
    }

    @Test
    void aListSharesWhatIsUnchangedWithOneThatIsStillHeld() throws IOException {
        List.of("a", "b", "c").forEach(key -> kit.done(put(key, OLD)));
        store.write(store.seal());
        List<KeyValue> first = kit.range(ALL).kvs();
        kit.done(put("b", NEW));
        kit.done(delete(key("c")));

        List<KeyValue> second = kit.range(ALL).kvs();

        Revision ofA = new Revision(2, 0);
        assertThat(records(second).get(ofA)).isNotNull().isSameAs(records(first).get(ofA));
        assertThat(kit.range(get(ALL, 4)).kvs()).isEqualTo(first);
        assertThat(second).containsExactly(kv("a", 2, 2, 1, OLD, 0), kv("b", 3, 5, 2, NEW, 0));
    }

    @Test
    void listsWithAndWithoutValuesShareNothing() {
        String longKey = "k".repeat(2_000);
        var keysOnly = new RangeOptions(0, SortOrder.NONE, SortTarget.KEY, true, false, RevisionFilter.NONE);
        kit.done(put(longKey, OLD));

        List<KeyValue> keys = kit.range(ALL, keysOnly).kvs();
        List<KeyValue> whole = kit.range(ALL).kvs();

        assertThat(kit.range(ALL, keysOnly).kvs()).isEqualTo(keys).containsExactly(kv(longKey, 2, 2, 1, "", 0));
        assertThat(whole).containsExactly(kv(longKey, 2, 2, 1, OLD, 0));
    }

    @Test
    void aSimulatedStoreSeesEveryReadWhateverIsStillHeld() throws IOException {
        AtomicInteger reads = new AtomicInteger();
        Disk disk = new Disk(new DiskListener() {});
        disk.faults(new DiskFaults() {
            @Override
            public void reads() {
                reads.incrementAndGet();
            }
        });
        kit.machine = Machine.open(disk.open().openStore(), kit.settings);
        kit.done(put("a", OLD));

        List<KeyValue> first = kit.range(ALL).kvs();

        assertThat(kit.range(ALL).kvs()).isEqualTo(first);
        assertThat(reads).hasValue(2);
    }

    @Test
    void neitherTheStoreNorALaterListRetainsAList() {
        kit.done(put("a", OLD));
        Reference<?> earlier = new WeakReference<>(records(kit.range(ALL).kvs()));
        List<KeyValue> held = kit.range(ALL).kvs();
        Reference<?> last = new WeakReference<>(records(kit.range(ALL).kvs()));

        System.gc();

        assertThat(earlier.get()).isNull();
        assertThat(last.get()).isNull();
        assertThat(kit.range(ALL).kvs()).isEqualTo(held);
    }
}
