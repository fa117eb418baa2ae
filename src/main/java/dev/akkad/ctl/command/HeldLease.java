package dev.akkad.ctl.command;

import dev.akkad.ctl.client.Client;
import dev.akkad.ctl.client.Deadline;
import dev.akkad.ctl.client.RpcException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A lease that a thread keeps alive until the server says that it is gone, however long no member answers. */
final class HeldLease implements AutoCloseable {
    private final CompletableFuture<Boolean> gone = new CompletableFuture<>();
    private final Thread keeper;
    private final long ttlNanos;
    /** When the last renewal that was answered was asked for. */
    private long renewedNanos;

    /** @param askedNanos when the grant was asked for */
    HeldLease(Client client, long id, long ttlSeconds, long askedNanos) {
        this.ttlNanos = TimeUnit.SECONDS.toNanos(ttlSeconds);
        this.renewedNanos = askedNanos;
        this.keeper = new Thread(() -> keep(client, id, ttlSeconds), "keep-alive");
        keeper.setDaemon(true);
        keeper.start();
    }

    private void keep(Client client, long id, long ttlSeconds) {
        try (KeepAlive keepAlive = new KeepAlive(client, id)) {
            keepAlive.expect(ttlSeconds);
            while (renew(keepAlive, client)) {
                synchronized (this) {
                    renewedNanos = keepAlive.askedNanos();
                    notifyAll();
                }
                keepAlive.rest(ttlSeconds);
            }
        } catch (RpcException | InterruptedException e) {
            // It may not be renewed, or need not: it will run out.
        } finally {
            synchronized (this) {
                gone.complete(true);
                notifyAll();
            }
        }
    }

    /** While the lease lasts no error is final: a proxy's may look like any other. */
    private boolean renew(KeepAlive keepAlive, Client client) throws RpcException, InterruptedException {
        while (true) {
            try {
                return keepAlive.renew(Deadline.NEVER).getTTL() > 0;
            } catch (RpcException e) {
                if (leftNanos() <= 0) {
                    throw e;
                }
                client.moveOn(Deadline.NEVER);
            }
        }
    }

    /** Completes when it is not renewed any more. */
    CompletableFuture<Boolean> gone() {
        return gone;
    }

    /** For how long it certainly lasts; 0 or less = it may have ended. */
    synchronized long leftNanos() {
        return gone.isDone() ? 0 : ttlNanos - (System.nanoTime() - renewedNanos);
    }

    /** Waits until half of its time is certain, as it is not after a pause of this process. @return false = gone */
    synchronized boolean awaitFresh() throws InterruptedException {
        while (!gone.isDone() && leftNanos() < ttlNanos / 2) {
            wait();
        }
        return !gone.isDone();
    }

    /** Waits until it may have ended, or if {@code early} until only a fifth of its time is certain. */
    synchronized void awaitDoubt(boolean early) throws InterruptedException {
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
