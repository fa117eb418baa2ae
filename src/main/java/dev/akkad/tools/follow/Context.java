package dev.akkad.tools.follow;

import dev.akkad.base.input.FileText;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.StandbyCalls;
import dev.akkad.tools.cutover.CutOverProtocol;
import dev.akkad.tools.cutover.Refusal;
import dev.akkad.tools.daemon.Workspace;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Values;
import dev.akkad.tools.session.Session;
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

    CutOverProtocol<RpcException> protocol() {
        return protocol(source, target);
    }

    static CutOverProtocol<RpcException> protocol(Cluster source, Cluster target) {
        return new CutOverProtocol<>(new ClusterParty(source), new ClusterParty(target), StandbyCalls::newStateId);
    }

    /** {@link CutOverProtocol#resolve}, again if another command resolves at the same time. */
    CutOverProtocol.Result resolve() throws RpcException, Refusal, InterruptedException {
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
    static CutOverProtocol.Result resolve(Cluster source, Cluster target)
            throws RpcException, Refusal, InterruptedException {
        source.limitTo(Deadline.after(SOURCE_PATIENCE));
        try {
            return protocol(source, target).resolve();
        } catch (RpcException e) {
            if (!e.isTransient()) {
                throw e;
            }
        } finally {
            source.limitTo(Deadline.NEVER);
        }
        return protocol(source, target).resolve();
    }

    static Failure failure(Refusal refusal) {
        return Failure.error(FileText.of(refusal)).withCause(refusal);
    }

    Replicator replicator(OptionalLong attempt) {
        return new Replicator(source, target, attempt, workspace, metrics);
    }

    void print(String line) {
        session.println(line);
        session.io().out().flush();
    }
}
