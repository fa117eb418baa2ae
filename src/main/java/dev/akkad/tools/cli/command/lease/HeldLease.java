package dev.akkad.tools.cli.command.lease;

import dev.akkad.base.DaemonThreads;
import dev.akkad.tools.client.Client;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Keeps a lease alive on its own thread until the server reports it gone, even while no member responds. */
final class HeldLease implements AutoCloseable {
    /** What a command gets between SIGTERM and SIGKILL when its lock ends without notice. */
    static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final CompletableFuture<Boolean> gone = new CompletableFuture<>();
    private final Thread keeper;
    private final long ttlNanos;
    /** When the last acknowledged renewal was sent. The lease lasts at least its TTL from then. */
    private long renewedNanos;

    private long goneNanos;

    /** @param sentNanos when the grant request was sent */
    HeldLease(Client client, long id, long ttlSeconds, long sentNanos) {
        this.ttlNanos = TimeUnit.SECONDS.toNanos(ttlSeconds);
        this.renewedNanos = sentNanos;
        this.keeper = DaemonThreads.start("keep-alive", () -> keep(client, id, ttlSeconds));
    }

    private void keep(Client client, long id, long ttlSeconds) {
        try (KeepAlive keepAlive = new KeepAlive(client, id)) {
            keepAlive.adaptTimeoutTo(ttlSeconds);
            while (renew(keepAlive, client)) {
                synchronized (this) {
                    renewedNanos = keepAlive.sentNanos();
                    notifyAll();
                }
                keepAlive.awaitNextRenewal(ttlSeconds);
            }
        } catch (RpcException | InterruptedException e) {
            // Renewal failed for good or was stopped; the lease will expire.
        } finally {
            synchronized (this) {
                goneNanos = System.nanoTime();
                gone.complete(true);
                notifyAll();
            }
        }
    }

    /** Retries every error while the lease lasts, because a proxy's transient error can have any code. */
    private boolean renew(KeepAlive keepAlive, Client client) throws RpcException, InterruptedException {
        while (true) {
            try {
                return keepAlive.renew(Deadline.NEVER).getTTL() > 0;
            } catch (RpcException e) {
                if (leftNanos() <= 0) {
                    throw e;
                }
                client.failOver(Deadline.NEVER);
            }
        }
    }

    /** Completes when renewal has stopped. */
    CompletableFuture<Boolean> gone() {
        return gone;
    }

    /** How long the lease is guaranteed to last; 0 or less if it may have expired. */
    synchronized long leftNanos() {
        return gone.isDone() ? 0 : ttlNanos - (System.nanoTime() - renewedNanos);
    }

    /** How long a command that was told to stop may still run: never beyond the TTL, and briefly after a revocation. */
    synchronized long graceNanos() {
        long now = System.nanoTime();
        return Math.min(ttlNanos - (now - renewedNanos), gone.isDone() ? GRACE_NANOS - (now - goneNanos) : ttlNanos);
    }

    /** Waits until half the TTL is guaranteed, which a pause of this process can undo; false if the lease is gone. */
    synchronized boolean awaitFresh() throws InterruptedException {
        while (!gone.isDone() && leftNanos() < ttlNanos / 2) {
            wait();
        }
        return !gone.isDone();
    }

    /** Waits until the lease may have expired or, if {@code early}, until a fifth of its TTL is left. */
    synchronized void awaitPossibleExpiry(boolean early) throws InterruptedException {
        long margin = early ? ttlNanos / 5 : 0;
        for (long left = leftNanos() - margin; left > 0; left = leftNanos() - margin) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
    }

    @Override
    public void close() {
        keeper.interrupt();
    }
}
