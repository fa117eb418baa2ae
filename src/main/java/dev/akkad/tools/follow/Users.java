package dev.akkad.tools.follow;

import dev.akkad.machine.auth.Accounts;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthStatusResponse;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.daemon.Workspace;
import dev.akkad.tools.parser.Failure;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Copies users, roles and tenants, which no watch reports, and keeps revisions from overtaking them: a deleted user
 * must not read on the target what was written after the deletion. Thread-safe.
 */
final class Users implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(50);

    private final Cluster source;
    private final Target target;
    private final Lag lag;
    private final Workspace workspace;
    private final Duration pace;
    private Deadline nextQuestion = Deadline.after(Duration.ZERO);

    /** The target has every change that the source had acknowledged at that time. */
    private volatile long copiedUpToNanos = System.nanoTime();

    private volatile @Nullable AuthStatusResponse copied;

    /** @param pace the least time between two questions of the replay, each of which is an entry in etcd's log */
    Users(Cluster source, Target target, Lag lag, Duration pace, Workspace workspace) {
        this.pace = pace;
        this.source = source.copy();
        this.target = target;
        this.lag = lag;
        this.workspace = workspace;
    }

    synchronized void copy() throws RpcException, IOException, Failure, InterruptedException {
        long askedAtNanos = System.nanoTime();
        AuthStatusResponse status = source.auth();
        if (!target.hasAccounts(status)) {
            copied = null;
            lag.usersCompared(false);
            target.claim();
            Accounts accounts = SnapshotAccounts.of(source.currentMember(), workspace);
            target.copyAccounts(accounts);
            if (!target.hasAccounts(status) && status.equals(source.auth())) {
                throw Target.diverged("its users and roles are newer");
            }
            workspace.log("copied users and roles of auth revision " + accounts.revision());
        }
        copied = status;
        copiedUpToNanos = askedAtNanos;
        lag.usersCompared(true);
    }

    /**
     * For the replay. Returns when the target has every change so far; another thread must be calling {@link #copy}.
     *
     * @param reader the source, for the calling thread
     */
    void awaitCopied(Cluster reader) throws RpcException, InterruptedException {
        nextQuestion.await();
        nextQuestion = Deadline.after(pace);
        long nowNanos = System.nanoTime();
        AuthStatusResponse status = reader.auth();
        while (!status.equals(copied) && copiedUpToNanos - nowNanos <= 0) {
            Deadline.after(POLL).await();
        }
    }

    @Override
    public void close() {
        source.close();
    }
}
