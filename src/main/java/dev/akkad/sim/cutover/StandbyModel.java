package dev.akkad.sim.cutover;

import dev.akkad.machine.Applied;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.StandbyRequest;
import dev.akkad.machine.request.StandbyState.Mode;
import dev.akkad.machine.wire.EntryCodec;
import dev.akkad.raft.Entry;
import dev.akkad.sim.world.World;

/**
 * The standby state that the committed log implies, computed without the members' code. While the cluster serves, its
 * writes also go to the {@link OtherCluster}, so that one always has the data that clients may expect.
 */
final class StandbyModel {
    private final World world;
    private final OtherCluster other;
    private final LeaseDeadlines deadlines;
    private Mode mode = Mode.SERVING;
    private long stateId;
    private long promotions;
    private boolean isFenceConfirmed;

    StandbyModel(World world, OtherCluster other, LeaseDeadlines deadlines) {
        this.world = world;
        this.other = other;
        this.deadlines = deadlines;
    }

    Mode mode() {
        return mode;
    }

    long stateId() {
        return stateId;
    }

    /** How often the cluster has begun to serve again. */
    long promotions() {
        return promotions;
    }

    /** Whether every member has applied that the cluster does not serve. */
    boolean isFenceConfirmed() {
        return isFenceConfirmed;
    }

    void fenceConfirmed() {
        isFenceConfirmed = true;
        deadlines.suspendUnexpired();
    }

    void committed(Entry entry) {
        if (entry.kind() != Entry.Kind.COMMAND || entry.data().isEmpty()) {
            return;
        }
        EntryCodec.Decoded command = EntryCodec.decode(entry.data());
        Request request = command.request();
        if (request instanceof StandbyRequest.Transition transition) {
            transition(transition);
        } else if (request instanceof Request.Alarm || mode == Mode.SERVING && !(request instanceof StandbyRequest)) {
            Applied applied = other.apply(command.principal(), request);
            if (isExpiry(command)) {
                applied.leaseChanges().forEach(change -> deadlines.expired(change.id()));
            }
        } else if (isExpiry(command)) {
            world.tally().count("expiries overtaken by a fence");
        }
    }

    private static boolean isExpiry(EntryCodec.Decoded command) {
        return command.request() instanceof Request.LeaseRevoke
                && command.principal().equals(Principal.SELF);
    }

    private void transition(StandbyRequest.Transition transition) {
        if (transition.stateId() != stateId) {
            world.tally().count("transitions repeated or outdated");
            return;
        }
        String step = mode + " to " + transition.mode() + (transition.bump() > 0 ? " by force" : "");
        world.tally().count(step);
        world.tell("note", "", () -> step);
        if (transition.bump() > 0) {
            other.bump(transition.bump());
        }
        if (transition.mode() == Mode.SERVING) {
            if (mode != Mode.FENCED) {
                deadlines.suspendAll(); // even an expired lease may have been renewed in the other cluster
            }
            deadlines.restartSuspended();
            promotions++;
            isFenceConfirmed = false;
        }
        mode = transition.mode();
        stateId = transition.nextStateId();
    }
}
