package dev.akkad.tools.cli;

import dev.akkad.base.input.Suggestions;
import dev.akkad.server.flags.FlagText;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Completion;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.parser.Parser;
import dev.akkad.tools.session.Io;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code akkad help} and {@code akkad completion}, which cover every program of {@code bin/akkad}. */
public final class HelpProgram {
    /** The top-level names of {@link #tree}, listed here so that starting a member need not build the tree. */
    static final List<String> NAMES = List.of("local", "bench", "snapshot", "sim", "lab", "completion");

    private static final List<String> SHELLS = List.of("bash", "zsh", "fish", "powershell");
    private static final List<Flag> LOCAL = List.of(
            Flag.integer("members", 3, "members of the cluster, 1 to 7"),
            Flag.bool("pair", "two members, with a witness in the data directory"),
            Flag.integer("base-port", 0, "client port of the first member; each further member adds 10"),
            Flag.text("data-dir", "akkad.local", "parent directory of the members' data"),
            Flag.bool("ephemeral", "keep the data in a temporary directory and delete it at the end"));

    private HelpProgram() {}

    /** Runs a command line that begins with the name of a command; returns the exit code. */
    public static int run(List<String> arguments, Io io) throws InterruptedException {
        // The parser would take an abbreviation for a program that cannot be run from here.
        if (!arguments.isEmpty() && isAbbreviatedProgram(arguments.get(0))) {
            return Runner.report(io, Parser.unknownCommand(arguments.get(0), "akkad", NAMES));
        }
        return Runner.run(tree(), List.of(), arguments, io, (action, line) -> action.run(io));
    }

    private static boolean isAbbreviatedProgram(String word) {
        return NAMES.stream()
                .anyMatch(name -> name.startsWith(word) && !name.equals(word) && !name.equals("completion"));
    }

    /** Runs with the standard streams of the process. */
    public static int run(List<String> arguments) throws InterruptedException {
        return run(arguments, Runner.standardIo());
    }

    /** Whether an unknown first argument looks like a misspelled program name. */
    public static boolean isMistyped(String word) {
        boolean isCommand = !word.isEmpty() && !word.startsWith("-") && !NAMES.contains(word);
        return isCommand && !Suggestions.of(word, NAMES).isEmpty();
    }

    /** All commands, for help and completion; those implemented by other programs have no action here. */
    static Command<Io> tree() {
        List<Flag> member = FlagText.all().stream().map(HelpProgram::flag).toList();
        List<String> own = LOCAL.stream().map(Flag::name).toList();
        List<Flag> local = Stream.concat(LOCAL.stream(), member.stream().filter(flag -> !own.contains(flag.name())))
                .toList();
        List<Command<Io>> children = new ArrayList<>();
        children.add(new Command<Io>(
                        "local", "local", "", "Starts a whole cluster on loopback", local, List.of(), List.of(), null)
                .examples(
                        "local --members 1 --ephemeral",
                        "for tests; leaves nothing behind",
                        "local --lab",
                        "with a playground, in which you can crash its members"));
        // Help and completion go on without a program whose jar is missing.
        Stream.of(
                        SeparatePrograms.BENCH.load().map(Subprogram::root),
                        Optional.of(SnapshotProgram.COMMAND),
                        SeparatePrograms.SIM.load().map(Subprogram::root),
                        Optional.of(LabProgram.COMMAND))
                .flatMap(Optional::stream)
                .forEach(
                        program -> children.add(program.with(Subprogram.GLOBALS).described()));
        children.add(Command.group(
                "completion",
                "Prints a script that completes command lines in a shell",
                SHELLS.stream().map(HelpProgram::completion).toList()));
        return Command.group(
                "akkad", "An etcd v3 compatible server and its tools.", children, member.toArray(Flag[]::new));
    }

    private static Command<Io> completion(String shell) {
        String use =
                shell.equals("fish") ? "akkad completion fish | source" : "source <(akkad completion " + shell + ")";
        return Command.<Io>of(
                        shell,
                        "",
                        "Prints the script for " + shell,
                        io -> io.out().print(Completion.script(shell, tree(), List.of())))
                .examples("completion " + shell, shell.equals("powershell") ? "to be invoked" : use);
    }

    private static Flag flag(FlagText text) {
        return text.isSwitch()
                ? new Flag(text.name(), (char) 0, Flag.Kind.BOOL, text.fallback(), text.usage())
                : Flag.text(text.name(), text.fallback(), text.usage());
    }
}
