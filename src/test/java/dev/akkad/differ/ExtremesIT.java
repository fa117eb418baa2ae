package dev.akkad.differ;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.machine.wire.pb.etcdserverpb.HashKVResponse;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * A member with little memory survives requests at their extremes, and restarts after them, with the state of etcd.
 *
 * <p>One round by default. Properties that begin with {@code akkad.extremes.}: {@code minutes} for which further rounds
 * begin, {@code seed}, seeded {@code requests} in a round, and their highest {@code rate} a second.
 */
@Group.Limits
@AsProcesses
@SharesTheMachine
final class ExtremesIT {
    private static final Duration LENGTH = Duration.ofMinutes(Long.getLong("akkad.extremes.minutes", 0));
    private static final long SEED = Long.getLong("akkad.extremes.seed", 1);
    private static final int REQUESTS = Integer.getInteger("akkad.extremes.requests", 1000);
    private static final long RATE = Long.getLong("akkad.extremes.rate", Long.MAX_VALUE);
    /** Even, so that the large puts are followed by SIGTERM and SIGKILL in turn. */
    private static final int LARGE_PUTS_EVERY = 4;

    private final ServerPair pair = new ServerPair();
    private final ExtremeCalls calls = new ExtremeCalls(pair, SEED);
    private final ExtremeLoads loads = new ExtremeLoads(pair, SEED);
    private int sent;

    @AfterEach
    void close() {
        pair.close();
    }

    @Test
    void aMemberSurvivesWithTheStateOfEtcd() {
        long start = System.nanoTime();
        try {
            // From here on each comparison compacts beyond the low revisions of seeded compactions, and waits for it.
            loads.atTheLimits();
            pair.compareState();
            for (int round = 0; round == 0 || System.nanoTime() - start < LENGTH.toNanos(); round++) {
                HashKVResponse hash = round(round % LARGE_PUTS_EVERY == 0);
                System.out.printf(
                        "round %d, %d s, %d requests: both hash to %08x at revision %d%n",
                        round,
                        TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start),
                        sent,
                        hash.getHash(),
                        hash.getHashRevision());
            }
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("seed %d after %d requests: %s".formatted(SEED, sent, e.getMessage()), e);
        }
        System.out.println(calls.counts());
        assertThat(calls.counts().get("KV/Txn")).as("accepted transactions").isGreaterThan(sent / 40);
        assertThat(calls.counts().getOrDefault("not sent", 0)).isLessThan(sent / 10);
    }

    private HashKVResponse round(boolean hasLargePuts) {
        seeded(REQUESTS / 2);
        if (hasLargePuts) {
            loads.manyLargePuts();
            pair.restart();
            loads.deleteThatReadsMuch();
            pair.compareState();
        }
        seeded(REQUESTS / 2);
        loads.atTheLimits();
        loads.writeThatReadsMuch();
        pair.restart();
        return pair.compareState();
    }

    private void seeded(int requests) {
        long start = System.nanoTime();
        for (int i = 0; i < requests; i++) {
            LockSupport.parkNanos(start + TimeUnit.SECONDS.toNanos(i) / RATE - System.nanoTime());
            calls.next();
            sent++;
        }
    }
}
