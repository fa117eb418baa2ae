package dev.akkad.tools.parser;

import dev.akkad.tools.session.GlobalFlags;
import dev.akkad.tools.session.LazyAction;
import dev.akkad.tools.session.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Generates {@code bin/jvm/commands.sh}, with one function for each group of commands that has a lazy action. */
final class CommandsScript {
    private static final String HEADER = """
            # Generated from the declarations of akkadctl's commands; CommandsScriptTest says how to update it.
            # Each function says whether its arguments select a command with a LazyAction. It skips flags and their
            # values, and accepts abbreviations, as akkadctl's parser does.
            # shellcheck shell=bash
            """;

    private CommandsScript() {}

    static String of(Command<Session> root) {
        StringBuilder script = new StringBuilder(HEADER);
        commands(root)
                .filter(command -> command.action() == null && hasLazyAction(command))
                .forEach(group -> script.append(function(group)));
        return script.toString();
    }

    /** The command and all below it. */
    static Stream<Command<Session>> commands(Command<Session> command) {
        return Stream.concat(Stream.of(command), command.children().stream().flatMap(CommandsScript::commands));
    }

    static Stream<String> prefixes(Command<Session> command) {
        return Stream.of(command.name(), command.alias())
                .flatMap(word -> IntStream.rangeClosed(1, word.length()).mapToObj(end -> word.substring(0, end)))
                .distinct();
    }

    private static boolean hasLazyAction(Command<Session> command) {
        return commands(command).anyMatch(each -> each.action() instanceof LazyAction);
    }

    private static String function(Command<Session> group) {
        StringBuilder cases = new StringBuilder();
        for (Command<Session> child : group.children()) {
            if (hasLazyAction(child)) {
                cases.append(branch(
                        prefixes(child)
                                .filter(word -> child.equals(group.child(word).orElse(null))),
                        child.action() == null ? "is_lazy_in_" + child.name() + " \"${@:2}\"; return" : "return 0"));
            }
        }
        cases.append(branch(flagsWithValues(group), "shift 2 || return 1"));
        return """

                is_lazy_in_%s() {
                  while true; do
                    case ${1:-} in
                %s      --) return 1 ;;
                      -*) shift ;;
                      *) return 1 ;;
                    esac
                  done
                }
                """.formatted(group.name(), cases);
    }

    private static Stream<String> flagsWithValues(Command<Session> group) {
        Parser<Session> parser = new Parser<>(group, GlobalFlags.ALL);
        List<Flag> flags = new ArrayList<>(GlobalFlags.ALL);
        Parser.addFlags(group, flags);
        return flags.stream()
                .flatMap(flag -> Stream.of("--" + flag.name(), "-" + flag.letter()))
                .filter(word -> parser.takesNext(word, group))
                .distinct()
                .sorted();
    }

    private static String branch(Stream<String> words, String body) {
        String wrapped = String.join(" | ", words.toList()).replaceAll("(.{76,}? \\|) ", "$1 \\\\\n      ");
        return "      " + wrapped + ")\n        " + body + " ;;\n";
    }
}
