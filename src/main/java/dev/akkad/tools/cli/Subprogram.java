package dev.akkad.tools.cli;

import dev.akkad.base.input.FileText;
import dev.akkad.base.input.GoText;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.parser.Help;
import dev.akkad.tools.parser.Invocation;
import dev.akkad.tools.parser.Parsed;
import dev.akkad.tools.parser.Parser;
import dev.akkad.tools.parser.StandardOutput;
import dev.akkad.tools.parser.Ticker;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A subcommand of {@code akkad} with its own exit codes. An error is printed as one line, perhaps followed by a hint;
 * {@code --debug} adds the stack trace.
 *
 * @param usage exit code for an invalid command line
 * @param failed exit code for any later failure
 * @param exitCodes text appended to the help
 */
public record Subprogram(Command<Invocation> root, int usage, int failed, String exitCodes) {
    static final List<Flag> GLOBALS = List.of(Flag.bool("debug", "print the stack trace of an error"));

    /** Runs to the end; returns the exit code. */
    public int run(List<String> arguments, PrintWriter out, PrintWriter err) {
        List<String> all = new ArrayList<>(arguments);
        all.add(arguments.indexOf("help") == 0 ? 1 : 0, root.name());
        Parsed<Invocation> line;
        try {
            line = new Parser<>(Command.group("akkad", "", List.of(root)), GLOBALS).parse(all);
        } catch (Failure e) {
            return printError(err, e.text(), e.hint(), usage);
        }
        String advice = "Run '" + line.title() + " --help' for usage.";
        try {
            if (line.values().isSet("help")) {
                out.print(Help.of(line.path(), GLOBALS)
                        + (exitCodes.isEmpty() ? "" : "\nEXIT CODES:\n" + exitCodes.indent(2)));
            } else {
                action(line).run(new Invocation(line.values(), line.words(), out, err));
            }
            return out.checkError() ? printError(err, StandardOutput.FAILED, "", failed) : 0;
        } catch (Failure e) {
            return e.exitCode() == Failure.BAD_ARGUMENTS
                    ? printError(err, e.text(), e.hint() + advice, usage)
                    : printError(err, e.text(), e.hint(), e.exitCode());
        } catch (IOException | InterruptedException | RuntimeException | Error e) {
            boolean isUsage = e instanceof IllegalArgumentException;
            boolean hasPlainMessage = isUsage || e instanceof IOException || e instanceof UncheckedIOException;
            int code = printError(
                    err,
                    hasPlainMessage ? FileText.of(e) : e.toString(),
                    isUsage ? advice : "",
                    isUsage ? usage : failed);
            if (line.values().isSet("debug")) {
                e.printStackTrace(err);
            }
            return code;
        } finally {
            out.flush();
            err.flush();
        }
    }

    /** Returns the action, after checking that there is one argument for each {@code <name>} in the synopsis. */
    private static Command.Action<Invocation> action(Parsed<Invocation> line) throws Failure {
        Command<Invocation> command = line.command();
        List<String> words = line.words();
        if (command.action() == null) {
            throw Failure.arguments("no command given");
        }
        int wanted = (int) command.synopsis().chars().filter(c -> c == '<').count();
        if (words.size() != wanted) {
            throw Failure.arguments(
                    words.size() > wanted
                            ? "unexpected argument " + GoText.quote(words.get(wanted))
                            : command.name() + " needs " + command.synopsis());
        }
        return command.action();
    }

    static int printError(PrintWriter err, String text, String advice, int exitCode) {
        Ticker.stop();
        if (!text.isEmpty()) {
            err.println("Error: " + text.replaceAll("\\R+", " "));
        }
        if (!advice.isEmpty()) {
            err.println(advice);
        }
        err.flush();
        return exitCode;
    }
}
