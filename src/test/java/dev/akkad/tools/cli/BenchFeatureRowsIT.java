package dev.akkad.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.bench.cli.BenchProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The rows of {@code bench compare} for backups, following, the audit log and limits, at the smallest scale. */
@Group.Bench
@Timeout(value = 10, unit = TimeUnit.MINUTES)
final class BenchFeatureRowsIT {
    private static final String POSITIVE = "[0-9.]*[1-9][0-9.]*";
    private static final String NUMBER = "[0-9.]+";
    private static final String NONE = "-";
    private static final Path AKKAD = Path.of("bin/akkad").toAbsolutePath();

    @TempDir
    Path directory;

    @AfterEach
    void nothingIsLeftBehind() {
        assertThat(directory).isEmptyDirectory();
        assertThat(ProcessHandle.current().descendants())
                .noneMatch(process -> process.info().commandLine().orElse("").contains(directory.toString()));
    }

    /** Long enough for a compaction beside the backup, which the restored hash must reflect. */
    @Test
    void backup() {
        String out = succeeds("--rows=backup --servers=akkad --rounds=1 --seconds=3 --warmup-seconds=0.5"
                + " --compact-seconds=0.5 --keys=100 --rate=100");

        String row = "`backup`, 3 members, 2000 bytes, 100 puts/s";
        assertThat(out)
                .containsPattern(line(row, "puts a second", POSITIVE, NONE))
                .containsPattern(line(row, "the same, against the followers', % of that without", POSITIVE, NONE))
                .containsPattern(line(row, "processor time of the backup, ms/s", POSITIVE, NONE))
                .containsPattern(line(row, "most that the backup is behind, s", NUMBER, NONE))
                .containsPattern(line(row, "snapshots", NUMBER, NONE));
    }

    @Test
    void restore() {
        String out = succeeds("--rows=restore --stored-keys=100 --rounds=1");

        for (String figure : List.of(
                "restore on a heap of 160 MiB, s",
                "the same from an encrypted backup, s",
                "copying the file with dd, s",
                "SHA-256 of as many bytes, s",
                "processor time of the member for the snapshot, s")) {
            assertThat(out)
                    .containsPattern(line("`restore`, one member, 100 keys of 2000 bytes", figure, NUMBER, NUMBER));
        }
    }

    @Test
    void follow() {
        String out =
                succeeds("--rows=follow,follow-into-etcd,follow-delete --members=1 --seconds=0.2 --stored-keys=100");

        String replayed = "revisions a second replayed, with the follower's start";
        String behind = "from the delete until the target has it, s";
        assertThat(out)
                .containsPattern(line("`follow`, one member, 256 bytes", replayed, POSITIVE, NONE))
                .containsPattern(line("`follow`, one member, 256 bytes", "cut-over, ms", NUMBER, NONE))
                .containsPattern(line("`follow-into-etcd`, one member, 256 bytes", replayed, NONE, POSITIVE))
                .containsPattern(line("`follow-delete`, one member, 100 keys", behind, NUMBER, NUMBER));
    }

    @Test
    void audit() {
        String out = succeeds("--rows=audit --rounds=1 --seconds=0.3 --warmup-seconds=0", "--baseline=" + AKKAD);

        String row = "`audit`, one member, 256 bytes";
        assertThat(out)
                .containsPattern(line(row, "puts a second", POSITIVE, POSITIVE))
                .containsPattern(line(row, "puts a second with an audit log", POSITIVE, NONE))
                .containsPattern(line(row, "puts a second of the baseline", POSITIVE, NONE));
    }

    @Test
    void tenants() {
        String out = succeeds("--rows=tenants --rounds=1 --seconds=0.3 --warmup-seconds=0 --stored-keys=1500");

        for (String figure :
                List.of("puts a second with tenants", "start with tenants, s", "listing all tenants, ms")) {
            assertThat(out).containsPattern(line("`tenants`, one member, 1500 keys", figure, POSITIVE, NONE));
        }
    }

    @Test
    void flood() {
        String out = succeeds("--rows=flood --rounds=1 --seconds=0.5 --warmup-seconds=2 --keys=100");

        String row = "`flood`, one member, 500 calls/s";
        assertThat(out)
                .containsPattern(line(row, "99th percentile alone, ms", POSITIVE, POSITIVE))
                .containsPattern(line(row, "99th percentile beside a flood of lists, ms", POSITIVE, POSITIVE))
                .containsPattern(line(row, "99th percentile beside a flood of limited lists, ms", POSITIVE, NONE))
                .containsPattern(line(row, "99th percentile beside a flood of limited puts, ms", POSITIVE, NONE));
    }

    /** Its hundred clients with a password log in two hundred times at once. */
    @Test
    void aCrowdReturnsWithoutLosingAWatchOrALease() {
        String out = succeeds("--rows=crowd --rounds=1 --crowd=1000 --servers=akkad");

        for (String figure :
                List.of("watches that ended", "leases that were lost", "another client's calls that failed")) {
            assertThat(out).containsPattern(line("`crowd`", "1000 clients: " + figure, "0", NONE));
        }
    }

    @Test
    void sessions() {
        assertThat(succeeds("--rows=sessions --rounds=1 --crowd=20"))
                .containsPattern(line("`sessions`", "warm: watch streams opened a second", POSITIVE, POSITIVE))
                .containsPattern(line("`sessions`", "warm: leases granted a second", POSITIVE, POSITIVE));
    }

    @Test
    void incidentsPauseTheWrites() {
        String out = succeeds("--rows=killed-leader,incidents --servers=akkad --rounds=1 --warmup-seconds=0.1");

        assertThat(out)
                .containsPattern("the leader is killed: pause of the writes, ms \\| " + POSITIVE)
                .containsPattern("a follower is frozen: pause of the writes, ms \\| " + POSITIVE);
    }

    @Test
    void aPairIsMeasuredBesidePlainMembers() {
        assertThat(succeeds("--rows=pair-puts --rounds=1 --seconds=0.5 --warmup-seconds=0"))
                .containsPattern("puts a second \\| " + POSITIVE)
                .containsPattern("puts a second with a witness \\| " + POSITIVE);
    }

    @Test
    void slowDisksDelayBothServers() {
        String out = succeeds("--rows=slow-disks --rounds=1 --seconds=0.5 --warmup-seconds=1");

        String atLeastTen = "[1-9][0-9][0-9.]*";
        assertThat(out)
                .containsPattern(line(
                        "`slow-disks`", "10 ms everywhere: put at the leader, median, ms", atLeastTen, atLeastTen));
    }

    @Test
    void distanceDelaysBothServers() {
        String out =
                succeeds("--rows=distance --seconds=1 --warmup-seconds=0.5", "--kubernetes=" + Judges.kubernetes());

        String atLeastTwenty = "([2-9][0-9]|[0-9]{3})[0-9.]*";
        for (String figure : List.of(
                "20 ms: measured round trip, ms",
                "20 ms, alone: put at the leader, median, ms",
                "20 ms, 200 calls/s: lock at a follower, median, ms",
                "20 ms, kube-apiserver: create at a follower, median, ms")) {
            assertThat(out).containsPattern(line("`distance`", figure, atLeastTwenty, atLeastTwenty));
        }
        assertThat(out)
                .containsPattern(
                        line("`distance`", "2 ms, alone: event at a follower, median, ms", POSITIVE, POSITIVE));
    }

    @Test
    void featuresTimesEachInterfaceOfBothServers() {
        String out = succeeds("--rows=features --keys=300 --rounds=1 --warmup-seconds=0");

        for (String figure : List.of(
                "young, gRPC: watch, cancel one for each key, ms",
                "warm, gRPC: put, with a token, processor ms",
                "warm, gateway: list all keys, by value, ms",
                "warm, command line: snapshot restore, processor ms")) {
            assertThat(out).containsPattern(line("`features`", figure, POSITIVE, POSITIVE));
        }
        assertThat(out).contains("warm, command line: undo of all keys, ms");
    }

    @Test
    void aWrongHashFailsItsRowButNotTheNext(@TempDir Path programs) throws IOException {
        Files.createSymbolicLink(programs.resolve("akkad"), AKKAD);
        Path wrong = Files.writeString(programs.resolve("akkadutl"), """
                #!/bin/sh
                if [ "$1" = hashkv ]; then echo 1, 2, 3; else exec '%s' "$@"; fi
                """.formatted(AKKAD.resolveSibling("akkadutl")));
        assertThat(wrong.toFile().setExecutable(true)).isTrue();

        Ran ran = run(
                "--rows=restore,audit --servers=etcd --stored-keys=100 --rounds=1 --seconds=0.1 --warmup-seconds=0",
                "--akkad=" + programs.resolve("akkad"));

        assertThat(ran.exitCode()).isEqualTo(BenchProgram.FAILED);
        assertThat(ran.err()).contains("FAILED: restore, etcd: the restored hash is 1, 2, 3, but the cluster's is ");
        assertThat(ran.out()).doesNotContain("`restore`").contains("`audit`");
    }

    private static String line(String row, String figure, String akkad, String etcd) {
        return Pattern.quote("| " + row + " | " + figure + " | ") + akkad + " \\| " + etcd + " \\|";
    }

    private String succeeds(String flags, String... more) {
        Ran ran = run(flags, more);
        assertThat(ran.exitCode()).as(ran.err()).isZero();
        return ran.out();
    }

    private Ran run(String flags, String... more) {
        assumeFalse(Judges.isEtcd35(), "without Go, as bin/check --without-go");
        List<String> arguments = new ArrayList<>(List.of("compare", "--dir=" + directory, "--etcd=" + Judges.etcd()));
        arguments.addAll(List.of(flags.split(" ", -1)));
        arguments.addAll(List.of(more));
        return Ran.bench(arguments);
    }
}
