package dev.akkad.member.node;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.akkad.base.Defect;
import dev.akkad.machine.Machine;
import dev.akkad.machine.MemberRecord;
import dev.akkad.machine.Protocol;
import dev.akkad.machine.Request;
import dev.akkad.member.ClusterVersion;
import dev.akkad.member.Member;
import dev.akkad.member.MemberSettings;
import dev.akkad.member.state.MachineState;
import dev.akkad.member.state.MemberEnvironment;
import dev.akkad.member.state.PeerState;
import dev.akkad.member.state.RaftState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes this member's name and client URLs known through the log, and as a leader what the members have in common
 * ({@link ClusterVersion}). The member is ready when its own publication is applied here.
 */
final class Publisher extends AbstractBehavior<Publisher.Command> {
    private static final Logger LOG = LoggerFactory.getLogger(Publisher.class);
    private static final Duration LOOK = Duration.ofMillis(20);
    /** Afterwards: only a downgrade changes anything. */
    private static final Duration LATER_LOOK = Duration.ofSeconds(1);

    private static final long REPEAT_MILLIS = 1000;

    /** Time for every member that runs to tell what it speaks, once a second. */
    private static final long HEARD_MILLIS = 5000;

    /**
     * The leader speaks for all. But a member that ran the first release when it applied the leader's word passed over
     * the protocol in it; after so long it says the same once more.
     */
    private static final long OVERDUE_MILLIS = 5000;

    sealed interface Command {}

    private enum Look implements Command {
        INSTANCE
    }

    private final TimerScheduler<Command> timers;
    private final MemberEnvironment env;
    private final RaftState raftState;
    private final MachineState machineState;
    private final PeerState peerState;
    private final Member requests;
    private final Runnable ready;
    private final long startedAtMillis;
    private boolean published;
    private boolean settled;
    /** When the log last said of the members what is so. */
    private long agreedAtMillis;

    /** What the log said of the members when it was last looked at. */
    private Request.@Nullable SetClusterVersion told;

    private long askedAtMillis = Long.MIN_VALUE / 2;

    /** @param ready called once, when the publication is applied */
    static Behavior<Command> create(
            MemberEnvironment env,
            RaftState raftState,
            MachineState machineState,
            PeerState peerState,
            Member requests,
            Runnable ready) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new Publisher(context, timers, env, raftState, machineState, peerState, requests, ready)));
    }

    private Publisher(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            MemberEnvironment env,
            RaftState raftState,
            MachineState machineState,
            PeerState peerState,
            Member requests,
            Runnable ready) {
        super(context);
        this.timers = timers;
        this.env = env;
        this.raftState = raftState;
        this.machineState = machineState;
        this.peerState = peerState;
        this.requests = requests;
        this.ready = ready;
        this.startedAtMillis = env.clock().monotonicMillis();
        this.agreedAtMillis = startedAtMillis;
        timers.startTimerWithFixedDelay(Look.INSTANCE, LOOK);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessageEquals(Look.INSTANCE, this::onLook).build();
    }

    private Behavior<Command> onLook() {
        Machine machine = machineState.machine;
        long now = env.clock().monotonicMillis();
        if (machine == null || raftState.view.leader() == 0 || now - askedAtMillis < REPEAT_MILLIS) {
            // An answer may be there already: look at the state, not at the request.
            return machine == null ? this : check(machine);
        }
        boolean isPublished = isPublished(machine);
        if (!isPublished && machineState.appliedIndex == 0 && !Defect.PUBLISHED_UNWRITTEN.isOn()) {
            // Who is known has a log: a member that comes back without one is turned away (FoundingCheck).
            return this;
        }
        Optional<Request.SetClusterVersion> next = next(machine, now);
        if (next.isEmpty()) {
            agreedAtMillis = now;
        } else if (raftState.leads() || now - agreedAtMillis > OVERDUE_MILLIS) {
            ask(next.get(), now); // before the publication: a member that is alone and ready shows its version
        }
        if (!isPublished) {
            MemberSettings settings = env.settings();
            ask(new Request.PublishMember(settings.memberId(), settings.name(), settings.clientUrls()), now);
        }
        return check(machine);
    }

    private void ask(Request request, long now) {
        askedAtMillis = now;
        requests.submit(request, outcome -> {});
    }

    private Behavior<Command> check(Machine machine) {
        tellNews(machine);
        if (!published && isPublished(machine) && raftState.view.leader() != 0) {
            published = true;
            ready.run();
        }
        if (published && !settled && !machine.clusterVersion().isEmpty()) {
            settled = true;
            timers.startTimerWithFixedDelay(Look.INSTANCE, LATER_LOOK);
        }
        return this;
    }

    private void tellNews(Machine machine) {
        Request.SetClusterVersion now = new Request.SetClusterVersion(machine.clusterVersion(), machine.protocol());
        if (!now.equals(told) && !now.version().isEmpty()) {
            told = now;
            LOG.atInfo()
                    .addKeyValue("cluster-version", now.version())
                    .addKeyValue("protocol", now.protocol())
                    .log("updated cluster version of all members");
        }
    }

    private Optional<Request.SetClusterVersion> next(Machine machine, long now) {
        long self = env.settings().memberId();
        List<Long> others = machine.members().stream()
                .map(MemberRecord::id)
                .filter(id -> id != self)
                .toList();
        return ClusterVersion.next(
                machine.clusterVersion(),
                machine.protocol(),
                machine.downgrade(),
                peerState.protocols.lowest(others).map(Protocol::logged),
                now - startedAtMillis > HEARD_MILLIS);
    }

    private boolean isPublished(Machine machine) {
        MemberSettings settings = env.settings();
        Optional<MemberRecord> self = machine.members().stream()
                .filter(record -> record.id() == settings.memberId())
                .findFirst();
        return self.isPresent()
                && self.get().name().equals(settings.name())
                && self.get().clientUrls().equals(settings.clientUrls());
    }
}
