package dev.akkad.tools.cli;

import static dev.akkad.ReferencePage.code;
import static dev.akkad.ReferencePage.prose;
import static dev.akkad.ReferencePage.table;

import dev.akkad.ReferencePage;
import dev.akkad.tools.cli.command.CommandTree;
import dev.akkad.tools.cli.utl.UtlTree;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.session.BackupFlags;
import dev.akkad.tools.session.GlobalFlags;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The reference lists every command of the three programs, with its flags and examples. */
final class CommandsReferenceTest {
    private static final int SHARED_FLAGS_MIN = 5;

    @Test
    void akkadIsCurrent() throws IOException {
        assertCurrent(HelpProgram.tree(), List.of());
    }

    @Test
    void akkadctlIsCurrent() throws IOException {
        assertCurrent(CommandTree.of("akkadctl"), GlobalFlags.ALL);
    }

    @Test
    void akkadutlIsCurrent() throws IOException {
        assertCurrent(UtlTree.of("akkadutl"), UtlTree.GLOBALS);
    }

    @Test
    void theFlagsForS3AreCurrent() throws IOException {
        ReferencePage.COMMANDS.assertCurrent("S3", flags(BackupFlags.STORAGE.stream()));
    }

    private static void assertCurrent(Command<?> program, List<Flag> globals) throws IOException {
        StringBuilder text = new StringBuilder(contents(program.name(), program));
        text.append(sharedFlags(globals));
        program.children().forEach(command -> text.append(section(program, program.name(), program, command)));

        ReferencePage.COMMANDS.assertCurrent(program.name(), text.toString());
    }

    private static String section(Command<?> program, String parent, Command<?> group, Command<?> command) {
        String title = parent + " " + command.name();
        StringBuilder text = new StringBuilder(parent.equals(program.name()) ? "### " : "#### ");
        text.append(title + "\n\n" + about(command) + "\n\n");
        if (command.children().isEmpty()) {
            text.append("Usage: " + code((title + " " + command.synopsis()).strip()) + "\n\n");
            // akkad local repeats the flags of a member, which have a page of their own.
            List<Flag> storage = command.flags().containsAll(BackupFlags.STORAGE) ? BackupFlags.STORAGE : List.of();
            List<Flag> own = command.flags().stream()
                    .filter(flag -> !program.flags().contains(flag) && !storage.contains(flag))
                    .toList();
            text.append(ownFlags(parent, group.children().stream().takeWhile(other -> !other.equals(command)), own));
            text.append(storage.isEmpty() ? "" : "It takes [the flags for S3](#flags-for-s3).\n\n");
        } else {
            text.append(contents(title, command)).append(sharedFlags(command.flags()));
        }
        text.append(examples(program.name(), command.examples()));
        command.children().forEach(child -> text.append(section(program, title, command, child)));
        return text.toString();
    }

    /** Where an earlier command of the group has explained many of them, they are only named. */
    private static String ownFlags(String group, Stream<? extends Command<?>> earlier, List<Flag> own) {
        return earlier.filter(
                        other -> own.stream().filter(other.flags()::contains).count() >= SHARED_FLAGS_MIN)
                .findFirst()
                .map(other -> flags(own.stream().filter(flag -> !other.flags().contains(flag)))
                        + "It shares these flags with %s: %s.%n%n"
                                .formatted(
                                        link(group, other),
                                        own.stream()
                                                .filter(other.flags()::contains)
                                                .map(flag -> code("--" + flag.name()))
                                                .collect(Collectors.joining(", "))))
                .orElseGet(() -> flags(own.stream()));
    }

    private static String link(String group, Command<?> command) {
        return "[`%s`](#%s-%s)".formatted(command.name(), group.replace(' ', '-'), command.name());
    }

    private static String contents(String title, Command<?> group) {
        return table(
                List.of("command", "what it does"),
                group.children().stream().map(child -> List.of(link(title, child), about(child))));
    }

    private static String about(Command<?> command) {
        return prose(command.about())
                .replaceAll("docs/(\\S+\\.md)", "[$1](../$1)")
                .replaceFirst("\\.?$", ".");
    }

    private static String sharedFlags(List<Flag> flags) {
        return flags.isEmpty() ? "" : "All these commands take the following flags.\n\n" + flags(flags.stream());
    }

    private static String flags(Stream<Flag> flags) {
        return table(
                List.of("flag", "type", "default", "meaning"),
                flags.map(flag -> List.of(
                        code("--" + flag.name()) + (flag.letter() == 0 ? "" : ", " + code("-" + flag.letter())),
                        flag.kind().word(),
                        code(flag.initial()),
                        prose(flag.help()))));
    }

    private static String examples(String program, List<String> examples) {
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i + 1 < examples.size(); i += 2) {
            lines.append(program + " " + examples.get(i) + "  # " + examples.get(i + 1) + "\n");
        }
        return lines.isEmpty() ? "" : "```bash\n" + lines + "```\n\n";
    }
}
