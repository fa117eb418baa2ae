package dev.akkad.member.client.calls;

import dev.akkad.machine.request.Outcome;
import dev.akkad.member.client.Reply;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides for how long a member that has started, or has lost its pair's claim, keeps gRPC clients away: until it has
 * caught up with the leader, and autopilot has promoted it.
 *
 * <p>A follower cannot tell that from its commit index, which never exceeds its own log. So it makes linearizable
 * reads, each of which takes as long as the member is behind. Thread-safe.
 */
public final class ClientHold {
    private static final Logger LOG = LoggerFactory.getLogger(ClientHold.class);
    private static final int LEADERLESS_ELECTIONS = 3;
    private static final long POLL_MILLIS = 10;

    /** Three times what a promotion takes. If autopilot is stuck, etcdctl must get the learner's status. */
    private static final long PROMOTION_MILLIS_MAX = 30_000;

    private static final long BEHIND = Long.MIN_VALUE;

    /** The first of these that applies. */
    enum Condition {
        /** It replays its journal or opens its store. */
        LOADING,
        /** It cannot catch up, and an operator needs a connection to free space. */
        DISK_FULL,
        /** It knows no leader, or only one that commits nothing. */
        LEADERLESS,
        /** Its {@code StartupGate} is closed. */
        INCOMPLETE,
        WHOLE
    }

    private final long electionMillis;
    private final LongSupplier clock;
    private final Supplier<Condition> condition;
    private final BooleanSupplier awaitsPromotion;
    private final Consumer<Reply<Outcome>> read;
    private final CompletableFuture<Void> settled = new CompletableFuture<>();
    private volatile boolean isHolding;
    private BiConsumer<Long, Runnable> timer = (millis, task) -> {};
    private boolean waitsForLeader;
    private boolean isActive;
    private boolean isReading;
    private long leaderlessSinceMillis;
    private long lastReadMillis;
    private long caughtUpAtMillis;

    /**
     * @param awaitsPromotion whether it is a learner under autopilot, which refuses nearly every call
     * @param read makes a linearizable read
     */
    ClientHold(
            long electionMillis,
            LongSupplier clock,
            Supplier<Condition> condition,
            BooleanSupplier awaitsPromotion,
            Consumer<Reply<Outcome>> read) {
        this.electionMillis = electionMillis;
        this.clock = clock;
        this.condition = condition;
        this.awaitsPromotion = awaitsPromotion;
        this.read = read;
    }

    /**
     * Call before the client port opens. A simulated member has no connections, and never does.
     *
     * @param waitForLeader whether to go on holding without a leader, as etcd does
     * @param timer runs a task after so many milliseconds
     */
    public synchronized void begin(boolean waitForLeader, BiConsumer<Long, Runnable> timer) {
        this.timer = timer;
        waitsForLeader = waitForLeader;
        hold();
    }

    /** Call while the other member of a pair serves without this one. Returns whether clients are held. */
    synchronized boolean holdAgain() {
        if (waitsForLeader && !isActive && condition.get() != Condition.DISK_FULL) {
            hold();
        }
        return waitsForLeader && isHolding;
    }

    private void hold() {
        isActive = true;
        isHolding = true;
        leaderlessSinceMillis = clock.getAsLong();
        lastReadMillis = Long.MAX_VALUE;
        caughtUpAtMillis = BEHIND;
        timer.accept(POLL_MILLIS, this::poll);
    }

    public boolean isHolding() {
        return isHolding;
    }

    /** Completes when the member has caught up after its start, or a full disk prevents that. */
    public CompletableFuture<Void> settled() {
        return settled;
    }

    /** For a host which knows that no majority is there, and need not wait to find out. */
    public synchronized void expectNoLeader() {
        if (!waitsForLeader) {
            end();
        }
    }

    private synchronized void poll() {
        check();
        if (isActive) {
            timer.accept(POLL_MILLIS, this::poll);
        }
    }

    /** Call when the condition may have changed, so that a start need not wait for the next poll. */
    synchronized void check() {
        if (!isActive) {
            return;
        }
        long now = clock.getAsLong();
        Condition current = condition.get();
        if (current != Condition.LEADERLESS) {
            leaderlessSinceMillis = now;
        }
        isHolding = waitsForLeader || now - leaderlessSinceMillis < LEADERLESS_ELECTIONS * electionMillis;
        if (current == Condition.DISK_FULL) {
            end();
        } else if (caughtUpAtMillis != BEHIND) {
            endUnlessLearner();
        } else if (current == Condition.WHOLE && !isReading) {
            isReading = true;
            read.accept(outcome -> onRead(outcome, clock.getAsLong() - now));
        }
    }

    /** The cluster goes on writing during a slow read. Another follows, unless the member has stopped gaining. */
    private synchronized void onRead(Outcome outcome, long tookMillis) {
        isReading = false;
        if (outcome instanceof Outcome.Done) {
            if (tookMillis <= electionMillis || tookMillis >= lastReadMillis) {
                caughtUpAtMillis = clock.getAsLong();
                settled.complete(null);
                endUnlessLearner();
                if (isHolding) {
                    LOG.info(
                            "holding gRPC clients back: this learner awaits its promotion, for at most {} s",
                            PROMOTION_MILLIS_MAX / 1000);
                }
            }
            lastReadMillis = tookMillis;
        }
        if (isHolding && tookMillis > electionMillis) {
            LOG.info("holding gRPC clients back: this member is at least {} ms behind the leader", tookMillis);
        }
    }

    private void endUnlessLearner() {
        if (!awaitsPromotion.getAsBoolean() || clock.getAsLong() - caughtUpAtMillis >= PROMOTION_MILLIS_MAX) {
            end();
        }
    }

    private void end() {
        isActive = false;
        isHolding = false;
        settled.complete(null);
    }
}
