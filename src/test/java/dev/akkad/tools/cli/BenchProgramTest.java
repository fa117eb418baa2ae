package dev.akkad.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.bench.cli.BenchProgram;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the program prints before it sends anything. */
class BenchProgramTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | no command given",
                "putt | unknown command \"putt\" for \"akkad bench\"",
                "put --nope | unknown flag: --nope",
                "replicas --replicas 0 | --replicas: 0 (expected: at least 1)",
                "replicas --watchers 0 | --watchers: 0 (expected: at least 1)",
                "put more | unexpected argument \"more\"",
                "put --clients many | invalid argument \"many\" for"
                        + " \"--clients\" flag: strconv.ParseInt: parsing \"many\": invalid syntax",
                "put --clients 0 | --clients: 0 (expected: at least 1)",
                "put --connections -1 | --connections: -1 (expected: at least 1)",
                "put --total -1 | --total: -1 (expected: at least 1)",
                "put --seconds 0 | --seconds: 0.0 (expected: more than 0)",
                "put --warmup-seconds -1 | --warmup-seconds: -1.0 (expected: at least 0)",
                "put --key-size 3 | --key-size: 3 (expected: at least 11)",
                "put --keys -5 | --keys: -5 (expected: at least 1)",
                "put --value-size 60001 | --value-size: 60001 (expected: 0 to 60000)",
                "watch --value-size 11 | --value-size: 11 (expected: 12 to 60000)",
                "watch --watchers 0 | --watchers: 0 (expected: at least 1)",
                "range --limit -1 | --limit: -1 (expected: at least 0)",
                "put --endpoints here | endpoint: here (expected: host:port or http://host:port)",
                "compare --rows swim7 | --rows: swim7 (expected: one of [put, putlist, range, srange, txn, lease,"
                        + " watch, watchkeys, restart] and a number, such as put1000; or overview)",
                "put --rate -1 | --rate: -1.0 (expected: 0.01 to 10000000)",
                "apiserver --objects 0 | --objects: 0 (expected: 1 to 1000000)",
                "apiserver --keys 5 | apiserver names its keys itself: use --objects",
                "compare --rows idle,put1 | --rows: put1 (expected beside rows of the overview: one of idle, idle-old,"
                        + " steady, apiserver, young, warm, warm-single, lists, start, start-tls)",
                "compare --rows idle --members 1 | --members is only for rows with a number",
                "compare --rows put1 --age 1 | --age is only for rows of the overview",
                "compare --rows idle --idle-seconds 0 | --idle-seconds: 0.0 (expected: 0.1 to 86400)",
                "compare --rows steady --rate 0 | --rate: 0.0 (expected: 0.01 to 10000000)",
                "compare --load rust | --load: rust (expected: akkad or go)",
                "compare --compact-seconds 5 | --compact-seconds is only for --load go",
                "compare --load go --compact-seconds -1 | --compact-seconds: -1.0 (expected: 0.0 to 86400)",
                "compare --load go --rows warm --compact-seconds 5 | --compact-seconds is only for rows with a number",
                "compare --load go --rows put1,lease10 | --rows: lease10 (expected with --load go: put, range, srange,"
                        + " txn, watch or watchkeys and a number; or young, warm, warm-single)",
                "compare --load go --rows overview | --rows: idle (expected with --load go: put, range, srange,"
                        + " txn, watch or watchkeys and a number; or young, warm, warm-single)",
                "compare --rows reopen,put1 | --rows: put1 (expected beside storage rows: one of storage (sustained,"
                        + " fixed-rate, reopen), large (large-catch-up, large-speed, large-defrag, large-start))",
                "compare --rows storage --load akkad | --load: akkad (expected with storage rows: go)",
                "compare --rows storage --keep file | --keep is only for rows with a number",
                "compare --rows storage --age 1 | --age is only for rows of the overview",
                "compare --rows put1 --stored-keys 99 | --stored-keys is only for storage rows",
                "compare --rows large --members 3 | --members is only for rows that also run etcd",
                "compare --rows reopen --stored-keys 9 | --stored-keys: 9 (expected: at least 16)",
                "compare --rows sustained --value-size 0 | --value-size: 0 (expected: 1 to 1500000)",
                "compare --rows large --large-gib 0 | --large-gib: 0.0 (expected: the size of 16 to 2147483647 values)",
                "compare --rows flood,put1 | --rows: put1 (expected beside storage rows: one of storage (sustained,"
                        + " fixed-rate, reopen), large (large-catch-up, large-speed, large-defrag, large-start),"
                        + " backup, restore, follow, follow-into-etcd, follow-delete, audit, tenants, flood, crowd,"
                        + " sessions, killed-leader, incidents, pair-puts, pair-incidents, pair-slow-witness,"
                        + " slow-disks, distance, features)",
                "compare --rows backup --members 1 | --members is only for other rows than backup",
                "compare --rows restore,follow --rate 2 | --rate is only for other rows than restore, follow",
                "compare --rows follow --servers etcd | --servers is only for other rows than follow",
                "compare --rows large,flood --members 3 | --members is only for rows that also run etcd",
                "compare --rows audit --keep file | --keep is only for rows with a number",
                "compare --rows flood --baseline akkad | --baseline is only for the rows audit and tenants",
                "compare --rows put1 --until-snapshot | --until-snapshot is only for the row backup",
                "compare --rows gateway --kubernetes k | --kubernetes is only for the rows"
                        + " kubernetes, kubernetes-old and distance",
                "compare --rows overview --kubernetes k | --kubernetes is only for the rows"
                        + " kubernetes, kubernetes-old and distance",
                "compare --rows gateway --rate 5 | --rate is only for other rows than kubernetes, kubernetes-old,"
                        + " fan-out, gateway, burst, million, ten-million",
                "compare --chart no/such.svg | --chart: no/such.svg (expected: a file that can be written)",
                "compare --chart . | --chart: . (expected: a file that can be written)",
                "compare --members 0 | --members: 0 (expected: 1 to 9)",
                "compare --servers zetcd | --servers: zetcd (expected: etcd or akkad)",
            })
    void anInvalidCommandLineGetsAnErrorLineAndAHint(String arguments, String complaint) {
        Ran ran = Ran.bench(arguments.isEmpty() ? List.of() : List.of(arguments.split(" ")));

        assertThat(ran.err().lines()).hasSize(2).first().isEqualTo("Error: " + complaint);
        assertThat(ran.err()).containsPattern("(^|\n|\\? )Run 'akkad bench( [a-z]+)? --help' for usage\\.\\R$");
        assertThat(ran.exitCode()).isEqualTo(BenchProgram.USAGE);
        assertThat(ran.out()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "putt | Did you mean put? Run 'akkad bench --help' for usage.",
                "put --client=5 | Did you mean --clients? Run 'akkad bench put --help' for usage.",
                "put --debgu | Did you mean --debug? Run 'akkad bench put --help' for usage.",
                "compare --nothing-of-the-kind | Run 'akkad bench compare --help' for usage.",
            })
    void aSuggestionIsOnTheSecondLine(String arguments, String advice) {
        Ran ran = Ran.bench(List.of(arguments.split(" ")));

        assertThat(ran.err().lines()).hasSize(2).last().isEqualTo(advice);
        assertThat(ran.exitCode()).isEqualTo(BenchProgram.USAGE);
    }

    @Test
    void aStackTraceIsShownOnRequest() {
        assertThat(Ran.bench(List.of("put", "--endpoints", "127.0.0.1:1", "--debug"))
                        .err())
                .startsWith("Error: cannot connect to 127.0.0.1:1: ")
                .contains("\tat dev.akkad.");
    }

    @Test
    void anUnreachableServerFailsInOneLine() {
        // Nothing listens on the tcpmux port.
        Ran ran = Ran.bench(List.of("put", "--endpoints", "127.0.0.1:1"));

        assertThat(ran.err()).hasLineCount(1).startsWith("Error: cannot connect to 127.0.0.1:1: ");
        assertThat(ran.exitCode()).isEqualTo(BenchProgram.FAILED);
    }

    @Test
    void aMissingProgramFailsInOneLine() {
        Ran ran = Ran.bench(List.of("compare", "--servers", "akkad", "--akkad", "/no/such/akkad"));

        assertThat(ran.err()).hasLineCount(1).startsWith("Error: no program at /no/such/akkad");
        assertThat(ran.exitCode()).isEqualTo(BenchProgram.FAILED);
    }

    @Test
    void aMissingKubernetesFailsInOneLine() {
        Ran ran = Ran.bench(List.of("compare", "--rows=kubernetes", "--servers=akkad", "--kubernetes=/no/such"));

        assertThat(ran.err()).hasLineCount(1).startsWith("Error: no program at /no/such/kube-apiserver");
        assertThat(ran.exitCode()).isEqualTo(BenchProgram.FAILED);
    }

    @Test
    void helpNamesEveryCommand() {
        Ran ran = Ran.bench(List.of("--help"));

        assertThat(ran.out()).contains("put", "range", "txn", "watch", "lease", "apiserver", "compare");
        assertThat(ran.exitCode()).isZero();
    }
}
