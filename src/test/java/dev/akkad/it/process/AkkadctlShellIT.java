package dev.akkad.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tools in a shell: through the launcher, with pipes, full devices and a terminal. */
@Timeout(240)
@SharesTheMachine
@Group.CommandLine
final class AkkadctlShellIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private static TestCluster cluster;

    @TempDir
    Path directory;

    @BeforeAll
    static void start() {
        cluster = TestCluster.of(Program.AKKAD, 1);
    }

    private Shell.Result bash(String script) {
        Map<String, String> variables = Map.of(
                "PATH",
                Program.CHECKOUT.resolve("bin") + ":" + System.getenv("PATH"),
                "ETCDCTL_ENDPOINTS",
                cluster.endpoints(),
                "ETCDCTL_COMMAND_TIMEOUT",
                "30s");
        return Shell.run(
                LIMIT,
                variables,
                List.of("bash", "-ec", "set -o pipefail; cd \"$0\"\n" + script, directory.toString()));
    }

    @Test
    void aBackupJobForEtcdctl35Works() {
        Shell.Result job = bash("""
            ln -s "$(command -v akkad)" etcdctl
            export ETCDCTL_API=3
            ./etcdctl snapshot save b.db
            export ETCDCTL_CERT=gone.crt ETCDCTL_USER=root
            ./etcdctl --endpoints "$ETCDCTL_ENDPOINTS" --write-out=table snapshot status b.db --cacert gone.crt
            ETCDCTL_WRITE_OUT=json ./etcdctl snap st b.db
            ./etcdctl --data-dir new snapshot --cacert gone.crt restore b.db --key=gone.key --name n \\
              --initial-cluster n=http://127.0.0.1:1 --initial-advertise-peer-urls http://127.0.0.1:1 --bump-revision 0
            test "$(akkadutl hashkv new)" = "$(akkadutl hashkv b.db)"
            """);

        assertThat(job.ok()).contains("TOTAL KEYS", "\"totalKey\":");
        assertThat(bash("./etcdctl snapshot restore b.db --data-dir new").exit())
                .isOne();
    }

    @Test
    void snapshotsGoThroughPipes() {
        Shell.Result piped = bash("""
            akkadctl snapshot save - | cat >live.db
            akkadutl snapshot restore live.db
            akkadutl snapshot save default.etcd - | cat >stopped.db
            akkadutl snapshot restore stopped.db --data-dir second
            """);

        assertThat(piped.ok()).isEmpty();
        assertThat(directory.resolve("-")).doesNotExist();
    }

    @Test
    void aSnapshotNeitherReplacesANamedPipeNorGoesToATerminal() {
        assertThat(bash("mkfifo pipe; akkadctl snapshot save pipe || echo $?; test -p pipe")
                        .ok())
                .isEqualTo("5");
        assertThat(bash("script -qec 'akkadctl snapshot save -' screen").exit()).isEqualTo(128);
    }

    @ParameterizedTest
    @CsvSource({
        "akkadctl member list >/dev/full, 6",
        "akkadctl snapshot save - >/dev/full, 5",
        "akkadutl version >/dev/full, 6",
        "akkad completion bash >/dev/full, 6",
        "akkad snapshot --help >/dev/full, 1"
    })
    void lostOutputIsAnError(String line, int exitCode) {
        Shell.Result ended = bash(line);

        assertThat(ended.exit()).isEqualTo(exitCode);
        assertThat(ended.stderr()).contains("cannot write to standard output");
    }

    @Test
    void aClosedOutputDiscardsAsEtcdctlsDoes() {
        assertThat(bash("akkadctl put quiet v >&-; akkadctl get quiet").lines()).containsExactly("quiet", "v");
    }

    @Test
    void aClosedPipeEndsACommandAsSigpipeWould() {
        Shell.Result ended = bash("head -c 1200000 /dev/zero | akkadctl put large; akkadctl get large | true");

        assertThat(ended.exit()).isEqualTo(141);
        assertThat(ended.stderr()).isEmpty();
    }

    /** Types only once the prompt is on the screen. */
    @ParameterizedTest
    @CsvSource({
        "put typed, Ctrl-D, value\\n\\004, OK",
        "txn, empty line, \\n\\n\\n, SUCCESS",
        "txn -i, compares:, \\n\\n\\n, SUCCESS",
        "user add typist --interactive=false, password, secret\\n, created"
    })
    void aCommandSaysThatItWaitsForTheKeyboard(String command, String prompt, String keys, String answer) {
        String script = """
            timeout 30 sh -c 'until grep -qs "%s" screen; do sleep 0.1; done; printf "%s"' |
              timeout 60 script -qfec 'akkadctl %s' screen
            """;

        assertThat(bash(script.formatted(prompt, keys, command)).ok()).containsSubsequence(prompt, answer);
    }
}
