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
import java.util.stream.Stream;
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
    private static final List<Path> MIGRATION =
            pages("migrate/from-etcd", "migrate/without-downtime", "migrate/back-to-etcd");
    private static final Pattern ON_EVERY_HOST = Pattern.compile("(?ms)^# On every host.*?(?=^```$)");

    /** These continue each other on a cluster of their own, with TLS and authentication. */
    private static final List<Path> RECOVERY = pages("operate/backup", "repair/undo", "repair/restore");

    /** These continue each other on one plain cluster. */
    private static final List<Path> ROUTINE = pages(
            "deploy/install",
            "deploy/plain-cluster",
            "deploy/own-authority",
            "deploy/configure",
            "deploy/sizing",
            "deploy/checklist",
            "operate/monitor",
            "operate/upgrade",
            "operate/members",
            "operate/space",
            "operate/heap",
            "repair/histories",
            "repair/corruption",
            "repair/errors",
            "repair/lost-majority");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void theCommandsOfThePagesWork() throws IOException {
        walk(ROUTINE + ", joined", "<!-- run: . ./hosts.sh -->\n" + joined(ROUTINE));
    }

    @Test
    void everyOperatorsPageWithCommandsIsWalked() {
        List<Path> elsewhere = pages(
                "deploy/helm",
                "repair/helm",
                "deploy/patroni",
                "deploy/store-of-kubernetes",
                "operate/audit-and-limits",
                "operate/tenants");

        assertThat(Stream.of("deploy", "migrate", "operate", "repair")
                        .flatMap(group -> Manual.files("docs/" + group, ".md").stream())
                        .filter(page -> Manual.read(page).contains("```sh\n")))
                .isSubsetOf(Stream.of(ROUTINE, RECOVERY, MIGRATION, ProductionIT.PAGES, elsewhere)
                        .flatMap(List::stream)
                        .toList());
    }

    private static List<Path> pages(String... names) {
        return Stream.of(names).map(name -> Path.of("docs", name + ".md")).toList();
    }

    @Test
    void aSecureClusterIsBackedUpAndRestored() throws IOException {
        walk("backup.sh and " + RECOVERY + ", joined", setUp("backup.sh") + joined(RECOVERY));
    }

    @Test
    void aClusterMovesInFromEtcdAndBack() throws IOException {
        walk("migration.sh and " + MIGRATION + ", joined", setUp("migration.sh") + joined(MIGRATION));
    }

    @ParameterizedTest
    @ValueSource(strings = {"members", "space", "corruption", "snapshots", "metrics", "flags"})
    void theScenarioPasses(String name) throws IOException {
        String file = WALKS + name + ".md";

        GuideRun.run(file, Files.readAllLines(Program.CHECKOUT.resolve(file)), directory);
    }

    private void walk(String title, String text) throws IOException {
        List<String> lines =
                onEveryHost(text).lines().map(OperationsIT::onLoopback).toList();
        assertThat(Guide.parse(lines))
                .as("commands, none of which may leave this machine")
                .isNotEmpty()
                .noneMatch(step -> step.script().contains("10.0.0."));
        Files.copy(Program.CHECKOUT.resolve(WALKS + "hosts.sh"), directory.resolve("hosts.sh"));

        GuideRun.run(title, lines, directory);
    }

    private static String joined(List<Path> pages) {
        return pages.stream().map(Manual::read).collect(Collectors.joining());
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
