package dev.akkad.it.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.it.site.Connection.Failed;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** One lock for all clients. No lease may end early, and no two holders may both have a living lease. */
final class SharedLock {
    private static final Duration TTL = Duration.ofSeconds(6);
    private static final int RENEWALS = 3;
    private static final int TURNS_PER_EXPIRY = 20;

    /** The end of what the cluster has promised to the holder, by lease. */
    private final Map<Long, Long> heldUntil = new HashMap<>();

    private final AtomicLong turns = new AtomicLong();

    void takeTurn(Connection client) {
        long until = System.nanoTime() + TTL.toNanos();
        long lease = client.grant(TTL);
        try {
            client.lock("app/lock", lease);
            for (int i = 0; i < RENEWALS; i++) {
                long sent = System.nanoTime();
                client.renew(lease);
                until = sent + TTL.toNanos();
                hold(lease, until);
                Eventually.pass(Duration.ofMillis(200));
            }
        } catch (Failed e) {
            assertThat(e.says("lease not found") && System.nanoTime() < until)
                    .as("lease %x ended early: %s", lease, e)
                    .isFalse();
            throw e;
        }
        // Otherwise the holder vanishes, and the others go on only if its lease expires.
        if (turns.incrementAndGet() % TURNS_PER_EXPIRY != 0) {
            release(lease);
            client.revoke(lease);
        }
    }

    private synchronized void hold(long lease, long until) {
        long now = System.nanoTime();
        heldUntil.put(lease, until);
        heldUntil.values().removeIf(end -> end < now);
        assertThat(heldUntil).as("the holders of the lock at %d", now).hasSizeLessThan(2);
    }

    private synchronized void release(long lease) {
        heldUntil.remove(lease);
    }
}
