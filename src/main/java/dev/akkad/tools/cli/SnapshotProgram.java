package dev.akkad.tools.cli;

import dev.akkad.tools.cli.utl.RestoreCommand;
import dev.akkad.tools.cli.utl.StatusCommand;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Invocation;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

/** {@code akkad snapshot}: the status and restore commands of {@code akkadutl snapshot}. */
public final class SnapshotProgram {
    /** The command failed and left nothing behind. */
    public static final int FAILED = 1;
    /** The command line is invalid. */
    public static final int USAGE = 128;

    static final Command<Invocation> COMMAND = Command.group(
            "snapshot",
            "Inspects and restores etcd and akkad snapshot files",
            List.of(StatusCommand.COMMAND, RestoreCommand.COMMAND));

    private SnapshotProgram() {}

    /** Runs to the end; returns the exit code. */
    public static int run(List<String> arguments, PrintWriter out, PrintWriter err) {
        List<String> words = new ArrayList<>(arguments);
        for (String flag : List.of("--skip-hash-check", "--mark-compacted")) { // these may have their value apart
            int at = words.indexOf(flag);
            if (at >= 0 && at + 1 < words.size() && words.get(at + 1).matches("true|false")) {
                words.set(at, flag + "=" + words.remove(at + 1));
            }
        }
        return new Subprogram(COMMAND, USAGE, FAILED, "").run(words, out, err);
    }
}
