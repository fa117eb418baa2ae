package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestPair;
import dev.akkad.member.consensus.witness.WitnessStore;
import dev.akkad.tools.backup.storage.MinIo;
import dev.akkad.tools.backup.storage.WitnessFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A witness on a real S3 server, behind TLS. */
@Timeout(value = 60, unit = TimeUnit.MINUTES)
@SharesTheMachine
@Group.Pair
@AsProcesses
final class PairOnMinIoIT {
    @TempDir
    Path directory;

    @Test
    void eitherMemberMayFail() throws IOException {
        try (MinIo server = new MinIo(directory)) {
            new PairFaults(TestPair.create(server.witnessFile()), 2).run();
        }
    }

    /** A claim that failed because of the probe before it would cause another probe, and so fail for ever. */
    @Test
    void aRefusedWriteDoesNotBreakTheNext() throws Exception {
        try (MinIo server = new MinIo(directory)) {
            WitnessStore store = WitnessFile.open(server.witnessFile());
            for (int write = 0; write < 10; write++) {
                String outcome = store.create("f/probe", "m")
                        .thenApply(String::valueOf)
                        .exceptionally(Throwable::getMessage)
                        .join();
                assertThat(outcome).containsPattern("^(true|false)$|timed out"); // the machine may be busy
            }
        }
    }

    @Test
    void membersServeStopAndStartWhileTheWitnessHangs() throws IOException {
        try (MinIo server = new MinIo(directory)) {
            TestPair pair = TestPair.create(server.witnessFile()).healthy();
            Shell.signal("STOP", server.pid());
            pair.await(0, "no failover: UNREACHABLE");
            pair.write(0, "k0");
            pair.write(1, "k1");

            assertThat(pair.member(1).terminate(TestPair.LIMIT)).isZero();
            pair.await(0, "waiting: UNREACHABLE");
            pair.cluster().start(1);
            pair.write(1, "k2");

            Shell.signal("CONT", server.pid());
            assertThat(pair.healthy().cluster().client(0).count("k", "l")).isEqualTo(3);
        }
    }
}
