package dev.akkad.member.keyspace;

import dev.akkad.machine.Applied;
import dev.akkad.machine.AuthChange;
import dev.akkad.machine.LeaseChange;
import dev.akkad.machine.Machine;
import dev.akkad.machine.mvcc.Event;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.StandbyRequest;
import dev.akkad.machine.wire.EntryCodec;
import dev.akkad.member.client.auth.Identities;
import dev.akkad.member.client.pending.InFlight;
import dev.akkad.member.health.meter.Milestones;
import dev.akkad.member.keyspace.maintenance.PendingCompaction;
import dev.akkad.member.keyspace.state.MutableMachineState;
import dev.akkad.member.watch.SessionsCommand;
import dev.akkad.member.watch.WatchCommandQueue;
import dev.akkad.member.watch.WatchHub;
import dev.akkad.raft.ConfigChange;
import dev.akkad.raft.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/** Applies committed entries to the machine and responds to the clients of this member that wait for them. */
final class Applier {
    private record Answer(long id, Outcome outcome) {}

    private final MutableMachineState machineState;
    private final InFlight inFlight;
    private final Identities identities;
    private final WatchCommandQueue watches;
    private final ApplyMeter meter;
    private final Machine machine;
    private final MachinePublisher publisher;
    private final StoreSchedule schedule;
    private final StoreMaintenance upkeep;

    Applier(
            KeyspaceActor.Shared shared,
            WatchCommandQueue watches,
            ApplyMeter meter,
            Machine machine,
            MachinePublisher publisher,
            StoreSchedule schedule,
            StoreMaintenance upkeep) {
        this.machineState = shared.machineState();
        this.inFlight = shared.inFlight();
        this.identities = shared.identities();
        this.watches = watches;
        this.meter = meter;
        this.machine = machine;
        this.publisher = publisher;
        this.schedule = schedule;
        this.upkeep = upkeep;
    }

    /** @param entries in order and without a gap; those already applied are skipped */
    void apply(List<Entry> entries) {
        try (AnswerBatch answers = new AnswerBatch(inFlight, entries.size())) {
            apply(entries, answers);
        }
    }

    private void apply(List<Entry> entries, AnswerBatch answers) {
        List<LeaseChange> leaseChanges = new ArrayList<>();
        List<Answer> changes = new ArrayList<>();
        meter.batch(entries.size());
        for (Entry entry : entries) {
            if (entry.index() <= machine.appliedIndex()) {
                continue;
            }
            if (entry.term() != machine.appliedTerm() && machine == machineState.machine()) {
                machineState.terms().begin(entry.term(), machine.revision());
            }
            if (entry.kind() == Entry.Kind.CONFIG) {
                schedule.hurry();
                changeMembers(entry, changes);
            } else if (entry.data().isEmpty()) {
                schedule.hurry();
                machine.skip(entry.index(), entry.term());
            } else {
                applyCommand(entry, answers, leaseChanges);
            }
        }
        meter.endBatch();
        machine.applied();
        // Must precede publishing the index: after that, MembershipChangeForwarder trusts the rejection of a retried
        // request.
        changes.forEach(change -> inFlight.changes.complete(change.id(), change.outcome()));
        publisher.announce(leaseChanges, !changes.isEmpty());
        answers.send();
        publisher.releaseReads();
    }

    private void applyCommand(Entry entry, AnswerBatch answers, List<LeaseChange> leaseChanges) {
        WatchHub hub = publisher.hub();
        EntryCodec.Decoded command = EntryCodec.decode(entry.data());
        if (hub != null && isCompaction(command.request())) {
            hub.finishJoins(); // these watchers came first and may need the history being compacted
        }
        long compactedBefore = machine.compactRevision();
        schedule.changed(command.request());
        meter.before(command.request());
        Applied applied = machine.apply(
                entry.index(),
                entry.term(),
                command.principal(),
                command.request(),
                answers.budget(command.requestId(), command.request()));
        meter.after(command.requestId(), command.request(), applied);
        upkeep.applied(command.request(), applied.outcome());
        if (command.principal().isSelf() && entry.index() > machineState.appliedIndex()) {
            machineState.clusterEntryApplied(command, applied);
        }
        if (hub != null && !applied.listsAllEvents()) {
            publishFromStore(hub, applied);
        } else if (hub != null && !applied.events().isEmpty()) {
            publish(hub, applied.events());
        }
        leaseChanges.addAll(applied.leaseChanges());
        if (!applied.authChanges().isEmpty()) {
            onAuthChanges(entry.index(), applied.authChanges());
        }
        if (machine.compactRevision() != compactedBefore) {
            if (command.request() instanceof StandbyRequest.Transition
                    || command.request() instanceof Request.SetHistory) {
                publisher.revisionBumped();
            } else if (hub != null) {
                hub.compacted(machine.compactRevision());
            }
            upkeep.compacted(compactedBefore, machine.compactRevision());
            if (command.request() instanceof Request.Compact compact && compact.physical()) {
                upkeep.answerWhenCompacted(new PendingCompaction(
                        entry.index(), compact.revision(), command.requestId(), applied.outcome()));
                return;
            }
        }
        answers.add(command.requestId(), applied);
    }

    private static boolean isCompaction(Request request) {
        return request instanceof Request.Compact || request instanceof StandbyRequest.CopyCompaction;
    }

    private void publishFromStore(WatchHub hub, Applied applied) {
        LongStream.rangeClosed(applied.events().get(0).revision().main(), applied.revision())
                .forEach(revision -> hub.publishLarge(
                        revision,
                        visitor -> machine.history().events(new Revision(revision, 0), revision + 1, visitor)));
    }

    private static void publish(WatchHub hub, List<Event> events) {
        int from = 0;
        for (int to = 1; to <= events.size(); to++) {
            long revision = events.get(from).revision().main();
            if (to == events.size() || events.get(to).revision().main() != revision) {
                hub.publish(revision, events.subList(from, to));
                from = to;
            }
        }
    }

    /** Tokens survive a restart of the actor, so replayed entries are skipped: they would reissue revoked tokens. */
    private void onAuthChanges(long index, List<AuthChange> changes) {
        if (index > machineState.appliedIndex()) {
            changes.forEach(identities.tokens()::apply);
        }
        if (publisher.hub() != null && changes.contains(new AuthChange.RightsChanged())) {
            watches.tell(SessionsCommand.Recheck.INSTANCE);
        }
    }

    private void changeMembers(Entry entry, List<Answer> changes) {
        ConfigChange change = ConfigChange.decode(entry.data());
        if (MemberEntries.skipIfOnlyRafts(machine, entry, change)) {
            return;
        }
        MemberChange asked = MemberEntries.of(change);
        long requestId = MemberChange.requestId(change.context());
        Applied applied = machine.applyMemberChange(entry.index(), entry.term(), asked);
        if (applied.outcome() instanceof Outcome.Done) {
            Milestones.membersChanged(change);
            if (entry.index() > machineState.appliedIndex()) {
                machineState.memberChangeApplied(asked, requestId);
            }
        }
        changes.add(new Answer(requestId, applied.outcome()));
    }
}
