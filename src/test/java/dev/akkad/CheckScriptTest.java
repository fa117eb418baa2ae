package dev.akkad;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.it.cluster.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code bin/check} builds, runs and records, with a Maven that only writes a report. */
@Group.Units
final class CheckScriptTest {
    /** After the report of a group, it runs the file of that name, if there is one. */
    private static final String MAVEN = """
            #!/bin/bash
            if [[ $1 != -Dakkad.reports=* ]]; then
              mkdir -p target/test-classes && touch target/mutants.jar && echo build >>ran
              exit
            fi
            report=${1#*=} name=${1##*/}
            echo "$name" >>ran
            echo '<testsuite tests="2" failures="0">' >"$report/TEST-One.xml"
            [ ! -f "$name.sh" ] || . "./$name.sh"
            """;

    private ScriptCheckout checkout;

    @BeforeEach
    void createRepository(@TempDir Path directory) throws IOException {
        String tools = "src/test/tools/";
        checkout = ScriptCheckout.with(
                directory,
                "bin/check",
                "bin/checkout.sh",
                tools + "common.sh",
                tools + "reports.sh",
                tools + "build.sh",
                tools + "green.sh");
        for (String script : List.of("bin/akkad", "deploy/version", tools + "lint", tools + "fetch")) {
            checkout.write(script, "#!/bin/sh\n");
        }
        for (String file : List.of(".mvn/a", "src/build/a", "src/test/resources/a", "docs/a.md", "CHANGELOG.md")) {
            checkout.write(file, "");
        }
        checkout.write("bin/java", "#!/bin/sh\necho java.specification.version = 25\n");
        checkout.write(".cache/tools/bin/etcd", "#!/bin/sh\necho etcd Version: 3.7.4\n");
        checkout.write("mvnw", MAVEN);
        checkout.write("pom.xml", "  <version>1.0-SNAPSHOT</version>\n");
        checkout.write("src/test/groups", "check check 100 2 -\none faults 50 2 -\ntwo judges 50 2 -\n");
        checkout.write("src/test/java/OneIT.java", "@Group.One\n");
        checkout.write("src/test/java/Clock.java", "");
        checkout.write("src/test/java/TwoIT.java", "@Group.Two\n");
        checkout.commit("src/main/Main.java");
    }

    private List<String> green() {
        return checkout.run("bin/check --status")
                .stdout()
                .lines()
                .filter(line -> line.matches("\\S+ +green .*"))
                .map(line -> line.split(" ", 2)[0])
                .toList();
    }

    @Test
    @Tier.Check
    void allBuildsOnceAndContinuesWithWhatIsNotGreen() throws IOException {
        checkout.write("two.sh", "exit 1");
        assertThat(checkout.run("bin/check --all").exit()).isOne();
        assertThat(checkout.ran()).containsExactly("build", "check", "one", "two");
        assertThat(checkout.run("bin/check --status").exit()).isOne();

        checkout.run("rm two.sh && bin/check --all").ok();

        assertThat(checkout.ran()).containsExactly("two");
        assertThat(checkout.run("bin/check --status").ok()).endsWith("3 of 3 groups are green for these sources");
    }

    @Test
    void aGroupStaysGreenUntilASourceChanges() {
        checkout.run("bin/check --all").ok();

        assertThat(greenAfter("touch output.txt")).containsExactly("check", "one", "two");
        assertThat(greenAfter("echo >>docs/a.md")).isEmpty();
        assertThat(greenAfter("echo >>pom.xml")).isEmpty();
        assertThat(greenAfter("touch src/main/New.java")).isEmpty();
    }

    private List<String> greenAfter(String change) {
        checkout.run("git checkout -q . && " + change).ok();
        return green();
    }

    @Test
    void onlyAWholeRunOnUnchangedSourcesIsRecorded() throws IOException {
        checkout.run("bin/check && bin/check --long one -Dit.test=OneIT && MAVEN_ARGS=-DskipITs bin/check --long one")
                .ok();
        checkout.write("one.sh", "printf 'OneIT\\tno root\\n' >\"$report/not-run\"");
        assertThat(checkout.run("bin/check --long one").exit()).isEqualTo(3);
        checkout.write("two.sh", "echo >>src/main/Main.java");
        assertThat(checkout.run("bin/check --long two").ok()).contains("its sources changed while it ran");

        assertThat(checkout.home().resolve(".cache/green")).doesNotExist();
    }

    @Test
    void ciSkipsNothingAndAFailureTakesTheGreenAway() throws IOException {
        checkout.run("bin/check --all").ok();
        checkout.write("one.sh", "exit 1");

        assertThat(checkout.run("CI=true bin/check --all").exit()).isOne();

        assertThat(checkout.ran()).containsExactly("check", "one", "two");
        assertThat(green()).containsExactly("check", "two");
    }

    @Test
    void aChangedSourceIsBuiltAndAFailedBuildRunsNoTest() throws IOException {
        checkout.run("bin/check && rm src/test/java/Clock.java && bin/check").ok();
        assertThat(checkout.ran()).containsExactly("build", "check", "build", "check");

        checkout.write("mvnw", "#!/bin/sh\necho build >>ran; exit 1\n");
        assertThat(checkout.run("touch pom.xml; bin/check --all; bin/check").exit())
                .isOne();
        assertThat(checkout.ran()).containsExactly("build", "build");
    }

    @Test
    void aToolThatCannotBeFetchedFailsOnlyCi() throws IOException {
        checkout.write("src/test/tools/fetch", "#!/bin/sh\n[ $1 != etcd ]\n");
        checkout.run("bin/check").ok();

        Shell.Result inCi = checkout.run("CI=true bin/check");

        assertThat(inCi.exit()).isOne();
        assertThat(inCi.stdout()).contains("CI could not fetch: etcd");
    }

    @Test
    void aFailureOfThePlainCommandTakesTheGreenAway() throws IOException {
        checkout.run("bin/check --all").ok();
        checkout.write("check.sh", "exit 1");

        assertThat(checkout.run("bin/check").exit()).isOne();
        assertThat(green()).containsExactly("one", "two");
    }

    @Test
    void helpBuildsNothingAndAChangeWithAnOldDateIsBuilt() throws IOException {
        assertThat(checkout.run("bin/check --help").ok()).contains("bin/check --long NAME");
        assertThat(checkout.home().resolve("target/tests.stamp")).doesNotExist();

        checkout.run("bin/check && echo >>pom.xml && touch -t 200001010000 pom.xml && bin/check")
                .ok();
        assertThat(checkout.ran()).containsExactly("build", "check", "build", "check");
    }
}
