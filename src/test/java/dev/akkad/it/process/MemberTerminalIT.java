package dev.akkad.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Leftovers;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.server.flags.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A member and {@code akkad local} at a terminal, which {@code script} provides. */
@Timeout(360)
@SharesTheMachine
@Group.Lifecycle
final class MemberTerminalIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    @Test
    void aRefusedStartIsPlainText() throws IOException {
        Path file = Files.createFile(directory.resolve("file"));

        for (String more : List.of("", " --log-outputs='" + directory.resolve("log") + "'")) {
            Shell.Result result =
                    Shell.run(LIMIT, Program.AKKAD.environment(), atTerminal("--data-dir='" + file + "'" + more));

            assertThat(result.exit()).isEqualTo(ExitCode.STARTUP);
            assertThat(result.stdout())
                    .startsWith("akkad: cannot start: ")
                    .contains("is not a directory")
                    .doesNotContain("\"level\"");
        }
    }

    @Test
    void localEndsWithItsTerminal() throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                atTerminal("local --members 3 --base-port " + Ports.freePairs(3) + " --data-dir '" + directory + "'"));
        builder.environment().putAll(Program.AKKAD.environment());
        Process terminal = builder.start();
        Leftovers.watch(terminal);
        assertThat(terminal.inputReader().lines().anyMatch(line -> line.startsWith("Ctrl-C stops")))
                .isTrue();
        List<ProcessHandle> processes = terminal.descendants().toList();
        try {
            assertThat(processes).isNotEmpty().allMatch(MemberTerminalIT::runs);

            terminal.destroyForcibly();

            Eventually.holds("all have ended", LIMIT, () -> processes.stream().noneMatch(MemberTerminalIT::runs));
            assertThat(directory.resolve("akkad.log")).content().contains("received signal; shutting down");
        } finally {
            processes.forEach(ProcessHandle::destroyForcibly);
        }
    }

    /** An orphan that nobody reaps counts as alive, but has no command. */
    private static boolean runs(ProcessHandle process) {
        return process.info().command().isPresent();
    }

    private static List<String> atTerminal(String arguments) {
        String command = "exec env --default-signal=HUP '" + Program.AKKAD.executable() + "' " + arguments;
        return List.of("script", "--quiet", "--return", "--command", command, "/dev/null");
    }
}
