package dev.akkad.cli;

import dev.akkad.bench.LoadCommands;
import dev.akkad.bench.compare.CompareCommand;
import dev.akkad.bench.compare.ReplicasCommand;
import dev.akkad.toolkit.parser.Command;
import dev.akkad.toolkit.parser.Invocation;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Stream;

/** {@code akkad bench}: loads for etcd's API, and a comparison of akkad with etcd. */
public final class BenchProgram {
    /** The run failed, or no request succeeded. */
    public static final int FAILED = 1;
    /** The exit code for an invalid command line. */
    public static final int USAGE = 2;

    static final Command<Invocation> COMMAND = Command.group(
            "bench",
            "Benchmarks for any etcd v3 endpoint; see docs/reference/benchmarks.md",
            Stream.concat(LoadCommands.ALL.stream(), Stream.of(ReplicasCommand.COMMAND, CompareCommand.COMMAND))
                    .toList());

    private BenchProgram() {}

    /** Runs to the end; returns the exit code. */
    public static int run(List<String> arguments, PrintWriter out, PrintWriter err) {
        return new Subprogram(COMMAND, USAGE, FAILED, "").run(arguments, out, err);
    }
}
