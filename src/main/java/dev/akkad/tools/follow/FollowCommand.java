package dev.akkad.tools.follow;

import dev.akkad.tools.client.Client;
import dev.akkad.tools.client.ClientSettings;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.StandbyCalls;
import dev.akkad.tools.cutover.CutOverProtocol;
import dev.akkad.tools.cutover.Refusal;
import dev.akkad.tools.daemon.CommandWorkspace;
import dev.akkad.tools.daemon.MetricsPort;
import dev.akkad.tools.daemon.Task;
import dev.akkad.tools.daemon.Workspace;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Values;
import dev.akkad.tools.session.DestinationFlags;
import dev.akkad.tools.session.Interrupts;
import dev.akkad.tools.session.Session;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** The action of {@code akkadctl follow}. */
public final class FollowCommand {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    /** Each is a flag. Without one, the command follows. */
    private static final List<String> ACTIONS = List.of("check", "cut-over", "abort", "fence", "unfence");

    private final Session session;
    private final Values flags;
    private final Workspace workspace;
    private final String action;
    private final Client sourceClient;
    private final Client targetClient;
    private final Advice advice;

    private FollowCommand(Session session, Workspace workspace, String action) throws Failure {
        ClientSettings source = session.client().settings().named("source");
        ClientSettings target = DestinationFlags.orThoseOfSource(session).named("target");
        this.session = session;
        this.flags = session.flags();
        this.workspace = workspace;
        this.action = action;
        this.sourceClient = session.newClient(new Client(source, session.loops()));
        this.targetClient = session.newClient(new Client(target, session.loops()));
        this.advice = new Advice(session, source, target);
    }

    @SuppressWarnings("try") // the signal handler only has to be open
    public static void run(Session session) throws Failure, IOException {
        session.requireWords(1, "follow expects one argument: the target's endpoints, separated by commas");
        String action = action(session.flags());
        try (CommandWorkspace workspace = CommandWorkspace.withTimes(session.io(), session.flags())) {
            FollowCommand command = new FollowCommand(session, workspace, action);
            try (Interrupts signals = new Interrupts()) {
                command.run();
            }
        } catch (RpcException e) {
            Failure failure = Session.failure(Failure.ERROR, e);
            throw new Failure(failure.exitCode(), Task.describe(e));
        } catch (Failure e) {
            throw e.getCause() instanceof RpcException cause ? Advice.ofLogin(e, cause) : e;
        } catch (InterruptedException e) {
            if (!action.isEmpty()) {
                throw new Failure(Failure.INTERRUPTED, "interrupted");
            }
        }
    }

    /** Checks the flags; empty if the command is to follow. */
    private static String action(Values flags) throws Failure {
        List<String> actions = ACTIONS.stream().filter(flags::isSet).toList();
        if (actions.size() > 1) {
            throw Failure.arguments("--%s and --%s cannot be set at the same time, choose one"
                    .formatted(actions.get(0), actions.get(1)));
        }
        for (String name : List.of("compare-interval", "max-lag", "hold-timeout")) {
            boolean isOff =
                    name.equals("compare-interval") && flags.duration(name).isZero();
            if (flags.duration(name).toMillis() <= 0 && !isOff) {
                throw Failure.arguments("--" + name + " must be at least 1ms");
            }
        }
        if (flags.duration("hold-timeout").compareTo(Following.ABANDONED) > 0) {
            throw Failure.arguments("--hold-timeout must be at most " + Following.ABANDONED.toSeconds() + "s");
        }
        var unused = Check.ignoredBy(flags);
        return actions.isEmpty() ? "" : actions.get(0);
    }

    @SuppressWarnings("try") // the port only has to be open
    private void run() throws Failure, IOException, RpcException, InterruptedException {
        FollowMetrics metrics = new FollowMetrics(flags.duration("compare-interval"));
        String url = flags.text("listen-metrics-url");
        try (MetricsPort port = url.isEmpty() || !action.isEmpty() ? null : new MetricsPort(url, metrics::text);
                Cluster source = connectToSource()) {
            if (action.equals("unfence")) {
                new Unfencing(session, source, targetClient.settings(), advice).run();
                return;
            }
            try (Cluster target = connectToTarget(source)) {
                requirePair(source, target);
                act(new Context(session, source, target, workspace, metrics, advice));
            }
        } catch (Refusal e) {
            throw Context.failure(e);
        }
    }

    private void act(Context context) throws Failure, IOException, RpcException, InterruptedException {
        try {
            switch (action) {
                case "check" -> Checks.report(context);
                case "cut-over" -> new CutOver(context).run();
                case "abort" -> abort(context);
                case "fence" -> fence(context);
                default -> Following.run(context);
            }
        } catch (Refusal e) {
            throw advice.complete(Context.failure(e), context);
        } catch (Failure e) {
            throw advice.complete(e, context);
        }
    }

    private static void abort(Context context) throws RpcException, Refusal, Failure, InterruptedException {
        CutOverProtocol.Result result = context.resolve();
        if (result == CutOverProtocol.Result.COMPLETED) {
            context.protocol().requireFence();
            throw Failure.error("too late to abort: the target serves");
        }
        context.print(
                result == CutOverProtocol.Result.NONE
                        ? "No cut-over is in progress: the source serves."
                        : "Aborted the cut-over: the source serves.");
    }

    private static void fence(Context context) throws RpcException, Refusal, Failure, InterruptedException {
        context.source().requireOneCluster();
        context.target().requireOneCluster();
        boolean isNew = context.protocol().fence(context.flags().isSet("force"));
        context.print("%s, at revision %d."
                .formatted(
                        isNew ? "Fenced the source" : "The source was fenced already",
                        new ClusterParty(context.source()).status().revision()));
        if (!context.source().hasStandbyState()) {
            context.print(CutOver.STOP_SOURCE);
        }
    }

    private Cluster connectToSource() throws RpcException, Failure, Refusal, InterruptedException {
        try {
            return connect(sourceClient);
        } catch (Failure e) {
            if (action.equals("abort")) { // the fronts may still reach the source
                ClusterParty target = new ClusterParty(connect(targetClient));
                if (CutOverProtocol.release(target, StandbyCalls.newStateId())) {
                    workspace.log("the target relays its clients again, but the source may still be fenced");
                }
            }
            throw e;
        }
    }

    private Cluster connectToTarget(Cluster source) throws RpcException, Failure, Refusal, InterruptedException {
        try {
            return connect(targetClient);
        } catch (Failure e) {
            boolean isRefused = e.getCause() instanceof RpcException;
            throw isRefused || new ClusterParty(source).takesWrites() ? e : e.withHint(advice.ifTargetIsLost(source));
        }
    }

    /** A replicator waits, so that it can be started before an etcd whose leases would expire without it. */
    private Cluster connect(Client client) throws Failure, InterruptedException {
        Task task = new Task("connecting", Duration.ofMillis(250), action.isEmpty() ? Long.MAX_VALUE : 1, workspace);
        while (true) {
            try {
                return Cluster.connect(
                        client,
                        Deadline.after(CONNECT_TIMEOUT.plus(client.settings().dialTimeout())));
            } catch (RpcException e) {
                task.failed(e);
                task.awaitRetry();
            }
        }
    }

    private static void requirePair(Cluster source, Cluster target) throws Failure {
        if (source.id() == target.id()) {
            throw Failure.error("the source and the target are the same cluster, " + Long.toHexString(source.id()))
                    .withHint("akkadctl: give each cluster's own client URLs, not the fronts");
        }
        if (!source.hasStandbyState() && !target.hasStandbyState()) {
            throw Failure.error("neither the source nor the target is an akkad that supports standbys");
        }
    }
}
