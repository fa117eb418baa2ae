package dev.akkad.ctl.follow;

import dev.akkad.ctl.cli.Failure;
import dev.akkad.ctl.cli.Values;
import dev.akkad.ctl.client.Deadline;
import dev.akkad.ctl.client.RpcException;
import dev.akkad.ctl.command.Session;
import dev.akkad.ctl.command.StandbyCommands;
import dev.akkad.ctl.daemon.Workspace;
import dev.akkad.handover.Handover;
import dev.akkad.handover.Refusal;
import dev.akkad.input.FileText;
import dev.akkad.machine.EtcdError;
import java.time.Duration;
import java.util.OptionalLong;

/** What the parts of one command share. The two clusters are for one thread at a time. */
record Context(
        Session session, Cluster source, Cluster target, Workspace workspace, FollowMetrics metrics, Advice advice) {
    static final Duration SOURCE_PATIENCE = Duration.ofSeconds(2);

    private static final int CONFLICTS_MAX = 3;

    Values flags() {
        return session.flags();
    }

    Handover<RpcException> handover() {
        return handover(source, target);
    }

    static Handover<RpcException> handover(Cluster source, Cluster target) {
        return new Handover<>(new ClusterParty(source), new ClusterParty(target), StandbyCommands::newStateId);
    }

    /** {@link Handover#resolve}, again if another command resolves at the same time. */
    Handover.Result resolve() throws RpcException, Refusal, InterruptedException {
        for (int conflicts = 0; ; conflicts++) {
            try {
                return resolve(source, target);
            } catch (RpcException e) {
                if (conflicts == CONFLICTS_MAX || !e.text().equals(EtcdError.STANDBY_CHANGED.text())) {
                    throw e;
                }
            }
        }
    }

    /**
     * A source that does not answer soon must not keep the clients waiting: they are released, and it is asked again.
     */
    static Handover.Result resolve(Cluster source, Cluster target) throws RpcException, Refusal, InterruptedException {
        source.limitTo(Deadline.after(SOURCE_PATIENCE));
        try {
            return handover(source, target).resolve();
        } catch (RpcException e) {
            if (!e.isTransient()) {
                throw e;
            }
        } finally {
            source.limitTo(Deadline.NEVER);
        }
        return handover(source, target).resolve();
    }

    static Failure failure(Refusal refusal) {
        return new Failure(Failure.ERROR, FileText.of(refusal)).withCause(refusal);
    }

    Replicator replicator(OptionalLong attempt) {
        return new Replicator(source, target, attempt, workspace, metrics);
    }

    void print(String line) {
        session.io().out().println(line);
        session.io().out().flush();
    }
}
