package dev.akkad.tools.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.input.Typed;
import dev.akkad.tools.session.Io;
import dev.akkad.tools.training.akkadctl.TrainingServer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(30)
final class AkkadctlTest {
    /** Otherwise different passwords would be sent as the same one. Standard input holds the byte 0xff. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "user add u --interactive=false",
                "user passwd u",
                "get k --user=\u00ff:p",
                "make-mirror SERVER --dest-user=\u00ff:p"
            })
    void aNameOrNewPasswordThatIsNotUtf8IsRefused(String line) throws IOException, InterruptedException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, UTF_8);
        Io io = new Io(new ByteArrayInputStream("\u00ff\n\u00ff\n".getBytes(ISO_8859_1)), out, out, false);
        try (TrainingServer server = new TrainingServer(null)) {
            String endpoint = "127.0.0.1:" + server.port();
            String typed = Typed.ofLatin1(line.replace("SERVER", endpoint) + " --endpoints=" + endpoint);

            int exitCode = Akkadctl.run("akkadctl", List.of(typed.split(" ", -1)), Map.of(), io);

            assertThat(output.toString(UTF_8)).endsWith("Error: names and passwords must be valid UTF-8\n");
            assertThat(exitCode).isEqualTo(128);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "member remove xyz, 128, cannot look up the name",
        "member promote xyz, 128, bad member ID arg",
        "member update xyz, 128, bad member ID arg",
        "move-leader xyz, 128, invalid syntax",
        "member update 123, 128, member peer urls not provided",
        "member remove 123, 1, context deadline exceeded"
    })
    void withoutAServerMemberCommandsExitAsEtcdctlDoes(String line, int exitCode, String error, @TempDir Path empty)
            throws InterruptedException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, UTF_8);
        Io io = new Io(InputStream.nullInputStream(), out, out, false);
        Map<String, String> variables =
                Map.of("ETCDCTL_ENDPOINTS", "unix://" + empty.resolve("s"), "ETCDCTL_COMMAND_TIMEOUT", "50ms");

        assertThat(Akkadctl.run("akkadctl", List.of(line.split(" ", -1)), variables, io))
                .isEqualTo(exitCode);
        assertThat(output.toString(UTF_8)).contains(error);
    }

    @Test
    void theHelpOfDelSpeaksOfDeleting() throws InterruptedException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, UTF_8);
        Io io = new Io(InputStream.nullInputStream(), out, out, false);

        assertThat(Akkadctl.run("akkadctl", List.of("del", "--help"), Map.of(), io))
                .isZero();
        assertThat(output.toString(UTF_8))
                .contains("delete keys with matching prefix")
                .doesNotContain("get keys");
    }
}
