package dev.akkad.tools.cli;

import dev.akkad.tools.cli.lab.LabCommands;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Invocation;
import java.io.PrintWriter;
import java.util.List;

/** {@code akkad lab}: faults on real members, which were started with {@code --lab}. */
public final class LabProgram {
    /** The member rejected the request or did not answer. */
    public static final int FAILED = 1;
    /** The exit code for an invalid command line. */
    public static final int USAGE = 2;

    static final Command<Invocation> COMMAND = Command.group(
            "lab",
            "Injects faults into a member that was started with --lab; see docs/develop/simulation.md",
            LabCommands.ALL);

    private LabProgram() {}

    /** Runs to the end; returns the exit code. */
    public static int run(List<String> arguments, PrintWriter out, PrintWriter err) {
        return new Subprogram(COMMAND, USAGE, FAILED, """
            0   done
            1   the member rejected the request or did not answer
            2   invalid command line
            """).run(arguments, out, err);
    }
}
