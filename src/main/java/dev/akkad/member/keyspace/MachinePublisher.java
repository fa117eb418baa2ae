package dev.akkad.member.keyspace;

import akka.actor.typed.ActorRef;
import dev.akkad.machine.LeaseChange;
import dev.akkad.machine.Machine;
import dev.akkad.machine.request.StandbyState;
import dev.akkad.member.client.pending.InFlight;
import dev.akkad.member.client.pending.StartupGate;
import dev.akkad.member.health.meter.ActorMeters;
import dev.akkad.member.health.meter.Milestones;
import dev.akkad.member.keyspace.state.MutableMachineState;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.member.runtime.protocol.KeyspaceCommand;
import dev.akkad.member.runtime.protocol.KeyspaceCommand.ToHub;
import dev.akkad.member.runtime.protocol.LeaseCommand;
import dev.akkad.member.watch.HubStarted;
import dev.akkad.member.watch.WatchHub;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes what {@link Applier} has applied visible: to readers, watchers, {@code LeaseManager} and the startup gate. Owns
 * the {@link WatchHub}.
 */
final class MachinePublisher {
    private final MemberEnvironment env;
    private final MutableMachineState machineState;
    private final InFlight inFlight;
    private final StartupGate opening;
    private final KeyspaceActor.Parts parts;
    private final Machine machine;
    private final ActorRef<KeyspaceCommand> keyspace;
    private final long storedIndex;
    private @Nullable WatchHub hub;
    private StandbyState announced = StandbyState.INITIAL;

    MachinePublisher(
            KeyspaceActor.Shared shared,
            KeyspaceActor.Parts parts,
            Machine machine,
            ActorRef<KeyspaceCommand> keyspace) {
        this.env = shared.env();
        this.machineState = shared.machineState();
        this.inFlight = shared.inFlight();
        this.opening = shared.opening();
        this.parts = parts;
        this.machine = machine;
        this.keyspace = keyspace;
        this.storedIndex = machine.appliedIndex();
    }

    /** Null until this machine is published. */
    @Nullable
    WatchHub hub() {
        return hub;
    }

    /**
     * Publishes this machine to readers and watchers once it has caught up with the previous incarnation. Until then
     * the old machine serves, so that no client sees the revision go backwards.
     */
    void publishIfCaughtUp() {
        if (hub != null || machine.appliedIndex() < machineState.appliedIndex()) {
            return;
        }
        machineState.publishMachine(machine);
        env.meters().autopilot().bindPaused(machine.meta()::isAutopilotPaused);
        env.meters()
                .keys()
                .bindMachine(machine::liveKeys, () -> machine.accounts().revision());

        // Must precede publishing the index, so that a lease revoked up to that index cannot be renewed.
        announceStandby();
        machineState.publishApplied(machine.appliedIndex());
        startHub();
        parts.guardian().tell(GuardianCommand.MembersChanged.INSTANCE);
        opening.openIfWhole();
        env.meters().actors().recovered("keyspace", this::describeRecovery);
    }

    private String describeRecovery() {
        return "%s at revision %s, from the store and %s"
                .formatted(
                        ActorMeters.count(machine.liveKeys(), "key", "keys"),
                        machine.revision(),
                        ActorMeters.count(machine.appliedIndex() - storedIndex, "log entry", "log entries"));
    }

    private void startHub() {
        hub = new WatchHub(
                machine.revision(),
                machine.compactRevision(),
                machine::prevKv,
                env.heap().plan());
        hub.askIndex(machine.history()::isQuietSince);
        hub.countIn(env.heap().watches()::countRecent);
        env.meters().watches().bindHub(hub::load);
        parts.watches().tell(new HubStarted(command -> keyspace.tell(new ToHub(command)), hub.token()));
    }

    /** A hub's revisions have no gaps. Watchers rejoin a new one, and learn there that they are compacted. */
    void revisionBumped() {
        if (hub != null) {
            hub.flush();
            startHub();
        }
    }

    /** With all leases, because their timers stop and start with the mode. */
    private void announceStandby() {
        if (machine.standby().mode() != announced.mode()) {
            Milestones.modeChanged(machine.standby(), machine.revision());
        }
        announced = machine.standby();
        parts.leases().tell(new LeaseCommand.Facts(machine.leases(), announced));
        machineState.standbyChanged();
    }

    /** Call after each batch. */
    void announce(List<LeaseChange> leaseChanges, boolean membersChanged) {
        if (hub == null) {
            publishIfCaughtUp();
            return;
        }
        hub.flush();
        if (!leaseChanges.isEmpty()) {
            parts.leases().tell(new LeaseCommand.Changed(leaseChanges));
        }
        if (machine.standby().id() != announced.id()) {
            announceStandby();
        }
        if (membersChanged) {
            parts.guardian().tell(GuardianCommand.MembersChanged.INSTANCE);
        }
        machineState.publishApplied(machine.appliedIndex());
        opening.openIfWhole();
    }

    void releaseReads() {
        if (hub != null) {
            inFlight.confirmedReads.release(machine.appliedIndex(), parts.readers()::read);
        }
    }

    /** Reported from here, like every lease change, so that the full state and the changes arrive in order. */
    void reportLeases() {
        if (hub != null) {
            parts.leases().tell(new LeaseCommand.Facts(machine.leases(), announced));
        }
    }
}
