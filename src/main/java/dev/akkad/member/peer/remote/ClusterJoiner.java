package dev.akkad.member.peer.remote;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.Cluster;
import akka.cluster.ClusterEvent.ClusterDomainEvent;
import akka.cluster.InternalClusterAction;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import dev.akkad.member.peer.remote.JoinerCommand.LeaderChanged;
import dev.akkad.member.peer.remote.JoinerCommand.MembersChanged;
import dev.akkad.member.runtime.supervision.Supervision;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Keeps the Akka Cluster in line with Raft's membership. Members join through other members, the Raft leader founds the
 * cluster if there is none, and an address is downed once its removal from Raft is committed, never because it is
 * unreachable.
 *
 * <p>Nothing waits for this actor, and it retries forever. A member that restarts while another is down stays outside
 * the Akka Cluster, because Akka removes its old incarnation only when all other nodes agree. That shows on a status
 * page but does not affect Raft, and ends when the missing member returns or is removed.
 */
public final class ClusterJoiner extends AbstractBehavior<JoinerCommand> {
    /** A node is downed after this many consecutive rounds in which it was not a Raft member. */
    private static final int ABSENT_ROUNDS_MAX = 2;

    /**
     * Members at an unregistered address probe once a round. After this many rounds without a probe, a sender's address
     * is forgotten.
     */
    private static final int SILENT_ROUNDS_MAX = 3;

    /** A follower that knows that it is in the leader's cluster probes only once in this many rounds. */
    private static final int RESTING_ROUNDS = 30;

    /** After a change Akka's gossip and leader actions run this often in a round, and this many times in all. */
    private static final int HURRIES_PER_ROUND = 4;

    private static final int HURRIES = 12;

    static final String NAME = "akkad-joiner";

    private final Settings settings;
    private final RemoteListener listener;
    private final Retained retained;
    private final TimerScheduler<JoinerCommand> timers;
    private final Cluster cluster;
    private final ActorRefResolver resolver;
    private final JoinPolicy policy;
    private final IslandPolicy islands;
    private SortedMap<Long, PeerAddress> members;
    private long leaderId;
    private boolean selfIsLeader;
    private int patientRounds;
    private int restingRounds;
    private int hurriesLeft;
    private Map<Address, Integer> absentRounds = Map.of();
    /** By member id, for members that sent a probe recently. */
    private final Map<Long, Heard> heard = new TreeMap<>();

    /** @param rounds ended since the member last probed from {@code address} */
    private record Heard(PeerAddress address, int rounds) {}

    private enum Tick implements JoinerCommand.Internal {
        INSTANCE
    }

    private enum Gossip implements JoinerCommand.Internal {
        CHANGED,
        HURRY
    }

    /**
     * @param interval between two rounds of probes; a longer one costs less and forms the cluster later
     * @param patientRounds how many rounds the first probe waits for a Raft leader. Artery's first connections cost a
     *     young JVM half a second, which the first election needs more.
     */
    public record Settings(long clusterId, long selfId, Duration interval, int patientRounds) {}

    /** State that outlives a restart, because it would not be sent again. One incarnation uses it at a time. */
    private static final class Retained {
        private LeaderChanged leader = new LeaderChanged(0, false);
        private MembersChanged members = new MembersChanged(Collections.emptySortedMap());
        private boolean hasFounded;

        private void remember(Object message) {
            if (message instanceof LeaderChanged change) {
                leader = change;
            } else if (message instanceof MembersChanged change) {
                members = change;
            }
        }
    }

    private ClusterJoiner(
            ActorContext<JoinerCommand> context,
            TimerScheduler<JoinerCommand> timers,
            Settings settings,
            RemoteListener listener,
            Retained retained) {
        super(context);
        this.settings = settings;
        this.timers = timers;
        this.patientRounds = settings.patientRounds();
        this.listener = listener;
        this.cluster = Cluster.get(Adapter.toClassic(context.getSystem()));
        this.resolver = ActorRefResolver.get(context.getSystem());
        this.policy = new JoinPolicy(settings.selfId());
        this.islands = new IslandPolicy(settings.selfId());
        this.retained = retained;
        this.members = addresses(retained.members);
        this.leaderId = retained.leader.leaderId();
        this.selfIsLeader = retained.leader.selfIsLeader();
        timers.startTimerWithFixedDelay(Tick.INSTANCE, settings.interval());
        ActorRef<ClusterDomainEvent> changes = context.messageAdapter(ClusterDomainEvent.class, any -> Gossip.CHANGED);
        context.getSystem().eventStream().tell(new EventStream.Subscribe<>(ClusterDomainEvent.class, changes));
        context.getSelf().tell(Gossip.CHANGED); // an earlier incarnation may have missed a change
    }

    /** Starts the joiner at its well-known path; once per ActorSystem. */
    public static ActorRef<JoinerCommand> start(
            ActorSystem<?> system, Supervision supervision, Settings settings, RemoteListener listener) {
        Retained retained = new Retained();
        Behavior<JoinerCommand> joiner = Behaviors.setup(context ->
                Behaviors.withTimers(timers -> new ClusterJoiner(context, timers, settings, listener, retained)));
        return system.systemActorOf(
                supervision.permanent("joiner", joiner, retained::remember),
                NAME,
                DispatcherSelector.fromConfig(RemoteConfig.DISPATCHER));
    }

    @Override
    public Receive<JoinerCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(LeaderChanged.class, this::onLeaderChanged)
                .onMessage(MembersChanged.class, this::onMembersChanged)
                .onMessage(ClusterProbe.Question.class, this::onQuestion)
                .onMessage(ClusterProbe.Answer.class, this::onAnswer)
                .onMessageEquals(Tick.INSTANCE, this::onTick)
                .onMessageEquals(Gossip.CHANGED, this::onGossipChanged)
                .onMessageEquals(Gossip.HURRY, this::onHurry)
                .build();
    }

    private Behavior<JoinerCommand> onGossipChanged() {
        if (hurriesLeft == 0) {
            timers.startTimerWithFixedDelay(Gossip.HURRY, settings.interval().dividedBy(HURRIES_PER_ROUND));
        }
        hurriesLeft = HURRIES;
        restingRounds = 0;
        return this;
    }

    /** Akka has one pace for gossip, which is either too costly at rest or too slow after a change. */
    private Behavior<JoinerCommand> onHurry() {
        if (--hurriesLeft == 0) {
            timers.cancel(Gossip.HURRY);
        }
        cluster.clusterCore().tell(InternalClusterAction.LeaderActionsTick$.MODULE$, akka.actor.ActorRef.noSender());
        cluster.clusterCore().tell(InternalClusterAction.GossipTick$.MODULE$, akka.actor.ActorRef.noSender());
        return this;
    }

    private Behavior<JoinerCommand> onLeaderChanged(LeaderChanged change) {
        retained.remember(change);
        leaderId = change.leaderId();
        selfIsLeader = change.selfIsLeader();
        policy.leaderChanged();
        islands.leaderChanged();
        restingRounds = 0;
        absentRounds = Map.of();
        return probeIfOutside();
    }

    private Behavior<JoinerCommand> onMembersChanged(MembersChanged change) {
        retained.remember(change);
        members = addresses(change);
        restingRounds = 0;
        absentRounds = Map.of();
        return probeIfOutside();
    }

    private SortedMap<Long, PeerAddress> addresses(MembersChanged change) {
        SortedMap<Long, PeerAddress> next = new TreeMap<>();
        change.peerUrls().forEach((id, peerUrl) -> {
            try {
                next.put(id, PeerAddress.ofUrl(peerUrl));
            } catch (IllegalArgumentException e) {
                getContext().getLog().warn("cannot join through member {}: {}", Long.toHexString(id), e.getMessage());
            }
        });
        return next;
    }

    /** After a change, a node outside the cluster probes at once instead of waiting for the next round. */
    private Behavior<JoinerCommand> probeIfOutside() {
        if (patientRounds == 0 && !isInCluster()) {
            join();
            askAll();
        }
        return this;
    }

    private Behavior<JoinerCommand> onQuestion(ClusterProbe.Question question) {
        if (question.clusterId() != settings.clusterId()) {
            return this;
        }
        listener.peerHeard();
        PeerAddress asker;
        try {
            asker = PeerAddress.ofText(question.address());
        } catch (IllegalArgumentException e) {
            getContext().getLog().warn("ignoring cluster query with invalid reply address: {}", e.getMessage());
            return this;
        }
        if (members.containsKey(question.from())) {
            heard.put(question.from(), new Heard(asker, 0));
        }
        boolean inCluster = isInCluster();
        boolean knows = inCluster && knows(asker.toAkka(), question.uid());
        peer(asker).tell(new ClusterProbe.Answer(settings.clusterId(), settings.selfId(), inCluster, knows, selfUid()));
        return this;
    }

    private Behavior<JoinerCommand> onAnswer(ClusterProbe.Answer answer) {
        if (answer.clusterId() != settings.clusterId()) {
            return this;
        }
        listener.peerHeard();
        if (!isInCluster()) {
            policy.answered(answer.from(), answer.inCluster());
            join();
        } else {
            IslandPolicy.Standing standing = standing(answer);
            islands.answered(answer.from(), standing);
            // A member at an unregistered address must go on probing, or the leader downs it.
            boolean isRegistered = PeerAddress.of(cluster.selfAddress()).equals(members.get(settings.selfId()));
            if (answer.from() == leaderId && standing == IslandPolicy.Standing.SAME && isRegistered) {
                restingRounds = RESTING_ROUNDS;
            }
        }
        return this;
    }

    private IslandPolicy.Standing standing(ClusterProbe.Answer answer) {
        if (!answer.inCluster()) {
            return IslandPolicy.Standing.OUTSIDE;
        }
        PeerAddress address = members.get(answer.from());
        boolean knowEachOther = answer.knowsAsker() && address != null && knows(address.toAkka(), answer.uid());
        return knowEachOther ? IslandPolicy.Standing.SAME : IslandPolicy.Standing.ELSEWHERE;
    }

    private Behavior<JoinerCommand> onTick() {
        if (patientRounds > 0 && leaderId == 0) {
            patientRounds--;
            return this;
        }
        patientRounds = 0;
        if (cluster.isTerminated()) {
            listener.rebuildNeeded("removed from the Akka Cluster");
        } else if (!isInCluster()) {
            join();
            policy.roundEnded(ids(), leaderId, selfIsLeader);
            askAll();
        } else if (selfIsLeader) {
            downRemoved();
        } else if (restingRounds > 0) {
            restingRounds--;
        } else {
            checkForIsland();
        }
        return this;
    }

    private void join() {
        JoinPolicy.Decision decision = policy.decide(ids(), leaderId, selfIsLeader);
        if (decision instanceof JoinPolicy.JoinThrough through) {
            PeerAddress address = members.get(through.memberId());
            if (address != null) {
                cluster.join(address.toAkka());
            }
        } else if (decision == JoinPolicy.Plain.FOUND) {
            getContext().getLog().info("founding the Akka Cluster at {}", cluster.selfAddress());
            cluster.join(cluster.selfAddress());
            retained.hasFounded = true;
        }
    }

    private void askAll() {
        members.forEach((id, address) -> {
            if (id != settings.selfId()) {
                ask(address);
            }
        });
    }

    private void ask(PeerAddress address) {
        String self = PeerAddress.of(cluster.selfAddress()).toString();
        peer(address).tell(new ClusterProbe.Question(settings.clusterId(), settings.selfId(), self, selfUid()));
    }

    private long selfUid() {
        return cluster.selfUniqueAddress().longUid();
    }

    /** Two Akka Clusters never merge: a node in the wrong one must rejoin as a new incarnation. */
    private void checkForIsland() {
        OptionalLong missed = islands.roundEnded(ids(), leaderId);
        if (missed.isPresent()) {
            listener.rebuildNeeded("not in the Akka Cluster of " + describe(missed.getAsLong()));
        }
        if (islands.asksAll()) {
            askAll();
            return;
        }
        PeerAddress leader = members.get(leaderId);
        if (leader != null && leaderId != settings.selfId()) {
            ask(leader);
        }
    }

    private String describe(long id) {
        return (id == leaderId ? "leader " : "member ") + Long.toHexString(id);
    }

    @SuppressWarnings("ReferenceEquality")
    private void downRemoved() {
        Set<PeerAddress> current = Set.copyOf(members.values());
        if (!current.contains(PeerAddress.of(cluster.selfAddress()))) {
            return; // this member is removed or misconfigured, and must not down others
        }
        Set<PeerAddress> elsewhere = heardElsewhere();
        Map<Address, Integer> absent = new TreeMap<>(Member.addressOrdering());
        for (Member node : cluster.state().getMembers()) {
            boolean leaves = node.status() == MemberStatus.down() || node.status() == MemberStatus.exiting();
            PeerAddress address = PeerAddress.of(node.address());
            if (!leaves && !current.contains(address) && !elsewhere.contains(address)) {
                absent.put(node.address(), absentRounds.getOrDefault(node.address(), 0) + 1);
            }
        }
        absent.forEach((address, rounds) -> {
            if (rounds >= ABSENT_ROUNDS_MAX) {
                getContext().getLog().info("downing {} in the Akka Cluster: it is no longer a member", address);
                cluster.down(address);
            }
        });
        absentRounds = absent;
    }

    /**
     * The addresses that members actually use, which may differ from the log's, for example after a typo in {@code
     * member update}. Downing such an address would only make the member rebuild its ActorSystem there, endlessly.
     */
    private Set<PeerAddress> heardElsewhere() {
        heard.keySet().retainAll(members.keySet());
        heard.replaceAll((id, last) -> new Heard(last.address(), last.rounds() + 1));
        heard.values().removeIf(last -> last.rounds() > SILENT_ROUNDS_MAX);
        return heard.values().stream().map(Heard::address).collect(Collectors.toSet());
    }

    /** A founder counts as in its cluster at once, so that its answers keep others from founding a second one. */
    @SuppressWarnings("ReferenceEquality")
    private boolean isInCluster() {
        return !cluster.isTerminated()
                && (retained.hasFounded || cluster.selfMember().status() != MemberStatus.removed());
    }

    private boolean knows(Address address, long uid) {
        for (Member node : cluster.state().getMembers()) {
            if (node.address().equals(address) && node.uniqueAddress().longUid() == uid) {
                return true;
            }
        }
        return false;
    }

    private SortedSet<Long> ids() {
        return new TreeSet<>(members.keySet());
    }

    private ActorRef<ClusterProbe> peer(PeerAddress address) {
        return resolver.resolveActorRef(address.actor(NAME));
    }
}
