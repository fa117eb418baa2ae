package dev.akkad;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which files {@code src/test/tools/lint} gives to Maven, on a machine that has no other linter. */
final class LintScriptTest {
    private static final String LINT = "src/test/tools/lint";

    private ScriptCheckout checkout;

    @BeforeEach
    void createRepository(@TempDir Path directory) throws IOException {
        checkout = ScriptCheckout.with(directory, LINT, "src/test/tools/common.sh");
        checkout.write("mvnw", "#!/bin/sh\necho \"$*\" >>ran\n");
        checkout.write("src/test/tools/fetch", "#!/bin/sh\nexit 1\n");
        checkout.commit("src/main/java/Old.java");
        checkout.run("mkdir .ci bin deploy src/test/go && git branch base && git branch -u base")
                .ok();
    }

    @Test
    void onlyWhatDiffersFromUpstreamIsLinted() throws IOException {
        assertThat(checkout.run(LINT + " --changed").ok()).isEmpty();
        assertThat(checkout.ran()).isEmpty();

        checkout.commit("src/main/java/Committed.java");
        checkout.write("src/test/java/Untracked.java", "");
        checkout.run(LINT + " --changed").ok();

        assertThat(checkout.ran())
                .singleElement()
                .asString()
                .contains("lint.files=src/main/java/Committed.java,src/test/java/Untracked.java ");
    }

    @Test
    void withoutUpstreamAllIsLintedAndAMissingLinterFailsOnlyCi() throws IOException {
        assertThat(checkout.run("git branch --unset-upstream; " + LINT + " --changed")
                        .ok())
                .contains("install ShellCheck");
        assertThat(checkout.ran()).singleElement().asString().contains("-Plint").doesNotContain("lint.files");

        assertThat(checkout.run("CI=true " + LINT).exit()).isOne();
    }
}
