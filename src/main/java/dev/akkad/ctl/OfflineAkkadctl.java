package dev.akkad.ctl;

import dev.akkad.ctl.cli.Command;
import dev.akkad.ctl.cli.Failure;
import dev.akkad.ctl.cli.Parser;
import dev.akkad.ctl.cli.Values;
import dev.akkad.ctl.command.GlobalFlags;
import dev.akkad.ctl.command.Io;
import dev.akkad.ctl.command.Session;
import dev.akkad.ctl.command.Tree;
import dev.akkad.ctl.utl.Job;
import dev.akkad.ctl.utl.SnapshotFiles;
import dev.akkad.input.Typed;
import dev.akkad.server.log.LogProvider;
import java.util.List;

/**
 * {@code akkadctl snapshot restore} and {@code status}, which need akkadutl's class path and JVM options. Like etcdctl
 * 3.5, they accept and ignore the flags and variables of a connection.
 */
public final class OfflineAkkadctl {
    private static final String RESTORE = "akkadctl snapshot restore";
    private static final String STATUS = "akkadctl snapshot status";

    private OfflineAkkadctl() {}

    public static void main(String[] given) throws InterruptedException {
        List<String> arguments = Typed.arguments(given);
        Command<Session> tree = Tree.of("akkadctl");
        if (!isOffline(tree, arguments)) {
            Akkadctl.main(given);
            return;
        }
        LogProvider.install();
        Io io = Runner.standardIo();
        System.exit(Runner.run(tree, GlobalFlags.ALL, arguments, io, (unused, line) -> {
            if (line.title().equals(RESTORE)) {
                SnapshotFiles.restore(new Job(io, line));
            } else {
                SnapshotFiles.status(new Job(io, line), format(line.values()));
            }
        }));
    }

    /** The launcher cannot tell a flag's value from a command, so it may send other lines here too. */
    private static boolean isOffline(Command<Session> tree, List<String> arguments) {
        try {
            return List.of(RESTORE, STATUS)
                    .contains(
                            new Parser<>(tree, GlobalFlags.ALL).parse(arguments).title());
        } catch (Failure e) {
            return false;
        }
    }

    private static String format(Values flags) {
        String variable = Typed.environment().getOrDefault(GlobalFlags.VARIABLES + "WRITE_OUT", "");
        return variable.isEmpty() || flags.isGiven("write-out") ? flags.text("write-out") : variable;
    }
}
