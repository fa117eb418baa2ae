package dev.akkad.ctl.follow;

import dev.akkad.ctl.cli.Failure;
import dev.akkad.ctl.cli.Values;
import dev.akkad.ctl.client.Client;
import dev.akkad.ctl.client.Deadline;
import dev.akkad.ctl.client.RpcException;
import dev.akkad.ctl.command.DestinationFlags;
import dev.akkad.ctl.command.Interrupts;
import dev.akkad.ctl.command.Session;
import dev.akkad.ctl.command.StandbyCommands;
import dev.akkad.ctl.daemon.CommandWorkspace;
import dev.akkad.ctl.daemon.MetricsPort;
import dev.akkad.ctl.daemon.Task;
import dev.akkad.ctl.daemon.Workspace;
import dev.akkad.wire.pb.standbypb.StandbyMode;
import dev.akkad.wire.pb.standbypb.StandbyStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** The action of {@code akkadctl follow}. */
public final class FollowCommand {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    private final Session session;
    private final Values flags;
    private final Workspace workspace;
    private final boolean endsByItself;

    private FollowCommand(Session session, Workspace workspace) {
        this.session = session;
        this.flags = session.flags();
        this.workspace = workspace;
        this.endsByItself = flags.isSet("cut-over") || flags.isSet("abort");
    }

    public static void run(Session session) throws Failure, IOException {
        session.requireWords(1, "follow expects one argument: the target's endpoints, separated by commas");
        check(session.flags());
        try (CommandWorkspace workspace = CommandWorkspace.withTimes(session.io(), session.flags())) {
            new FollowCommand(session, workspace).run();
        }
    }

    private static void check(Values flags) throws Failure {
        if (flags.isSet("cut-over") && flags.isSet("abort")) {
            throw Failure.arguments("--cut-over and --abort cannot be set at the same time, choose one");
        }
        for (String name : List.of("compare-interval", "max-lag", "hold-timeout")) {
            if (flags.duration(name).toMillis() <= 0) {
                throw Failure.arguments("--" + name + " must be at least 1ms");
            }
        }
        if (flags.duration("hold-timeout").compareTo(Following.ABANDONED) > 0) {
            throw Failure.arguments("--hold-timeout must be at most " + Following.ABANDONED.toSeconds() + "s");
        }
    }

    @SuppressWarnings("try") // the port and the signal handler only have to be open
    private void run() throws Failure, IOException {
        Client sourceClient = session.newClient(session.client().copy());
        Client targetClient = session.newClient(new Client(DestinationFlags.orThoseOfSource(session), session.loops()));
        FollowMetrics metrics = new FollowMetrics();
        String url = flags.text("listen-metrics-url");
        try (Interrupts signals = new Interrupts();
                MetricsPort port = url.isEmpty() || endsByItself ? null : new MetricsPort(url, metrics::text);
                Cluster source = connectToSource(sourceClient, targetClient);
                Cluster target = connect("target", targetClient)) {
            requirePair(source, target);
            Context context = new Context(session, source, target, workspace, metrics);
            if (flags.isSet("abort")) {
                new CutOver(context).abort();
            } else if (flags.isSet("cut-over")) {
                new CutOver(context).run();
            } else {
                Following.run(context);
            }
        } catch (RpcException e) {
            throw Session.failure(Failure.ERROR, e);
        } catch (InterruptedException e) {
            if (endsByItself) {
                throw new Failure(Failure.INTERRUPTED, "interrupted");
            }
        }
    }

    private Cluster connectToSource(Client sourceClient, Client targetClient)
            throws RpcException, Failure, InterruptedException {
        try {
            return connect("source", sourceClient);
        } catch (Failure e) {
            if (flags.isSet("abort")) { // the fronts may still reach the source
                Cluster target = connect("target", targetClient);
                StandbyStatus status = target.status();
                if (status.getMode() == StandbyMode.HELD) {
                    target.transition(status, StandbyMode.STANDBY, StandbyCommands.newStateId(), status.getPeer());
                    workspace.log("the target relays its clients again, but the source may still be fenced");
                }
            }
            throw e;
        }
    }

    /** A follower waits, so that it can be started before an etcd whose leases would expire without it. */
    private Cluster connect(String role, Client client) throws Failure, InterruptedException {
        Task task = new Task(
                "connecting to the " + role, Duration.ofMillis(250), endsByItself ? 1 : Long.MAX_VALUE, workspace);
        while (true) {
            try {
                return Cluster.connect(
                        role,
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
            throw new Failure(
                            Failure.ERROR,
                            "the source and the target are the same cluster, " + Long.toHexString(source.id()))
                    .withHint("akkadctl: give each cluster's own client URLs, not the fronts");
        }
        if (!source.hasStandbyState() && !target.hasStandbyState()) {
            throw new Failure(Failure.ERROR, "neither the source nor the target is an akkad that supports standbys");
        }
    }
}
