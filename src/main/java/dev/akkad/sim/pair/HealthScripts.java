package dev.akkad.sim.pair;

import dev.akkad.member.health.verdict.PairStatus;
import dev.akkad.sim.world.SimMember;
import dev.akkad.store.memory.Disk;
import java.time.Duration;

/** Pairs that look sound to Raft, and are not. */
final class HealthScripts {
    private static final Duration LONG_ABSENCE = Duration.ofSeconds(200);

    /** gRPC's longest pause between two attempts to connect. */
    private static final Duration REDIAL_MAX = Duration.ofSeconds(144);

    private HealthScripts() {}

    /** The survivor is rolled back to before its claim. Whoever knows of that claim must not serve with the other. */
    static void rollBackTheSurvivor(SimPair pair) {
        SimMember survivor = pair.recover();
        SimMember loser = pair.peerOf(survivor);
        pair.ledger.write(survivor, 1);
        pair.pass(1);
        Disk old = survivor.copyDisk();
        pair.leaveAlone(survivor);
        pair.judgeByClients();
        survivor.crash();
        switch (pair.variant(3)) {
            case 0 -> { // Both start together, and only the old disk's check, which is slow, can tell.
                pair.cutFromWitness(loser);
                pair.witness.hold(survivor, SimWitness.Step.PROBE);
                loser.start();
            }
            case 1 -> { // Only the loser's disk knows.
                loser.start();
                pair.await("the loser learns of the claim", () -> SimPair.says(loser, PairStatus.Waiting.class));
                pair.pass(1);
                loser.crash();
                pair.witness.setAll(SimWitness.Access.UNREACHABLE);
                loser.start();
            }
            default -> {} // The old disk is alone, and finds a claim in its own name.
        }
        survivor.restartFrom(old);
        pair.pass(2);
        pair.ledger.expectNoStaleRead();
        pair.witness.release();
        pair.ledger.expectOneHistoryAfter(SimPair.LONE_START);
    }

    /** The witness loses the claim, but not its marker. The survivor is cut off from it, and the loser restarts. */
    static void restartTheLoser(SimPair pair) {
        SimMember survivor = pair.recover();
        SimMember loser = pair.peerOf(survivor);
        pair.leaveAlone(survivor);
        pair.judgeByClients();
        pair.split();
        loser.start();
        pair.await("the loser learns of the claim", () -> SimPair.says(loser, PairStatus.Waiting.class));
        pair.cutFromWitness(survivor);
        pair.pass(1);
        pair.witness.objects.loseClaims();
        loser.crash();
        loser.start();
        pair.ledger.expectOneHistoryAfter(SimPair.LONE_START);
    }

    /** One member returns with a copy of the witness. Then its mount is corrected, or the link fails. */
    static void copyTheWitness(SimPair pair) {
        SimMember staying = pair.recover();
        SimMember moved = pair.peerOf(staying);
        pair.leaveAlone(staying);
        pair.judgeByClients();
        pair.witness.mount(moved, pair.witness.objects.copy());
        moved.start();
        boolean isHealthy = pair.within(
                2 * SimPair.NEXT_CHECK,
                () -> pair.running().stream().anyMatch(member -> SimPair.says(member, PairStatus.Healthy.class)));
        pair.stage.expect("a pair with two witnesses is not healthy", !isHealthy);
        if (pair.variant(3) == 2) {
            pair.witness.mount(moved, pair.witness.objects);
            SingleFailure.CRASH.strike(pair, pair.peerOf(pair.recover()));
            return;
        }
        pair.split();
        if (pair.variant(3) == 1) {
            staying.crash();
            staying.start();
        }
        pair.ledger.expectOneHistoryAfter(SimPair.LONE_START);
    }

    /** A member restarts quickly on a copy, into which it cannot write its token. */
    static void withholdTheToken(SimPair pair) {
        SimMember moved = pair.peerOf(pair.recover());
        pair.witness.mount(moved, pair.witness.objects.copy());
        pair.witness.hold(moved, SimWitness.Step.TOKEN);
        moved.crash();
        moved.start();
        pair.stage.expect(
                "a member that has shown nothing is not healthy",
                !pair.within(2 * SimPair.NEXT_CHECK, () -> SimPair.says(moved, PairStatus.Healthy.class)));
    }

    /** A member returns after a long absence. Then the wait runs out, or the other member dies. */
    static void returnLate(SimPair pair) {
        SimMember survivor = pair.recover();
        SimMember late = pair.peerOf(survivor);
        pair.leaveAlone(survivor);
        pair.stage.pass(LONG_ABSENCE);
        late.start();
        pair.ledger.expectService(late, SimPair.FAILOVER);
        Duration wait = pair.variant(2) == 0 ? REDIAL_MAX.minusSeconds(2) : REDIAL_MAX.dividedBy(4);
        boolean isEarly = pair.within(
                (double) wait.toNanos() / pair.time(1).toNanos(),
                () -> !late.node().isRejoining() || SimPair.says(survivor, PairStatus.Healthy.class));
        pair.stage.expect("nothing lets a rolling restart go on before the clients have dialled again", !isEarly);
        pair.stage.expect("the survivor stays ready", !survivor.node().isRejoining());
        if (pair.variant(2) == 0) {
            pair.await("the wait ends", 7, () -> SimPair.says(late, PairStatus.Healthy.class));
        } else {
            pair.leaveAlone(late);
        }
        pair.await("the member is ready", 0.5, () -> !late.node().isRejoining());
    }

    /** The storage writes a moment after it has checked the condition, and the members' probes are far apart. */
    static void setUpOnUnlockedStorage(SimPair pair) {
        pair.witness.writeLate();
        pair.witness.hold(pair.world.members().get(1), SimWitness.Step.PROBE);
        pair.heal();
        pair.await("a probe is sent", pair.witness::isHolding);
        pair.pass(3);
        pair.witness.release();
        pair.pass(SimPair.NEXT_CHECK);
        pair.stage.expect(
                "storage that creates an object twice gives no failover",
                pair.running().stream().allMatch(member -> SimPair.says(member, PairStatus.NoFailover.class)));
    }
}
