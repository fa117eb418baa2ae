package dev.akkad.follow;

import dev.akkad.client.Deadline;
import dev.akkad.client.RpcException;
import dev.akkad.client.Rpcs.StandbyCalls;
import dev.akkad.cutover.CutOverProtocol;
import dev.akkad.cutover.Refusal;
import dev.akkad.input.FileText;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.toolkit.daemon.Workspace;
import dev.akkad.toolkit.parser.Failure;
import dev.akkad.toolkit.parser.Values;
import dev.akkad.toolkit.session.Session;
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
