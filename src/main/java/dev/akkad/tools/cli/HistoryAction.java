package dev.akkad.tools.cli;

import dev.akkad.tools.backup.undo.StoredHistory;
import dev.akkad.tools.cli.command.keys.HistoryCommands;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.session.Session;
import java.io.IOException;

/** The action of {@code akkadctl history}. It is loaded by name, because reading a backup needs all libraries. */
public final class HistoryAction {
    private HistoryAction() {}

    public static void run(Session session) throws Failure, IOException, InterruptedException {
        session.requireWords(1, "history command needs one argument as key");
        if (session.flags().isGiven("from")) {
            StoredHistory.run(session);
        } else {
            HistoryCommands.history(session);
        }
    }
}
