package dev.akkad.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.akkad.Judges;
import dev.akkad.SharesTheMachine;
import dev.akkad.Tier;
import dev.akkad.it.cluster.SystemCalls;
import dev.akkad.store.level.Directories;
import dev.akkad.store.level.LevelDriver;
import dev.akkad.store.level.LevelSettings;
import dev.akkad.store.level.SpaceGuard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The power fails at every sync of a process that founds a directory, writes several MiB, compacts, and reopens it.
 * What is on disk must then open, hold everything acknowledged, and accept more writes.
 */
@SharesTheMachine
@Tier.Faults
final class PowerCutIT {
    private static final int WRITES = 24;
    private static final String CALLS =
            "/^(open|mkdir|unlink|rename)(at2?)?$,write,writev,ftruncate,mmap,msync,fsync,fdatasync";

    @TempDir
    Path temp;

    /** Logs of the journal grow beyond one MiB; the store makes a table every few writes. */
    private static DataDir.Settings settings(LevelDriver driver) {
        LevelSettings small = Fixtures.small(driver);
        return new DataDir.Settings(
                small.withGenerationBytes(1_500_000),
                Fixtures.SMALL_TABLES,
                new SpaceGuard.Marks(0, 0, 0),
                null,
                false);
    }

    static final class Writing {
        private Writing() {}

        public static void main(String[] arguments) throws IOException {
            for (int writes : List.of(WRITES - 2, 2)) {
                try (OpenDirectory open =
                        new OpenDirectory(Path.of(arguments[0]), settings(LevelDriver.valueOf(arguments[1])))) {
                    for (int i = 1; i <= writes; i++) {
                        open.append(i % 3 == 0 ? 100 : 300_000, i % 10 == 0 ? i - 2 : 0);
                        System.out.println("journal acknowledged");
                        open.put(1, 25_000);
                        System.out.println("store acknowledged");
                    }
                    open.store.defragmentAll();
                }
            }
        }
    }

    @BothDrivers
    @Timeout(600)
    void nothingAcknowledgedIsLostAndNothingHealthyRefused(LevelDriver driver) throws Exception {
        assumeTrue(SystemCalls.mayTrace(), "this machine's kernel lets nobody trace, some containers forbid it");
        Path data = temp.toRealPath().resolve("data");
        TracedDisk disk = new TracedDisk(data);
        Random random = new Random(20);
        int journaled = 0;
        int stored = 0;
        int cuts = 0;
        for (SystemCalls.Call call : trace(data, driver)) {
            journaled += call.data().startsWith("journal acknowledged") ? 1 : 0;
            stored += call.data().startsWith("store acknowledged") ? 1 : 0;
            disk.begin(call);
            if (TracedDisk.isSync(call)) {
                for (BooleanSupplier survives : List.<BooleanSupplier>of(() -> false, () -> random.nextInt(4) > 0)) {
                    disk.cut(temp.resolve("cut"), survives);
                    check(temp.resolve("cut"), driver, journaled, stored, call);
                }
                disk.finish(call);
                cuts++;
            }
        }
        assertThat(List.of(journaled, stored)).containsOnly(WRITES);
        assertThat(cuts).isGreaterThan(4 * WRITES);
    }

    private static void check(Path cut, LevelDriver driver, long journaled, long stored, SystemCalls.Call at)
            throws IOException {
        try (OpenDirectory open = new OpenDirectory(cut, settings(driver))) {
            assertThat(open.journal.lastSequence()).isBetween(journaled, journaled + 1);
            assertThat(JournalLogContract.replayAll(open.journal))
                    .allMatch(record -> record.payload()
                            .equals(OpenDirectory.payload(
                                    record.sequence(), record.payload().length())));
            assertThat(open.revisions()).isBetween(stored, stored + 1).isEqualTo(open.store.durableIndex());
            open.append(1, 0);
            open.put(1, 1);
        } catch (IOException | AssertionError e) {
            throw new AssertionError("after " + journaled + " writes, cut at " + at, e);
        }
        Directories.delete(cut);
    }

    private List<SystemCalls.Call> trace(Path data, LevelDriver driver) throws IOException, InterruptedException {
        Path trace = temp.resolve("trace");
        List<String> command = new ArrayList<>(List.of(Judges.strace().toString(), "--output=" + trace));
        command.addAll(List.of("-E LD_LIBRARY_PATH -f --seccomp-bpf -q -y -ttt -T -s 200".split(" ", -1)));
        command.addAll(List.of("--trace=" + CALLS, "--inject=/^unlink:retval=0"));
        command.addAll(Fixtures.java("-XX:-UsePerfData", Writing.class.getName(), data.toString(), driver.name()));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
        return SystemCalls.read(trace);
    }
}
