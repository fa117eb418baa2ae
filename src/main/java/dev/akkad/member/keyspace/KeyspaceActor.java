package dev.akkad.member.keyspace;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.akkad.base.HeapTooSmallException;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.machine.Machine;
import dev.akkad.machine.MachineSettings;
import dev.akkad.machine.request.NewerProtocolException;
import dev.akkad.member.client.auth.Identities;
import dev.akkad.member.client.pending.InFlight;
import dev.akkad.member.client.pending.StartupGate;
import dev.akkad.member.consensus.state.RaftState;
import dev.akkad.member.keyspace.StoreMaintenance.CompactSome;
import dev.akkad.member.keyspace.StoreMaintenance.DefragmentGoesOn;
import dev.akkad.member.keyspace.corruption.CheckCommand;
import dev.akkad.member.keyspace.maintenance.MaintenanceQueues;
import dev.akkad.member.keyspace.maintenance.ReclaimCommand;
import dev.akkad.member.keyspace.read.Readers;
import dev.akkad.member.keyspace.state.MutableMachineState;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.environment.MemberPorts;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.member.runtime.protocol.KeyspaceCommand;
import dev.akkad.member.runtime.protocol.KeyspaceCommand.Apply;
import dev.akkad.member.runtime.protocol.KeyspaceCommand.CompactionHashed;
import dev.akkad.member.runtime.protocol.KeyspaceCommand.Compared;
import dev.akkad.member.runtime.protocol.KeyspaceCommand.Defragment;
import dev.akkad.member.runtime.protocol.KeyspaceCommand.Defragmented;
import dev.akkad.member.runtime.protocol.KeyspaceCommand.ReadsConfirmed;
import dev.akkad.member.runtime.protocol.KeyspaceCommand.ReportLeases;
import dev.akkad.member.runtime.protocol.KeyspaceCommand.ReportTo;
import dev.akkad.member.runtime.protocol.KeyspaceCommand.StoreAdvanced;
import dev.akkad.member.runtime.protocol.KeyspaceCommand.StoreWritten;
import dev.akkad.member.runtime.protocol.KeyspaceCommand.ToHub;
import dev.akkad.member.runtime.protocol.LeaseCommand;
import dev.akkad.member.runtime.protocol.RaftCommand;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.supervision.ExitReason;
import dev.akkad.member.runtime.supervision.Supervision;
import dev.akkad.member.watch.WatchCommandQueue;
import dev.akkad.member.watch.WatchHub;
import dev.akkad.store.records.CheckpointStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.function.Predicate;
import org.slf4j.LoggerFactory;

/**
 * The only writer of the state machine. Opens it, and gives its thread to {@link Applier}, {@link MachinePublisher},
 * {@link StoreWrites} and {@link StoreMaintenance}.
 *
 * <p>Clients get their response once the entry is applied in memory, because the journals of a majority hold it; the
 * store is written asynchronously. After a restart the actor opens the store at its durable state and asks RaftMember
 * for the later entries. The old machine serves reads until the actor has reapplied what its previous incarnation had
 * applied, if the heap has room for both.
 */
public final class KeyspaceActor extends AbstractBehavior<KeyspaceCommand> {
    private static final Duration COMPARE_AGAIN = Duration.ofSeconds(1);

    private enum Own implements KeyspaceCommand.Internal {
        COMPARE_FIRST,
        HUB_TURN,
        STORE_DUE,
        STORE_SOON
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

    /**
     * State shared with other actors; survives restarts.
     *
     * @param fillsAVoter whether a machine's data are near the limit of the smallest voter's heap
     */
    public record Shared(
            MemberEnvironment env,
            RaftState raftState,
            MutableMachineState machineState,
            InFlight inFlight,
            Identities identities,
            StartupGate opening,
            MaintenanceQueues maintenance,
            Predicate<Machine> fillsAVoter) {}

    private final MemberSettings settings;
    private final MutableMachineState machineState;
    private final StartupGate opening;
    private final Parts parts;
    private final TimerScheduler<KeyspaceCommand> timers;
    private final CheckpointStore store;
    private final Machine machine;
    private final StoreSchedule schedule;
    private final StoreWrites writes;
    private final StoreMaintenance upkeep;
    private final MachinePublisher publisher;
    private final Applier applier;
    private final HeapMonitor heap;
    private boolean serving;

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
            } catch (HeapTooSmallException e) {
                parts.guardian()
                        .tell(new GuardianCommand.Fatal(
                                ExitReason.REFUSED, "cannot open the store: " + e.getMessage(), null));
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
        shared.opening().makeRoomForSuccessor();
        shared.machineState().closeStore();
        CheckpointStore store = parts.stores().open();
        shared.machineState().storeOpened(store);
        return store;
    }

    /**
     * Far beyond the limit nobody can tell whether a start fits, so the log names the heap that would do before it is
     * tried.
     */
    private static Machine load(CheckpointStore store, MemberSettings settings) {
        HeapPlan heap = settings.limits().heap().plan();
        try {
            return load(store, settings, heap.limitBytes() + 2 * heap.reserveBytes());
        } catch (HeapTooSmallException e) {
            if (e.leastBytes() > heap.startBytesMax()) {
                throw e;
            }
            LoggerFactory.getLogger(KeyspaceActor.class).warn("{}; trying all the same", e.getMessage());
            return load(store, settings, heap.startBytesMax());
        }
    }

    private static Machine load(CheckpointStore store, MemberSettings settings, long heapBytesMax) {
        return Machine.open(
                store,
                new MachineSettings(
                        settings.limits().txnOpsMax(),
                        settings.limits().quotaBytes(),
                        settings.reconfiguration().learnersMax(),
                        heapBytesMax,
                        !settings.upkeep().leaseCheckpointEvery().isZero()));
    }

    private static Machine openMachine(Shared shared, CheckpointStore store) {
        MemberSettings settings = shared.env().settings();
        Machine machine = load(store, settings);
        shared.env().heap().followData(machine.heap()::bytes, machine.heap()::reservedBytes);
        if (machine.appliedIndex() > shared.machineState().appliedIndex()) {
            shared.identities().tokens().skipTo(machine.appliedIndex());
        }
        boolean isNew = machine.appliedIndex() == 0 && machine.members().isEmpty();
        if (isNew && !settings.founding().isEmpty()) {
            machine.bootstrapMembers(settings.founding());
            machine.applied();
        }
        if (settings.autopilot().enabled() && machine.meta().origin() == 0) {
            machine.meta().setOrigin(settings.memberId());
        }
        return machine;
    }

    private KeyspaceActor(
            ActorContext<KeyspaceCommand> context,
            TimerScheduler<KeyspaceCommand> timers,
            Shared shared,
            Parts parts,
            CheckpointStore store) {
        super(context);
        MemberEnvironment env = shared.env();
        ActorRef<KeyspaceCommand> self = context.getSelf();
        this.settings = env.settings();
        this.machineState = shared.machineState();
        this.opening = shared.opening();
        this.parts = parts;
        this.timers = timers;
        this.store = store;
        WriteBehind batches = new WriteBehind(store, shared.raftState()::journaledIndex, env.clock(), env.meters());
        ApplyMeter meter = new ApplyMeter(env, shared.raftState());
        this.machine = openMachine(shared, store);
        ActorRef<StoreWriter.Write> writer = parts.supervision()
                .spawn(
                        context,
                        "store-writer",
                        StoreWriter.create(batches, self, parts.guardian()),
                        DispatcherSelector.fromConfig("akkad.blocking-dispatcher"));
        long unstoredMax = settings.limits().queues().unstoredBytes();
        this.schedule = new StoreSchedule(env.clock(), unstoredMax, in -> timers.startSingleTimer(Own.STORE_DUE, in));
        ActorRef<RaftCommand> nobody = context.getSystem().deadLetters();
        this.writes = new StoreWrites(store, machine, batches, schedule, writer, unstoredMax, nobody);
        StoreMaintenance.Storing storing = new StoreMaintenance.Storing(batches, schedule, writes);
        this.upkeep = new StoreMaintenance(shared, parts, meter, machine, storing, self, timers);
        this.publisher = new MachinePublisher(shared, parts, machine, self);
        this.applier = new Applier(shared, parts.watches(), meter, machine, publisher, schedule, upkeep);
        this.heap = new HeapMonitor(env.heap());
        heap.check();
        writes.pauseWhile(() ->
                upkeep.isRemovalUrgent() || store.pendingBytes() > env.heap().scaled(unstoredMax));
        machineState.onStoreSoon(() -> self.tell(Own.STORE_SOON));
        upkeep.resume();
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
        parts.guardian().tell(new GuardianCommand.KeyspaceStarted(getContext().getSelf()));
        publisher.publishIfCaughtUp();
    }

    private void defragmentIfWorthIt() {
        long above = settings.upkeep().defragmentAbove();
        boolean isAsked = above > 0 && machineState.bootstrapDefragmentation.isPending();
        if (isAsked && store.sizeBytes() - store.sizeInUseBytes() >= above) {
            upkeep.defragment();
        } else if (isAsked) {
            getContext().getLog().info("Skipping defragmentation: it would free less than {} bytes", above);
        }
        machineState.bootstrapDefragmentation.finish();
    }

    @Override
    public Receive<KeyspaceCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(Apply.class, this::onApply)
                .onMessageEquals(ReadsConfirmed.INSTANCE, this::onReadsConfirmed)
                .onMessage(ToHub.class, this::onToHub)
                .onMessageEquals(Own.HUB_TURN, this::onHubTurn)
                .onMessageEquals(Own.STORE_DUE, () -> run(writes::due))
                .onMessageEquals(Own.STORE_SOON, () -> run(schedule::hurry))
                .onMessage(StoreAdvanced.class, part -> run(() -> writes.advanced(part.durableIndex())))
                .onMessage(StoreWritten.class, this::onStoreWritten)
                .onMessageEquals(CompactSome.INSTANCE, () -> run(upkeep::compactSome))
                .onMessage(ReportTo.class, this::onReportTo)
                .onMessageEquals(ReportLeases.INSTANCE, () -> run(publisher::reportLeases))
                .onMessage(CompactionHashed.class, hashed -> run(() -> upkeep.hashed(hashed.machine())))
                .onMessage(Defragment.class, asked -> run(() -> upkeep.defragment(asked.id())))
                .onMessage(DefragmentGoesOn.class, slow -> run(() -> upkeep.answerDefragment(slow.id())))
                .onMessageEquals(Defragmented.INSTANCE, () -> run(upkeep::defragmented))
                .onMessageEquals(Own.COMPARE_FIRST, this::onCompareFirst)
                .onMessage(Compared.class, this::onCompared)
                .onMessage(KeyspaceCommand.CopyConfirmed.class, this::onCopyConfirmed)
                .build();
    }

    private Behavior<KeyspaceCommand> run(Runnable work) {
        work.run();
        return this;
    }

    private Behavior<KeyspaceCommand> onApply(Apply batch) {
        if (batch.entries().get(0).index() > machine.appliedIndex() + 1) {
            return this; // meant for a previous incarnation; RaftMember will resend from our index
        }
        try {
            applier.apply(batch.entries());
        } catch (NewerProtocolException e) {
            return endedBy(e, parts);
        }
        heap.check();
        writes.applied();
        return this;
    }

    private Behavior<KeyspaceCommand> onReadsConfirmed() {
        opening.openIfWhole();
        publisher.releaseReads();
        return this;
    }

    private Behavior<KeyspaceCommand> onToHub(ToHub message) {
        WatchHub hub = publisher.hub();
        if (hub != null && hub.handle(message.command())) {
            getContext().getSelf().tell(Own.HUB_TURN);
        }
        return this;
    }

    private Behavior<KeyspaceCommand> onHubTurn() {
        WatchHub hub = publisher.hub();
        if (hub != null && hub.takeTurn()) {
            getContext().getSelf().tell(Own.HUB_TURN);
        }
        return this;
    }

    private Behavior<KeyspaceCommand> onStoreWritten(StoreWritten written) {
        machineState.stored();
        writes.written(written.durableIndex());
        upkeep.written();
        writes.confirm();
        return this;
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

    private Behavior<KeyspaceCommand> onCopyConfirmed(KeyspaceCommand.CopyConfirmed confirmed) {
        if (confirmed.machine() == machine) {
            machine.meta().setOrigin(settings.memberId());
            machine.applied();
            schedule.hurry();
            getContext().getLog().info("the other members have confirmed the hash of the snapshot that this one took");
        }
        return this;
    }

    private Behavior<KeyspaceCommand> onReportTo(ReportTo report) {
        writes.reportTo(report.raft());
        if (!serving) {
            return this; // RaftMember asks again once this machine serves
        }
        opening.openIfWhole(); // the journal is replayed, and may hold nothing that the store lacks
        report.raft()
                .tell(new RaftCommand.ApplyFrom(
                        machine.appliedIndex(), getContext().getSelf()));
        return this;
    }
}
