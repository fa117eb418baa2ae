package dev.akkad.member.keyspace.corruption;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.akkad.machine.Machine;
import dev.akkad.machine.mvcc.KeyspaceHash;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Response;
import dev.akkad.member.client.Reply;
import dev.akkad.member.consensus.state.RaftState;
import dev.akkad.member.keyspace.corruption.CheckCommand.Answered;
import dev.akkad.member.keyspace.corruption.CheckCommand.Asked;
import dev.akkad.member.keyspace.corruption.CheckCommand.CompareFirst;
import dev.akkad.member.keyspace.read.ReadWork;
import dev.akkad.member.keyspace.read.Readers;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.peer.codec.PeerMessage.HashQuestion;
import dev.akkad.member.peer.state.PeerState;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.member.runtime.protocol.KeyspaceCommand;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.supervision.ExitReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects members whose state differs from the others': once before this member serves, and periodically while it is
 * the leader. A mismatch raises the CORRUPT alarm; a member that is suspect at startup exits.
 *
 * <p>A periodic check computes the local hash, asks all peers for theirs over the peer transport (retrying until they
 * respond), passes a read barrier and computes the local hash again. {@link HashVerdict} then blames the members that
 * differ from the majority. The same request carries a log index, at which leases, users, alarms and members are
 * compared; a peer whose release does not know that field is left out of that comparison. Raft keeps running during the
 * initial check.
 *
 * <p>A replica gives nobody its hash, so it can neither be blamed nor outvote a voter. It compares itself with the
 * voters, on its own timers or else whenever the leader asks, and exits if it differs.
 *
 * <p>Only one comparison runs at a time.
 */
public final class CorruptionChecks extends AbstractBehavior<CheckCommand> {

    enum Timer implements CheckCommand.Internal {
        COMPARE,
        COMPARE_COMPACTIONS,
        COMPARE_LATE,
        REPEAT
    }

    private record OwnHash(Comparison comparison, Outcome outcome) implements CheckCommand.Internal {}

    private record Confirmed(Comparison comparison, Outcome outcome) implements CheckCommand.Internal {}

    private static final Logger LOG = LoggerFactory.getLogger(CorruptionChecks.class);

    private static final Duration REPEAT_INTERVAL = Duration.ofMillis(200);
    private static final Duration LATE_INTERVAL = Duration.ofSeconds(10);

    /** Enough time to hash a few gigabytes. */
    private static final Duration WORKING_MAX = Duration.ofMinutes(1);

    private enum Kind {
        FIRST,
        PERIODIC,
        COMPACTIONS
    }

    /** A running comparison. Compared by identity, so that messages of an earlier one are ignored. */
    private static final class Comparison {
        private final Kind kind;
        private final Machine machine;
        private final @Nullable ActorRef<KeyspaceCommand> keyspace;
        private final Iterator<KeyspaceHash> compactions;
        private @Nullable KeyspaceHash own;
        private @Nullable HashRound round;
        private final List<Runnable> ifAgreed = new ArrayList<>();
        private boolean isRepeated;
        private boolean isByReplica;

        Comparison(
                Kind kind,
                Machine machine,
                @Nullable ActorRef<KeyspaceCommand> keyspace,
                List<KeyspaceHash> compactions) {
            this.kind = kind;
            this.machine = machine;
            this.keyspace = keyspace;
            this.compactions = compactions.iterator();
        }
    }

    /** State shared with other actors; survives restarts. */
    public record Shared(MemberEnvironment env, RaftState raftState, MachineState machineState, PeerState peerState) {}

    private final MemberEnvironment env;
    private final RaftState raftState;
    private final MachineState machineState;
    private final PeerState peerState;
    private final ActorRef<GuardianCommand> guardian;
    private final Readers readers;
    private final Consumer<Reply<Outcome>> readBarrier;
    private final LongConsumer raiseCorrupt;
    private final TimerScheduler<CheckCommand> timers;
    private final long self;
    private final HashResponder responder;
    private @Nullable Comparison comparison;
    private long compactionChecked;

    public static Behavior<CheckCommand> create(
            Shared shared,
            ActorRef<GuardianCommand> guardian,
            Readers readers,
            Consumer<Reply<Outcome>> readBarrier,
            LongConsumer raiseCorrupt) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new CorruptionChecks(context, timers, shared, guardian, readers, readBarrier, raiseCorrupt)));
    }

    private CorruptionChecks(
            ActorContext<CheckCommand> context,
            TimerScheduler<CheckCommand> timers,
            Shared shared,
            ActorRef<GuardianCommand> guardian,
            Readers readers,
            Consumer<Reply<Outcome>> readBarrier,
            LongConsumer raiseCorrupt) {
        super(context);
        this.env = shared.env();
        this.raftState = shared.raftState();
        this.machineState = shared.machineState();
        this.peerState = shared.peerState();
        this.guardian = guardian;
        this.readers = readers;
        this.readBarrier = readBarrier;
        this.raiseCorrupt = raiseCorrupt;
        this.timers = timers;
        this.responder = new HashResponder(shared, readers, context.getSelf(), peerState::send);
        this.self = env.settings().memberId();
        MemberSettings.Maintenance upkeep = env.settings().upkeep();
        repeat(Timer.COMPARE, upkeep.compareEvery());
        repeat(Timer.COMPARE_COMPACTIONS, upkeep.compareCompactionsEvery());
    }

    private void repeat(Timer timer, Duration interval) {
        if (!interval.isZero()) {
            timers.startTimerWithFixedDelay(timer, interval);
        }
    }

    @Override
    public Receive<CheckCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(CompareFirst.class, this::onCompareFirst)
                .onMessage(CheckCommand.CompareNow.class, this::onCompareNow)
                .onMessageEquals(Timer.COMPARE, this::onCompare)
                .onMessageEquals(Timer.COMPARE_COMPACTIONS, this::onCompareCompactions)
                .onMessageEquals(Timer.COMPARE_LATE, this::onCompareLate)
                .onMessageEquals(Timer.REPEAT, this::onRepeat)
                .onMessage(OwnHash.class, this::onOwnHash)
                .onMessage(Confirmed.class, this::onConfirmed)
                .onMessage(Answered.class, this::onAnswered)
                .onMessage(Asked.class, this::onAsked)
                .onMessage(HashResponder.HashedForPeer.class, this::onHashedForPeer)
                .build();
    }

    // Starting a comparison.

    private Behavior<CheckCommand> onCompareFirst(CompareFirst first) {
        if (comparison != null && comparison.machine == first.machine()) {
            return this; // already running
        }
        LOG.info("starting initial corruption check");
        // Use the peer URLs in the store; those from the flags apply only to a new member.
        for (MemberRecord record : first.machine().members()) {
            if (record.id() != self && !record.peerUrls().isEmpty()) {
                peerState.transport().resolve(record.id(), record.peerUrls());
            }
        }
        begin(new Comparison(Kind.FIRST, first.machine(), first.keyspace(), List.of()));
        return this;
    }

    private Behavior<CheckCommand> onCompare() {
        Machine machine = machineState.machine();
        if (machine != null && comparesPeriodically(machine) && isIdleOrRetry(Timer.COMPARE)) {
            begin(new Comparison(Kind.PERIODIC, machine, null, List.of()));
        }
        return this;
    }

    /** A replica whose initial check reached no majority repeats it, while it has a leader, until it does. */
    private Behavior<CheckCommand> onCompareLate() {
        if (raftState.view().leader() == 0 || machineState.machine() == null) {
            return this;
        }
        timers.startTimerWithFixedDelay(Timer.COMPARE_LATE, LATE_INTERVAL);
        return onCompare();
    }

    private Behavior<CheckCommand> onCompareNow(CheckCommand.CompareNow asked) {
        Machine machine = machineState.machine();
        // With a voter down, comparisons of compactions can follow each other without a pause.
        if (machine != null && (comparison == null || comparison.kind == Kind.COMPACTIONS)) {
            begin(new Comparison(Kind.PERIODIC, machine, null, List.of()));
        }
        if (comparison != null && comparison.kind == Kind.PERIODIC) {
            comparison.ifAgreed.add(asked.ifAgreed());
        }
        return this;
    }

    private Behavior<CheckCommand> onCompareCompactions() {
        Machine machine = machineState.machine();
        if (machine == null || !comparesPeriodically(machine) || !isIdleOrRetry(Timer.COMPARE_COMPACTIONS)) {
            return this;
        }
        List<KeyspaceHash> unchecked = machine.compactionHashes().stream()
                .filter(hash -> hash.revision() > compactionChecked)
                .toList();
        if (!unchecked.isEmpty()) {
            comparison = new Comparison(Kind.COMPACTIONS, machine, null, unchecked);
            nextCompaction(comparison);
        }
        return this;
    }

    private boolean comparesPeriodically(Machine machine) {
        return raftState.leads() || env.settings().isReplica(machine);
    }

    /** If a comparison is running, retries shortly. Otherwise one of two timers with equal intervals would starve. */
    private boolean isIdleOrRetry(Timer due) {
        if (comparison == null) {
            return true;
        }
        timers.startSingleTimer("later " + due, due, REPEAT_INTERVAL);
        return false;
    }

    private void begin(Comparison begun) {
        comparison = begun;
        hashOwn(begun);
    }

    private void hashOwn(Comparison of) {
        ActorRef<CheckCommand> me = getContext().getSelf();
        readers.hash(new ReadWork.HashToCompare(0, 0, outcome -> me.tell(new OwnHash(of, outcome))));
    }

    private void nextCompaction(Comparison of) {
        KeyspaceHash own = of.compactions.next();
        of.own = own;
        ask(of, own);
    }

    // Querying the peers.

    private Behavior<CheckCommand> onOwnHash(OwnHash hash) {
        Comparison of = hash.comparison();
        if (of != comparison) {
            return this;
        }
        if (of.machine != machineState.opened()) {
            // A reopened machine starts at its durable state: healthy members would seem to be ahead of a quorum.
            LOG.info("corruption check abandoned: the store was reopened");
            comparison = null;
            return this;
        }
        if (!(hash.outcome() instanceof Outcome.Done done) || !(done.response() instanceof Response.HashKv kv)) {
            // KeyspaceActor requests the initial check again; the others run on timers.
            LOG.warn("corruption check skipped: cannot compute the local hash: {}", hash.outcome());
            comparison = null;
            return this;
        }
        KeyspaceHash own = new KeyspaceHash(kv.hash(), kv.compactRevision(), kv.hashRevision());
        if (!of.machine.isAnyKeyAt(own.revision())) {
            comparison = null;
            passed(of, 0);
            of.ifAgreed.forEach(Runnable::run);
        } else if (of.own == null) {
            of.own = own;
            ask(of, own);
        } else {
            judgePeriodic(of, of.own, own);
        }
        return this;
    }

    private void ask(Comparison of, KeyspaceHash own) {
        of.isByReplica = env.settings().isReplica(of.machine);
        List<Long> others = new ArrayList<>();
        Set<Long> optional = new TreeSet<>();
        for (MemberRecord record : of.machine.members()) {
            if (record.id() != self && !(of.isByReplica && record.learner())) {
                others.add(record.id());
                if (record.learner() && peerState.replicas.mayContain(record.id())) {
                    optional.add(record.id());
                }
            }
        }
        long now = env.clock().monotonicMillis();
        of.round = new HashRound(env.nextId(), own, of.machine.stateHash(), others, optional, timeouts(of.kind), now);
        timers.startTimerWithFixedDelay(Timer.REPEAT, REPEAT_INTERVAL);
        onRepeat();
    }

    private HashRound.Timeouts timeouts(Kind kind) {
        MemberSettings.Timing timing = env.settings().timing();
        long silent = timing.requestTimeout().toMillis();
        return new HashRound.Timeouts(
                silent,
                WORKING_MAX.toMillis(),
                kind == Kind.FIRST ? timing.electionTimeout().toMillis() : silent);
    }

    private Behavior<CheckCommand> onRepeat() {
        Comparison of = comparison;
        if (of == null || of.round == null) {
            timers.cancel(Timer.REPEAT);
            return this;
        }
        HashRound round = of.round;
        if (round.isOver(env.clock().monotonicMillis())) {
            over(of, round);
            return this;
        }
        for (long peer : round.unanswered()) {
            peerState.send(peer, round.question());
        }
        return this;
    }

    private Behavior<CheckCommand> onAnswered(Answered answered) {
        Comparison of = comparison;
        if (of != null && of.round != null && of.round.unanswered().contains(answered.from())) {
            long now = env.clock().monotonicMillis();
            of.round.answered(answered.from(), answered.answer(), now);
            if (of.round.isOver(now)) {
                over(of, of.round);
            }
        }
        return this;
    }

    private void over(Comparison of, HashRound round) {
        timers.cancel(Timer.REPEAT);
        for (long peer : round.unanswered()) {
            LOG.warn("member {} returned no hash for revision {}", Long.toHexString(peer), round.revision());
        }
        round.close();
        if (!of.isRepeated && round.isTieWithMissingHash(tally(of, round).hashes())) {
            // The missing hash would tell which member is corrupt, and a peer that lagged has probably caught up.
            of.isRepeated = true;
            ask(of, round.own());
            return;
        }
        switch (of.kind) {
            case FIRST -> judgeFirst(of, round);
            case PERIODIC -> {
                ActorRef<CheckCommand> me = getContext().getSelf();
                readBarrier.accept(outcome -> me.tell(new Confirmed(of, outcome)));
            }
            case COMPACTIONS -> judgeCompaction(of, round);
        }
    }

    private Behavior<CheckCommand> onConfirmed(Confirmed confirmed) {
        if (confirmed.comparison() == comparison) {
            if (confirmed.outcome() instanceof Outcome.Refused refused) {
                LOG.warn("corruption check skipped: {}", refused.error().text());
                comparison = null;
            } else {
                hashOwn(confirmed.comparison());
            }
        }
        return this;
    }

    // Evaluating the results.

    private void judgeFirst(Comparison of, HashRound round) {
        comparison = null;
        HashVerdict verdict = verdict(of, round);
        if (verdict.isSuspect(self)) {
            exit(verdict.blamed().contains(self));
            return;
        }
        if (isUnconfirmedReplica(of, verdict, round)) {
            timers.startTimerWithFixedDelay(Timer.COMPARE_LATE, REPEAT_INTERVAL);
        }
        passed(of, verdict.compared());
    }

    private static boolean isUnconfirmedReplica(Comparison of, HashVerdict verdict, HashRound round) {
        return of.isByReplica && 2 * verdict.compared() < round.members();
    }

    private void exit(boolean isBlamed) {
        guardian.tell(new GuardianCommand.Fatal(
                isBlamed ? env.settings().autopilot().onDamage(ExitReason.REFUSED) : ExitReason.REFUSED,
                Long.toHexString(self) + " found data inconsistency with peers",
                null));
    }

    private void blame(Comparison of, long member) {
        if (of.isByReplica) {
            exit(true); // its verdicts name nobody else
        } else {
            raiseCorrupt.accept(member);
        }
    }

    private void passed(Comparison of, int compared) {
        if (of.keyspace != null) {
            LOG.info("initial corruption checking passed; no corruption, {} peers checked", compared);
            of.keyspace.tell(new KeyspaceCommand.Compared(of.machine));
        }
    }

    /** @param before the local hash before the peers were queried, @param after the one after the read barrier */
    private void judgePeriodic(Comparison of, KeyspaceHash before, KeyspaceHash after) {
        comparison = null;
        HashRound round = of.round;
        if (round == null) {
            return;
        }
        if (before.revision() == after.revision()
                && before.compactRevision() == after.compactRevision()
                && before.hash() != after.hash()) {
            LOG.warn("found hash mismatch: two local hashes of revision {} differ", before.revision());
            blame(of, self);
            return;
        }
        if (of.isByReplica && 2 * tally(of, round).ahead(after).size() > round.members() - 1) {
            LOG.error("this replica lacks revisions: local hash {}, voters {}", after, round.answers());
            exit(true);
            return;
        }
        for (var answer : round.answers().entrySet()) {
            if (!of.isByReplica && HashTally.isAhead(answer.getValue(), after)) {
                LOG.warn(
                        "member {} is ahead of a quorum: {} at {}",
                        Long.toHexString(answer.getKey()),
                        answer.getValue(),
                        after);
                raiseCorrupt.accept(
                        env.settings().autopilot().enabled()
                                ? tally(of, round).outvoted(answer.getKey(), after)
                                : answer.getKey());
                return;
            }
        }
        HashVerdict verdict = verdict(of, round);
        verdict.blamed().forEach(member -> blame(of, member));
        if (verdict.blamed().isEmpty()) {
            agreed(of, tally(of, round));
        }
        if (!isUnconfirmedReplica(of, verdict, round)) {
            timers.cancel(Timer.COMPARE_LATE);
        }
        LOG.info("finished peer corruption check at {}: {} peers checked", before.revision(), verdict.compared());
    }

    private void agreed(Comparison of, HashTally tally) {
        if (tally.confirmsOwnCopy()) {
            guardian.tell(new GuardianCommand.CopyConfirmed(of.machine));
        }
        if (tally.hasMajority(raftState.witness().absent())) {
            of.ifAgreed.forEach(Runnable::run);
        }
    }

    private HashTally tally(Comparison of, HashRound round) {
        return new HashTally(
                round,
                new IndependentHashes(self, responder.origin(of.machine), round.answers()),
                of.machine.members());
    }

    private void judgeCompaction(Comparison of, HashRound round) {
        HashVerdict verdict = verdict(of, round);
        verdict.blamed().forEach(member -> blame(of, member));
        if (verdict.isComplete(round.members())) {
            compactionChecked = Math.max(compactionChecked, round.revision());
        }
        boolean isDone = !verdict.blamed().isEmpty() || verdict.isComplete(round.members());
        if (isDone || !of.compactions.hasNext()) {
            LOG.info("finished compaction hash check at {}: {} peers checked", round.revision(), verdict.compared());
            comparison = null;
        } else {
            nextCompaction(of);
        }
    }

    private HashVerdict verdict(Comparison of, HashRound round) {
        HashVerdict verdict = tally(of, round).verdict();
        return of.isByReplica
                ? new HashVerdict(
                        verdict.compared(), new TreeSet<>(HashVerdict.outvotesReplica(round) ? Set.of(self) : Set.of()))
                : verdict;
    }

    // Responding to peers.

    private Behavior<CheckCommand> onAsked(Asked asked) {
        if (env.settings().isReplica(machineState.opened())) {
            responder.decline(asked);
            return asked.from() == raftState.view().leader() && comparison == null
                    ? compareAsLeaderDoes(asked.question())
                    : this;
        }
        responder.asked(asked);
        return this;
    }

    /** So that the voters' flags cover a replica, as they cover any other member. */
    private Behavior<CheckCommand> compareAsLeaderDoes(HashQuestion question) {
        MemberSettings.Maintenance upkeep = env.settings().upkeep();
        if (question.compactRevision() < machineState.compactRevision()) {
            return upkeep.compareCompactionsEvery().isZero() ? onCompareCompactions() : this;
        }
        return upkeep.compareEvery().isZero() ? onCompare() : this;
    }

    private Behavior<CheckCommand> onHashedForPeer(HashResponder.HashedForPeer hashed) {
        responder.hashed(hashed);
        return this;
    }
}
