package dev.akkad.it.helm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.it.packaging.Guide;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The sections of the manual's pages on the chart that have commands. */
enum HelmPage {
    INSTALL,
    UPGRADE_AND_ROLL_BACK,
    SECURE_IT,
    BACK_IT_UP,
    TEST_THE_RECOVERY,
    CHANGE_THE_SIZE,
    CHOOSE_THE_DATA,
    WITHDRAW_A_RECOVERY,
    WHEN_A_VOLUME_RETURNS,
    GO_BACK_ON_PURPOSE,
    WHEN_THE_NAMESPACE_IS_LOST,
    UNINSTALL;

    static String text() throws IOException {
        return Files.readString(Path.of("docs/deploy/helm.md"));
    }

    /** By their headings, in the form of these constants. */
    static Map<String, List<Guide.Step>> sections() throws IOException {
        Map<String, List<Guide.Step>> sections = new TreeMap<>();
        for (String section : text().split("(?m)^#+ ", -1)) {
            List<String> lines = section.lines().toList();
            List<Guide.Step> steps = Guide.parse(lines);
            if (!steps.isEmpty()) {
                sections.put(lines.get(0).toUpperCase(Locale.ROOT).replace(' ', '_'), steps);
            }
        }
        return sections;
    }

    void run(Operator operator) throws IOException {
        run(operator, UnaryOperator.identity());
    }

    /** @param filling replaces what only this test knows */
    void run(Operator operator, UnaryOperator<String> filling) throws IOException {
        Operator.step(name());
        for (Guide.Step step : sections().get(name())) {
            String output = operator.sh(filling.apply(step.script())
                    .replace("REGISTRY", "registry.test")
                    .replace("=...", "=" + Bucket.CREDENTIAL)
                    .replace("backup.target=s3://BUCKET/", Bucket.TARGET));
            assertThat(step.expected().isEmpty() || Guide.matches(step.expected(), output))
                    .as("%s printed%n%s", step, output)
                    .isTrue();
        }
    }
}
