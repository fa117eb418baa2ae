package dev.akkad.tools.backup.undo;

import com.google.protobuf.ByteString;
import dev.akkad.base.input.Typed;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.tools.backup.undo.Plan.Action;
import dev.akkad.tools.backup.undo.Plan.Step;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.daemon.CommandWorkspace;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Values;
import dev.akkad.tools.session.Session;
import dev.akkad.tools.session.Visible;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The action of {@code akkadctl undo}. */
public final class UndoCommand {
    /** What the cluster says of one key, such as its size or a permission. Other errors would meet the next key too. */
    private static final Set<GrpcCode> REFUSALS =
            Set.of(GrpcCode.INVALID_ARGUMENT, GrpcCode.PERMISSION_DENIED, GrpcCode.RESOURCE_EXHAUSTED);

    private final Session session;
    private final Values flags;
    private final Scope scope;
    private final CommandWorkspace workspace;
    private final Map<Action, Integer> counts = new EnumMap<>(Action.class);
    private int refused;

    private UndoCommand(Session session, Scope scope, CommandWorkspace workspace) {
        this.session = session;
        this.flags = session.flags();
        this.scope = scope;
        this.workspace = workspace;
    }

    public static void run(Session session) throws Failure, IOException, InterruptedException {
        Scope scope = Scope.of(session);
        Values flags = session.flags();
        if (Stream.of("to-rev", "to-time", "only-rev").filter(flags::isGiven).count() != 1
                || flags.isGiven("only-rev") && flags.isGiven("until-rev")) {
            throw Failure.arguments(
                    "undo command needs either --to-rev or --to-time, perhaps with --until-rev, or --only-rev");
        }
        try (CommandWorkspace workspace =
                        new CommandWorkspace(session.io(), CommandWorkspace.workDirectory(flags), () -> "");
                Past past = new Past(session, scope, workspace)) {
            new UndoCommand(session, scope, workspace).undo(past, target(flags, past));
        }
    }

    private static long target(Values flags, Past past) throws Failure, IOException {
        long target = flags.isGiven("to-time")
                ? past.revisionAt(flags.moment("to-time"))
                : flags.isGiven("only-rev") ? flags.number("only-rev") - 1 : flags.number("to-rev");
        long untilMin = flags.isGiven("from") ? 1 : target; // a restored cluster may be behind its backup
        if (target < 1 || flags.isGiven("until-rev") && flags.number("until-rev") < untilMin) {
            throw Failure.arguments("--to-rev must be at least 1, --only-rev 2, and --until-rev as high as --to-rev");
        }
        return target;
    }

    private void undo(Past past, long target) throws Failure, IOException, InterruptedException {
        try (State before = new State(workspace.directory());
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
            if (!past.hasMatch()) {
                workspace.log("warning: no key matches, then or now"
                        + (flags.isGiven("namespace")
                                ? "; with --namespace, the argument is the API server's prefix"
                                : ""));
            }
            List<Step> steps = Plan.of(before, isBounded ? after : now, now, flags.isSet("with-leases"));
            String bound = isBounded ? "" : "--until-rev " + current + " ";
            if (flags.isSet("yes") && !isBounded && !steps.isEmpty()) {
                workspace.log("if this is interrupted, repeat it with " + bound + "to spare later writes");
            }
            Reverter reverter = new Reverter(session.client(), before);
            if (flags.isSet("yes")) {
                write(steps, reverter);
            } else {
                preview(steps, reverter);
            }
            // A time such as "15m ago" means another revision by the time the command is repeated.
            summarize(
                    flags.isGiven("to-time")
                            ? "replace --to-time by " + past.flagsFor(target) + ", and add " + bound + "--yes"
                            : "add " + bound + "--yes");
        }
    }

    private void preview(List<Step> steps, Reverter reverter) throws Failure, InterruptedException {
        Map<Action, List<ByteString>> groups = new EnumMap<>(Action.class);
        for (Step step : steps) {
            try {
                groups.computeIfAbsent(reverter.preview(step), action -> new ArrayList<>())
                        .add(step.key());
            } catch (RpcException e) {
                throw Session.failure(Failure.ERROR, e);
            }
        }
        groups.forEach((action, keys) -> keys.forEach(key -> print(action, key)));
        session.flush();
        groups.keySet().removeIf(action -> !action.writes());
        scope.strays(groups.values().stream().flatMap(List::stream).toList())
                .ifPresent(strays -> workspace.log("warning: " + strays));
    }

    private void write(List<Step> steps, Reverter reverter) throws Failure, IOException, InterruptedException {
        int next = 0;
        while (next < steps.size()) {
            Step step = steps.get(next);
            try {
                for (Action done : reverter.writeSome(steps.subList(next, steps.size()))) {
                    print(done, steps.get(next++).key());
                }
            } catch (RpcException e) {
                if (!REFUSALS.contains(e.code()) || e.isUnconnected() || e.isTransient()) {
                    throw Session.failure(Failure.ERROR, e)
                            .withHint("akkadctl: stopped at " + text(step.key())
                                    + "; it and the next keys may have been written");
                }
                refused++;
                next++;
                session.println("failed " + text(step.key()) + " (" + e.getMessage() + ")");
            }
            session.flush();
        }
    }

    private String text(ByteString key) {
        return Visible.text(session.io(), Typed.text(key.toByteArray()));
    }

    private void print(Action action, ByteString bytes) {
        counts.merge(action, 1, Integer::sum);
        String key = text(bytes);
        String line = switch (action) {
            case CREATE -> "create " + key;
            case UPDATE -> "update " + key;
            case DELETE -> "delete " + key;
            case SKIP_WRITTEN -> "skip   " + key + " (written since)";
            case SKIP_LEASED -> "skip   " + key + " (leased; see --with-leases)";
            case SKIP_LEASE_ENDED -> "skip   " + key + " (its lease has ended)";
        };
        session.println(line);
    }

    private void summarize(String toWrite) throws Failure {
        String format = flags.isSet("yes")
                ? "%d created, %d updated, %d deleted, %d skipped"
                : "%d to create, %d to update, %d to delete, %d skipped; to write, " + toWrite;
        int skipped = count(Action.SKIP_WRITTEN) + count(Action.SKIP_LEASED) + count(Action.SKIP_LEASE_ENDED);
        String line = String.format(
                Locale.ROOT, format, count(Action.CREATE), count(Action.UPDATE), count(Action.DELETE), skipped);
        session.println(counts.isEmpty() && refused == 0 ? "nothing to undo" : line);
        if (refused > 0) {
            throw Failure.error("the cluster refused " + refused + " of the keys; the others are done");
        }
    }

    private int count(Action action) {
        return counts.getOrDefault(action, 0);
    }
}
