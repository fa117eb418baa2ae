package dev.akkad.store.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.base.Bytes;
import dev.akkad.machine.Machine;
import dev.akkad.machine.MachineSettings;
import dev.akkad.machine.auth.Permission;
import dev.akkad.machine.auth.User;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.Request;
import dev.akkad.store.Fixtures;
import dev.akkad.store.table.Tables;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.management.JMException;
import javax.management.ObjectName;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The account against the real heap, for each kind of record that {@code FullHeapIT} does not draw. */
@Group.Heap
final class RecordsOnTheHeapTest {
    private static final int RECORDS = 4000;
    private static final Bytes HASH = Bytes.utf8("$2a$04$" + ".".repeat(53));

    /** One wide character makes a string take two bytes for each. */
    private static final String WIDE = "\u20ac" + "n".repeat(1000);

    /** What other threads of the JVM may allocate meanwhile. */
    private static final long NOISE_BYTES = 40_000;

    private final SoftAssertions kinds = new SoftAssertions();
    private final Tables tables;
    private final TableStore store;
    private final Machine machine;

    RecordsOnTheHeapTest(@TempDir Path root) throws IOException {
        tables = Fixtures.tables(root.resolve("db"));
        store = new TableStore(tables, Fixtures.endlessSpace(root));
        machine = Machine.open(store, MachineSettings.DEFAULT);
    }

    @AfterEach
    void close() throws IOException {
        store.close();
        tables.close();
    }

    @Test
    void theAccountIsNeverTooLowAndNotFarTooHigh() throws IOException {
        // These load the classes that the others need.
        var unused = liveBytes();
        apply(i -> new AuthRequest.RoleAdd("shared" + i % 40));
        apply(i -> grant("shared0", "/" + i % 1000));
        apply(i -> new AuthRequest.UserAdd("first", HASH, false));
        apply(i -> new AuthRequest.UserGrantRole("first", "shared0"));

        measure(
                "users",
                i -> new AuthRequest.UserAdd(
                        "u" + i, Bytes.wrap(HASH.unsafeArray().clone()), false));
        measure(
                "roles in use",
                i -> new AuthRequest.RoleAdd("r" + i),
                i -> new AuthRequest.UserGrantRole("u" + i, "r" + i));
        measure("a shared role", i -> new AuthRequest.UserGrantRole("u" + i, "shared" + i % 40));
        measure("first permissions", i -> grant("r" + i, "/" + i));
        measure("permissions of shared roles", i -> grant("shared" + i % 40, "/%060d".formatted(i)));
        measure("long users", i -> new AuthRequest.UserAdd(WIDE + i, Bytes.EMPTY, true));
        measure(
                "long roles in use",
                i -> new AuthRequest.RoleAdd(WIDE + i),
                i -> new AuthRequest.UserGrantRole("u" + i, WIDE + i));
        measure("alarms", i -> new Request.Alarm(Request.Alarm.Action.ACTIVATE, i, Request.AlarmType.NOSPACE));

        kinds.assertAll();
    }

    private static Request grant(String role, String key) {
        return new AuthRequest.RoleGrantPermission(
                role, new Permission(Permission.Type.READWRITE, Bytes.utf8(key), Bytes.EMPTY));
    }

    private interface Change extends IntFunction<Request> {}

    private void measure(String kind, Change... changes) throws IOException {
        long account = -machine.heap().bytes();
        long live = -liveBytes();
        long admitted = 0;
        for (Change change : changes) {
            admitted += IntStream.range(0, RECORDS)
                    .mapToObj(change)
                    .mapToLong(machine.heap().costs()::ofGrowth)
                    .sum();
            apply(change);
        }
        account += machine.heap().bytes();
        live += liveBytes();

        System.out.printf(
                "%s: %d bytes each in the account, and %d on the heap%n", kind, account / RECORDS, live / RECORDS);
        kinds.assertThat(account).as(kind).isBetween(live - NOISE_BYTES, 2 * live + NOISE_BYTES);
        kinds.assertThat(admitted).as("what admission expects of " + kind).isGreaterThanOrEqualTo(account);
    }

    /** Afterwards all is stored, and every user has been checked once. */
    private void apply(IntFunction<Request> request) throws IOException {
        for (int i = 0; i < RECORDS; i++) {
            machine.apply(machine.appliedIndex() + 1, 1, request.apply(i));
        }
        machine.applied();
        CheckpointStoreContract.writeAll(store);
        for (User user : machine.accounts().users()) {
            assertThat(machine.accounts().permits(user, Bytes.utf8("other"), Bytes.EMPTY, Permission.Type.READ))
                    .isFalse();
        }
    }

    /** A histogram counts only what is reachable, whichever collector runs. */
    private static long liveBytes() {
        try {
            String histogram = ManagementFactory.getPlatformMBeanServer()
                    .invoke(
                            new ObjectName("com.sun.management:type=DiagnosticCommand"),
                            "gcClassHistogram",
                            new Object[] {new String[0]},
                            new String[] {String[].class.getName()})
                    .toString();
            // A collector fills the gaps that it leaves with arrays of ints, of which the records have none.
            return Pattern.compile("(?m)^ *\\d+: +\\d+ +(\\d+) +(?!\\[I|\\[J|.*Filler)\\S")
                    .matcher(histogram)
                    .results()
                    .mapToLong(row -> Long.parseLong(row.group(1)))
                    .sum();
        } catch (JMException e) {
            throw new IllegalStateException(e);
        }
    }
}
