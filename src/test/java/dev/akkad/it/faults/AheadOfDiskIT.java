package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.contentOf;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.CallFailedException;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.EtcdClient;
import dev.akkad.it.cluster.SystemCalls;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.sim.check.Action;
import dev.akkad.sim.check.Result;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The power fails at a member that has answered puts which its own journal lacks. strace delays its syncs, and tells
 * which bytes of the journal the cut takes. The store keeps all that was written, which is the worst case.
 */
@Group.PowerCuts
@AsProcesses
@SharesTheMachine
@Timeout(300)
final class AheadOfDiskIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final Action LOCAL_READ = new Action.Read("k", "k\0", 0, true);
    private static final String JOURNAL_WRITES = "etcd_disk_wal_write_duration_seconds_count";

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itsDataNeverGoesBackUnlessItIsForced(boolean isForced) throws Exception {
        assumeTrue(SystemCalls.mayTrace(), "this machine's kernel lets nobody trace, some containers forbid it");
        try (TestCluster cluster = TestCluster.create(3, "--election-timeout=3000")) {
            Path trace = cluster.directory().resolve("trace");
            ClusterMember slow = cluster.member(0)
                    .tracedBy(slowDisk(trace))
                    .environment("AKKAD_JAVA_OPTS", "-Xmx256m -XX:TieredStopAtLevel=1 -Dakkad.leveldb=java");
            cluster.startAll();
            EtcdClient client = cluster.client(0);
            client.execute(Action.Write.put("k", "v"), LIMIT);
            // The write that is in progress may lack this put, but the next one has it.
            double writesUntilJournaled = slow.metric(JOURNAL_WRITES) + 2;
            Eventually.holds("it has journaled a put, and answers others ahead of its disk", LIMIT, () -> {
                client.execute(Action.Write.put("k", "v"), LIMIT);
                return slow.metric(JOURNAL_WRITES) >= writesUntilJournaled
                        && slow.metric("akkad_entries_ahead_of_disk") > 1;
            });
            long served = revision(client);

            cutPower(slow, trace);
            cluster.member(1).kill();
            cluster.member(2).kill();
            slow.tracedBy(List.of()).flags("--wait-for-leader=false");
            cluster.launch(0);

            Eventually.holds(
                    "it says why it waits", LIMIT, () -> slow.log().contains("crashed while it ran ahead of its disk"));
            // Longer than the member holds its clients back, so that the read reaches it.
            assertThatThrownBy(() -> client.execute(LOCAL_READ, Duration.ofSeconds(8)))
                    .isInstanceOf(CallFailedException.class);
            if (isForced) {
                slow.kill();
                slow.flags("--force-new-cluster", "--bump-revision=0");
                cluster.start(0);
                assertThat(revision(client)).isGreaterThan(1);
            } else {
                cluster.startAll();
                slow.awaitReady();
                assertThat(revision(client)).isEqualTo(served);
                cluster.awaitSameHash(LIMIT);
            }
        }
    }

    private static long revision(EtcdClient client) {
        return Eventually.find("it serves", LIMIT, () -> {
            try {
                return Optional.of(((Result.Found) client.execute(LOCAL_READ)).revision());
            } catch (CallFailedException reconnecting) {
                return Optional.empty();
            }
        });
    }

    private static List<String> slowDisk(Path trace) {
        return List.of(
                Judges.strace().toString(),
                "-E",
                "LD_LIBRARY_PATH",
                "-DfqyTttt",
                "--seccomp-bpf",
                "-s0",
                "-o",
                trace.toString(),
                "-e",
                "trace=write,writev,fsync",
                "-e",
                "inject=fsync:delay_enter=250000");
    }

    private static void cutPower(ClusterMember member, Path trace) throws IOException {
        Pattern end = Pattern.compile("(?m)^" + member.pid() + " .* killed by ");
        member.kill();
        Eventually.holds(
                "the trace is complete",
                LIMIT,
                () -> end.matcher(contentOf(trace.toFile())).find());
        Map<String, Long> written = new HashMap<>();
        Map<String, Long> synced = new HashMap<>();
        for (SystemCalls.Call call : SystemCalls.read(trace)) {
            if (call.file().matches(".*/journal/.*\\.log")) {
                long length = written.merge(call.file(), call.result(), Long::sum);
                if (call.name().equals("fsync")) {
                    synced.put(call.file(), length);
                }
            }
        }
        assertThat(synced).isNotEmpty();
        for (Map.Entry<String, Long> log : synced.entrySet()) {
            try (FileChannel file = FileChannel.open(Path.of(log.getKey()), StandardOpenOption.WRITE)) {
                file.truncate(log.getValue());
            }
        }
    }
}
