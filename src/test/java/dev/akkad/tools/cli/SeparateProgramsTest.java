package dev.akkad.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SeparateProgramsTest {
    @Test
    void aMissingJarIsNamedWithoutAStackTrace() {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();

        int exitCode = new SeparatePrograms.Program("dev.akkad.tools.cli.Absent", "akkad-absent.jar")
                .run(List.of("--help"), new PrintWriter(out), new PrintWriter(err));

        assertThat(exitCode).isOne();
        assertThat(out.toString()).isEmpty();
        assertThat(err.toString()).matches("Error: cannot load .*/akkad-absent.jar\nInstall akkad again.\n");
    }
}
