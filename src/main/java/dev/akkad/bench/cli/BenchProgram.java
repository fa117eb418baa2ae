package dev.akkad.bench.cli;

import dev.akkad.bench.LoadCommands;
import dev.akkad.bench.compare.CompareCommand;
import dev.akkad.bench.compare.ReplicasCommand;
import dev.akkad.tools.cli.Subprogram;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Invocation;
import java.util.stream.Stream;

/** {@code akkad bench}: loads for etcd's API, and a comparison of akkad with etcd. */
public final class BenchProgram {
    /** The run failed, or no request succeeded. */
    public static final int FAILED = 1;
    /** The exit code for an invalid command line. */
    public static final int USAGE = 2;

    private static final Command<Invocation> COMMAND = Command.group(
            "bench",
            "Benchmarks for any etcd v3 endpoint; see docs/reference/benchmarks.md",
            Stream.concat(LoadCommands.ALL.stream(), Stream.of(ReplicasCommand.COMMAND, CompareCommand.COMMAND))
                    .toList());

    public static final Subprogram PROGRAM = new Subprogram(COMMAND, USAGE, FAILED, "");

    private BenchProgram() {}
}
