package dev.akkad.sim.patch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PatcherTest {
    /** Applies one patch for each pair of an original and its replacement. */
    private static String patched(String source, String... pairs) {
        PatchedSource patched = new PatchedSource(source);
        for (int i = 0; i < pairs.length; i += 2) {
            String text = "A bug.\n\n@ A.java\n- %s\n+ %s\n".formatted(pairs[i], pairs[i + 1]);
            Patch.parse(i / 2 + ".patch", text, "on" + i / 2).forEach(patched::apply);
        }
        return patched.text().replaceAll(" +", " ").strip();
    }

    @Test
    void wrappingAndCommentsDoNotMatter() {
        String source = "// f(a, b) is called\nx = f(\n    a, /* the second */ b);";

        assertThat(patched(source, "f(a, b)", "f(a, b) || MUTATED"))
                .isEqualTo("// f(a, b) is called\nx = f(\n a, /* the second */ b) || on0 ;");
    }

    @Test
    void linesKeepTheirNumbers() {
        assertThat(patched("x = a\n+ b;\ny();", "a + b", "MUTATED\n+ ? 1\n+ : 2"))
                .isEqualTo("x = on0 ? 1 : 2 \n;\ny();");
    }

    @Test
    void twoPatchesMayAddToTheSameExpression() {
        assertThat(patched("if (a) {}", "if (a", "if (a && !MUTATED", "a)", "a || MUTATED)"))
                .isEqualTo("if (a && !on0 || on1 ) {}");
    }

    @Test
    void twoPatchesMayNotReplaceTheSameText() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> patched("x = a;", "a", "MUTATED", "= a", "= !MUTATED"))
                .withMessage("0.patch and 1.patch change the same text of A.java");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ab > c", "b >= c", "\"b > c\"", "'\"' + \"// b > c\"", "// b > c", ""})
    void aPartOfATokenIsNoMatch(String source) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> patched(source, "b >", "MUTATED || b >"))
                .withMessage("0.patch is stale: A.java does not contain: b >");
    }

    @Test
    void aTextThatOccursTwiceIsStale() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> patched("f(a); g(a);", "a", "a || MUTATED"))
                .withMessage("0.patch is stale: A.java contains more than once: a");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "A bug.",
                "@ A.java\n- a\n+ MUTATED",
                "A bug.\n\n- a\n+ MUTATED",
                "A bug.\n\n@ A.java\n+ MUTATED",
                "A bug.\n\n@ A.java\n- // a comment\n+ MUTATED",
                "A bug.\n\n@ A.java\n- a\n+ MUTATED\nand prose",
                "A bug that is always on.\n\n@ A.java\n- a\n+ b"
            })
    void aMalformedPatchIsRefused(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Patch.parse("bad.patch", text, "on"))
                .withMessageStartingWith("bad.patch: ");
    }

    @Test
    void allErrorsAreReportedAndNothingIsWritten(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("unheard-of.patch"), "");
        Files.writeString(directory.resolve("vote-twice.patch"), "A bug.\n\n@ raft/Gone.java\n- a\n+ MUTATED\n");

        List<String> errors = Patcher.run(directory, Path.of("src/main/java"), directory.resolve("copies"));

        assertThat(errors)
                .contains(
                        "unheard-of.patch has no constant in dev.akkad.sim.Defect",
                        "vote-twice.patch is stale: raft/Gone.java does not exist",
                        "read-local.patch is missing");
        assertThat(directory.resolve("copies")).doesNotExist();
    }
}
