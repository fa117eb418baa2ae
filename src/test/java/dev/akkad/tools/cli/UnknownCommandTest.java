package dev.akkad.tools.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.bench.cli.BenchProgram;
import dev.akkad.tools.cli.command.CommandTree;
import dev.akkad.tools.cli.utl.UtlTree;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.session.Io;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No group of any program takes an unknown subcommand for a request for help. */
final class UnknownCommandTest {
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(output, true, UTF_8);

    static Stream<String> lines() {
        return Stream.of(CommandTree.of("akkadctl"), UtlTree.of("akkadutl"), HelpProgram.tree())
                .flatMap(UnknownCommandTest::groups)
                .flatMap(group -> Stream.of(" zebra", " zebra --help", " -- zebra", " -", " ")
                        .map(group::concat));
    }

    private static Stream<String> groups(Command<?> command) {
        Stream<String> below = command.children().stream()
                .flatMap(UnknownCommandTest::groups)
                .map(path -> command.name() + " " + path);
        return command.children().isEmpty() ? Stream.of() : Stream.concat(Stream.of(command.name()), below);
    }

    @ParameterizedTest
    @MethodSource("lines")
    @ValueSource(
            strings = {"akkad snapsho restore b.db", "akkad loca", "akkad help lab zebra", "akkadctl help lease zebra"})
    void itIsAnError(String line) throws InterruptedException {
        assertThat(run(List.of(line.split(" ", -1)))).isNotZero();
        assertThat(output.toString(UTF_8)).startsWith("Error: unknown command ");
    }

    private int run(List<String> words) throws InterruptedException {
        Io io = new Io(InputStream.nullInputStream(), out, out, false);
        PrintWriter writer = new PrintWriter(out, true, UTF_8);
        List<String> arguments = words.subList(1, words.size());
        List<String> rest = words.subList(2, words.size());
        return switch (words.get(words.get(0).equals("akkad") ? 1 : 0)) {
            case "akkadctl" -> Akkadctl.run("akkadctl", arguments, Map.of(), io);
            case "akkadutl" -> Akkadutl.run("akkadutl", arguments, io);
            case "bench" -> BenchProgram.PROGRAM.run(rest, writer, writer);
            case "lab" -> LabProgram.run(rest, writer, writer);
            case "snapshot" -> SnapshotProgram.run(rest, writer, writer);
            default -> HelpProgram.run(arguments, io);
        };
    }
}
