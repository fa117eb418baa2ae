package dev.akkad.member.keyspace;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.akkad.machine.Applied;
import dev.akkad.machine.AuthChange;
import dev.akkad.machine.EtcdError;
import dev.akkad.machine.LeaseChange;
import dev.akkad.machine.Machine;
import dev.akkad.machine.MachineSettings;
import dev.akkad.machine.MemberChange;
import dev.akkad.machine.NewerProtocolException;
import dev.akkad.machine.Outcome;
import dev.akkad.machine.Request;
import dev.akkad.machine.Response;
import dev.akkad.member.ExitReason;
import dev.akkad.member.MemberSettings;
import dev.akkad.member.Milestones;
import dev.akkad.member.auth.Identities;
import dev.akkad.member.protocol.CheckCommand;
import dev.akkad.member.protocol.GuardianCommand;
import dev.akkad.member.protocol.KeyspaceCommand;
import dev.akkad.member.protocol.KeyspaceCommand.Apply;
import dev.akkad.member.protocol.KeyspaceCommand.CompactionHashed;
import dev.akkad.member.protocol.KeyspaceCommand.Compared;
import dev.akkad.member.protocol.KeyspaceCommand.Defragment;
import dev.akkad.member.protocol.KeyspaceCommand.Defragmented;
import dev.akkad.member.protocol.KeyspaceCommand.ReadsConfirmed;
import dev.akkad.member.protocol.KeyspaceCommand.ReportLeases;
import dev.akkad.member.protocol.KeyspaceCommand.ReportTo;
import dev.akkad.member.protocol.KeyspaceCommand.StoreWritten;
import dev.akkad.member.protocol.KeyspaceCommand.ToHub;
import dev.akkad.member.protocol.LeaseCommand;
import dev.akkad.member.protocol.RaftCommand;
import dev.akkad.member.protocol.ReclaimCommand;
import dev.akkad.member.state.InFlight;
import dev.akkad.member.state.MemberEnvironment;
import dev.akkad.member.state.MemberPorts;
import dev.akkad.member.state.MemberRecords;
import dev.akkad.member.state.MutableMachineState;
import dev.akkad.member.state.RaftState;
import dev.akkad.member.state.StartupGate;
import dev.akkad.member.supervision.Supervision;
import dev.akkad.member.watch.HubStarted;
import dev.akkad.member.watch.SessionsCommand;
import dev.akkad.member.watch.WatchCommandQueue;
import dev.akkad.member.watch.WatchHub;
import dev.akkad.raft.ConfigChange;
import dev.akkad.raft.Entry;
import dev.akkad.store.CheckpointStore;
import dev.akkad.wire.EntryCodec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The only writer of the state machine. Applies committed entries, responds to this member's clients, and notifies the
 * watch hub and {@link LeaseManager}.
 *
 * <p>Clients get their response once the entry is applied in memory, because the journal already holds it; the store is
 * written asynchronously. After a restart the actor opens the store at its durable state and asks RaftMember for the
 * later entries. The old machine serves reads until the actor has reapplied what its previous incarnation had applied.
 */
public final class KeyspaceActor extends AbstractBehavior<KeyspaceCommand> {
    private static final Duration COMPARE_AGAIN = Duration.ofSeconds(1);

    /** Defragment returns after this delay even if it is still running. */
    private static final Duration DEFRAGMENT_RESPONSE_DELAY = Duration.ofSeconds(2);

    private record DefragmentGoesOn(long id) implements KeyspaceCommand.Internal {}

    private enum Own implements KeyspaceCommand.Internal {
        COMPARE_FIRST,
        HUB_TURN,
        STORE_DUE,
        STORE_SOON,
        COMPACT_SOME
    }

    /**
     * @param stores opens the machine's store
     * @param readers run reads off this actor's thread
     * @param watches notified of each new watch hub
     * @param leases notified of each lease change before the client gets its response, because the client may use a
     *     granted lease immediately
     * @param reclaimer frees disk space
     * @param noSpace raises the NOSPACE alarm
     * @param checks runs the initial corruption check
     * @param supervision supervises the store writer
     */
    public record Parts(
            ActorRef<GuardianCommand> guardian,
            MemberPorts.StoreSource stores,
            Readers readers,
            WatchCommandQueue watches,
            ActorRef<LeaseCommand> leases,
            ActorRef<ReclaimCommand> reclaimer,
            Runnable noSpace,
            ActorRef<CheckCommand> checks,
            Supervision supervision) {}

    private record Answer(long id, Outcome outcome) {}

    /** State shared with other actors; survives restarts. */
    public record Shared(
            MemberEnvironment env,
            RaftState raftState,
            MutableMachineState machineState,
            InFlight inFlight,
            Identities identities,
            StartupGate opening,
            MaintenanceQueues maintenance) {}

    private final MemberEnvironment env;
    private final MutableMachineState machineState;
    private final InFlight inFlight;
    private final Identities identities;
    private final StartupGate opening;
    private final MaintenanceQueues maintenance;
    private final Parts parts;
    private final ActorRef<GuardianCommand> guardian;
    private final TimerScheduler<KeyspaceCommand> timers;
    private final CheckpointStore store;
    private final WriteBehind batches;
    private final StoreSchedule schedule;
    private final ActorRef<StoreWriter.Write> writer;
    private final Readers readers;
    private final ApplyMeter meter;
    private final Machine machine;
    private final StoreMaintenance upkeep;
    private @Nullable WatchHub hub;
    private ActorRef<RaftCommand> raft;
    private boolean serving;
    private boolean writing;
    private int unconfirmed;

    /** @param parts supplied by the guardian; the same for every incarnation */
    public static Behavior<KeyspaceCommand> create(Shared shared, Parts parts) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            try {
                return new KeyspaceActor(context, timers, shared, parts, openStore(shared, parts));
            } catch (IOException | UncheckedIOException e) {
                parts.guardian()
                        .tell(new GuardianCommand.Fatal(
                                ExitReason.DISK, "cannot open the store: " + e.getMessage(), e));
                return Behaviors.empty();
            } catch (NewerProtocolException e) {
                return endedBy(e, parts);
            }
        }));
    }

    /** Ends the member: skipping the unreadable entry would make it diverge, and retrying would fail forever. */
    private static Behavior<KeyspaceCommand> endedBy(NewerProtocolException unknown, Parts parts) {
        parts.guardian()
                .tell(new GuardianCommand.Fatal(
                        ExitReason.REFUSED, "cannot read the log: " + unknown.getMessage(), null));
        return Behaviors.empty();
    }

    /** Reopens the store to discard staged changes, which may be half of an entry's effect. The log restores them. */
    private static CheckpointStore openStore(Shared shared, Parts parts) throws IOException {
        parts.guardian().tell(GuardianCommand.KeyspaceLoading.INSTANCE);
        shared.machineState().closeStore();
        CheckpointStore store = parts.stores().open();
        shared.machineState().storeOpened(store);
        return store;
    }

    private KeyspaceActor(
            ActorContext<KeyspaceCommand> context,
            TimerScheduler<KeyspaceCommand> timers,
            Shared shared,
            Parts parts,
            CheckpointStore store) {
        super(context);
        this.env = shared.env();
        this.machineState = shared.machineState();
        this.inFlight = shared.inFlight();
        this.identities = shared.identities();
        this.opening = shared.opening();
        this.maintenance = shared.maintenance();
        this.parts = parts;
        this.guardian = parts.guardian();
        this.timers = timers;
        this.store = store;
        this.batches = new WriteBehind(store, env.clock(), env.meters());
        this.readers = parts.readers();
        this.meter = new ApplyMeter(env, shared.raftState());
        MemberSettings settings = env.settings();
        this.machine = Machine.open(
                store,
                new MachineSettings(
                        settings.limits().txnOpsMax(),
                        settings.limits().quotaBytes(),
                        settings.reconfiguration().learnersMax()));
        if (machine.appliedIndex() > machineState.appliedIndex()) {
            identities.tokens().skipTo(machine.appliedIndex());
        }
        boolean isNew = machine.appliedIndex() == 0 && machine.members().isEmpty();
        if (isNew && !settings.founding().isEmpty()) {
            machine.bootstrapMembers(MemberRecords.of(settings.founding()));
            machine.applied();
        }
        this.writer = parts.supervision()
                .spawn(
                        context,
                        "store-writer",
                        StoreWriter.create(batches, context.getSelf(), guardian),
                        DispatcherSelector.fromConfig("akkad.blocking-dispatcher"));
        this.raft = context.getSystem().deadLetters().unsafeUpcast();
        this.upkeep = new StoreMaintenance(maintenance, parts, machine, batches, context.getSelf());
        long unstoredMax = settings.limits().queues().unstoredBytes();
        this.schedule = new StoreSchedule(env.clock(), unstoredMax, in -> timers.startSingleTimer(Own.STORE_DUE, in));
        ActorRef<KeyspaceCommand> self = context.getSelf();
        machineState.onStoreSoon(() -> self.tell(Own.STORE_SOON));
        context.getSelf().tell(Own.COMPACT_SOME);
        maintenance.defragments.forEach(id -> context.getSelf().tell(new Defragment(id)));
        context.getLog().info("keyspace open at revision {} applied {}", machine.revision(), machine.appliedIndex());
        machineState.machineOpened(machine);
        if (!machineState.awaitsInitialCorruptionCheck()
                || !settings.upkeep().compareFirst()
                || machine.appliedIndex() == 0) {
            serve();
        } else {
            timers.startTimerWithFixedDelay(Own.COMPARE_FIRST, Duration.ZERO, COMPARE_AGAIN);
        }
    }

    /** Starts receiving committed entries and publishes this machine. */
    private void serve() {
        serving = true;
        defragmentIfWorthIt();
        machineState.initialCorruptionCheck.finish();
        guardian.tell(new GuardianCommand.KeyspaceStarted(getContext().getSelf()));
        publish();
    }

    private void defragmentIfWorthIt() {
        long above = env.settings().upkeep().defragmentAbove();
        boolean isAsked = above > 0 && machineState.bootstrapDefragmentation.isPending();
        if (isAsked && store.sizeBytes() - store.sizeInUseBytes() >= above) {
            upkeep.defragment(0);
            advanceDefragment();
        } else if (isAsked) {
            getContext().getLog().info("Skipping defragmentation: it would free less than {} bytes", above);
        }
        machineState.bootstrapDefragmentation.finish();
    }

    /**
     * Publishes this machine to readers and watchers once it has caught up with the previous incarnation. Until then
     * the old machine serves, so that no client sees the revision go backwards.
     */
    private void publish() {
        if (hub != null || machine.appliedIndex() < machineState.appliedIndex()) {
            return;
        }
        machineState.publishMachine(machine);
        env.meters()
                .keys()
                .bindMachine(machine::liveKeys, () -> machine.accounts().revision());
        // Must precede publishing the index, so that a lease revoked up to that index cannot be renewed.
        parts.leases().tell(new LeaseCommand.Facts(machine.leases()));
        machineState.publishApplied(machine.appliedIndex());
        hub = new WatchHub(machine.revision(), machine.compactRevision(), machine::prevKv);
        env.meters().watches().bindHub(hub::load);
        ActorRef<KeyspaceCommand> self = getContext().getSelf();
        parts.watches().tell(new HubStarted(command -> self.tell(new ToHub(command)), hub.token()));
        guardian.tell(GuardianCommand.MembersChanged.INSTANCE);
        opening.openIfWhole();
    }

    @Override
    public Receive<KeyspaceCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(Apply.class, this::onApply)
                .onMessageEquals(ReadsConfirmed.INSTANCE, this::releaseReads)
                .onMessage(ToHub.class, this::onToHub)
                .onMessageEquals(Own.HUB_TURN, this::onHubTurn)
                .onMessageEquals(Own.STORE_DUE, this::onStoreDue)
                .onMessageEquals(Own.STORE_SOON, this::onStoreSoon)
                .onMessage(StoreWritten.class, this::onStoreWritten)
                .onMessageEquals(Own.COMPACT_SOME, this::onCompactSome)
                .onMessage(ReportTo.class, this::onReportTo)
                .onMessageEquals(ReportLeases.INSTANCE, this::onReportLeases)
                .onMessage(CompactionHashed.class, this::onCompactionHashed)
                .onMessage(Defragment.class, this::onDefragment)
                .onMessage(DefragmentGoesOn.class, this::onDefragmentGoesOn)
                .onMessageEquals(Defragmented.INSTANCE, this::onDefragmented)
                .onMessageEquals(Own.COMPARE_FIRST, this::onCompareFirst)
                .onMessage(Compared.class, this::onCompared)
                .build();
    }

    private Behavior<KeyspaceCommand> onApply(Apply batch) {
        try (AnswerBatch answers = new AnswerBatch(inFlight, batch.entries().size())) {
            return apply(batch, answers);
        } catch (NewerProtocolException e) {
            return endedBy(e, parts);
        }
    }

    private Behavior<KeyspaceCommand> apply(Apply batch, AnswerBatch answers) {
        if (batch.entries().get(0).index() > machine.appliedIndex() + 1) {
            return this; // meant for a previous incarnation; RaftMember will resend from our index
        }
        List<LeaseChange> leaseChanges = new ArrayList<>();
        List<Answer> changes = new ArrayList<>();
        meter.batch(batch.entries().size());
        for (Entry entry : batch.entries()) {
            if (entry.index() <= machine.appliedIndex()) {
                continue;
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
        announce(leaseChanges, !changes.isEmpty());
        answers.send();
        releaseReads();
        unconfirmed++;
        confirm();
        return this;
    }

    private void announce(List<LeaseChange> leaseChanges, boolean membersChanged) {
        if (hub == null) {
            publish();
            return;
        }
        hub.flush();
        if (!leaseChanges.isEmpty()) {
            parts.leases().tell(new LeaseCommand.Changed(leaseChanges));
        }
        if (membersChanged) {
            guardian.tell(GuardianCommand.MembersChanged.INSTANCE);
        }
        machineState.publishApplied(machine.appliedIndex());
        opening.openIfWhole();
    }

    private void applyCommand(Entry entry, AnswerBatch answers, List<LeaseChange> leaseChanges) {
        EntryCodec.Decoded command = EntryCodec.decode(entry.data());
        if (hub != null && command.request() instanceof Request.Compact) {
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
        if (hub != null && !applied.events().isEmpty()) {
            hub.publish(applied.revision(), applied.events());
        }
        leaseChanges.addAll(applied.leaseChanges());
        if (!applied.authChanges().isEmpty()) {
            onAuthChanges(entry.index(), applied.authChanges());
        }
        if (command.request() instanceof Request.Compact compact && applied.outcome() instanceof Outcome.Done) {
            if (hub != null) {
                hub.compacted(compact.revision());
            }
            upkeep.compacted(compactedBefore, compact.revision());
            getContext().getSelf().tell(Own.COMPACT_SOME);
            if (compact.physical()) {
                maintenance.compactions.add(
                        new PendingCompaction(entry.index(), command.requestId(), applied.outcome()));
                return;
            }
        }
        answers.add(command.requestId(), applied.outcome());
    }

    /** Tokens survive a restart of this actor, so replayed entries are skipped: they would reissue revoked tokens. */
    private void onAuthChanges(long index, List<AuthChange> changes) {
        if (index > machineState.appliedIndex()) {
            changes.forEach(identities.tokens()::apply);
        }
        if (hub != null && changes.contains(new AuthChange.RightsChanged())) {
            parts.watches().tell(SessionsCommand.Recheck.INSTANCE);
        }
    }

    private void changeMembers(Entry entry, List<Answer> changes) {
        ConfigChange change = ConfigChange.decode(entry.data());
        if (change.type() == ConfigChange.Type.CONFIRM) {
            machine.skip(entry.index(), entry.term());
            return;
        }
        Applied applied = machine.applyMemberChange(entry.index(), entry.term(), MemberEntries.of(change));
        if (applied.outcome() instanceof Outcome.Done) {
            Milestones.membersChanged(change);
        }
        changes.add(new Answer(MemberChange.requestId(change.context()), applied.outcome()));
    }

    private Behavior<KeyspaceCommand> releaseReads() {
        if (hub != null) { // until then this machine is not published
            inFlight.confirmedReads.release(machine.appliedIndex(), readers::read);
        }
        return this;
    }

    private Behavior<KeyspaceCommand> onToHub(ToHub message) {
        if (hub != null && hub.handle(message.command())) {
            getContext().getSelf().tell(Own.HUB_TURN);
        }
        return this;
    }

    private Behavior<KeyspaceCommand> onHubTurn() {
        if (hub != null && hub.takeTurn()) {
            getContext().getSelf().tell(Own.HUB_TURN);
        }
        return this;
    }

    private Behavior<KeyspaceCommand> onStoreDue() {
        schedule.fired();
        writeIfDue();
        return this;
    }

    private Behavior<KeyspaceCommand> onStoreSoon() {
        schedule.hurry();
        return this;
    }

    private void writeIfDue() {
        if (!writing && schedule.take(store.pendingBytes()) && batches.seal()) {
            writing = true;
            writer.tell(StoreWriter.Write.NOW);
        }
    }

    private Behavior<KeyspaceCommand> onStoreWritten(StoreWritten written) {
        writing = false;
        upkeep.written();
        machineState.stored();
        raft.tell(new RaftCommand.StoreDurable(written.durableIndex()));
        advanceDefragment();
        confirm();
        return this;
    }

    /** Acknowledges applied batches to RaftMember. If the store lags too far, that waits for the next write. */
    private void confirm() {
        writeIfDue();
        if (store.pendingBytes() > env.settings().limits().queues().unstoredBytes()) {
            return;
        }
        for (; unconfirmed > 0; unconfirmed--) {
            raft.tell(new RaftCommand.Applied(machine.appliedIndex(), store.durableIndex()));
        }
    }

    private Behavior<KeyspaceCommand> onCompactSome() {
        if (upkeep.isHashing()) {
            return this; // CompactionHashed resumes the compaction
        }
        if (upkeep.isAheadOfStore()) {
            schedule.hurry();
            timers.startSingleTimer(Own.COMPACT_SOME, Duration.ofMillis(StoreSchedule.HURRIED_MILLIS));
            return this;
        }
        long since = meter.compacting();
        long before = machine.removedRevisions();
        boolean more = machine.compactSome(env.settings().upkeep().compactionBatch());
        machine.applied();
        schedule.hurry(); // the database shrinks only once the deletions are written
        meter.compacted(since, machine.removedRevisions() - before, more);
        if (more) {
            timers.startSingleTimer(Own.COMPACT_SOME, env.settings().upkeep().compactionPause());
        } else {
            answerCompactions();
            advanceDefragment();
        }
        return this;
    }

    /** Skips compactions that a previous incarnation applied and this one has not reapplied yet. */
    private void answerCompactions() {
        maintenance.compactions.removeIf(compaction -> {
            boolean isDone = compaction.index() <= machine.appliedIndex();
            if (isDone) {
                inFlight.pending.complete(compaction.requestId(), compaction.outcome());
            }
            return isDone;
        });
    }

    private Behavior<KeyspaceCommand> onCompactionHashed(CompactionHashed hashed) {
        upkeep.hashed(hashed.machine());
        return onCompactSome();
    }

    private Behavior<KeyspaceCommand> onDefragment(Defragment defragment) {
        if (!inFlight.pending.isWaiting(defragment.id())) {
            return this;
        }
        upkeep.defragment(defragment.id());
        timers.startSingleTimer(new DefragmentGoesOn(defragment.id()), DEFRAGMENT_RESPONSE_DELAY);
        advanceDefragment();
        return this;
    }

    private Behavior<KeyspaceCommand> onDefragmentGoesOn(DefragmentGoesOn defragment) {
        boolean isStuck = machineState.spaceLow() && !batches.isEmpty();
        inFlight.pending.complete(
                defragment.id(),
                isStuck
                        ? new Outcome.Refused(EtcdError.NO_SPACE)
                        : new Outcome.Done(new Response.Done(machine.revision())));
        return this;
    }

    private Behavior<KeyspaceCommand> onDefragmented() {
        upkeep.defragmented();
        advanceDefragment();
        return this;
    }

    private void advanceDefragment() {
        if (upkeep.advance() && !writing) {
            writing = true;
            writer.tell(StoreWriter.Write.NOW);
        }
    }

    private Behavior<KeyspaceCommand> onCompareFirst() {
        parts.checks().tell(new CheckCommand.CompareFirst(machine, getContext().getSelf()));
        return this;
    }

    private Behavior<KeyspaceCommand> onCompared(Compared compared) {
        if (compared.machine() == machine && !serving) {
            timers.cancel(Own.COMPARE_FIRST);
            serve();
        }
        return this;
    }

    private Behavior<KeyspaceCommand> onReportTo(ReportTo report) {
        raft = report.raft();
        unconfirmed = 0;
        if (!serving) {
            return this; // RaftMember asks again once this machine serves
        }
        opening.openIfWhole(); // the journal is replayed, and may hold nothing that the store lacks
        raft.tell(new RaftCommand.ApplyFrom(machine.appliedIndex(), getContext().getSelf()));
        return this;
    }

    /** Reported by this actor, like every lease change, so that the full state and the changes arrive in order. */
    private Behavior<KeyspaceCommand> onReportLeases() {
        if (hub != null) { // until then this machine may lag behind the previous one
            parts.leases().tell(new LeaseCommand.Facts(machine.leases()));
        }
        return this;
    }
}
