package dev.akkad.member.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import dev.akkad.machine.EtcdError;
import dev.akkad.machine.Machine;
import dev.akkad.member.Clock;
import dev.akkad.member.ExitReason;
import dev.akkad.member.MemberInfo;
import dev.akkad.member.MemberSettings;
import dev.akkad.member.link.Greeting;
import dev.akkad.member.link.PeerLinks;
import dev.akkad.member.port.Inquiry;
import dev.akkad.member.port.PeerPort;
import dev.akkad.member.protocol.GuardianCommand;
import dev.akkad.member.remote.ArteryPeerTransport;
import dev.akkad.member.remote.ClusterInfo;
import dev.akkad.member.remote.ClusterInfoQuery;
import dev.akkad.member.remote.ClusterInfoResponder;
import dev.akkad.member.remote.ClusterJoiner;
import dev.akkad.member.remote.ClusterNode;
import dev.akkad.member.remote.JoinerCommand;
import dev.akkad.member.remote.OwnAddress;
import dev.akkad.member.remote.PeerAddress;
import dev.akkad.member.remote.PeerTraffic;
import dev.akkad.member.remote.QuarantineWatch;
import dev.akkad.member.remote.RemoteConfig;
import dev.akkad.member.remote.RemoteListener;
import dev.akkad.member.remote.RemoteSettings;
import dev.akkad.member.state.MemberPorts;
import dev.akkad.member.supervision.Supervision;
import dev.akkad.member.system.FreshThread;
import dev.akkad.member.system.Mailboxes;
import dev.akkad.member.system.RequestIds;
import dev.akkad.member.system.Secrets;
import dev.akkad.member.system.SystemClock;
import dev.akkad.store.DataDir;
import dev.akkad.store.LevelJournal;
import dev.akkad.store.LevelStore;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One member in production: real clock, real disk, Akka remoting, its own ActorSystem. One JVM may hold several.
 *
 * <p>Artery's quarantine is permanent. When a peer quarantines this incarnation, a new ActorSystem replaces it on the
 * same addresses, journal and store. Requests in flight survive; watch streams fail with a retryable error.
 */
public final class MemberSystem {
    private static final Logger LOG = LoggerFactory.getLogger(MemberSystem.class);
    private static final Duration JOIN_INTERVAL = Duration.ofSeconds(1);
    private static final int PATIENT_ROUNDS = 4;
    private static final Duration HEALTH_INTERVAL = Duration.ofSeconds(1);
    private static final long HAND_OVER_MILLIS_MAX = 700;
    private static final long LAST_WRITE_MILLIS_MAX = 400;
    private static final long SETTLE_MILLIS_MAX = 1000;
    private static final Duration SETTLE_POLL = Duration.ofMillis(10);

    private final HostedMember hosted;
    private final MemberContext member;
    private final MemberNode node;
    private final DataDir directory;
    private final DiskPorts disk;
    private final PortDecorator portDecorator;
    private final SplittableRandom random;
    private final BiConsumer<ExitReason, String> fatal;
    private final Executor rebuilding = new FreshThread("akkad-rebuild");
    private volatile RemoteSettings remote;

    private final OwnAddress ownAddress;
    private final PeerPort peerPort;

    private volatile ActorSystem<GuardianCommand> system;
    /** The system that is being replaced, whose termination is therefore not fatal. */
    private volatile @Nullable ActorSystem<GuardianCommand> replaced;

    private MemberSystem(
            HostedMember hosted,
            OwnAddress ownAddress,
            RemoteSettings remote,
            DataDir directory,
            LevelJournal journal,
            PortDecorator portDecorator,
            SplittableRandom random,
            BiConsumer<ExitReason, String> fatal)
            throws IOException {
        this.hosted = hosted;
        this.member = hosted.context();
        this.node = hosted.node();
        this.ownAddress = ownAddress;
        this.remote = remote;
        this.directory = directory;
        this.disk = new DiskPorts(directory, journal, hosted);
        this.portDecorator = portDecorator;
        this.random = random;
        this.fatal = fatal;
        MemberSettings settings = member.env().settings();
        this.peerPort = PeerPort.open(
                new Greeting(settings.clusterId(), settings.memberId()),
                remote,
                PeerLinks.Timing.of(settings.timing().electionTimeout().toMillis()),
                settings.limits().sizes(),
                member.env().meters().peers().drops,
                this::portFailed);
        PeerTraffic traffic = peerPort.traffic();
        member.env().meters().peers().traffic(traffic::sentBytes, traffic::receivedBytes, traffic::otherClusters);
        try {
            this.system = boot();
        } catch (RuntimeException e) {
            peerPort.close();
            throw e;
        }
    }

    private void portFailed(Throwable failure) {
        LOG.error("the peer port failed", failure);
        member.inFlight().beginStop();
        fatal.accept(ExitReason.INVARIANT, "the peer port failed: " + failure);
    }

    /**
     * Starts a member on an open data directory that holds its identity; {@link #stop} closes the directory.
     *
     * @param remote the peer settings from the flags
     * @param isAddressNamed whether the flags set the member's own address explicitly
     * @param portDecorator wraps the member's ports
     * @param fatal called once, with the reason, when the member cannot continue
     * @throws IOException when journal or store cannot be opened, including {@code JournalDamagedException}
     */
    public static MemberSystem start(
            MemberSettings settings,
            RemoteSettings remote,
            boolean isAddressNamed,
            DataDir directory,
            PortDecorator portDecorator,
            BiConsumer<ExitReason, String> fatal)
            throws IOException {
        Clock clock = portDecorator.clock(new SystemClock());
        // The seed must differ between members and incarnations, or elections could tie forever.
        SplittableRandom random = new SplittableRandom(settings.memberId() ^ clock.monotonicNanos());
        LevelJournal journal = directory.openJournal();
        HostedMember hosted = new HostedMember(
                settings,
                directory.space()::low,
                clock,
                new RequestIds(settings.memberId(), clock.wallMillis()),
                random.split());
        hosted.context().peerState().restoredFrom(directory.source());
        OwnAddress ownAddress;
        try (LevelStore store = directory.openStore()) {
            ownAddress = OwnAddress.of(settings.memberId(), store);
        }
        RemoteSettings first = firstAddress(settings.clusterId(), ownAddress, remote, isAddressNamed);
        return new MemberSystem(hosted, ownAddress, first, directory, journal, portDecorator, random, fatal);
    }

    private static RemoteSettings firstAddress(long clusterId, OwnAddress own, RemoteSettings flags, boolean isNamed)
            throws IOException {
        List<PeerAddress> peers = own.peersToAsk(flags, isNamed);
        if (peers.isEmpty()) {
            return own.atStart(flags, isNamed);
        }
        LOG.info("asking the other members whether this member has moved to {}", flags.advertise());
        boolean hasMoved = Inquiry.ask(flags, peers, OwnAddress.CONFIRMATION)
                .filter(roster -> roster.clusterId() == clusterId)
                .filter(roster -> own.isListedAt(flags.advertise(), roster.members()))
                .isPresent();
        RemoteSettings greeting = flags.withGreeted(peers); // they have quarantined the system that asked
        return hasMoved ? greeting : own.atStart(greeting, isNamed);
    }

    private ActorSystem<GuardianCommand> boot() {
        ActorSystem<GuardianCommand> booted =
                ActorSystem.create(HostedMember.root(), RemoteConfig.SYSTEM, peerPort.setup(remote));
        peerPort.relayTo(booted);
        MemberSettings settings = member.env().settings();
        AtomicBoolean isHeard = new AtomicBoolean();
        RemoteListener listener = rebuildOnce(isHeard);
        // Set before the guardian, its only user, starts.
        AtomicReference<ActorRef<JoinerCommand>> joiner = new AtomicReference<>(booted.deadLetters());
        CompletableFuture<Void> knowsPeers = new CompletableFuture<>();
        MemberPorts.ClusterView view = view(joiner::get, listener, knowsPeers);
        MemberPorts ports = portDecorator.ports(new MemberPorts(disk, disk, disk, view, fatal));
        Supervision supervision = hosted.supervision(ports);
        ArteryPeerTransport artery = ArteryPeerTransport.start(
                booted, supervision, peerPort.traffic(), settings.clusterId(), settings.memberId(), random.nextLong());
        remote.greeted().forEach(artery::greet);
        ClusterInfoResponder.start(booted, supervision, settings.clusterId(), () -> {
            Machine machine = member.machineState().machine();
            return machine == null ? List.of() : machine.members();
        });
        QuarantineWatch.start(booted, supervision, listener);
        // The probes also show whether the address works, which must be known before the other is tried.
        int patientRounds = remote.otherwise() == null ? PATIENT_ROUNDS : 0;
        joiner.set(ClusterJoiner.start(
                booted,
                supervision,
                new ClusterJoiner.Settings(settings.clusterId(), settings.memberId(), JOIN_INTERVAL, patientRounds),
                listener));
        hosted.start(
                booted,
                portDecorator.journal(disk.journal()),
                portDecorator.transport(peerPort.transport(artery, remote)),
                ports,
                Secrets.random(),
                supervision);
        var unused = booted.getWhenTerminated().thenRun(() -> ended(booted));
        watchDatabases(booted, supervision);
        PeerAddress other = remote.otherwise();
        if (other != null) {
            Duration silenceMax = OwnAddress.patience(remote);
            // Not from the boot: the peers are in the store, which may take longer than that to open.
            var unusedTimer = knowsPeers.thenApply(known -> booted.scheduler()
                    .scheduleWithFixedDelay(
                            silenceMax,
                            silenceMax,
                            () -> moveUnlessHeard(isHeard.get(), other, listener),
                            booted.executionContext()));
        }
        return booted;
    }

    /** Polls on the read dispatcher, because all writing threads may be blocked in the failed driver. */
    private void watchDatabases(ActorSystem<?> actors, Supervision supervision) {
        Runnable poll = () -> {
            try {
                directory.requireHealthy();
            } catch (IOException e) {
                supervision.end(ExitReason.DISK, String.valueOf(e.getMessage()), null);
            }
        };
        var readers = actors.dispatchers().lookup(DispatcherSelector.fromConfig("akkad.read-dispatcher"));
        var unused = actors.scheduler().scheduleWithFixedDelay(HEALTH_INTERVAL, HEALTH_INTERVAL, poll, readers);
    }

    /** @param isHeard by Artery, which alone depends on the advertised address */
    private void moveUnlessHeard(boolean isHeard, PeerAddress other, RemoteListener listener) {
        PeerAddress here = remote.advertise();
        boolean isAlone =
                member.raftState().view().leader() == member.env().settings().memberId();
        if (!isAlone && !isHeard) {
            remote = remote.withAdvertised(other, here);
            listener.rebuildNeeded("no peer has connected at " + here + ", trying " + other);
        }
    }

    /** The guardian is never restarted. Its failure terminates the system, and the process must exit too. */
    private void ended(ActorSystem<?> dead) {
        if (!member.inFlight().isStopping() && dead != replaced) {
            fatal.accept(ExitReason.INVARIANT, "the actor system terminated unexpectedly");
        }
    }

    private RemoteListener rebuildOnce(AtomicBoolean isHeard) {
        AtomicBoolean asked = new AtomicBoolean();
        return new RemoteListener() {
            @Override
            public void rebuildNeeded(String reason) {
                if (!member.inFlight().isStopping() && asked.compareAndSet(false, true)) {
                    rebuild(reason);
                }
            }

            @Override
            public void peerHeard() {
                isHeard.set(true);
            }

            @Override
            public void peerQuarantined(String address) {
                LOG.warn("quarantined {}", address);
            }
        };
    }

    private void rebuild(String reason) {
        LOG.warn("rebuilding the actor system: {}", reason);
        ActorSystem<GuardianCommand> old = system;
        member.inFlight().proposals.pause();
        retireWhenSettled(old, member.env().clock().monotonicMillis() + SETTLE_MILLIS_MAX);
    }

    /**
     * Waits briefly for forwarded proposals, because those still queued for the leader are lost with the ActorSystem.
     * Within one term a lost proposal cannot be told from a delivered one, so it cannot be retried and its client would
     * time out.
     */
    private void retireWhenSettled(ActorSystem<GuardianCommand> old, long deadlineMillis) {
        if (member.inFlight().isStopping()) {
            return;
        }
        boolean isSettled =
                member.inFlight().pending.handedBefore(Long.MAX_VALUE).isEmpty();
        if (!isSettled && member.env().clock().monotonicMillis() < deadlineMillis) {
            var unused = old.scheduler()
                    .scheduleOnce(SETTLE_POLL, () -> retireWhenSettled(old, deadlineMillis), old.executionContext());
            return;
        }
        replaced = old;
        hosted.retire(old);
        rebuilding.execute(() -> bootAfter(old));
    }

    /** The old system terminates only after its last disk access. Until then this thread enforces the time-outs. */
    private void bootAfter(ActorSystem<GuardianCommand> old) {
        CountDownLatch ended = new CountDownLatch(1);
        var unused = old.getWhenTerminated().thenRun(ended::countDown);
        try {
            while (!ended.await(HostedMember.OVERDUE_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                hosted.refuseOverdue();
            }
            bootAgain();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            fatal.accept(ExitReason.TERMINATED, "interrupted between two actor systems");
        }
    }

    private void bootAgain() {
        if (member.inFlight().isStopping()) {
            return;
        }
        member.inFlight().proposals.resume(); // they stay queued until the new system finds a leader
        try {
            system = boot();
        } catch (RuntimeException e) {
            fatal.accept(ExitReason.TERMINATED, "cannot restart remoting: " + e.getMessage());
        }
    }

    private void followOwnAddress(List<MemberInfo> members, RemoteListener listener) {
        Machine machine = member.machineState().machine();
        if (machine == null) {
            return;
        }
        ownAddress
                .changedAddress(members, machine.appliedIndex())
                .filter(address -> !address.equals(remote.advertise()))
                .ifPresent(address -> {
                    // Keep the old address as a fallback, in case the new one is a typo.
                    remote = remote.withAdvertised(address, remote.advertise());
                    var unused = yieldLeadership()
                            .thenRun(() -> listener.rebuildNeeded("own peer address is " + address + " now"));
                });
    }

    private MemberPorts.ClusterView view(
            Supplier<ActorRef<JoinerCommand>> joiner, RemoteListener listener, CompletableFuture<Void> knowsPeers) {
        return new MemberPorts.ClusterView() {
            @Override
            public void leaderChanged(long leader, boolean selfLeads) {
                joiner.get().tell(new JoinerCommand.LeaderChanged(leader, selfLeads));
            }

            @Override
            public void membersChanged(List<MemberInfo> members) {
                // The initial cluster from the flags is reported at every start, before the store is open.
                if (members != member.env().settings().founding()) {
                    knowsPeers.complete(null);
                    followOwnAddress(members, listener);
                }
                SortedMap<Long, String> urls = new TreeMap<>();
                members.forEach(
                        info -> info.peerUrls().stream().findFirst().ifPresent(url -> urls.put(info.id(), url)));
                joiner.get().tell(new JoinerCommand.MembersChanged(urls));
            }
        };
    }

    public Inspection inspection() {
        return hosted.inspection();
    }

    public MemberNode node() {
        return node;
    }

    /**
     * Queries {@code others} for the membership; for a member that they have rejected. At most once per ActorSystem.
     */
    public CompletionStage<ClusterInfo.Answer> askRoster(List<PeerAddress> others) {
        return ClusterInfoQuery.ask(system, remote.advertise(), others);
    }

    /** The Akka Cluster as this member sees it. For display only: no decision may depend on it. */
    public List<ClusterNode> cluster() {
        return ClusterNode.all(system);
    }

    /** The mailbox size of each of this member's actors. */
    public SortedMap<String, Long> mailboxes() {
        return Mailboxes.of(system).waiting();
    }

    /**
     * Spares the others an election time-out before this member goes away. Completes soon even if the transfer fails.
     */
    private CompletableFuture<Void> yieldLeadership() {
        return node.handOver().completeOnTimeout(null, HAND_OVER_MILLIS_MAX, TimeUnit.MILLISECONDS);
    }

    /** Transfers leadership if this member has it, then stops every actor and releases the data directory. */
    public CompletionStage<Void> stop() {
        member.inFlight().beginStop();
        return yieldLeadership()
                .thenRun(() -> {
                    member.inFlight().pending.failAll(EtcdError.STOPPED);
                    member.inFlight().changes.failAll(EtcdError.STOPPED);
                    node.endSnapshotStreams(EtcdError.STOPPED);
                })
                // Offline tools read the store, not the journal.
                .thenCompose(
                        done -> CompletableFuture.allOf(member.machineState().storeBeforeStop(), node.fenceBeforeStop())
                                .orTimeout(LAST_WRITE_MILLIS_MAX, TimeUnit.MILLISECONDS)
                                .exceptionally(late -> {
                                    LOG.warn("stopping before the store has the last writes; the journal has them");
                                    return null;
                                }))
                .thenCompose(done -> {
                    system.terminate();
                    return system.getWhenTerminated();
                })
                .thenRunAsync(this::release, rebuilding);
    }

    private void release() {
        peerPort.close();
        try {
            disk.close();
        } catch (IOException e) {
            LOG.warn("cannot close the data directory", e);
        }
    }

    /** See {@link MemberNode#whenReady}. */
    public CompletableFuture<Void> whenReady() {
        return node.whenReady();
    }
}
