package dev.akkad.ctl.follow;

import dev.akkad.ctl.cli.Failure;
import dev.akkad.ctl.cli.Values;
import dev.akkad.ctl.client.RpcException;
import dev.akkad.ctl.command.Session;
import dev.akkad.ctl.command.StandbyCommands;
import dev.akkad.ctl.daemon.Workspace;
import dev.akkad.machine.EtcdError;
import java.util.OptionalLong;

/** What the parts of one command share. The two clusters are for one thread at a time. */
record Context(Session session, Cluster source, Cluster target, Workspace workspace, FollowMetrics metrics) {
    private static final int CONFLICTS_MAX = 3;

    Values flags() {
        return session.flags();
    }

    Handover handover() {
        return new Handover(source, target, StandbyCommands::newStateId);
    }

    /** {@link Handover#resolve}, again if another command resolves at the same time. */
    Handover.Result resolve() throws RpcException, Failure, InterruptedException {
        for (int conflicts = 0; ; conflicts++) {
            try {
                return handover().resolve();
            } catch (RpcException e) {
                if (conflicts == CONFLICTS_MAX || !e.text().equals(EtcdError.STANDBY_CHANGED.text())) {
                    throw e;
                }
            }
        }
    }

    Follower follower(OptionalLong attempt) {
        return new Follower(source, target, attempt, workspace, metrics);
    }

    void print(String line) {
        session.io().out().println(line);
        session.io().out().flush();
    }
}
