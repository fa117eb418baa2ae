package dev.akkad.member.lease;

import static dev.akkad.member.lease.LeaseCallers.LOCAL;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.akkad.base.Bytes;
import dev.akkad.machine.LeaseChange;
import dev.akkad.machine.lease.HeardTime;
import dev.akkad.machine.lease.Lease;
import dev.akkad.machine.lease.LeaseClock;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.StandbyState;
import dev.akkad.machine.wire.EntryCodec;
import dev.akkad.member.client.Reply;
import dev.akkad.member.client.auth.Credentials;
import dev.akkad.member.client.pending.InFlight;
import dev.akkad.member.client.pending.LeaderProof;
import dev.akkad.member.client.pending.PendingRead;
import dev.akkad.member.client.pending.PendingRequests;
import dev.akkad.member.consensus.state.RaftState;
import dev.akkad.member.health.meter.ActorMeters;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.peer.state.PeerState;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.member.runtime.protocol.LeaseCommand;
import dev.akkad.member.runtime.protocol.LeaseCommand.Changed;
import dev.akkad.member.runtime.protocol.LeaseCommand.Facts;
import dev.akkad.member.runtime.protocol.LeaseCommand.FromPeer;
import dev.akkad.member.runtime.protocol.LeaseCommand.KeepAlive;
import dev.akkad.member.runtime.protocol.LeaseCommand.LeadershipChanged;
import dev.akkad.member.runtime.protocol.LeaseCommand.ListByExpiry;
import dev.akkad.member.runtime.protocol.LeaseCommand.ListLeases;
import dev.akkad.member.runtime.protocol.LeaseCommand.TimeToLive;
import dev.akkad.member.runtime.protocol.RaftCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Expires leases and serves keep-alives and TimeToLive. The machine owns the lease state (id, TTL, keys); this actor
 * keeps a timer per lease and can rebuild the timers from that state at any time. A follower passes the calls on
 * ({@link LeaseForwarder}).
 *
 * <p>Timers run only on the leader, and only after it has applied an entry of its own term. It responds to a keep-alive
 * or TimeToLive only after a quorum has confirmed its leadership. An expired lease is revoked through the log, and only
 * by the leader of the term in which it expired. While the cluster is a standby or cuts over, no timer runs and no
 * lease is renewed; afterwards each has its full TTL.
 *
 * <p>A busy leader never expires a lease that is being kept alive: renewing a known lease does not wait for the machine
 * ({@code LeaderProofs}), a lease is not revoked while a timely renewal is in flight, and process pauses do not count
 * ({@link HeardTime}).
 */
public final class LeaseManager extends AbstractBehavior<LeaseCommand> {
    /** As in etcd: twice a second, at most 500 revocations each time. */
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);

    /** Without an armed lease or a forwarded request, a check only forgets requests that were answered. */
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(5);

    private static final int REVOKES_MAX = 500;
    private static final long NEVER = -1;

    enum Check implements LeaseCommand.Internal {
        INSTANCE
    }

    /**
     * The result of the leadership check that was started when {@code command} arrived.
     *
     * @param barrier request id of the confirming read
     * @param from the forwarding member, or {@link LeaseCallers#LOCAL}
     * @param inTime whether it is a keep-alive that arrived before its lease expired
     * @param authorizedAt the applied index at which its caller was found to be permitted, or {@link #NEVER}
     */
    private record Confirmed(
            long barrier, long from, LeaseCommand command, long term, boolean inTime, long authorizedAt, boolean leads)
            implements LeaseCommand.Internal {}

    /** All lease changes up to {@code seenIndex} were delivered before this message. */
    record CheckpointsDue(long seenIndex) implements LeaseCommand.Internal {}

    /** An entry was applied that clears these leases' checkpoints up to the given round of the given term. */
    record Cleared(long term, long round, List<Long> ids) implements LeaseCommand.Internal {}

    /** State shared with other actors; survives restarts. */
    public record Shared(
            MemberEnvironment env,
            RaftState raftState,
            MachineState machineState,
            InFlight inFlight,
            PeerState peerState,
            LeaseWork leaseWork) {}

    private final MemberEnvironment env;
    private final RaftState raftState;
    private final MachineState machineState;
    private final ExpiryRoom expiryRoom;

    private final InFlight inFlight;
    private final LeaseReplies replies;
    private final LeaseForwarder forwarder;
    private final LeaseOrder order;
    private final ActorRef<RaftCommand> raft;
    private final LeaseWork unfinished;
    private final HeardTime time;
    private final LeaseCheckpointer checkpoints;
    /** By lease, the number of in-flight renewals that arrived in time. */
    private final Map<Long, Integer> renewing = new HashMap<>();
    /** Request ids of the pending reads that confirm leadership. */
    private final Set<Long> barriers = new TreeSet<>();

    private final TimerScheduler<LeaseCommand> timers;
    private boolean isIdle;
    private LeaseClock clock = new LeaseClock();
    private StandbyState standby = StandbyState.INITIAL;
    private boolean hasLeaseState;
    private long term;
    private boolean leads;
    private boolean established;

    public static Behavior<LeaseCommand> create(
            Shared shared, ActorRef<GuardianCommand> guardian, ActorRef<RaftCommand> raft) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            guardian.tell(new GuardianCommand.LeasesStarted(context.getSelf()));
            return new LeaseManager(context, timers, shared, raft);
        }));
    }

    private LeaseManager(
            ActorContext<LeaseCommand> context,
            TimerScheduler<LeaseCommand> timers,
            Shared shared,
            ActorRef<RaftCommand> raft) {
        super(context);
        this.env = shared.env();
        this.raftState = shared.raftState();
        this.machineState = shared.machineState();
        this.expiryRoom = new ExpiryRoom(
                shared.peerState().deleteRoom,
                shared.machineState(),
                shared.env().clock());
        this.inFlight = shared.inFlight();
        LeaseMessages messages = new LeaseMessages(env, shared.peerState());
        this.replies = new LeaseReplies(shared, messages);
        this.forwarder = new LeaseForwarder(shared, messages, replies);
        this.order = new LeaseOrder(shared, messages);
        this.raft = raft;
        this.timers = timers;
        this.unfinished = shared.leaseWork();
        this.checkpoints =
                new LeaseCheckpointer(env, machineState, inFlight, unfinished.checkpoints, context.getSelf(), raft);
        this.time = new HeardTime(env.clock().monotonicMillis(), CHECK_INTERVAL.toMillis());
        timers.startTimerWithFixedDelay(Check.INSTANCE, CHECK_INTERVAL);
    }

    @Override
    public Receive<LeaseCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(KeepAlive.class, this::onOwnClient)
                .onMessage(TimeToLive.class, this::onOwnClient)
                .onMessage(ListLeases.class, this::onListLeases)
                .onMessage(ListByExpiry.class, this::onListByExpiry)
                .onMessage(Confirmed.class, this::onConfirmed)
                .onMessage(FromPeer.class, this::onFromPeer)
                .onMessage(Changed.class, this::onChanged)
                .onMessage(Facts.class, this::onFacts)
                .onMessage(LeadershipChanged.class, this::onLeadershipChanged)
                .onMessageEquals(Check.INSTANCE, this::onCheck)
                .onMessage(CheckpointsDue.class, this::onCheckpointsDue)
                .onMessage(Cleared.class, this::onCleared)
                .build();
    }

    private long now() {
        return time.at(env.clock().monotonicMillis());
    }

    /** Call when there may be work again. {@link HeardTime} skips the idle time, in which no lease was armed. */
    private void wake() {
        if (isIdle) {
            isIdle = false;
            timers.startTimerWithFixedDelay(Check.INSTANCE, CHECK_INTERVAL);
        }
    }

    private void sleepIfIdle() {
        boolean hasWork = clock.isPromoted() && clock.hasLeases() || !forwarder.isIdle() || !unfinished.asked.isEmpty();
        if (hasWork) {
            wake();
        } else if (!isIdle) {
            isIdle = true;
            timers.startTimerWithFixedDelay(Check.INSTANCE, IDLE_INTERVAL);
        }
    }

    private Behavior<LeaseCommand> onFacts(Facts all) {
        long now = now();
        clock = new LeaseClock();
        hasLeaseState = true;
        standby = all.standby();
        unfinished.forgetRevocationsBefore(standby);
        all.leases().forEach(lease -> clock.granted(lease, now));
        unfinished.revoking.removeIf(id -> clock.find(id) == null);
        env.meters()
                .actors()
                .recovered(
                        "leases",
                        () -> ActorMeters.count(all.leases().size(), "lease", "leases") + ", from the keyspace");
        if (leads && established) {
            promote();
        }
        unfinished.lists.forEach(this::answerList);
        unfinished.lists.clear();
        for (long id : List.copyOf(unfinished.late.keySet())) {
            if (clock.find(id) == null) {
                answerRevoked(id); // revoked while this actor was restarting
            }
        }
        EtcdError refusal = standby.mode().refusal();
        if (refusal != null) { // the revocations that they wait for are refused
            unfinished.takeLate().forEach(query -> replies.refuse(query.from(), query.keepAlive(), refusal));
        }
        return this;
    }

    private void answerRevoked(long leaseId) {
        List<Renewal> waiting = unfinished.late.remove(leaseId);
        if (waiting != null) {
            waiting.forEach(query -> replies.keepAlive(query.from(), query.keepAlive(), 0));
        }
    }

    private Behavior<LeaseCommand> onChanged(Changed changed) {
        for (LeaseChange change : changed.changes()) {
            unfinished.revoking.remove(change.id());
        }
        if (!hasLeaseState) {
            return this; // the pending Facts message includes this change
        }
        long now = now();
        for (LeaseChange change : changed.changes()) {
            if (change instanceof LeaseChange.Granted granted) {
                wake();
                clock.granted(granted.lease(), now);
                checkpoints.granted(granted.id(), now);
            } else if (change instanceof LeaseChange.Revoked revoked) {
                clock.revoked(revoked.id());
                checkpoints.revoked(revoked.id());
                expiryRoom.onRevoked(revoked.id());
                answerRevoked(revoked.id());
            }
        }
        return this;
    }

    private Behavior<LeaseCommand> onLeadershipChanged(LeadershipChanged change) {
        boolean isSame = leads && change.leads() && term == change.term();
        boolean promoted = change.leads() && change.established() && !(isSame && established);
        established = change.established() || isSame && established;
        term = change.term();
        leads = change.leads();
        if (!isSame) {
            checkpoints.leadershipChanged(term, leads).forEach(held -> notLeader(held.from(), held.keepAlive()));
        }
        if (promoted) {
            promote();
        } else if (!established) {
            // Fail them now. Otherwise they wait until this member has applied all committed entries, which a hung disk
            // can delay beyond a lease's TTL, while the new leader can respond at once.
            List.copyOf(barriers).forEach(barrier -> inFlight.refuse(barrier, EtcdError.LEADER_CHANGED));
            clock.demote();
            unfinished.takeLate().forEach(query -> notLeader(query.from(), query.keepAlive()));
        }
        if (env.settings().timing().fastFailover()) { // the next check may take longer than the whole election
            repeatForwardedCalls();
        }
        return this;
    }

    private void promote() {
        if (!standby.isServing()) {
            return;
        }
        wake();
        // Only the previous leader saw the last keep-alive, so a lease without a checkpoint gets its full TTL.
        long now = now();
        Map<Long, Long> remaining = hasLeaseState ? checkpoints.arm(clock, now) : Map.of();
        clock.promote(now, env.settings().timing().electionTimeout().toMillis(), remaining);
        clock.runOut(unfinished.revokingIn(term), now);
    }

    private Behavior<LeaseCommand> onOwnClient(LeaseCommand command) {
        wake();
        if (raftState.leads()) {
            confirmLeadership(LOCAL, 0, command);
        } else {
            forwarder.forward(command);
        }
        return this;
    }

    /**
     * Confirms leadership with a quorum first, because a leader may have been deposed without knowing it.
     *
     * @param fromTerm the term in which a follower has forwarded the call, or 0. That follower counts for the quorum.
     */
    private void confirmLeadership(long from, long fromTerm, LeaseCommand command) {
        ActorRef<LeaseCommand> self = getContext().getSelf();
        long barrier = env.nextId();
        long asked = term;
        long renewed = command instanceof KeepAlive keepAlive ? keepAlive.leaseId() : 0; // no lease has the id 0
        long applied = machineState.appliedIndex(); // read first, so the check sees at least this state
        // A refusal, like an unknown lease, may be outdated: it waits until all that is committed is applied.
        boolean isKnown = standby.isServing()
                && clock.find(renewed) != null
                && LeaseCallers.refusal(machineState.machine(), from, command) == null;
        long authorizedAt = isKnown ? applied : NEVER;
        boolean inTime = isKnown && isAlive(renewed);
        if (inTime) {
            renewing.merge(renewed, 1, Integer::sum);
        }
        Reply<Outcome> reply = outcome -> self.tell(
                new Confirmed(barrier, from, command, asked, inTime, authorizedAt, outcome instanceof Outcome.Done));
        barriers.add(barrier);
        if (inFlight.pending.register(new PendingRequests.Waiting(
                barrier, PendingRequests.Kind.LEASE, env.clock().monotonicMillis(), reply))) {
            LeaderProof proof = new LeaderProof(renewed, isKnown, from, fromTerm);
            inFlight.reads.offer(
                    new PendingRead(barrier, null, Credentials.NOBODY, proof),
                    () -> raft.tell(RaftCommand.DrainReads.INSTANCE));
        }
    }

    private boolean isAlive(long leaseId) {
        return !unfinished.revokingIn(term).contains(leaseId) && clock.isAlive(leaseId, now());
    }

    private Behavior<LeaseCommand> onConfirmed(Confirmed confirmed) {
        barriers.remove(confirmed.barrier());
        // Until the lease state has arrived, every lease would look revoked. The request is then retried, as on a
        // follower.
        boolean canRespond = hasLeaseState && confirmed.leads() && leadsIn(confirmed.term());
        if (confirmed.inTime() && confirmed.command() instanceof KeepAlive keepAlive) {
            renewing.computeIfPresent(keepAlive.leaseId(), (id, count) -> count > 1 ? count - 1 : null);
        }
        EtcdError refusal = canRespond ? refusal(confirmed) : null;
        if (refusal != null) {
            replies.refuse(confirmed.from(), confirmed.command(), refusal);
        } else if (confirmed.command() instanceof KeepAlive keepAlive) {
            renew(confirmed.from(), keepAlive, confirmed.inTime(), canRespond);
        } else if (confirmed.command() instanceof TimeToLive query) {
            answerTimeToLive(confirmed.from(), query, canRespond);
        }
        return this;
    }

    /** A check visits every key of the lease, so it is repeated only if entries were applied since the first. */
    private @Nullable EtcdError refusal(Confirmed confirmed) {
        return confirmed.authorizedAt() == machineState.appliedIndex()
                ? null
                : LeaseCallers.refusal(machineState.machine(), confirmed.from(), confirmed.command());
    }

    /** Also checks Raft's own view, which may be in a later term than this actor knows. */
    private boolean leadsIn(long asked) {
        return leads && asked == term && raftState.leads() && raftState.view().term() == term;
    }

    private Behavior<LeaseCommand> onCheckpointsDue(CheckpointsDue due) {
        if (hasLeaseState) {
            checkpoints.proposeDue(due.seenIndex(), clock, now());
        }
        return this;
    }

    private Behavior<LeaseCommand> onCleared(Cleared cleared) {
        for (Renewal held : checkpoints.cleared(cleared)) {
            renew(held.from(), held.keepAlive(), true, leadsIn(cleared.term()));
        }
        return this;
    }

    private void renew(long from, KeepAlive keepAlive, boolean inTime, boolean canRespond) {
        if (!canRespond) {
            notLeader(from, keepAlive);
            return;
        }
        EtcdError notServing = machineState.standby().mode().refusal();
        if (notServing != null) {
            replies.refuse(from, keepAlive, notServing);
            return;
        }
        boolean isRevoking = unfinished.revokingIn(term).contains(keepAlive.leaseId());
        long ttlSeconds = inTime && !isRevoking
                ? clock.renewInTime(keepAlive.leaseId(), now())
                : clock.renew(keepAlive.leaseId(), now());
        if (ttlSeconds > 0) {
            if (checkpoints.holdsBack(new Renewal(from, keepAlive), now())) {
                return;
            }
            env.meters().leases().renewed.increment();
        }
        if (ttlSeconds == LeaseClock.RAN_OUT) {
            unfinished
                    .late
                    .computeIfAbsent(keepAlive.leaseId(), id -> new ArrayList<>())
                    .add(new Renewal(from, keepAlive));
        } else {
            replies.keepAlive(from, keepAlive, ttlSeconds == LeaseClock.UNKNOWN ? 0 : ttlSeconds);
        }
    }

    private void notLeader(long from, LeaseCommand command) {
        if (from == LOCAL) {
            wake();
            forwarder.retryLater(command);
        } else {
            replies.notLeader(from, command);
        }
    }

    private void answerTimeToLive(long from, TimeToLive query, boolean canRespond) {
        if (!canRespond) {
            notLeader(from, query);
            return;
        }
        long remaining = clock.remainingSeconds(query.leaseId(), now());
        Lease lease = clock.find(query.leaseId());
        long granted = lease == null ? 0 : lease.ttlSeconds();
        replies.timeToLive(from, query, remaining, granted, query.keys() && lease != null);
    }

    private Behavior<LeaseCommand> onFromPeer(FromPeer peer) {
        if (peer.message() instanceof PeerMessage.KeepAliveRequest request) {
            KeepAlive call =
                    new KeepAlive(request.correlation(), request.caller(), request.leaseId(), 0, request.term());
            confirmLeadership(peer.from(), request.term(), call);
        } else if (peer.message() instanceof PeerMessage.TimeToLiveRequest request) {
            TimeToLive call =
                    new TimeToLive(request.correlation(), request.caller(), request.leaseId(), request.keys());
            confirmLeadership(peer.from(), request.term(), call);
        } else if (peer.message() instanceof PeerMessage.LeaseOrderRequest request) {
            order.onRequest(peer.from(), request, clock);
        } else if (peer.message() instanceof PeerMessage.LeaseOrderResponse response) {
            order.onResponse(response);
        } else {
            forwarder.onResponse(peer.message());
        }
        return this;
    }

    private Behavior<LeaseCommand> onListLeases(ListLeases query) {
        if (hasLeaseState) {
            answerList(query);
        } else {
            unfinished.lists.add(query);
        }
        return this;
    }

    private Behavior<LeaseCommand> onListByExpiry(ListByExpiry query) {
        order.list(query, clock);
        return this;
    }

    private void answerList(ListLeases query) {
        replies.leases(query, clock.byExpiry());
    }

    private Behavior<LeaseCommand> onCheck() {
        now();
        unfinished.asked.keySet().removeIf(id -> !inFlight.pending.isWaiting(id));
        repeatForwardedCalls();
        // The timers are outdated from a transition until its Facts arrive.
        if (leads && raftState.leads() && standby.id() == machineState.standby().id()) {
            checkpoints.check();
            List<Bytes> revokes = new ArrayList<>();
            for (long id :
                    clock.expired(now(), REVOKES_MAX, lease -> isBeingRenewed(lease) || !expiryRoom.reserve(lease))) {
                unfinished.revoking(term, id);
                revokes.add(EntryCodec.encode(env.nextId(), Principal.SELF, new Request.LeaseRevoke(id)));
            }
            if (!revokes.isEmpty()) {
                env.meters().leases().expired.add(revokes.size());
                raft.tell(new RaftCommand.ProposeInTerm(term, revokes));
            }
        }
        sleepIfIdle();
        return this;
    }

    private void repeatForwardedCalls() {
        forwarder.takeWaiting().forEach(this::onOwnClient);
    }

    private boolean isBeingRenewed(long leaseId) {
        return renewing.containsKey(leaseId) || checkpoints.isHeld(leaseId);
    }
}
