package dev.akkad.ctl;

import dev.akkad.ctl.backup.run.RunCommand;
import dev.akkad.ctl.backup.undo.UndoCommand;
import dev.akkad.ctl.cli.Command;
import dev.akkad.ctl.cli.Failure;
import dev.akkad.ctl.cli.Parser;
import dev.akkad.ctl.cli.Values;
import dev.akkad.ctl.command.GlobalFlags;
import dev.akkad.ctl.command.Io;
import dev.akkad.ctl.command.Session;
import dev.akkad.ctl.command.Tree;
import dev.akkad.ctl.follow.FollowCommand;
import dev.akkad.ctl.kubernetes.Controller;
import dev.akkad.ctl.kubernetes.PreStop;
import dev.akkad.ctl.kubernetes.Preparation;
import dev.akkad.ctl.kubernetes.Recovery;
import dev.akkad.ctl.utl.Job;
import dev.akkad.ctl.utl.SnapshotFiles;
import dev.akkad.input.NameCache;
import dev.akkad.input.Typed;
import dev.akkad.server.log.LogProvider;
import java.util.List;
import java.util.Map;

/**
 * The commands of akkadctl that need akkadutl's class path and JVM options. Like etcdctl 3.5, {@code snapshot restore}
 * and {@code status} accept and ignore the flags and variables of a connection.
 */
public final class OfflineAkkadctl {
    private static final String RESTORE = "akkadctl snapshot restore";
    private static final String STATUS = "akkadctl snapshot status";
    private static final String BACKUP = "akkadctl backup run";
    private static final String UNDO = "akkadctl undo";
    private static final String FOLLOW = "akkadctl follow";
    private static final String CONTROL = "akkadctl kubernetes control";
    private static final String PREPARE = "akkadctl kubernetes prepare";
    private static final String STOP = "akkadctl kubernetes stop";
    private static final String RECOVER = "akkadctl kubernetes recover";

    private OfflineAkkadctl() {}

    public static void main(String[] given) throws InterruptedException {
        List<String> arguments = Typed.arguments(given);
        Command<Session> tree = Tree.of("akkadctl");
        if (!isOffline(tree, arguments)) {
            Akkadctl.main(given);
            return;
        }
        LogProvider.install();
        NameCache.shorten();
        // After a signal, exit would wait for the hook that waits for this thread.
        Runtime.getRuntime().halt(run(arguments, Typed.environment(), Runner.standardIo()));
    }

    /** Runs one of these commands to its end; returns the exit code. */
    public static int run(List<String> arguments, Map<String, String> environment, Io io) throws InterruptedException {
        return Runner.run(Tree.of("akkadctl"), GlobalFlags.ALL, arguments, io, (action, line) -> {
            try (Session session = new Session(io, environment, line)) {
                switch (line.title()) {
                    case RESTORE -> SnapshotFiles.restore(new Job(io, line));
                    case STATUS -> SnapshotFiles.status(new Job(io, line), format(line.values()));
                    case BACKUP -> RunCommand.run(session);
                    case UNDO -> UndoCommand.run(session);
                    case FOLLOW -> FollowCommand.run(session);
                    case CONTROL -> Controller.run(session);
                    case PREPARE -> Preparation.run(session);
                    case STOP -> PreStop.run(session);
                    case RECOVER -> Recovery.run(session);
                    default -> action.run(session);
                }
            }
        });
    }

    /** The launcher cannot tell a flag's value from a command, so it may send other lines here too. */
    private static boolean isOffline(Command<Session> tree, List<String> arguments) {
        try {
            return List.of(RESTORE, STATUS, BACKUP, UNDO, FOLLOW, CONTROL, PREPARE, STOP, RECOVER)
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
