package dev.akkad.tools.parser;

import java.io.PrintWriter;
import java.util.List;

/** One run of a command of {@code akkad bench}, {@code lab}, {@code sim} or {@code snapshot}. */
public record Invocation(Values flags, List<String> words, PrintWriter out, PrintWriter err) {
    /** Returns the value of a required flag. */
    public String required(String flag) throws Failure {
        if (!flags.isGiven(flag)) {
            throw Failure.arguments("required flag(s) \"" + flag + "\" not set");
        }
        return flags.text(flag);
    }

    /** Ends the command with this exit code and no further message; does nothing for 0. */
    public void end(int exitCode) throws Failure {
        if (exitCode != 0) {
            throw Failure.silent(exitCode);
        }
    }
}
