package dev.akkad.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.tools.cli.command.CommandTree;
import dev.akkad.tools.cli.utl.UtlTree;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.parser.Parsed;
import dev.akkad.tools.parser.Parser;
import dev.akkad.tools.session.GlobalFlags;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The commands, flags and exit codes on {@code docs/reference/command-line.md} are those of the programs. */
final class CliPageTest {
    private static List<String> onThePage(String regex) throws IOException {
        String page = Files.readString(Path.of("docs/reference/command-line.md"));
        return Pattern.compile(regex, Pattern.MULTILINE)
                .matcher(page)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @Test
    void everyExampleParses() throws IOException, Failure {
        List<String> examples = onThePage("^bin/(akkad[cu]tl [^#\\n]*)");

        assertThat(examples).isNotEmpty();
        for (String example : examples) {
            List<String> words = List.of(example.strip().split(" +", -1));
            Parser<?> parser = words.get(0).equals("akkadctl")
                    ? new Parser<>(CommandTree.of("akkadctl"), GlobalFlags.ALL)
                    : new Parser<>(UtlTree.of("akkadutl"), UtlTree.GLOBALS);
            Parsed<?> line = parser.parse(words.subList(1, words.size()));
            assertThat(line.command().children()).as(example).isEmpty();
        }
    }

    @Test
    void everyFlagExists() throws IOException {
        List<String> flags = Stream.of(
                        CommandTree.of("").with(GlobalFlags.ALL),
                        UtlTree.of("").with(UtlTree.GLOBALS),
                        HelpProgram.tree())
                .flatMap(CliPageTest::flags)
                .map(Flag::name)
                .toList();

        assertThat(onThePage("--(?!help)([a-z][a-z-]*)")).isNotEmpty().isSubsetOf(flags);
    }

    private static Stream<Flag> flags(Command<?> command) {
        return Stream.concat(
                command.flags().stream(), command.children().stream().flatMap(CliPageTest::flags));
    }

    @Test
    void everyExitCodeIsListed() throws IOException, IllegalAccessException {
        List<String> codes = new ArrayList<>(List.of("0"));
        for (Field constant : Failure.class.getFields()) {
            codes.add(String.valueOf(constant.get(null)));
        }

        assertThat(onThePage("^\\| (\\d+) \\|")).containsExactlyInAnyOrderElementsOf(codes);
    }
}
