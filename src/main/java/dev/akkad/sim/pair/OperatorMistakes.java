package dev.akkad.sim.pair;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Request;
import dev.akkad.member.membership.recovery.Notes;
import dev.akkad.member.runtime.supervision.ExitReason;
import dev.akkad.sim.script.Stage;
import dev.akkad.sim.world.RestoredDisks;
import dev.akkad.sim.world.SimMember;
import dev.akkad.store.memory.Disk;
import dev.akkad.store.memory.DiskListener;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * An operator restores, forces and rolls back a member while the other still serves, which must do no harm. Then the
 * other is really lost, and the same acts must bring the service back.
 */
final class OperatorMistakes {
    private static final int MISTAKES = 3;

    private enum Act {
        RESTORE_ALONE,
        FORCE,
        RESTORE_AS_ONE_OF_TWO,
        ROLL_BACK
    }

    /** Where the member's {@code --witness-file} leads. */
    private enum Location {
        RIGHT,
        EMPTY,
        UNREACHABLE,
        ANOTHERS,
        /** This cluster has left it, and another has been founded there. */
        INHERITED
    }

    private final SimPair pair;
    private final SplittableRandom random;
    private final Set<String> snapshot;
    private final Lineage backedUp;
    private final Map<SimMember, Disk> oldDisks = new HashMap<>();

    private OperatorMistakes(SimPair pair) {
        this.pair = pair;
        this.random = pair.world.options().stream("operator");
        SimMember leader = pair.recover();
        pair.ledger.write(leader, 1);
        this.snapshot = pair.ledger.acknowledged();
        this.backedUp = leader.node().diagnosis().autopilot().lineage();
        pair.voters().forEach(member -> oldDisks.put(member, member.copyDisk()));
        pair.judgeByClients();
    }

    static void play(SimPair pair) {
        OperatorMistakes operator = new OperatorMistakes(pair);
        for (int i = 0; i < MISTAKES; i++) {
            operator.err(Act.values()[(pair.variant(Act.values().length) + i) % Act.values().length]);
        }
        operator.recover();
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** The other member answers, or its backup tells of it, or the restored one lacks its fellow. */
    private void err(Act act) {
        SimMember victim = any(pair.voters());
        SimMember other = pair.peerOf(victim);
        boolean isHidden = random.nextBoolean();
        pair.ledger.write(other, 1);
        victim.crash();
        if (isHidden || random.nextBoolean()) {
            pair.ledger.write(other, SimPair.FAILOVER);
        }
        if (isHidden) {
            pair.split();
        }
        pair.hasBackup = isHidden && (act == Act.RESTORE_ALONE || act == Act.FORCE);
        Disk real = victim.copyDisk();
        WitnessObjects found = point(victim, random.nextBoolean() ? Location.RIGHT : any(List.of(Location.values())));
        Set<String> fences = found.fences();
        carryOut(act, victim);
        pair.ledger.expectOneHistoryAfter(SimPair.LONE_START);
        pair.stage.expect("the mistake has fenced nothing", found.fences().equals(fences));
        pair.stage.expect("the other member runs", other.isUp());
        pair.ledger.expectService(other, SimPair.FAILOVER);
        victim.crash();
        victim.mayEnd(ExitReason.REFUSED);
        point(victim, Location.RIGHT);
        pair.hasBackup = false;
        if (act != Act.FORCE && act != Act.ROLL_BACK) { // a refused forcing has changed nothing
            victim.restartFrom(real);
        }
        ClaimScripts.reunite(pair);
    }

    /** Only the right witness lets it happen unattended. */
    private void recover() {
        SimMember member = any(pair.voters());
        SimMember lost = pair.peerOf(member);
        Act act = any(List.of(Act.RESTORE_ALONE, Act.FORCE));
        Location location = any(List.of(Location.values()));
        Set<String> kept = act == Act.FORCE ? pair.ledger.acknowledged() : snapshot;
        pair.leaveAlone(lost);
        pair.ledger.outrunLog(lost);
        long highest = pair.ledger.highestRevision();
        lost.crash();
        pair.ledger.keepOnly(kept);
        WitnessObjects found = point(member, location);
        Set<String> fences = found.fences();
        carryOut(act, member);
        if (location != Location.RIGHT) {
            confirm(act, member);
        }
        pair.ledger.expectService(member, SimPair.LONE_START);
        pair.stage.expect("a forcing uses no revision again", act != Act.FORCE || pair.ledger.lastRevision() > highest);
        if (location == Location.ANOTHERS || location == Location.INHERITED) {
            pair.pass(SimPair.NEXT_LONE_CHECK);
            pair.stage.expect(
                    "another cluster's witness is not fenced", found.fences().equals(fences));
            return;
        }
        point(member, Location.RIGHT);
        pair.pass(2 * SimPair.NEXT_LONE_CHECK);
        pair.split();
        lost.start();
        pair.ledger.expectOneHistoryAfter(SimPair.LONE_START);
    }

    private void confirm(Act act, SimMember member) {
        String first = pair.awaitRefusal(member);
        if (act == Act.RESTORE_ALONE) {
            pair.confirmation = first;
            carryOut(act, member);
            pair.confirmation = pair.awaitRefusal(member); // that of the earlier restore does not count
            member.start();
        } else {
            pair.confirmation = first;
            member.force();
        }
        pair.confirmation = "";
    }

    private WitnessObjects point(SimMember member, Location location) {
        pair.world.tally().count("operator's witness: " + location);
        pair.witness.set(
                member, location == Location.UNREACHABLE ? SimWitness.Access.UNREACHABLE : SimWitness.Access.WORKING);
        WitnessObjects right = pair.witness.objects;
        WitnessObjects found = switch (location) {
            case RIGHT, UNREACHABLE -> right;
            case EMPTY -> new WitnessObjects(pair.world, true);
            case ANOTHERS -> new WitnessObjects(pair.world, true).withStranger();
            case INHERITED -> right.copy().fenced().withStranger();
        };
        pair.witness.mount(member, found);
        return found;
    }

    private void carryOut(Act act, SimMember member) {
        pair.world.tell("note", "operator", () -> act + " " + member.name());
        pair.world.tally().count("operator: " + act);
        switch (act) {
            case RESTORE_ALONE -> member.restartFrom(restore(List.of(member)));
            case RESTORE_AS_ONE_OF_TWO -> member.restartFrom(restore(pair.voters()));
            case FORCE -> member.force();
            case ROLL_BACK -> {
                member.mayEnd(ExitReason.DISK); // a leader may find that it has forgotten entries
                member.restartFrom(oldDisks.getOrDefault(member, member.disk()));
            }
        }
    }

    /** From a backup, which names its history, or from a snapshot file, which names its members. */
    private Disk restore(List<SimMember> members) {
        boolean isFromBackup = random.nextBoolean();
        Set<Long> former = pair.voters().stream().map(SimMember::id).collect(Collectors.toSet());
        Disk disk = new Disk(new DiskListener() {});
        RestoredDisks.fill(
                disk,
                members.stream()
                        .map(each -> new MemberRecord(
                                each.id(), each.name(), List.of("http://" + each.name() + ":2380"), List.of(), false))
                        .toList(),
                snapshot.stream().map(key -> (Request.Op) Stage.put(key, 1, 0)).toList(),
                isFromBackup ? backedUp : Lineage.UNKNOWN,
                Notes.NONE.with(new Notes.Restore(
                        random.nextLong(), false, isFromBackup ? Set.of() : former, List.of(), Set.of())));
        return disk;
    }
}
