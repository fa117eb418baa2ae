package dev.akkad.member.peer;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import dev.akkad.base.Bytes;
import dev.akkad.machine.Machine;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.peer.port.PeerPort;
import dev.akkad.member.peer.remote.ArteryShutdown;
import dev.akkad.member.peer.remote.ClusterJoiner;
import dev.akkad.member.peer.remote.ClusterReports;
import dev.akkad.member.peer.remote.JoinerCommand;
import dev.akkad.member.peer.remote.OwnAddress;
import dev.akkad.member.peer.remote.PeerAddress;
import dev.akkad.member.peer.remote.PeerTransport;
import dev.akkad.member.peer.remote.QuarantineWatch;
import dev.akkad.member.peer.remote.RemoteConfig;
import dev.akkad.member.peer.remote.RemoteListener;
import dev.akkad.member.peer.remote.RemoteSettings;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.supervision.ExitReason;
import dev.akkad.member.runtime.supervision.Supervision;
import dev.akkad.member.runtime.system.FreshThread;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs Artery and the member's node of the Akka Cluster, in an actor system of their own. Thread-safe.
 *
 * <p>The system takes a second of processor time to start, and Raft does not need it. So it starts in the background:
 * when somebody needs it, or in the first quiet period after learning of peers.
 *
 * <p>A quarantine or a downing is permanent for an actor system, and its address is fixed. So this class replaces the
 * system when it is excluded, when it has terminated, and when the member's address changes. The member's own actors
 * notice nothing.
 */
public final class Remoting {
    private static final Logger LOG = LoggerFactory.getLogger(Remoting.class);
    private static final Duration JOIN_INTERVAL = Duration.ofSeconds(1);
    private static final int PATIENT_ROUNDS = 4;

    /** Between two replacements, so that a lasting cause costs little processor time. */
    private static final long PAUSE_MILLIS = 1000;

    /** The first system waits for such an interval with few writes: the election and the first clients go first. */
    private static final Executor AFTER_QUIET_INTERVAL =
            CompletableFuture.delayedExecutor(5, TimeUnit.SECONDS, Runnable::run);

    private final MemberContext member;
    private final MemberSettings self;
    private final PeerPort port;
    private final OwnAddress ownAddress;
    private final Supervision supervision;
    private final PeerTransport.Receiver reportReceiver;
    private final CompletableFuture<Void> needed = new CompletableFuture<>();
    private final CompletableFuture<Void> knowsPeers = new CompletableFuture<>();
    private final CountDownLatch stopped = new CountDownLatch(1);

    /** Written under the lock. Reports read it without, because the lock is held while a node starts. */
    private volatile @Nullable Incarnation current;

    // Guarded by this.
    private RemoteSettings settings;
    private JoinerCommand leader = new JoinerCommand.LeaderChanged(0, false);
    private List<MemberRecord> members = List.of();
    private boolean isReplacing;
    private CompletableFuture<Void> replacements = CompletableFuture.completedFuture(null);

    public Remoting(
            MemberContext member,
            PeerPort port,
            OwnAddress ownAddress,
            RemoteSettings settings,
            Supervision supervision,
            PeerTransport.Receiver reportReceiver) {
        this.member = member;
        this.self = member.env().settings();
        this.port = port;
        this.ownAddress = ownAddress;
        this.settings = settings;
        this.supervision = supervision;
        this.reportReceiver = reportReceiver;
        RemoteConfig.requireOwnFraming();
        port.advertise(settings);
        port.onArteryAwaited(this::start);
        port.show(this::appliedMembers, this::clusterVersion);
        if (settings.hasArtery()) {
            var unused = needed.thenRun(this::replaceInBackground);
        }
    }

    /** Starts the first system, unless that has begun. Does not wait for it. */
    public void start() {
        needed.complete(null);
    }

    /** One actor system, and what it has reported. */
    private final class Incarnation implements RemoteListener {
        private final ActorSystem<?> system;
        private final RemoteSettings settings;
        private final ActorRef<JoinerCommand> joiner;
        private final ClusterReports reports;
        private volatile boolean isHeard;
        private volatile boolean isExcluded;

        Incarnation(ActorSystem<?> system, RemoteSettings settings, @Nullable Incarnation previous) {
            this.system = system;
            this.settings = settings;
            // The probes also show whether the address works, which must be known before the other is tried.
            int patientRounds = previous == null && settings.otherwise() == null ? PATIENT_ROUNDS : 0;
            this.reports = ClusterReports.start(
                    system,
                    supervision,
                    self.clusterId(),
                    self.memberId(),
                    reportReceiver,
                    new OldPeers(member)::onArteryPayload);
            QuarantineWatch.start(system, supervision, this);
            this.joiner = ClusterJoiner.start(
                    system,
                    supervision,
                    new ClusterJoiner.Settings(self.clusterId(), self.memberId(), JOIN_INTERVAL, patientRounds),
                    this);
        }

        @Override
        public void rebuildNeeded(String reason) {
            synchronized (Remoting.this) {
                if (this == current && !isExcluded) {
                    isExcluded = true;
                    replaceSoon(reason);
                }
            }
        }

        @Override
        public void peerHeard() {
            isHeard = true;
        }

        @Override
        public void peerQuarantined(String address) {
            LOG.warn("quarantined {}", address);
        }
    }

    /** Empty until the first system has started. */
    public Optional<ActorSystem<?>> system() {
        return Optional.ofNullable(current).map(incarnation -> incarnation.system);
    }

    /** See {@link ClusterReports#offer}. */
    public boolean offerReport(long to, Bytes payload) {
        Incarnation incarnation = current;
        return incarnation != null && !incarnation.isExcluded && incarnation.reports.offer(to, payload);
    }

    private String clusterVersion() {
        Machine machine = member.machineState().machine();
        return machine == null ? "" : machine.clusterVersion();
    }

    private long appliedIndex() {
        Machine machine = member.machineState().machine();
        return machine == null ? 0 : machine.appliedIndex();
    }

    private List<MemberRecord> appliedMembers() {
        Machine machine = member.machineState().machine();
        return machine == null ? List.of() : machine.members();
    }

    public synchronized void leaderChanged(long leaderId, boolean selfLeads) {
        leader = new JoinerCommand.LeaderChanged(leaderId, selfLeads);
        if (current != null) {
            current.joiner.tell(leader);
        }
    }

    @SuppressWarnings("ReferenceEquality")
    public synchronized void membersChanged(List<MemberRecord> changed) {
        Set<Long> before = nodes().keySet();
        members = changed;
        Machine machine = member.machineState().machine();
        // The initial cluster from the flags is reported at every start, before the store is open.
        if (changed != self.founding() && machine != null) {
            knowsPeers.complete(null);
            ownAddress
                    .changedAddress(changed, machine.appliedIndex())
                    .filter(address -> settings.hasArtery() && !address.equals(settings.advertise()))
                    .ifPresent(address -> moveTo(address, "own peer address is " + address + " now"));
            port.advertise(ownAddress.registered(settings));
        }
        Set<Long> after = nodes().keySet();
        if (current != null) {
            tellMembers(current);
            if (changed.stream().anyMatch(info -> before.contains(info.id()) && !after.contains(info.id()))) {
                // Akka would go on dialling that node in the old scheme.
                current.rebuildNeeded("the scheme of a peer URL has changed");
            }
        } else if (settings.otherwise() != null) {
            start();
        } else if (after.size() > 1) {
            new QuietPeriod(this::appliedIndex, AFTER_QUIET_INTERVAL).thenRun(this::start);
        }
    }

    private void tellMembers(Incarnation incarnation) {
        SortedMap<Long, String> urls = nodes();
        incarnation.joiner.tell(new JoinerCommand.MembersChanged(urls));
        incarnation.reports.membersChanged(urls);
    }

    /** The first URLs of the members with which this one can form an Akka Cluster. */
    private SortedMap<Long, String> nodes() {
        RemoteSettings own = ownAddress.registered(settings);
        SortedMap<Long, String> urls = new TreeMap<>();
        if (own.arteryReaches(own.url())) {
            for (MemberRecord info : members) {
                info.peerUrls().stream()
                        .findFirst()
                        .filter(own::arteryReaches)
                        .ifPresent(url -> urls.put(info.id(), url));
            }
        }
        return urls;
    }

    /** Keeps the previous address as a fallback, in case the new one is a typo. */
    private void moveTo(PeerAddress address, String reason) {
        settings = settings.withAdvertised(address, settings.advertise());
        replaceSoon(reason);
    }

    /** Only Artery depends on the advertised address, so only its silence counts. The only voter expects no peer. */
    private synchronized void moveUnlessHeard(Incarnation waiting, PeerAddress other) {
        Set<Long> reached = nodes().keySet();
        boolean isOnlyVoter = members.stream()
                .filter(info -> reached.contains(info.id()))
                .allMatch(info -> info.learner() || info.id() == self.memberId());
        if (waiting == current && !isOutdated() && !waiting.isHeard && !isOnlyVoter) {
            moveTo(other, "no peer has connected at " + settings.advertise() + ", trying " + other);
        }
    }

    /** Connects the current system to the peer port, and tells it what it has missed. */
    private synchronized void activate(Incarnation next) {
        current = next;
        var unused = next.system
                .getWhenTerminated()
                .thenRunAsync(() -> next.rebuildNeeded("its actor system has terminated"), Runnable::run);
        port.relayTo(next.system);
        port.advertise(ownAddress.registered(next.settings));
        tellMembers(next);
        next.joiner.tell(leader);
        PeerAddress other = next.settings.otherwise();
        if (other != null) {
            Duration silenceMax = OwnAddress.patience(next.settings);
            // Not from the start: the peers are in the store, which may take longer than that to open.
            var unusedTimer = knowsPeers.thenApply(known -> next.system
                    .scheduler()
                    .scheduleWithFixedDelay(
                            silenceMax,
                            silenceMax,
                            () -> moveUnlessHeard(next, other),
                            next.system.executionContext()));
        }
    }

    private boolean isOutdated() {
        return current == null || current.isExcluded || !current.settings.equals(settings);
    }

    private boolean isStopping() {
        return stopped.getCount() == 0 || member.inFlight().isStopping();
    }

    private void replaceSoon(String reason) {
        if (isStopping()) {
            return;
        }
        LOG.warn("restarting the Akka Cluster node: {}", reason);
        replaceInBackground();
    }

    private synchronized void replaceInBackground() {
        if (!isReplacing) {
            isReplacing = true;
            replacements = CompletableFuture.runAsync(this::replaceWhileOutdated, new FreshThread("akkad-remoting"))
                    .exceptionally(error -> {
                        supervision.end(ExitReason.INVARIANT, "cannot restart remoting: " + error, error);
                        return null;
                    });
        }
    }

    /** The settings of the next system; null if none is needed, which ends the replacing thread. */
    private synchronized @Nullable RemoteSettings due() {
        isReplacing = isOutdated() && !isStopping();
        return isReplacing ? settings : null;
    }

    private void replaceWhileOutdated() {
        for (RemoteSettings next = due(); next != null; next = due()) {
            try {
                replace(next);
            } catch (Exception e) { // Akka throws checked exceptions undeclared
                LOG.error("cannot start the Akka Cluster node; trying again", e);
            }
            try {
                boolean unused = stopped.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                throw new IllegalStateException("nothing may interrupt this thread", e);
            }
        }
    }

    /** The new system starts first, so that the peer port always has one to relay to. */
    private void replace(RemoteSettings next) {
        ActorSystem<?> started = port.newSystem(next);
        ActorSystem<?> surplus = started;
        try {
            synchronized (this) {
                Incarnation old = current;
                Incarnation fresh = new Incarnation(started, next, old);
                surplus = old == null ? null : old.system;
                activate(fresh);
            }
        } finally {
            if (surplus != null) {
                ArteryShutdown.terminate(surplus).join();
            }
        }
    }

    /** Completes when no system is left. */
    public synchronized CompletableFuture<Void> stop() {
        stopped.countDown();
        return replacements.thenCompose(
                done -> system().map(ArteryShutdown::terminate).orElse(CompletableFuture.completedFuture(null)));
    }
}
