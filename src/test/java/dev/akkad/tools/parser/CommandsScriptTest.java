package dev.akkad.tools.parser;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.it.cluster.Shell;
import dev.akkad.tools.cli.command.CommandTree;
import dev.akkad.tools.session.GlobalFlags;
import dev.akkad.tools.session.LazyAction;
import dev.akkad.tools.session.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher and akkadctl agree on which command lines run a lazy action. */
final class CommandsScriptTest {
    private static final Path SCRIPT = Path.of("bin/jvm/commands.sh");
    private static final Command<Session> ROOT = CommandTree.of("akkadctl");

    @Test
    void theScriptIsUpToDate() throws IOException {
        Path generated = Files.writeString(Path.of("target/commands.sh"), CommandsScript.of(ROOT));

        assertThat(SCRIPT).as("to update it: cp %s %s", generated, SCRIPT).hasSameTextualContentAs(generated);
    }

    @Test
    void everyLazyActionExists() {
        assertThat(CommandsScript.commands(ROOT).map(Command::action).filter(LazyAction.class::isInstance))
                .isNotEmpty()
                .allSatisfy(action -> assertThat(((LazyAction) action).load()).isNotNull());
    }

    @Test
    @Group.Units
    void theScriptSelectsWhatTheParserSelects(@TempDir Path directory) throws IOException {
        Map<String, Boolean> isLazy = new LinkedHashMap<>();
        for (String flags : List.of("", "--debug", "--user undo", "--user=u", "-w get", "-wjson", "--rev 1", "--")) {
            for (String line : lines(ROOT, flags).toList()) {
                try {
                    Parsed<Session> parsed = new Parser<>(ROOT, GlobalFlags.ALL).parse(List.of(line.split(" +", -1)));
                    isLazy.put(line, parsed.command().action() instanceof LazyAction);
                } catch (Failure e) {
                    // akkadctl prints the same error in either JVM.
                }
            }
        }
        Path input = Files.write(directory.resolve("lines"), isLazy.keySet());
        String filter = ". $0; while read -r line; do ! is_lazy_in_akkadctl $line || echo \"$line\"; done <\"$1\"";

        Shell.Result selected = Shell.run(
                Duration.ofMinutes(1), Map.of(), List.of("bash", "-euc", filter, SCRIPT.toString(), input.toString()));

        assertThat(selected.lines())
                .contains("-w get s -w get st follow")
                .isEqualTo(isLazy.keySet().stream().filter(isLazy::get).toList());
    }

    /** Every abbreviation of every command, with the flags before each word and a lazy command's name as argument. */
    private static Stream<String> lines(Command<Session> command, String flags) {
        if (command.action() != null) {
            return Stream.of("follow");
        }
        return command.children().stream()
                .flatMap(child -> CommandsScript.prefixes(child)
                        .flatMap(word -> lines(child, flags).map(rest -> (flags + " " + word + " " + rest).strip())));
    }
}
