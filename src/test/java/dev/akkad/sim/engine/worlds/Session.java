package dev.akkad.sim.engine.worlds;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.lease.LeaseKeepAliveResponse;
import io.etcd.jetcd.support.CloseableClient;
import io.etcd.jetcd.support.Observers;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** A lease that jetcd keeps alive. */
final class Session implements AutoCloseable {
    private final CountDownLatch lost = new CountDownLatch(1);
    private final Client client;
    private final long lease;
    private final CloseableClient renewals;

    Session(Client client, int ttlSeconds) throws InterruptedException, ExecutionException, TimeoutException {
        this.client = client;
        this.lease = client.getLeaseClient().grant(ttlSeconds).get(10, SECONDS).getID();
        this.renewals = client.getLeaseClient()
                .keepAlive(
                        lease,
                        Observers.<LeaseKeepAliveResponse>builder()
                                .onError(failure -> {
                                    if (String.valueOf(failure.getMessage()).contains("lease not found")) {
                                        lost.countDown();
                                    }
                                })
                                .onCompleted(lost::countDown)
                                .build());
    }

    static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }

    long lease() {
        return lease;
    }

    boolean isAlive() {
        return lost.getCount() > 0;
    }

    void awaitLoss() throws InterruptedException {
        lost.await();
    }

    @Override
    public void close() {
        renewals.close();
        var unused = client.getLeaseClient().revoke(lease);
    }
}
