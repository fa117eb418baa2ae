package dev.akkad.bench.compare.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.bench.BenchException;
import dev.akkad.bench.Probe;
import dev.akkad.bench.Report;
import dev.akkad.tools.load.ErrorCount;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the Go load's program is found and its output read, without Go. {@code BenchCompareIT} runs the real one. */
class GoLoadTest {
    @TempDir
    Path home;

    private final List<String> events = new ArrayList<>();

    private Report read(String output) throws IOException {
        return GoLoad.read(new BufferedReader(new StringReader(output)), new Probe() {
                    @Override
                    public void windowBegins() {
                        events.add("begins");
                    }

                    @Override
                    public void windowEnds() {
                        events.add("ends");
                    }
                })
                .report();
    }

    @Test
    void theWindowReachesTheProbeAndErrorsReachTheReport() throws IOException {
        Report report = read("""
                {"window":"begins"}
                {"window":"ends"}
                {"workload":"put","unit":"requests","clients":20,"connections":2,"count":500,"seconds":2.5,\
                "mean_ms":1.5,"p50_ms":1,"p99_ms":2,"p999_ms":3,"max_ms":4,"load_cpu_seconds":0.25,\
                "errors_by_code":{"8":{"count":7,"first":"no space"}}}
                load: 7 errors, such as: no space
                """);

        assertThat(events).containsExactly("begins", "ends");
        Report.Latency latency = new Report.Latency(1.5, 1, 2, 3, 4);
        Map<Integer, ErrorCount> errors = Map.of(8, new ErrorCount(7, "no space"));
        assertThat(report).isEqualTo(new Report("put", "requests", 20, 2, 500, 2.5, latency, errors, 0, 0.25));
    }

    @Test
    void outputWithoutAReportIsAFailure() {
        Map.of(
                        "load: cannot connect", "the Go load says: load: cannot connect",
                        "{\"window\":\"begins\"}", "the Go load has ended without a report",
                        "{\"count\":1}", "the Go load says: {\"count\":1}",
                        "{\"cou", "the Go load says: {\"cou")
                .forEach((output, message) -> assertThatThrownBy(() -> read(output))
                        .isInstanceOf(BenchException.class)
                        .hasMessage(message));
    }

    @Test
    void anInstallationNeedsTheVariable() throws Exception {
        assertThatThrownBy(() -> find(Map.of())).hasMessageContainingAll("needs a checkout", "AKKAD_GO_LOAD");
        assertThatThrownBy(() -> find(Map.of("AKKAD_GO_LOAD", home.toString())))
                .hasMessage("AKKAD_GO_LOAD: no program at " + home);

        Path built = script("load", "");
        assertThat(find(Map.of("AKKAD_GO_LOAD", built.toString()))).isEqualTo(built);
    }

    @Test
    void aCheckoutNeedsAGoThatBuildsIt() throws Exception {
        Files.createDirectories(home.resolve("src/test/go/load"));
        Map<String, String> environment = Map.of("PATH", home.toString());
        assertThatThrownBy(() -> find(environment)).hasMessageContainingAll("needs Go 1.27", "AKKAD_GO_LOAD");

        script("go", "echo go.mod requires a newer go >&2; exit 1");
        assertThatThrownBy(() -> find(environment))
                .hasMessage("cannot build src/test/go/load: go.mod requires a newer go");
    }

    private Path find(Map<String, String> environment) throws IOException, InterruptedException {
        return GoProgram.find(home, environment, events::add);
    }

    private Path script(String name, String commands) throws IOException {
        Path script = Files.writeString(home.resolve(name), "#!/bin/sh\n" + commands + "\n");
        assertThat(script.toFile().setExecutable(true)).isTrue();
        return script;
    }
}
