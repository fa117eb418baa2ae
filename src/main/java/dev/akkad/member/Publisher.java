package dev.akkad.member;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.akkad.machine.Machine;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Protocol;
import dev.akkad.machine.request.Request;
import dev.akkad.member.client.admission.InitialAuth;
import dev.akkad.member.client.calls.MemberNode;
import dev.akkad.member.consensus.state.RaftState;
import dev.akkad.member.consensus.state.RaftView;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.membership.version.ClusterVersion;
import dev.akkad.member.peer.state.PeerState;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.store.RestoreArea;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes this member's name and client URLs through the log and, on the leader, the cluster version ({@link
 * ClusterVersion}). The member is ready when its own publication is applied here, and it has caught up.
 */
final class Publisher {
    private static final Logger LOG = LoggerFactory.getLogger(Publisher.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final Duration QUICK_POLL_INTERVAL = Duration.ofMillis(3);
    /** The interval once the member is published and the version is set: only upgrades and downgrades remain. */
    private static final Duration SETTLED_POLL_INTERVAL = Duration.ofSeconds(1);

    private static final long REPEAT_MILLIS = 1000;

    /** Long enough for every running member to report its protocol version, which each does once a second. */
    private static final long PROTOCOLS_REPORTED_MILLIS = 5000;

    /**
     * Normally only the leader proposes the cluster version. But a member that applied that entry while it ran the
     * first release ignored the protocol in it; after this delay such a member proposes it again.
     */
    private static final long OVERDUE_MILLIS = 5000;

    enum Look {
        INSTANCE
    }

    private final TimerScheduler<Look> timers;
    private final MemberEnvironment env;
    private final RaftState raftState;
    private final MachineState machineState;
    private final PeerState peerState;
    private final MemberNode node;

    private final StartupLog startupLog;
    private final HistoryProposer history;
    private final long startedAtMillis;
    private int quickPollsLeft;
    private boolean published;
    private boolean settled;
    private long committedAtFirst = Long.MAX_VALUE;
    /** When the applied cluster version was last found to be up to date. */
    private long agreedAtMillis;

    /** The cluster version that was last written to the server log. */
    private Request.@Nullable SetClusterVersion logged;

    private long proposedAtMillis = Long.MIN_VALUE / 2;

    static Behavior<Look> create(MemberContext member, MemberNode node) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            Publisher publisher = new Publisher(
                    timers,
                    member,
                    node,
                    context.getSystem().settings().config().getInt("akkad.quick-polls"));
            return Behaviors.receiveMessage(look -> {
                publisher.poll();
                return Behaviors.same();
            });
        }));
    }

    private Publisher(TimerScheduler<Look> timers, MemberContext member, MemberNode node, int quickPolls) {
        this.timers = timers;
        this.env = member.env();
        this.raftState = member.raftState();
        this.machineState = member.machineState();
        this.peerState = member.peerState();
        this.node = node;
        this.startupLog = new StartupLog(env.clock());
        this.history = new HistoryProposer(env, raftState, peerState);
        this.startedAtMillis = env.clock().monotonicMillis();
        this.agreedAtMillis = startedAtMillis;
        this.quickPollsLeft = quickPolls;
        timers.startTimerWithFixedDelay(Look.INSTANCE, POLL_INTERVAL);
    }

    private void poll() {
        if (!published && quickPollsLeft > 0 && raftState.view().leader() != 0) {
            quickPollsLeft--;
            timers.startSingleTimer("quick", Look.INSTANCE, QUICK_POLL_INTERVAL);
        }
        startupLog.observe(node.startup());
        Machine machine = machineState.machine();
        long now = env.clock().monotonicMillis();
        if (machine == null) {
            return;
        }
        history.next(machine).ifPresent(set -> node.admission.propose(machine, Principal.SELF, set, outcome -> {}));
        if (raftState.view().leader() == 0 || now - proposedAtMillis < REPEAT_MILLIS) {
            // The last proposal may be applied already: check the state instead of waiting for its reply.
            check(machine);
            return;
        }
        boolean isPublished = isPublished(machine);
        if (!isPublished && machineState.appliedIndex() == 0) {
            // Publish only with a non-empty log: a published member that restarts without one is rejected
            // (FoundingCheck).
            return;
        }
        if (!isPublished && (isAsRestored(machine) || peerState.histories.isContested(now))) {
            return;
        }
        Optional<Request.SetClusterVersion> next = next(machine, now);
        if (next.isEmpty()) {
            agreedAtMillis = now;
        } else if (raftState.leads() || now - agreedAtMillis > OVERDUE_MILLIS) {
            // Before the publication, so that a single member has its version when it is ready.
            propose(machine, next.get(), now);
        }
        if (InitialAuth.isDueAtStart(env.settings(), machine)) {
            if (hasCaughtUp(machine)) {
                proposedAtMillis = now;
                InitialAuth.propose(node.admission, machine, outcome -> {});
            }
        } else if (!isPublished) {
            MemberSettings settings = env.settings();
            propose(
                    machine,
                    new Request.PublishMember(settings.memberId(), settings.name(), settings.clientUrls()),
                    now);
        }
        check(machine);
    }

    /** A published member that is still as it was restored counts as restored again (HistoryGuard). */
    private static boolean isAsRestored(Machine machine) {
        return machine.lineage().kind() == Lineage.Kind.RESTORED && machine.appliedIndex() <= RestoreArea.INDEX;
    }

    /** Not as a client's request, which would wait for the publication. */
    private void propose(Machine machine, Request request, long now) {
        proposedAtMillis = now;
        node.admission.propose(machine, Principal.SELF, request, outcome -> {});
    }

    private void check(Machine machine) {
        logVersionChange(machine);
        if (!published && isPublished(machine) && node.startup().isWhole() && hasCaughtUp(machine)) {
            published = true;
            if (env.settings().reconfiguration().replica() && !env.settings().isReplica(machine)) {
                LOG.warn("--replica has no effect on a voter; remove it, or a rejoin leaves it a learner");
            }
            node.ready();
        }
        if (published && !settled && !machine.clusterVersion().isEmpty()) {
            settled = true;
            timers.startTimerWithFixedDelay(Look.INSTANCE, SETTLED_POLL_INTERVAL);
        }
    }

    /**
     * Whether what was committed when a leader was first seen is applied. After a restart the store holds an earlier
     * publication, but lacks what the others have committed since.
     */
    private boolean hasCaughtUp(Machine machine) {
        RaftView view = raftState.view();
        if (view.leader() == 0) {
            return false;
        }
        committedAtFirst = Math.min(committedAtFirst, view.committed());
        return machine.hasApplied(view.term(), committedAtFirst);
    }

    private void logVersionChange(Machine machine) {
        Request.SetClusterVersion now = new Request.SetClusterVersion(machine.clusterVersion(), machine.protocol());
        if (!now.equals(logged) && !now.version().isEmpty()) {
            logged = now;
            LOG.atInfo()
                    .addKeyValue("cluster-version", now.version())
                    .addKeyValue("protocol", now.protocol().displayName())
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
                now - startedAtMillis > PROTOCOLS_REPORTED_MILLIS);
    }

    private boolean isPublished(Machine machine) {
        MemberSettings settings = env.settings();
        return machine.members().stream()
                .anyMatch(self -> self.id() == settings.memberId()
                        && self.name().equals(settings.name())
                        && self.clientUrls().equals(settings.clientUrls()));
    }
}
