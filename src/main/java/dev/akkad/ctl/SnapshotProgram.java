package dev.akkad.ctl;

import dev.akkad.ctl.cli.Command;
import dev.akkad.ctl.cli.Invocation;
import dev.akkad.ctl.utl.RestoreCommand;
import dev.akkad.ctl.utl.StatusCommand;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

/** {@code akkad snapshot}: status and restore of snapshot files, as {@code etcdutl snapshot} has them. */
public final class SnapshotProgram {
    /** It could not be done; nothing is left of it. */
    public static final int FAILED = 1;
    /** The command line makes no sense. */
    public static final int USAGE = 128;

    static final Command<Invocation> COMMAND = Command.group(
            "snapshot",
            "Looks into snapshot files of etcd or akkad, and makes data directories of them",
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
