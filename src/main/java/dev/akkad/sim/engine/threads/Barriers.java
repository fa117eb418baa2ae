package dev.akkad.sim.engine.threads;

import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A process that dies at a barrier takes its arrival back, or its next life would be counted a second time. */
public final class Barriers {
    private Barriers() {}

    @Replaces(inSuperCalls = false)
    public static int await(CyclicBarrier barrier) throws InterruptedException, BrokenBarrierException {
        Life life = Life.current();
        boolean unused = barrier.isBroken(); // waits out a barrier action, which changes the generation
        Object generation = JdkInternals.get(barrier, "generation");
        Runnable withdraw = () -> {
            if (generation.equals(JdkInternals.get(barrier, "generation"))
                    && !(boolean) JdkInternals.get(generation, "broken")) {
                JdkInternals.set(barrier, "count", (int) JdkInternals.get(barrier, "count") + 1);
            }
            Locks.abandon(JdkInternals.get(barrier, "lock"), life);
        };
        life.cleanUps().add(withdraw);
        try {
            return barrier.await();
        } finally {
            life.cleanUps().remove(withdraw);
        }
    }

    /** The last to arrive does not wait, and its limit must not interrupt the barrier action. */
    @Replaces
    public static int await(CyclicBarrier barrier, long time, TimeUnit unit)
            throws InterruptedException, BrokenBarrierException, TimeoutException {
        boolean isLast = barrier.getNumberWaiting() == barrier.getParties() - 1;
        return isLast ? await(barrier) : TimeLimit.orThrow(unit.toNanos(time), () -> await(barrier));
    }

    @Replaces(inSuperCalls = false)
    public static int register(Phaser phaser) {
        Life.current().phasersJoined().add(phaser);
        return phaser.register();
    }

    /** The arrival of a process that has registered itself stays: its next life is another party. */
    @Replaces(inSuperCalls = false)
    public static int arriveAndAwaitAdvance(Phaser phaser) {
        Life life = Life.current();
        int phase = phaser.getPhase();
        Runnable withdraw = () -> {
            if (phaser.getPhase() == phase && !life.phasersJoined().contains(phaser)) {
                withdraw(phaser);
            }
        };
        life.cleanUps().add(withdraw);
        try {
            return phaser.arriveAndAwaitAdvance();
        } finally {
            life.cleanUps().remove(withdraw);
        }
    }

    /** The lowest bits of the state count the parties that have not arrived. */
    private static void withdraw(Phaser phaser) {
        if (phaser.getUnarrivedParties() == 0 && phaser.getParent() != null) {
            withdraw(phaser.getParent());
        }
        JdkInternals.set(phaser, "state", (long) JdkInternals.get(phaser, "state") + 1);
    }
}
