package dev.akkad.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Manual;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the commands of the operators' manual, and longer scenarios in the same format: see {@link Guide}. */
@Timeout(value = 900, unit = TimeUnit.SECONDS)
@SharesTheMachine
@Group.Manual
final class OperationsIT {
    private static final String WALKS = "src/test/resources/walks/";
    private static final Pattern ON_EVERY_HOST = Pattern.compile("(?ms)^# On every host.*?(?=^```$)");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void aClusterIsSetUpAndRepairedByHand() throws IOException {
        walk(Walk.BY_HAND, "<!-- run: . ./hosts.sh -->\n");
    }

    @Test
    void aSecureClusterIsBackedUpAndRestored() throws IOException {
        walk(Walk.RESTORE, setUp("backup.sh"));
    }

    @Test
    void aClusterMovesInFromEtcdAndBack() throws IOException {
        walk(Walk.MIGRATION, setUp("migration.sh"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"members", "space", "corruption", "snapshots", "metrics", "flags"})
    void theScenarioPasses(String name) throws IOException {
        String file = WALKS + name + ".md";

        GuideRun.run(file, Files.readAllLines(Program.CHECKOUT.resolve(file)), directory);
    }

    private void walk(Walk walk, String setUp) throws IOException {
        List<String> lines = onEveryHost(setUp + walk.text())
                .lines()
                .map(OperationsIT::onLoopback)
                .toList();
        assertThat(Guide.parse(lines))
                .as("commands, none of which may leave this machine")
                .isNotEmpty()
                .noneMatch(step -> step.script().contains("10.0.0."));
        Files.copy(Program.CHECKOUT.resolve(WALKS + "hosts.sh"), directory.resolve("hosts.sh"));

        GuideRun.run("the walk " + walk, lines, directory);
    }

    /** The script as a block of the page, so that its addresses are replaced too. */
    private static String setUp(String script) {
        return "```sh\n. ./hosts.sh\n" + Manual.read(Path.of(WALKS, script)) + "```\n";
    }

    /** A block that begins with "# On every host" is written for n1, and the reader repeats it for n2 and n3. */
    private static String onEveryHost(String text) {
        return ON_EVERY_HOST
                .matcher(text)
                .replaceAll(block ->
                        Matcher.quoteReplacement(block.group() + onHost(2, block.group()) + onHost(3, block.group())));
    }

    private static String onHost(int host, String block) {
        return block.lines()
                .map(line -> line.contains("--initial-cluster ")
                        ? line
                        : line.replace("n1", "n" + host).replace("10.0.0.1", "10.0.0." + host))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /** Maps the page's three hosts to three sets of loopback ports, which {@link GuideRun} replaces by free ones. */
    private static String onLoopback(String line) {
        return line.replace("10.0.0.1:", "127.0.0.1:")
                .replace("10.0.0.2:", "127.0.0.1:2")
                .replace("10.0.0.3:", "127.0.0.1:3");
    }
}
