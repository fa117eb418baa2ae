package dev.akkad.member.consensus;

import static dev.akkad.member.health.meter.Drops.Reason.LEADER_TRANSFER;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Response;
import dev.akkad.member.client.auth.Identities;
import dev.akkad.member.client.pending.InFlight;
import dev.akkad.member.consensus.journal.JournalCommand;
import dev.akkad.member.consensus.journal.JournalReply;
import dev.akkad.member.consensus.journal.RaftJournal;
import dev.akkad.member.consensus.state.MutableRaftState;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.membership.MemberChanges;
import dev.akkad.member.membership.Replicas;
import dev.akkad.member.peer.state.LeaderPriorities;
import dev.akkad.member.peer.state.PairState;
import dev.akkad.member.peer.state.PeerState;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.member.runtime.protocol.RaftCommand;
import dev.akkad.member.runtime.protocol.RaftCommand.Applied;
import dev.akkad.member.runtime.protocol.RaftCommand.ApplyFrom;
import dev.akkad.member.runtime.protocol.RaftCommand.AskChange;
import dev.akkad.member.runtime.protocol.RaftCommand.Drain;
import dev.akkad.member.runtime.protocol.RaftCommand.DrainReads;
import dev.akkad.member.runtime.protocol.RaftCommand.FromPeer;
import dev.akkad.member.runtime.protocol.RaftCommand.HandOver;
import dev.akkad.member.runtime.protocol.RaftCommand.MoveLeader;
import dev.akkad.member.runtime.protocol.RaftCommand.ProposeInTerm;
import dev.akkad.member.runtime.protocol.RaftCommand.SnapshotAcked;
import dev.akkad.member.runtime.protocol.RaftCommand.SnapshotDelivered;
import dev.akkad.member.runtime.protocol.RaftCommand.SnapshotOpened;
import dev.akkad.member.runtime.protocol.RaftCommand.SnapshotReceived;
import dev.akkad.member.runtime.protocol.RaftCommand.StoreDurable;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.supervision.Supervision;
import dev.akkad.raft.Input;
import dev.akkad.raft.Message;
import dev.akkad.raft.Raft;
import dev.akkad.raft.RaftLog;
import dev.akkad.raft.Step;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Feeds the Raft core, which makes all decisions. A turn handles one message. Its handler passes inputs to the core,
 * itself or through a helper that calls {@link #stepIfAny}. {@link #perform} queues what each resulting {@link Step}
 * asks for, and {@link #settle} sends and writes it all together.
 *
 * <p>Restarts together with its {@link RaftJournal}: if either fails, both are rebuilt from the journal. Pending client
 * requests survive in {@link InFlight}.
 */
public final class RaftMember extends AbstractBehavior<RaftCommand> {

    private enum Tick implements RaftCommand.Internal {
        INSTANCE
    }

    /** The delay for held commit notices is over. */
    private enum SendCommitNotices implements RaftCommand.Internal {
        INSTANCE
    }

    /** The next heartbeat round may begin. */
    private enum RoundDue implements RaftCommand.Internal {
        INSTANCE
    }

    /** Timer of {@link FoundingCheck} and {@link RecoveryCheck}, which wait for other members. */
    enum AskAgain implements RaftCommand.Internal {
        INSTANCE
    }

    record FromJournal(JournalReply reply) implements RaftCommand.Internal {}

    /** The state that this actor shares with others, and that outlives it. */
    public record Shared(
            MemberEnvironment env,
            MutableRaftState raftState,
            MachineState machineState,
            InFlight inFlight,
            PeerState peerState,
            Identities identities) {}

    private final MemberEnvironment env;
    private final MutableRaftState raftState;
    private final MachineState machineState;
    private final InFlight inFlight;
    private final PairState pair;
    private final ActorRef<GuardianCommand> guardian;
    private final Raft raft;
    private final TickCounter ticker;
    private final RaftViewPublisher view;

    // The write path takes a proposal to the journal and the peers, and then to the state machine.
    private final Proposer proposer;
    private final LostProposals lostProposals;
    private final WriteQueue writes;
    private final Consumer<WriteQueue.Write> journal;
    private final BarrierSchedule barriers;
    private final SlowDiskDetector slowDisk;
    private final AnnouncementPolicy announcements;
    private final LogLossDetector logLoss;
    private final Outbox outbox;
    private final TimerScheduler<RaftCommand> timers;
    private boolean isNoticeTimerSet;
    private final KeyspaceLink keyspace;

    // Reads wait for a leader to confirm its commit index.
    private final LinearizableReads reads;
    private final ReadRounds rounds;
    private final RoundOverlap overlap;
    private final RecoveryRead recoveryRead;

    // The log's size is bounded by compaction and throttling. A follower that the log cannot serve gets a snapshot.
    private final LogTrimmer trimmer;
    private final LogPressure pressure;
    private final SnapshotSenders senders;
    private final Replicas replicas;

    // Leadership is won in elections and moved by transfers, and only a leader changes the membership.
    private final FirstElection firstElection;
    private final LeaderTransfers transfers = new LeaderTransfers();
    private final LeaderPriorities priorities;
    private final MemberChanges changes;
    private final LeadershipLog leadership;
    private final ElectionLog elections;

    /** Rebuilds from the journal, then runs. Supervise with restart: its children stop with it. */
    public static Behavior<RaftCommand> create(
            Shared shared, ActorRef<GuardianCommand> guardian, Supervision supervision) {
        return Behaviors.setup(context -> {
            ActorRef<JournalReply> replies = context.messageAdapter(JournalReply.class, FromJournal::new);
            ActorRef<JournalCommand> journal = context.spawn(
                    supervision.escalating(
                            "journal",
                            RaftJournal.create(shared.env().settings().journalId(), replies)),
                    "journal",
                    RaftJournal.props());
            context.watch(journal);
            Consumer<WriteQueue.Write> persist =
                    write -> journal.tell(new JournalCommand.Persist(write.sequence(), write.events(), replies));
            return new RaftRecovery(
                            shared.env(),
                            shared.raftState(),
                            shared.peerState(),
                            guardian,
                            events -> journal.tell(new JournalCommand.Persist(0, events, replies)),
                            log -> Behaviors.setup(running -> Behaviors.withTimers(timers ->
                                    new RaftMember(running, timers, shared, guardian, supervision, persist, log))))
                    .behavior();
        });
    }

    private RaftMember(
            ActorContext<RaftCommand> context,
            TimerScheduler<RaftCommand> timers,
            Shared shared,
            ActorRef<GuardianCommand> guardian,
            Supervision supervision,
            Consumer<WriteQueue.Write> journal,
            RaftLog log) {
        super(context);
        context.setLoggerName(RaftMember.class); // Akka guesses wrong when another behavior became this one
        this.env = shared.env();
        this.raftState = shared.raftState();
        this.machineState = shared.machineState();
        this.inFlight = shared.inFlight();
        this.pair = shared.peerState().pair;
        this.guardian = guardian;
        this.journal = journal;
        this.timers = timers;
        MemberSettings settings = env.settings();
        // What a previous incarnation has applied ahead of the journal must come from the leader again.
        long stored = Math.max(
                Math.min(machineState.appliedIndex(), raftState.journaledIndex()), machineState.durableIndex());
        long applied = Math.max(stored, log.baseIndex());
        this.raft = Raft.recover(RaftTuning.of(settings), env.random(), log, applied);
        this.rounds = new ReadRounds(env.meters().reads(), env::nextId);
        this.outbox = Outbox.of(env, shared.peerState());
        this.keyspace = new KeyspaceLink(machineState, guardian, raft, applied, this::stepIfAny);
        this.reads = new LinearizableReads(env, machineState, inFlight, rounds, keyspace::readsConfirmed);
        this.overlap = new RoundOverlap(env.clock(), shared.peerState().distances);
        this.announcements = new AnnouncementPolicy(env, shared.peerState());
        this.writes = new WriteQueue(settings.limits().queues().journalWriteBytes());
        this.pressure = new LogPressure(env, machineState, shared.peerState().reports);
        this.proposer = new Proposer(shared, pressure, context.getSelf(), raft, this::stepIfAny);
        this.replicas = new Replicas(raft, shared.peerState().replicas);
        this.trimmer = new LogTrimmer(settings.limits(), settings.timing(), replicas::contains, env.heap());
        this.senders = new SnapshotSenders(context, shared, supervision, raft, this::stepIfAny, outbox);
        this.leadership = new LeadershipLog(env, raftState.stall());
        this.view = new RaftViewPublisher(shared, guardian, leadership);
        this.elections = new ElectionLog(env.clock());
        this.changes = new MemberChanges(env, machineState, shared.peerState(), guardian);
        this.lostProposals = new LostProposals(inFlight);
        this.logLoss = new LogLossDetector(guardian, env.settings().autopilot());
        this.priorities = shared.peerState().priorities;
        this.firstElection = new FirstElection(env, shared.peerState().connections);
        this.barriers = new BarrierSchedule(env, machineState);
        this.slowDisk = new SlowDiskDetector(
                env.clock(), env.meters().raft().diskTime, settings.timing().heartbeatInterval());
        this.recoveryRead = new RecoveryRead(env, raft);
        this.ticker = new TickCounter(
                env.clock(),
                settings.timing().tick(),
                (first, later) -> timers.startTimerWithFixedDelay(Tick.INSTANCE, first, later));
        if (stored < log.baseIndex()) {
            guardian.tell(new GuardianCommand.AdoptSnapshot(log.baseIndex()));
        }
        view.publishPair(raft); // first, because the recovery index lets the member serve
        raftState.publishRecoveryIndex(raft.recoveryIndex());
        guardian.tell(new GuardianCommand.RaftStarted(getContext().getSelf()));
        getContext().getSelf().tell(Drain.INSTANCE);
        getContext().getSelf().tell(DrainReads.INSTANCE);
        String range = raft.firstIndex() + ".." + raft.lastIndex();
        context.getLog().info("raft recovered: term {} log {} applied {}", raft.term(), range, applied);
        env.meters().actors().recovered("journal", () -> "it replayed the entries " + range + " from LevelDB");
        env.meters()
                .actors()
                .recovered("raft", () -> "term " + raft.term() + " and the entries " + range + ", from the journal");
        view.publish(raft);
        keyspace.disconnect();
    }

    @Override
    public Receive<RaftCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(FromPeer.class, this::onFromPeer)
                .onMessageEquals(Drain.INSTANCE, this::onDrain)
                .onMessageEquals(DrainReads.INSTANCE, this::onDrainReads)
                .onMessage(FromJournal.class, this::onFromJournal)
                .onMessage(Applied.class, this::onApplied)
                .onMessageEquals(Tick.INSTANCE, this::onTick)
                .onMessageEquals(SendCommitNotices.INSTANCE, this::onSendCommitNotices)
                .onMessageEquals(RoundDue.INSTANCE, this::onRoundDue)
                .onMessage(StoreDurable.class, this::onStoreDurable)
                .onMessage(ApplyFrom.class, from -> settleAfter(() -> keyspace.connect(from)))
                .onMessageEquals(RaftCommand.KeyspaceLoading.INSTANCE, this::onKeyspaceLoading)
                .onMessage(ProposeInTerm.class, proposal -> settleAfter(() -> proposer.proposeInTerm(proposal)))
                .onMessage(AskChange.class, ask -> settleAfter(() -> changes.ask(ask.from(), ask.asked(), raft)))
                .onMessage(MoveLeader.class, this::onMoveLeader)
                .onMessage(RaftCommand.Suspect.class, this::onSuspect)
                .onMessage(HandOver.class, this::onHandOver)
                .onMessage(RaftCommand.Stop.class, stop -> settleAfter(() -> barriers.stop(stop.done())))
                .onMessageEquals(RaftCommand.Campaign.INSTANCE, this::onCampaign)
                .onMessage(RaftCommand.ViewPair.class, this::onViewPair)
                .onMessage(RaftCommand.StepPair.class, this::onStepPair)
                .onMessage(SnapshotOpened.class, opened -> settleAfter(() -> senders.opened(opened)))
                .onMessage(SnapshotDelivered.class, delivered -> settleAfter(() -> senders.delivered(delivered)))
                .onMessage(SnapshotReceived.class, this::onSnapshotReceived)
                .onMessage(SnapshotAcked.class, acked -> settleAfter(() -> senders.acked(acked.from(), acked.ack())))
                .onMessage(OverflowKeeper.Reply.class, reply -> settleAfter(() -> senders.heard(reply)))
                .onSignal(Terminated.class, stopped -> RaftRecovery.journalStopped(guardian, stopped))
                .onSignal(PreRestart.class, signal -> returnReads())
                .onSignal(PostStop.class, signal -> returnReads())
                .build();
    }

    // Every turn

    /** Queues the messages and events of a step for {@link #settle}, and passes on its reads and signals. */
    private void perform(Step step) {
        outbox.addAll(step.messages());
        outbox.addAll(writes.add(step));
        keyspace.stepped();
        for (Step.ReadReady ready : step.reads()) {
            if (recoveryRead.isAnsweredBy(ready)) {
                // What it applied ahead of its disk, a leader had committed. So it need not cover an announced index.
                perform(raft.step(new Input.Recovered(ready.committed())));
                view.publishBeforeApply(raft);
                keyspace.readsConfirmed(); // it may have applied that index already
            } else {
                reads.onReady(ready, raft);
            }
        }
        for (Step.Signal signal : step.signals()) {
            passOn(signal);
        }
    }

    private void passOn(Step.Signal signal) {
        switch (signal) {
            case Step.ProposalsDropped dropped -> lostProposals.putBack(dropped.payloads());
            case Step.ForwardDropped dropped -> env.dropped(LEADER_TRANSFER, dropped.from());
            case Step.ChangeDropped dropped -> changes.dropped(dropped.change());
            case Step.SnapshotNeeded needed -> senders.start(needed.to());
            case Step.OverflowNeeded needed -> senders.read(needed);
            case Step.SnapshotAccepted accepted -> keyspace.snapshotAccepted(accepted.index());
            case Step.ReadDropped dropped -> rounds.dropped(dropped.context());
            case Step.LeadershipYielded yielded -> leadership.yielded(yielded.to());
            case Step.YieldedWhileLoading yielded -> leadership.loading(yielded.to());
            case Step.Diverged diverged -> logLoss.diverged(diverged);
            case Step.ElectionNotice notice -> elections.log(notice);
        }
    }

    /** Ends a turn. Steps come before the output, so that they share one batch per peer and one journal write. */
    private Behavior<RaftCommand> settle() {
        stepWhatIsDue();
        proposer.stepped(); // after the steps, which may have ended a hold on proposals
        compactLog(); // after the proposals, so that it sees the size that they gave the log
        view.publishBeforeApply(raft); // whoever reacts to an applied entry reads this
        keyspace.sendEntries(); // before the messages, because a client may be waiting
        flush(); // before the rest of the view, for which no peer should wait
        boolean hasLost = lostProposals.putBackLost(raft);
        boolean hasNewLeader = view.publish(raft);
        if (hasNewLeader || hasLost) { // what is queued would otherwise wait for the next tick
            proposer.resume();
            drainReads();
            flush();
        }
        // The turn has no further step, so the log's size, its events and the next deadline are final.
        raftState.publishLogBytes(raft.logBytes());
        writeJournal(); // after the appends, which have the longer way
        if (!transfers.isEmpty()) {
            transfers.leads(raft.leader()); // after the view, in which its callers expect the new leader
        }
        if (overlap.isAwaited(raft) && !timers.isTimerActive(RoundDue.INSTANCE)) {
            timers.startSingleTimer(RoundDue.INSTANCE, RoundOverlap.GAP);
        }
        ticker.wakeWithin(ticksUntilDue());
        view.publishElectionTimer(raft, ticker);
        return this;
    }

    /** These inputs wait for some state or time. No message announces it, so every turn asks for them. */
    private void stepWhatIsDue() {
        // A change comes before a transfer, during which the core accepts none.
        stepIfAny(changes.isEmpty() ? null : changes.next(raft));
        stepIfAny(transfers.isEmpty() ? null : transfers.next(raft.transferring(), raft::isLoading));
        // An apply barrier records that nothing beyond the commit index is applied. It comes after the change, whose
        // entry would cancel it, and before the decision to apply entries ahead of a slow journal, which it forbids.
        stepIfAny(barriers.next(raft));
        stepIfAny(env.settings().timing().mayRunAhead() ? slowDisk.next(raft) : null);
        // The rest depends on none of the above.
        stepIfAny(announcements.next(raft));
        stepIfAny(recoveryRead.next(raft));
        if (reads.reviewAnnounced(raft)) {
            drainReads();
        }
        stepIfAny(overlap.next(raft));
    }

    private Behavior<RaftCommand> settleAfter(Runnable work) {
        work.run();
        return settle();
    }

    private void stepIfAny(@Nullable Input input) {
        if (input != null) {
            perform(raft.step(input));
        }
    }

    // Time

    private Behavior<RaftCommand> onTick() {
        long now = env.clock().monotonicMillis();
        leadership.ticked(raft, now);
        tick(ticker.fired());
        stepIfAny(firstElection.next(raft));
        // A wake-up sent to a previous incarnation is lost, but the intake still counts it as sent.
        inFlight.reads.rearm();
        proposer.resume();
        reads.tick(now);
        drainReads();
        StoreLag.Decision decision = pressure.leadership(raft, now);
        leadership.storeJudged(decision);
        if (decision instanceof StoreLag.Yield stuck) {
            perform(raft.step(new Input.TransferLeadership(stuck.to())));
        }
        return settle();
    }

    private void tick(int ticks) {
        for (int i = 0; i < ticks; i++) {
            perform(raft.step(Input.Tick.INSTANCE));
        }
    }

    /** Requests that Raft could not take are tried again at every tick, and unanswered reads at every heartbeat. */
    private int ticksUntilDue() {
        if (proposer.needsTick() || rounds.isDropped()) {
            return 1;
        }
        boolean isWatchful = rounds.size() > 0 || firstElection.isAwaitingPeers();
        return Math.min(
                raft.ticksUntilDue(), isWatchful ? env.settings().timing().heartbeatTicks() : Integer.MAX_VALUE);
    }

    // The write path

    private Behavior<RaftCommand> onDrain() {
        tick(ticker.passed());
        proposer.onOffered();
        return settle();
    }

    private Behavior<RaftCommand> onFromPeer(FromPeer batch) {
        if (barriers.isStopping()) {
            return this;
        }
        tick(ticker.passed());
        for (Message message : batch.messages()) {
            if (pair.ignores(message.from(), raft.membership().witness())) {
                continue;
            }
            if (message instanceof Message.InstallSnapshot install && !keyspace.isInstallable(install)) {
                senders.refuse(install); // a previous incarnation received it
                continue;
            }
            outbox.heard(message);
            leadership.received(message);
            if (!logLoss.isLost(message, raft) && !pressure.drops(message, raft)) {
                perform(raft.step(new Input.Receive(message)));
            }
            if (logLoss.isFound()) {
                return Behaviors.empty(); // the guardian ends the member
            }
        }
        return settle();
    }

    private void writeJournal() {
        if (writes.isDue()) {
            WriteQueue.Write write = writes.begin();
            env.meters().raft().journalEntries.add(write.entries());
            env.meters().raft().diskTime.begin(env.clock().monotonicNanos());
            journal.accept(write);
        } else if (writes.isIdle()) {
            barriers.written();
        }
    }

    private Behavior<RaftCommand> onFromJournal(FromJournal message) {
        tick(ticker.passed());
        if (message.reply() instanceof JournalReply.Persisted persisted && persisted.sequence() > 0) {
            // The number 0 is that of RaftRecovery's write, for which the core does not wait.
            outbox.addAll(writes.persisted(persisted.sequence()));
            perform(raft.step(new Input.Persisted(persisted.sequence())));
            keyspace.persisted();
        }
        return settle();
    }

    private void flush() {
        if (outbox.flush() && !isNoticeTimerSet) {
            isNoticeTimerSet = true;
            timers.startSingleTimer(SendCommitNotices.INSTANCE, Outbox.COMMIT_NOTICE_DELAY);
        }
    }

    private Behavior<RaftCommand> onSendCommitNotices() {
        isNoticeTimerSet = false;
        outbox.sendCommitNotices();
        return this;
    }

    private Behavior<RaftCommand> onKeyspaceLoading() {
        keyspace.disconnect();
        return this;
    }

    // Reads

    private Behavior<RaftCommand> onDrainReads() {
        tick(ticker.passed());
        inFlight.reads.rearm();
        drainReads();
        return settle();
    }

    private Behavior<RaftCommand> onRoundDue() {
        tick(ticker.passed());
        return settle();
    }

    private void drainReads() {
        stepIfAny(reads.nextRound(raft));
    }

    private Behavior<RaftCommand> returnReads() {
        reads.putBackAll();
        return this;
    }

    // The log's size

    private Behavior<RaftCommand> onApplied(Applied applied) {
        keyspace.batchApplied();
        long index = Math.min(applied.applied(), raft.journaled());
        trimmer.applied(index, applied.durable());
        // What a follower needs after its snapshot may go to the overflow file all at once: too much to copy in a turn.
        raft.pack(
                Math.min(index, senders.neededAfter()),
                env.heap().scaled(env.settings().limits().logBytesMax()));
        return settle();
    }

    private Behavior<RaftCommand> onStoreDurable(StoreDurable store) {
        trimmer.durable(store.durable());
        return settle();
    }

    private void compactLog() {
        senders.review();
        trimmer.space(machineState.spaceLow(), raft);
        trimmer.undeliverable(outbox.undeliverableExcept(replicas::contains));
        trimmer.undeliverableToAny(outbox.undeliverable());
        long neededAfter = senders.neededInMemoryAfter();
        long upTo = trimmer.compactTo(raft, neededAfter);
        if (upTo > 0) {
            senders.dropping(upTo);
            perform(raft.step(new Input.Compact(upTo)));
        }
        if (trimmer.needsStore(raft, neededAfter)) {
            machineState.storeSoon();
        }
    }

    private Behavior<RaftCommand> onSnapshotReceived(SnapshotReceived snapshot) {
        keyspace.snapshotReceived(snapshot.index());
        return this;
    }

    // Leadership

    private Behavior<RaftCommand> onMoveLeader(MoveLeader move) {
        tick(ticker.passed());
        boolean isToHeir = move.to() == MoveLeader.HEIR;
        transfers.await(
                () -> isToHeir ? raft.heir(priorities::rank) : move.to(),
                leader -> isToHeir ? raft.heir() == 0 : leader == move.to(),
                () -> inFlight.pending.isWaiting(move.id()),
                () -> inFlight.pending.complete(
                        move.id(), new Outcome.Done(new Response.Done(machineState.revision()))));
        return settle();
    }

    private Behavior<RaftCommand> onHandOver(HandOver request) {
        tick(ticker.passed());
        if (inFlight.isStopping()) {
            transfers.insist();
        }
        LongSupplier heir = () -> raft.heir(priorities::rank);
        transfers.await(heir, leader -> raft.heir() == 0, () -> true, request.done()); // a non-leader has no heir
        return settle();
    }

    private Behavior<RaftCommand> onSuspect(RaftCommand.Suspect report) {
        tick(ticker.passed());
        perform(raft.step(new Input.Suspect(report.peer(), report.isSuspected())));
        return settle();
    }

    private Behavior<RaftCommand> onViewPair(RaftCommand.ViewPair request) {
        tick(ticker.passed());
        request.replyTo().tell(raft.pairView());
        return settle();
    }

    private Behavior<RaftCommand> onStepPair(RaftCommand.StepPair step) {
        tick(ticker.passed());
        if (step.input() instanceof Input.TakeOver takeover && takeover.isPlanned()) {
            leadership.offered(raft.term() + 1);
        }
        stepIfAny(barriers.isStopping() ? null : step.input());
        return settle();
    }

    private Behavior<RaftCommand> onCampaign() {
        stepIfAny(FirstElection.campaign(raft));
        return settle();
    }
}
