package dev.akkad.machine.tenant;

import static dev.akkad.machine.MachineKit.delete;
import static dev.akkad.machine.MachineKit.keys;
import static dev.akkad.machine.MachineKit.put;
import static dev.akkad.machine.MachineKit.then;
import static dev.akkad.machine.MachineKit.txn;
import static dev.akkad.machine.tenant.TenantKit.NO_LIMITS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.machine.Machine;
import dev.akkad.machine.MachineKit;
import dev.akkad.machine.MachineSettings;
import dev.akkad.machine.auth.Amounts;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.StandbyRequest;
import dev.akkad.store.level.SpaceGuard;
import dev.akkad.store.records.CheckpointStore;
import dev.akkad.store.state.TableStore;
import dev.akkad.store.table.TableSettings;
import dev.akkad.store.table.Tables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TenantTalliesTest {
    private final MachineKit kit = new MachineKit();

    /** Tenants come and go, and members restart, in the middle of a compaction, whose removals may not be durable. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void theTalliesEqualARecountOfRealTablesAfterEveryStep(long seed, @TempDir Path root) throws IOException {
        Random random = new Random(seed);
        Tables.create(root);
        try (Tables tables = Tables.open(root, TableSettings.STANDARD.withoutSync())) {
            for (int start = 0; start < 6; start++) {
                try (TableStore store = new TableStore(tables, SpaceGuard.without(root))) {
                    Machine machine = Machine.open(store, MachineSettings.DEFAULT);
                    for (int step = 0; step < 150; step++) {
                        Recount.assertAgrees("start " + start + ", step " + step, machine, store);
                        step(random, machine, store);
                    }
                }
            }
        }
    }

    private static void step(Random random, Machine machine, TableStore store) throws IOException {
        String name = TenantKit.NAMES.get(random.nextInt(3));
        Request request = switch (random.nextInt(20)) {
            case 0, 1 -> TenantKit.add(name, NO_LIMITS);
            case 2 -> new AuthRequest.TenantRemove(name);
            case 3 -> new Request.Compact(machine.revision() - random.nextInt(3), false);
            case 4 -> new Request.LeaseGrant(1, 60, name);
            case 5 -> new Request.LeaseRevoke(1);
            default -> TenantKit.drawWrite(random, machine.lease(1) == null ? 0 : 1);
        };
        machine.apply(machine.appliedIndex() + 1, 1, request);
        machine.compactSome(1, Long.MAX_VALUE);
        machine.applied();
        CheckpointStore.Sealed sealed = random.nextInt(5) == 0 ? store.seal() : null;
        if (sealed != null) {
            store.write(sealed);
        }
    }

    /** The prefixes begin and end within leaves of the index, which hold packed, overwritten and deleted keys. */
    @Test
    void aCountAcrossManyLeavesEqualsARecount(@TempDir Path root) throws IOException {
        Random random = new Random(1);
        Tables.create(root);
        try (Tables tables = Tables.open(root, TableSettings.STANDARD.withoutSync())) {
            try (TableStore store = new TableStore(tables, SpaceGuard.without(root))) {
                Machine machine = Machine.open(store, MachineSettings.DEFAULT);
                for (int i = 0; i < 3000; i++) {
                    String key = "/%s/%d"
                            .formatted(TenantKit.NAMES.get(i % 3), 1L << random.nextInt(40) | random.nextInt(30));
                    Request request = i % 7 == 0
                            ? MachineKit.delete(MachineKit.key(key))
                            : MachineKit.put(key, "v".repeat(random.nextInt(2000)));
                    machine.apply(i + 1L, 1, request);
                }
                TenantKit.NAMES.forEach(
                        name -> machine.apply(machine.appliedIndex() + 1, 1, TenantKit.add(name, NO_LIMITS)));
                machine.applied();
                Recount.assertAgrees("when added", machine, store);
                store.write(Objects.requireNonNull(store.seal()));
            }
            try (TableStore store = new TableStore(tables, SpaceGuard.without(root))) {
                Machine machine = Machine.open(store, MachineSettings.DEFAULT);
                assertThat(machine.tenants().all())
                        .hasSize(3)
                        .allMatch(usage -> usage.used().keys() > 300);
                Recount.assertAgrees("after a start", machine, store);
            }
        }
    }

    /** If tombstones counted, a full tenant that is alone could never make the revision that lets them go. */
    @Test
    void aCompactionRightAfterADeleteFreesEverything() {
        kit.done(TenantKit.add("a", NO_LIMITS));
        kit.done(then(put("/a/1", "v"), put("/a/2", "v")));
        kit.done(delete(keys("/a/", "/a0")));

        assertThat(usage().used()).isEqualTo(new Amounts(800, 0, 0));
        kit.compactFully(kit.machine.revision());
        assertThat(usage().used()).isEqualTo(Amounts.ZERO);
    }

    private TenantUsage usage() {
        return kit.machine.tenants().all().getFirst();
    }

    @Test
    void aTransactionGrowsEachTenantByItsLargerBranch() {
        kit.done(TenantKit.add("a", new Amounts(1 << 20, 2, Amounts.UNLIMITED)));
        kit.done(TenantKit.add("b", NO_LIMITS));
        kit.done(put("/a/0", ""));
        Request both = txn(
                List.of(),
                List.of(put("/a/0", ""), then(put("/a/1", "")), put("/c/", "")),
                List.of(put("/a/2", ""), put("/b/1", ""), delete(keys("/a/", "/b0"))));

        assertThat(kit.machine.tenants().growth(both))
                .isEqualTo(Map.of("a", new Amounts(800, 1, 0), "b", new Amounts(400, 1, 0)));
    }

    @Test
    void aPutThatKeepsItsValueCountsThatValue() {
        kit.done(TenantKit.add("a", NO_LIMITS));
        kit.done(put("/a/0", "v".repeat(100_000)));
        Request again = new Request.Put(Bytes.utf8("/a/0"), Bytes.EMPTY, 0, false, true, false);
        Amounts foreseen = kit.machine.tenants().growth(again).getOrDefault("a", Amounts.ZERO);
        long before = usage().used().bytes();

        kit.done(again);
        assertThat(usage().used().bytes() - before).isBetween(100_000L, foreseen.bytes());
    }

    @Test
    void deletesRevocationsAndReplaysGrowNobody() {
        kit.done(TenantKit.add("a", TenantKit.bytes(0)));
        Request replay = new StandbyRequest.Replay(
                0, List.of(), 2, List.of(new StandbyRequest.Replayed(List.of(put("/a/0", "")), 0)), List.of());

        assertThat(List.of(then(delete(keys("/a/", "/a0"))), new Request.LeaseRevoke(1), replay))
                .allSatisfy(request ->
                        assertThat(kit.machine.tenants().growth(request)).isEmpty());
    }

    @Test
    void theWarningSaysWhetherDeletingOrCompactingHelps() {
        kit.done(TenantKit.add("a", TenantKit.bytes(100_000)));
        kit.done(put("/a/0", "v".repeat(45_000)));
        assertThat(usage().warnings()).isEmpty();
        assertThat(usage().afterRefusal(new Amounts(60_000, 0, 0)).warnings())
                .singleElement()
                .asString()
                .contains("Deleting keys helps");
        assertThat(usage().afterRefusal(new Amounts(200_000, 0, 0)).warnings())
                .singleElement()
                .asString()
                .contains("only a higher limit helps");

        kit.done(put("/a/0", "v".repeat(45_000)));
        assertThat(usage().warnings()).singleElement().asString().contains("A compaction helps");
    }
}
