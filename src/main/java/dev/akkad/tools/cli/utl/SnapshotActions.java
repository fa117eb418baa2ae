package dev.akkad.tools.cli.utl;

import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Values;
import dev.akkad.tools.session.GlobalFlags;
import dev.akkad.tools.session.Session;
import java.io.IOException;

/**
 * akkadutl's {@code snapshot restore} and {@code status} as actions of akkadctl. Like etcdctl 3.5, they accept and
 * ignore the flags and variables of a connection.
 */
public final class SnapshotActions {
    private SnapshotActions() {}

    public static void restore(Session session) throws Failure, IOException {
        SnapshotFiles.restore(new Job(session.io(), session.line()));
    }

    public static void status(Session session) throws Failure, IOException {
        Values flags = session.flags();
        String variable = session.environment().getOrDefault(GlobalFlags.VARIABLES + "WRITE_OUT", "");
        String format = variable.isEmpty() || flags.isGiven("write-out") ? flags.text("write-out") : variable;
        SnapshotFiles.status(new Job(session.io(), session.line()), format);
    }
}
