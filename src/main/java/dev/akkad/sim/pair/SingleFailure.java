package dev.akkad.sim.pair;

import dev.akkad.sim.world.SimMember;
import java.util.List;

/** What a healthy pair must survive within {@link SimPair#FAILOVER} election time-outs. */
enum SingleFailure {
    CRASH,
    /** Unlike a crash, it closes no connection. */
    PAUSE,
    HUNG_DISK,
    LINK,
    /** The member sends, but hears nothing. */
    ONE_WAY,
    PLANNED_STOP;

    /** Lets the victim fail, and requires that writes go on. */
    void strike(SimPair pair, SimMember victim) {
        SimMember other = pair.peerOf(victim);
        pair.world.tell("note", victim.name(), () -> "suffers " + this);
        pair.world.tally().count("single failures: " + this);
        switch (this) {
            case CRASH -> victim.crash();
            case PAUSE -> pair.world.loop().pause(victim.host());
            case HUNG_DISK ->
                victim.trouble()
                        .stall(pair.world.loop().nowNanos()
                                + pair.time(SimPair.FAILOVER + 1).toNanos());
            case LINK -> pair.stage.isolate(victim);
            case ONE_WAY -> pair.world.network().cutTo(victim.id());
            case PLANNED_STOP -> stopUnderWrites(pair, victim, other);
        }
        pair.ledger.write(this == LINK || this == ONE_WAY ? List.of(victim, other) : List.of(other), SimPair.FAILOVER);
        pair.ledger.expectOneHistoryAfter(0);
    }

    /** No write is repeated, so none may fail or get lost. */
    static void stopUnderWrites(SimPair pair, SimMember stopping, SimMember other) {
        pair.stop(stopping, () -> {});
        boolean wasUp;
        do {
            wasUp = stopping.isUp();
            pair.await(other.name() + " takes a write during a planned stop", 1, pair.ledger.offer(other, 1));
            pair.pass(0.01);
        } while (wasUp);
    }
}
