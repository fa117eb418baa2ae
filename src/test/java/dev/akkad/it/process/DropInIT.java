package dev.akkad.it.process;

import dev.akkad.AlsoOnEtcd;
import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What operators do at a shell: the scripts in {@code drop-in}, on the program under test. */
@Timeout(value = 360, unit = TimeUnit.SECONDS)
@SharesTheMachine
@Group.CommandLine
@AlsoOnEtcd
final class DropInIT {
    private static final Path SCRIPTS = Program.CHECKOUT.resolve("src/test/resources/drop-in");

    static Stream<Arguments> scripts() {
        // etcd 3.5 behaves differently in many of them.
        Program program = Judges.isEtcd35() ? Program.AKKAD : Program.underTest();
        Stream<String> onlyAkkad =
                Program.underTest() == Program.AKKAD ? Stream.of("moving", "starts") : Stream.empty();
        return Stream.concat(Stream.of("bytes", "port", "members", "directories", "names"), onlyAkkad)
                .map(script -> Arguments.of(script, program));
    }

    @ParameterizedTest
    @MethodSource("scripts")
    void theScriptPasses(String script, Program program, @TempDir Path directory) {
        Map<String, String> variables = new HashMap<>(program.environment());
        Map.of(
                        "server",
                        program.executable(),
                        "ctl",
                        program == Program.ETCD ? Judges.etcdctl() : program.executable() + "ctl",
                        "utl",
                        program == Program.ETCD ? Judges.etcdutl() : program.executable() + "utl",
                        "etcd",
                        Judges.etcd(),
                        "etcdctl",
                        Judges.etcdctl(),
                        "etcdutl",
                        Judges.etcdutl(),
                        "curl",
                        Judges.curl(),
                        "openssl",
                        Judges.openssl(),
                        "ports",
                        Ports.free(8).stream().map(String::valueOf).collect(Collectors.joining(" ")),
                        "AKKAD_NO_BUILD",
                        "1")
                .forEach((name, value) -> variables.put(name, value.toString()));
        String line = "cd \"$1\"; exec >/dev/null; . \"$0/prelude.sh\"; . \"$0/$2.sh\"";

        Shell.run(Duration.ofMinutes(5), variables, List.of("bash", "-c", line, "" + SCRIPTS, "" + directory, script))
                .ok();
    }
}
