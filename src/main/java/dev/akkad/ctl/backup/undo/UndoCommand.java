package dev.akkad.ctl.backup.undo;

import dev.akkad.ctl.backup.undo.Plan.Action;
import dev.akkad.ctl.backup.undo.Plan.Step;
import dev.akkad.ctl.cli.Failure;
import dev.akkad.ctl.cli.Values;
import dev.akkad.ctl.client.RpcException;
import dev.akkad.ctl.command.Session;
import dev.akkad.ctl.command.Visible;
import dev.akkad.ctl.daemon.CommandWorkspace;
import dev.akkad.input.Typed;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The action of {@code akkadctl undo}. */
public final class UndoCommand {
    private final Session session;
    private final Values flags;
    private final CommandWorkspace workspace;
    private final Map<Action, Integer> counts = new EnumMap<>(Action.class);

    private UndoCommand(Session session, CommandWorkspace workspace) {
        this.session = session;
        this.flags = session.flags();
        this.workspace = workspace;
    }

    public static void run(Session session) throws Failure, IOException, InterruptedException {
        session.requireWords(1, "undo command needs one argument as prefix");
        Values flags = session.flags();
        boolean isOne = flags.isGiven("only-rev");
        if (isOne == flags.isGiven("to-rev") || isOne && flags.isGiven("until-rev")) {
            throw Failure.arguments("undo command needs either --to-rev, perhaps with --until-rev, or --only-rev");
        }
        long target = isOne ? flags.number("only-rev") - 1 : flags.number("to-rev");
        if (target < 1
                || flags.isGiven("until-rev")
                        && flags.number("until-rev")
                                < (flags.isGiven("from") ? 1 : target)) { // a restored cluster may be behind its backup
            throw Failure.arguments("--to-rev must be at least 1, --only-rev 2, and --until-rev as high as --to-rev");
        }
        try (CommandWorkspace workspace =
                new CommandWorkspace(session.io(), CommandWorkspace.workDirectory(flags), () -> "")) {
            new UndoCommand(session, workspace).undo(target);
        }
    }

    private void undo(long target) throws Failure, IOException, InterruptedException {
        try (Past past = new Past(session, workspace);
                State before = new State(workspace.directory());
                State after = new State(workspace.directory());
                State now = new State(workspace.directory())) {
            long current = past.readCluster(0, now); // first, so that whatever is written from here on is spared
            boolean isBounded = flags.isGiven("only-rev") || flags.isGiven("until-rev");
            if (flags.isGiven("only-rev")) {
                past.read(target + 1, after);
            } else if (isBounded) {
                past.readEither(flags.number("until-rev"), after);
            }
            past.read(target, before);
            workspace.close();
            List<Step> steps = Plan.of(before, isBounded ? after : now, now);
            String bound = isBounded ? "" : "--until-rev " + current + " ";
            if (flags.isSet("yes") && !isBounded && !steps.isEmpty()) {
                workspace.log("if this is interrupted, repeat it with " + bound + "to spare later writes");
            }
            perform(steps, new Reverter(session.client(), before));
            summarize(bound + "--yes");
        }
    }

    private void perform(List<Step> steps, Reverter reverter) throws Failure, IOException, InterruptedException {
        for (Step step : steps) {
            String key = Visible.text(session.io(), Typed.text(step.key().toByteArray()));
            try {
                Action action = flags.isSet("yes") ? reverter.write(step) : reverter.preview(step);
                counts.merge(action, 1, Integer::sum);
                session.io().out().println(line(action, key));
                session.flush();
            } catch (RpcException e) {
                throw Session.failure(Failure.ERROR, e).withHint("akkadctl: stopped at " + key);
            }
        }
    }

    private static String line(Action action, String key) {
        return switch (action) {
            case CREATE -> "create " + key;
            case UPDATE -> "update " + key;
            case DELETE -> "delete " + key;
            case SKIP_WRITTEN -> "skip   " + key + " (written since)";
            case SKIP_LEASE_ENDED -> "skip   " + key + " (its lease has ended)";
        };
    }

    private void summarize(String flagsToWrite) {
        String format = flags.isSet("yes")
                ? "%d created, %d updated, %d deleted, %d skipped"
                : "%d to create, %d to update, %d to delete, %d skipped; to write, add " + flagsToWrite;
        int skipped = count(Action.SKIP_WRITTEN) + count(Action.SKIP_LEASE_ENDED);
        session.io()
                .out()
                .println(
                        counts.isEmpty()
                                ? "nothing to undo"
                                : String.format(
                                        Locale.ROOT,
                                        format,
                                        count(Action.CREATE),
                                        count(Action.UPDATE),
                                        count(Action.DELETE),
                                        skipped));
    }

    private int count(Action action) {
        return counts.getOrDefault(action, 0);
    }
}
