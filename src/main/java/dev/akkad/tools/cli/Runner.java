package dev.akkad.tools.cli;

import dev.akkad.base.input.FileText;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.parser.Help;
import dev.akkad.tools.parser.Parsed;
import dev.akkad.tools.parser.Parser;
import dev.akkad.tools.parser.StandardOutput;
import dev.akkad.tools.parser.Ticker;
import dev.akkad.tools.session.Io;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Set;

/** Parses a command line, runs the command and returns its exit code, for akkadctl and akkadutl. */
public final class Runner {
    /** Commands that wait by design, or draw their own progress. All others show the elapsed time when slow. */
    private static final Set<String> WITHOUT_TICKER = Set.of(
            "watch",
            "lock",
            "elect",
            "keep-alive",
            "make-mirror",
            "txn",
            "save",
            "restore",
            "recover",
            "rehearse",
            "import",
            "export",
            "run");

    private Runner() {}

    /** Builds a command's context and runs its action. */
    @FunctionalInterface
    interface Work<C> {
        void run(Command.Action<C> action, Parsed<C> line) throws Failure, InterruptedException, IOException;
    }

    /** The standard streams. Output is buffered until the program ends or a command flushes it. */
    public static Io standardIo() {
        PrintStream out = new StandardOutput();
        // Child processes inherit stdout only if the command's output is System.out.
        System.setOut(out);
        return new Io(System.in, out, System.err, Boolean.getBoolean("akkad.terminal"));
    }

    static <C> int run(Command<C> root, List<Flag> globals, List<String> arguments, Io io, Work<C> work)
            throws InterruptedException {
        try {
            Parsed<C> line = new Parser<>(root, globals).parse(arguments);
            Command.Action<C> action = line.command().action();
            if (action == null || line.values().isSet("help")) {
                io.out().print(Help.of(line.path(), globals));
            } else {
                if (!WITHOUT_TICKER.contains(line.command().name())) {
                    Ticker.start(line.command().name());
                }
                try {
                    work.run(action, line);
                } finally {
                    Ticker.stop();
                }
            }
            StandardOutput.requireWritten(io.out());
            return 0;
        } catch (Failure e) {
            return report(io, e);
        } catch (IOException | RuntimeException e) {
            io.out().flush();
            printError(io, FileText.of(e).replaceAll("\\R+", " "), "");
            if (arguments.contains("--debug")) {
                e.printStackTrace(io.err());
            }
            return Failure.ERROR;
        } finally {
            io.out().flush();
        }
    }

    /** Prints a failure and returns its exit code. */
    static int report(Io io, Failure failure) {
        io.out().flush();
        printError(io, failure.text(), failure.hint());
        return failure.exitCode();
    }

    private static void printError(Io io, String text, String hint) {
        if (!text.isEmpty()) {
            io.err().println("Error: " + text);
        }
        if (!hint.isEmpty()) {
            io.err().println(hint);
        }
    }
}
