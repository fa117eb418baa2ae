package dev.akkad.member;

import akka.actor.typed.ActorSystem;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.storage.LineageRecords;
import dev.akkad.machine.storage.MachineStore;
import dev.akkad.member.client.calls.Inspection;
import dev.akkad.member.client.calls.MemberNode;
import dev.akkad.member.health.meter.ActorMeters;
import dev.akkad.member.membership.recovery.Sighting;
import dev.akkad.member.peer.Remoting;
import dev.akkad.member.peer.link.Greeting;
import dev.akkad.member.peer.link.PeerLinks;
import dev.akkad.member.peer.port.Inquiry;
import dev.akkad.member.peer.port.PeerPort;
import dev.akkad.member.peer.port.Probe;
import dev.akkad.member.peer.remote.ClusterNode;
import dev.akkad.member.peer.remote.OwnAddress;
import dev.akkad.member.peer.remote.PeerTraffic;
import dev.akkad.member.peer.remote.RemoteConfig;
import dev.akkad.member.peer.remote.RemoteSettings;
import dev.akkad.member.peer.remote.Roster;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.environment.MemberPorts;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.supervision.ExitReason;
import dev.akkad.member.runtime.supervision.Supervision;
import dev.akkad.member.runtime.system.FreshThread;
import dev.akkad.member.runtime.system.Mailboxes;
import dev.akkad.member.runtime.system.RequestIds;
import dev.akkad.member.runtime.system.Secrets;
import dev.akkad.member.runtime.system.SpareThreads;
import dev.akkad.member.runtime.system.SystemClock;
import dev.akkad.member.runtime.system.SystemConfig;
import dev.akkad.member.runtime.system.Termination;
import dev.akkad.member.runtime.time.Clock;
import dev.akkad.store.DataDir;
import dev.akkad.store.journal.LevelJournal;
import dev.akkad.store.state.TableStore;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One member in production: real clock, real disk, a peer port. One JVM may hold several.
 *
 * <p>Its actors run in a local ActorSystem that lives as long as the member. Artery and the Akka Cluster have another
 * ({@link Remoting}), so that their trouble does not reach clients.
 */
public final class MemberSystem {
    private static final Logger LOG = LoggerFactory.getLogger(MemberSystem.class);

    private final HostedMember hosted;
    private final MemberContext member;
    private final MemberNode node;
    private final DiskPorts disk;
    private final LastWrites lastWrites;
    private final BiConsumer<ExitReason, String> fatal;
    private final PeerPort peerPort;
    private final Remoting remoting;
    private final ExecutorService codecThread = SpareThreads.inOrder("akkad-codec");
    private final ActorSystem<GuardianCommand> system;
    private final Supervision supervision;
    private final Map<Long, List<String>> storedUrls;
    private final CompletableFuture<Boolean> hasLeaderOrStops = new CompletableFuture<>();

    private MemberSystem(
            HostedMember hosted,
            Map<Long, List<String>> storedUrls,
            OwnAddress ownAddress,
            RemoteSettings remote,
            DataDir directory,
            LevelJournal journal,
            PortDecorator portDecorator,
            BiConsumer<ExitReason, String> fatal)
            throws IOException {
        this.hosted = hosted;
        this.member = hosted.context();
        this.node = hosted.node();
        this.disk = new DiskPorts(directory, journal, hosted);
        this.lastWrites = hosted.lastWrites();
        this.fatal = (ending, reason) -> {
            lastWrites.ended(ending);
            fatal.accept(ending, reason);
        };
        this.storedUrls = storedUrls;
        MemberSettings settings = member.env().settings();
        this.peerPort = PeerPort.open(
                new Greeting(settings.clusterId(), settings.memberId()),
                remote,
                PeerLinks.Timing.of(settings.timing().electionTimeout().toMillis())
                        .withSilence(settings.timing().peerSilence().toMillis())
                        .withFastFailover(settings.timing().fastFailover()),
                settings.limits().sizes(),
                member.env().meters().peers().drops,
                this::portFailed);
        node.admissions()
                .connect(
                        peerPort::askToJoin,
                        () -> remote.isCertifiedFor(settings.autopilot().peerUrls()));
        peerPort.answerJoins(node.admissions());
        peerPort.tell(hosted::standing);
        PeerTraffic traffic = peerPort.traffic();
        member.env().meters().peers().traffic(traffic::sentBytes, traffic::receivedBytes, traffic::otherClusters);
        try {
            MemberPorts ports = portDecorator.ports(new MemberPorts(disk, disk, disk, new ToRemoting(), this.fatal));
            this.supervision = hosted.supervision(ports);
            // On a thread of its own, because whoever notices holds locks that the stop needs.
            directory.onReplacement(reason ->
                    new FreshThread("akkad-replaced").execute(() -> supervision.end(ExitReason.DISK, reason, null)));
            this.remoting =
                    new Remoting(member, peerPort, ownAddress, remote, supervision, node.exchange::onClusterPayload);
            this.system =
                    ActorSystem.create(HostedMember.root(), RemoteConfig.SYSTEM, SystemConfig.local(peerPort.thread()));
            hosted.codecThread(codecThread);
            hosted.start(
                    system,
                    portDecorator.journal(disk.journal()),
                    portDecorator.transport(peerPort.transport()),
                    ports,
                    Secrets.random(),
                    supervision);
            node.reports.mailboxes(this::mailboxes);
            node.meters().actors().bindMailboxes(this::mailboxesByPath);
            node.exchange.publishThrough(remoting::offerReport);
            var unused = system.getWhenTerminated().thenRun(this::ended);
        } catch (RuntimeException e) {
            peerPort.close();
            throw e;
        }
    }

    /** The ports precede {@link #remoting}, whose supervision they decide; nothing calls them that early. */
    private final class ToRemoting implements MemberPorts.ClusterView {
        @Override
        public void leaderChanged(long leader, boolean selfLeads) {
            if (leader != 0) {
                hasLeaderOrStops.complete(true);
            }
            remoting.leaderChanged(leader, selfLeads);
        }

        @Override
        public void membersChanged(List<MemberRecord> members) {
            remoting.membersChanged(members);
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
     * @param prepare runs before the first actor starts
     * @param fatal called once, with the reason, when the member cannot continue
     * @throws IOException when journal or store cannot be opened, including {@code JournalDamagedException}
     */
    public static MemberSystem start(
            MemberSettings settings,
            RemoteSettings remote,
            boolean isAddressNamed,
            DataDir directory,
            PortDecorator portDecorator,
            Consumer<HostedMember> prepare,
            BiConsumer<ExitReason, String> fatal)
            throws IOException {
        Clock clock = portDecorator.clock(new SystemClock());
        // The seed must differ between members and incarnations, or elections could tie forever.
        SplittableRandom random = new SplittableRandom(settings.memberId() ^ clock.monotonicNanos());
        LevelJournal journal = directory.openJournal();
        Map<Long, List<String>> storedUrls;
        Lineage lineage;
        long storedIndex;
        try (TableStore store = directory.openStore()) {
            storedUrls = storedPeerUrls(store);
            lineage = LineageRecords.stored(store);
            storedIndex = store.appliedIndex();
        }
        HostedMember hosted = new HostedMember(
                settings.withFoundersAt(storedUrls),
                directory.space()::low,
                clock,
                new RequestIds(settings.memberId(), clock.wallMillis()),
                random);
        hosted.stored(lineage, storedIndex, directory.source());
        prepare.accept(hosted);
        OwnAddress ownAddress = OwnAddress.of(settings.memberId(), storedUrls);
        RemoteSettings first =
                firstAddress(settings.clusterId(), ownAddress, ownAddress.registered(remote), isAddressNamed);
        return new MemberSystem(hosted, storedUrls, ownAddress, first, directory, journal, portDecorator, fatal);
    }

    private static Map<Long, List<String>> storedPeerUrls(MachineStore store) {
        Map<Long, List<String>> urls = new TreeMap<>();
        store.scan(MachineStore.Bucket.MEMBERS, (key, value) -> {
            MemberRecord member = MemberRecord.decode(value);
            urls.put(member.id(), member.peerUrls());
            return true;
        });
        return urls;
    }

    private static RemoteSettings firstAddress(long clusterId, OwnAddress own, RemoteSettings flags, boolean isNamed)
            throws IOException {
        List<String> peers = own.peersToAsk(flags, isNamed);
        if (peers.isEmpty()) {
            return own.atStart(flags, isNamed);
        }
        LOG.info("asking the other members whether this member has moved to {}", flags.advertise());
        boolean hasMoved = Inquiry.ask(flags, peers, OwnAddress.CONFIRMATION)
                .filter(roster -> roster.clusterId() == clusterId)
                .filter(roster -> own.isListedAt(flags.advertise(), roster.members()))
                .isPresent();
        return hasMoved ? flags : own.atStart(flags, isNamed);
    }

    /** The guardian is never restarted. Its failure terminates the system, and the process must exit too. */
    private void ended() {
        hasLeaderOrStops.complete(true);
        if (!member.inFlight().isStopping()) {
            fatal.accept(ExitReason.TERMINATED, "the actor system terminated unexpectedly");
        }
    }

    public Inspection inspection() {
        return hosted.inspection();
    }

    public MemberNode node() {
        return node;
    }

    /** Queries {@code others} for the membership; for a member that they have rejected. */
    public CompletionStage<Roster> askRoster(List<String> others) {
        return peerPort.askMembers(others);
    }

    public Probe probe() {
        return peerPort.probe();
    }

    /** Asks these members, and those in the store, whether they serve. */
    public CompletableFuture<List<Sighting>> sight(List<List<String>> named, boolean asksOwnUrl) {
        Collection<List<String>> stored =
                asksOwnUrl ? storedUrls.values() : storedPeers().orElse(List.of());
        return peerPort.sight(
                Stream.concat(stored.stream(), named.stream()).distinct().toList());
    }

    /** The peer URLs of each other member, as stored at the start; empty if the store had no membership. */
    public Optional<List<List<String>>> storedPeers() {
        Map<Long, List<String>> others = new TreeMap<>(storedUrls);
        others.remove(member.env().settings().memberId());
        return storedUrls.isEmpty() ? Optional.empty() : Optional.of(List.copyOf(others.values()));
    }

    /** By its store at the start, or else by its flags. */
    public boolean mayBeLoneFounder() {
        return (storedUrls.isEmpty() ? member.env().settings().founding().size() : storedUrls.size()) == 1;
    }

    public boolean hasLeader() {
        return member.raftState().view().leader() != 0;
    }

    /** Blocks for at most {@code wait}; false once the member has known a leader, or stops. */
    public boolean lacksFirstLeaderAfter(Duration wait) {
        return !hasLeaderOrStops
                        .copy()
                        .completeOnTimeout(false, wait.toNanos(), TimeUnit.NANOSECONDS)
                        .join()
                && !member.inFlight().isStopping();
    }

    /** Ends the member as one whose start is refused. */
    public void refuse(String reason) {
        supervision.end(ExitReason.REFUSED, reason, null);
    }

    /**
     * The Akka Cluster as this member sees it; empty until its node runs, which this call starts. For display only: no
     * decision may depend on it.
     */
    public List<ClusterNode> cluster() {
        remoting.start();
        return remoting.system().map(ClusterNode::all).orElse(List.of());
    }

    /** The mailbox size of each of this member's actors. */
    public SortedMap<String, Long> mailboxes() {
        SortedMap<String, Long> waiting = Mailboxes.of(system).waiting();
        remoting.system().ifPresent(remote -> Mailboxes.of(remote).waiting().forEach(waiting::putIfAbsent));
        return waiting;
    }

    /** Of the Akka Cluster's system, it leaves out the guardian, which is empty. */
    private List<ActorMeters.Mailbox> mailboxesByPath() {
        Stream<ActorMeters.Mailbox> ofCluster = remoting.system().stream()
                .flatMap(remote -> Mailboxes.of(remote).byPath().stream())
                .filter(mailbox -> mailbox.path().startsWith("/system/"));
        return Stream.concat(Mailboxes.of(system).byPath().stream(), ofCluster).toList();
    }

    public LastWrites lastWrites() {
        return lastWrites;
    }

    /**
     * Transfers leadership if this member has it, then stops every actor and releases the data directory. If it leaves
     * answered entries behind, it first reports that as fatal, because the rest may hang on the same disk.
     */
    public CompletionStage<Void> stop(long handOverMillisMax) {
        lastWrites.stopBegins();
        member.inFlight().beginStop();
        return node.handOver()
                .completeOnTimeout(null, handOverMillisMax, TimeUnit.MILLISECONDS)
                .thenRun(() -> {
                    node.failRequests();
                    node.snapshots.failAll(EtcdError.STOPPED);
                })
                .thenRunAsync(this::awaitLastWrites, new FreshThread("akkad-last-writes"))
                .thenCompose(done -> Termination.begin(system))
                .thenCompose(done -> remoting.stop())
                .thenRunAsync(this::release, new FreshThread("akkad-stop"));
    }

    private void awaitLastWrites() {
        long left = lastWrites.await(node.writeBarrierBeforeStop());
        if (left > 0) {
            fatal.accept(ExitReason.DISK, LastWrites.leftBehind(left));
        }
    }

    private void release() {
        codecThread.shutdown();
        peerPort.close();
        try {
            disk.close();
        } catch (IOException e) {
            LOG.warn("cannot close the data directory", e);
        }
    }
}
