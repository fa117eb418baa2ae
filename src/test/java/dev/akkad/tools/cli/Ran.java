package dev.akkad.tools.cli;

import dev.akkad.bench.cli.BenchProgram;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;

/** The result of running one of the programs of {@code akkad}. */
record Ran(int exitCode, String out, String err) {
    static Ran bench(List<String> arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exitCode = BenchProgram.PROGRAM.run(arguments, new PrintWriter(out, true), new PrintWriter(err, true));
        return new Ran(exitCode, out.toString(), err.toString());
    }
}
