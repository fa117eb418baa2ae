package dev.akkad.it.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.it.cluster.MetricsPage;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.tools.backup.run.RunningBackup;
import dev.akkad.tools.follow.RoundTrip;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What Prometheus and Grafana would refuse must not be shipped. */
class MonitoringFilesTest {
    private static final Pattern DURATION = Pattern.compile("[0-9]+[smhd]");

    @Test
    void theExpressionParserFindsTheMetrics() {
        assertThat(PromQl.metrics("sum by (a, le) (rate(x_total{job=\"j\", code=~\"A|B\"}[5m])) / on (a) y > bool 0.5"))
                .containsExactly("x_total", "y");
        assertThat(PromQl.metrics("increase((max without (instance) (x_total) or 0 * absent(z))[15m:1m]) >= 4"))
                .containsExactly("x_total", "z");
    }

    @Test
    void theExpressionParserFindsTheLabels() {
        assertThat(PromQl.labels("sum by (a, le) (rate(x_total{job=\"j\", code=~\"A|B\"}[5m])) / on (b) y > bool 0.5"))
                .extracting(PromQl.Label::toString)
                .map(text -> text.replaceAll("Label\\[metric=|name=|operator=|value=|\\]", ""))
                .containsExactly(
                        "x_total, a, , ",
                        "x_total, le, , ",
                        "x_total, job, =, j",
                        "x_total, code, =~, A|B",
                        "y, b, , ");
    }

    @Test
    void aLabelOrAValueThatNoSampleHasIsFound() {
        SeenLabels seen = new SeenLabels();
        seen.add(new MetricsPage.Sample("x", Map.of("code", "OK", "to", "1"), 0));

        assertThat(PromQl.labels(
                        "sum by (to, instance) (x{job=\"j\", code=\"OK\", to=~\"[0-9]\"}) + sum by (job) (up)"))
                .hasSize(6)
                .allMatch(seen::has);
        assertThat(PromQl.labels(
                        "sum by (To) (x{code=\"Ok\", code!=\"ok\", kode=~\"O.\"}) + on (code) z + sum by (to) (up)"))
                .hasSize(6)
                .noneMatch(seen::has);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sum(rate(x[5m])",
                "sum(x))",
                "rate(x[5])",
                "rate(x[5 m])",
                "ratio(x)",
                "x{job=akkad}",
                "x{job=\"akkad\"",
                "x & y",
            })
    void syntaxErrorsAreFound(String expression) {
        assertThatThrownBy(() -> PromQl.metrics(expression)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void everyExpressionParses() {
        assertThat(MonitoringFiles.expressions()).hasSizeGreaterThan(60).allSatisfy(expression -> {
            assertThat(PromQl.metrics(expression)).isNotEmpty();
        });
    }

    @Test
    void rulesHaveTheFormOfPrometheus() {
        Stream.of(MonitoringFiles.rules(), MonitoringFiles.backupRules(), MonitoringFiles.followRules())
                .forEach(MonitoringFilesTest::assertForm);
    }

    @Test
    @Group.Monitoring
    void prometheusFiresTheAlertsOfAPair() {
        List<String> command = List.of(
                Judges.promtool().toString(),
                "test",
                "rules",
                Program.CHECKOUT + "/src/test/resources/prometheus/akkad-rules-test.yml");

        assertThat(Shell.run(Duration.ofMinutes(2), Map.of(), command).ok()).contains("SUCCESS");
    }

    @Test
    void theRulesOfABackupNameItsMetrics() {
        assertThat(MonitoringFiles.backupRules().findValuesAsText("expr"))
                .flatMap(PromQl::metrics)
                .filteredOn(name -> !name.equals("up"))
                .isNotEmpty()
                .allMatch(name -> RunningBackup.firstScrape().contains("\n" + name + " "));
    }

    @Test
    void theRulesOfAFollowerNameItsMetrics() {
        assertThat(MonitoringFiles.followRules().findValuesAsText("expr"))
                .flatMap(PromQl::metrics)
                .filteredOn(name -> !name.equals("up"))
                .isNotEmpty()
                .allMatch(name -> RoundTrip.firstScrape().contains("\n" + name + " "));
    }

    private static void assertForm(JsonNode rules) {
        for (JsonNode group : rules.get("groups")) {
            assertThat(group.get("name").asText()).isNotEmpty();
            for (JsonNode rule : group.get("rules")) {
                assertThat(rule.properties().stream().map(Map.Entry::getKey))
                        .as("%s", rule)
                        .contains("alert", "expr", "labels", "annotations")
                        .isSubsetOf("alert", "expr", "for", "labels", "annotations");
                assertThat(rule.path("for").asText("1m")).matches(DURATION);
                assertThat(rule.get("labels").get("severity").asText()).isIn("warning", "critical");
                assertThat(rule.get("annotations").get("summary").asText()).isNotEmpty();
            }
        }
    }

    @Test
    void panelsAreNumberedAndDoNotOverlap() {
        Set<Integer> ids = new HashSet<>();
        Set<String> taken = new HashSet<>();
        for (JsonNode panel : MonitoringFiles.dashboard().get("panels")) {
            assertThat(ids.add(panel.get("id").asInt())).as("%s", panel).isTrue();
            JsonNode place = panel.get("gridPos");
            for (int x = 0; x < place.get("w").asInt(); x++) {
                for (int y = 0; y < place.get("h").asInt(); y++) {
                    int column = place.get("x").asInt() + x;
                    assertThat(column).isLessThan(24);
                    assertThat(taken.add(column + ":" + (place.get("y").asInt() + y)))
                            .as("%s", panel.get("title"))
                            .isTrue();
                }
            }
        }
    }
}
