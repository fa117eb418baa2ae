package dev.akkad.server;

import dev.akkad.api.ClientPort;
import dev.akkad.api.call.AnswerLoss;
import dev.akkad.api.call.ApiSettings;
import dev.akkad.api.call.ListenAddress;
import dev.akkad.api.metrics.Metrics;
import dev.akkad.api.port.Front;
import dev.akkad.api.port.PortThreads;
import dev.akkad.base.HeapTooSmallException;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.StandbyState;
import dev.akkad.member.HostedMember;
import dev.akkad.member.LastWrites;
import dev.akkad.member.MemberSystem;
import dev.akkad.member.PortDecorator;
import dev.akkad.member.client.InitialAuthState;
import dev.akkad.member.client.calls.MemberNode;
import dev.akkad.member.consensus.witness.WitnessStore;
import dev.akkad.member.health.meter.Guard;
import dev.akkad.member.peer.remote.ClusterNode;
import dev.akkad.member.peer.remote.RemoteSettings;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.supervision.ExitReason;
import dev.akkad.member.runtime.system.FreshThread;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.server.flags.ExitCode;
import dev.akkad.server.flags.StartupException;
import dev.akkad.server.log.ExitLog;
import dev.akkad.store.DataDir;
import dev.akkad.store.directory.Identity;
import dev.akkad.store.directory.RebuildFiles;
import dev.akkad.store.directory.Supersession;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A member's actors together with its client port: what {@code bin/akkad} runs. */
public final class ActorMember implements RunningMember {
    private static final Logger LOG = LoggerFactory.getLogger(ActorMember.class);
    /** How long a stop waits for its calls, and again for a successor. An overloaded cluster needs seconds. */
    private static final long PATIENT_MILLIS = 3_000;
    /** The same where waiting is mostly in vain: without a leader, after a failure, or if a takeover has timed out. */
    private static final long HASTY_MILLIS = 700;

    private static final long TAKEOVER_MILLIS_MAX = 5_000;

    /** How long a member that lost its data waits for the member list, to log its replacement commands. */
    private static final int ADVICE_SECONDS_MAX = 15;

    private final long memberId;
    private final MemberSystem member;
    private final Certificates certificates;
    private final PortThreads threads;
    private final PageHook.Page page;
    private final OversightHook clients;
    /** Closes the lab, the page, the metrics and the audit log. */
    private final Runnable closeExtras;

    private final CompletableFuture<ClientPort> port = new CompletableFuture<>();
    private final CompletableFuture<Integer> termination;
    private final CompletableFuture<Disqualification> disqualification = new CompletableFuture<>();
    private final AtomicBoolean stopping = new AtomicBoolean();

    private ActorMember(
            long memberId,
            MemberSystem member,
            Certificates certificates,
            PortThreads threads,
            PageHook.Page page,
            OversightHook clients,
            Runnable closeExtras,
            CompletableFuture<Integer> termination) {
        this.memberId = memberId;
        this.member = member;
        this.certificates = certificates;
        this.threads = threads;
        this.page = page;
        this.clients = clients;
        this.closeExtras = closeExtras;
        this.termination = termination;
    }

    /** The {@link MemberFactory} of the programs. */
    public static ActorMember start(ServerSettings settings) {
        LabHook lab = LabHook.of(settings);
        try {
            return start(settings, lab);
        } catch (HeapTooSmallException e) {
            lab.close().run();
            throw StartupException.refused("cannot open the store: " + e.getMessage());
        } catch (RuntimeException e) {
            lab.close().run();
            throw e;
        }
    }

    /** For a host that injects faults itself; {@code --lab} has no effect. */
    public static ActorMember start(ServerSettings settings, PortDecorator portDecorator) {
        return start(settings, LabHook.withoutLab(portDecorator));
    }

    private static ActorMember start(ServerSettings settings, LabHook lab) {
        Metrics metrics = MemberWiring.metrics(settings);
        OversightHook clients = new OversightHook(settings, metrics);
        try {
            return start(settings, lab, metrics, clients);
        } catch (RuntimeException e) {
            clients.close();
            clients.stopTracing(System.nanoTime());
            throw e;
        }
    }

    private static ActorMember start(ServerSettings settings, LabHook lab, Metrics metrics, OversightHook clients) {
        Optional<WitnessStore> witness = WitnessHook.open(settings);
        CompletableFuture<Integer> termination = new CompletableFuture<>();
        try {
            if (DataDir.isFormat1(settings.dataDir())) {
                Certificates.open(settings.security()); // a refusal must come while the previous release can return
            }
            DataDir directory = DataDir.open(settings.dataDir(), settings.walDir(), MemberWiring.directory(settings));
            try {
                Certificates certificates = Certificates.open(settings.security());
                ApiSettings api = MemberWiring.api(settings, certificates.client());
                RemoteSettings remote = MemberWiring.remote(settings, certificates);
                Identity identity = identity(directory, settings, remote);
                MemberSettings memberSettings = MemberWiring.settings(settings, identity);
                boolean frontsServe = settings.client().frontsServe()
                        || api.listen().stream().anyMatch(ListenAddress::isFront)
                                && FrontMode.hasServedBefore(directory);
                boolean isLogEmpty = directory.isUnused();
                CompletableFuture<MemberSystem> started = new CompletableFuture<>();
                CompletableFuture<Disqualification> disqualified = new CompletableFuture<>();
                MemberSystem member = MemberSystem.start(
                        memberSettings,
                        remote,
                        settings.peer().isAddressNamed(),
                        directory,
                        lab.portDecorator(),
                        hosted -> prepare(hosted, settings, witness, started),
                        (exitReason, reason) -> {
                            if (exitReason == ExitReason.DAMAGED || exitReason == ExitReason.REPLACED) {
                                var unused = started.thenAccept(system -> disqualified.complete(new Disqualification(
                                        exitReason, reason, system.node().history())));
                                return;
                            }
                            clients.beforeExit(exitReason);
                            boolean hasLostData = exitReason == ExitReason.FORGOTTEN;
                            CompletionStage<?> last = hasLostData ? advise(started, settings, identity) : started;
                            last.whenComplete((done, failure) -> end(termination, exitReason, reason));
                        });
                started.complete(member);
                lab.started().accept(member.inspection());
                clients.started(member.node());
                bindGuards(member.node(), settings);
                metrics.bindCluster(member::cluster);
                metrics.bindMailboxes(member::mailboxes);
                FrontMode frontMode = new FrontMode(
                        member.node()::standby, frontsServe, reason -> fail(termination, ExitCode.STARTUP, reason));
                List<Front> fronts = fronts(api, member.node(), frontMode, metrics);
                PortThreads threads = new PortThreads("akkad-client", api.eventLoops());
                PageHook.Page page =
                        PageHook.start(settings, member.inspection(), certificates.client(), lab, clients.oversight());
                Runnable closeExtras =
                        () -> List.<Runnable>of(page.close(), lab.close(), metrics::close, clients::close)
                                .forEach(Runnable::run);
                ActorMember running = new ActorMember(
                        identity.memberId(), member, certificates, threads, page, clients, closeExtras, termination);
                var unused = disqualified.thenAccept(running.disqualification::complete);
                member.node().clientHold().begin(settings.timing().waitsForLeader(), threads.firstLoop()::schedule);
                running.serve(api, metrics, fronts);
                IdentityWatch.start(member, settings, identity, isLogEmpty);
                return running;
            } catch (IOException | RuntimeException e) {
                directory.close();
                throw e;
            }
        } catch (IOException e) {
            throw StartupException.directory(e);
        }
    }

    private static void prepare(
            HostedMember hosted,
            ServerSettings settings,
            Optional<WitnessStore> witness,
            CompletableFuture<MemberSystem> started) {
        hosted.witness(witness);
        hosted.recovery(settings.recovery(), new MemberLookout(settings, started));
        if (new RebuildFiles(settings.dataDir()).isMarked()) {
            hosted.markDamaged();
        }
    }

    private static void bindGuards(MemberNode node, ServerSettings settings) {
        node.meters().ports().bindGuard(Guard.INITIAL_AUTH, () -> node.initialAuth() == InitialAuthState.UNDECIDED);
        node.meters().ports().bindGuard(Guard.PEER_URLS, settings.security()::isPeerPortOpen);
    }

    private static List<Front> fronts(ApiSettings api, MemberNode node, FrontMode mode, Metrics metrics) {
        List<Front> fronts = api.listen().stream()
                .filter(ListenAddress::isFront)
                .map(address -> new Front(address, mode))
                .toList();
        node.onModeChange(() -> fronts.forEach(Front::refresh));
        if (!fronts.isEmpty()) {
            metrics.bindFronts(
                    () -> mode.get() == StandbyState.Mode.STANDBY,
                    () -> fronts.stream().mapToLong(Front::openConnections).sum(),
                    () -> fronts.stream().mapToLong(Front::acceptedConnections).sum());
        }
        return fronts;
    }

    /** Logs the commands that replace this member. Completes when that is done, or when no peer answered. */
    private static CompletionStage<Void> advise(
            CompletionStage<MemberSystem> started, ServerSettings settings, Identity lost) {
        return started.thenCompose(member -> member.askRoster(Joining.others(settings)))
                .toCompletableFuture()
                .orTimeout(ADVICE_SECONDS_MAX, TimeUnit.SECONDS)
                .thenAcceptBothAsync(
                        started,
                        (roster, member) -> Replacement.advise(settings, roster, lost.memberId(), member.probe()),
                        new FreshThread("akkad-identity"));
    }

    private static Identity identity(DataDir directory, ServerSettings settings, RemoteSettings remote)
            throws IOException {
        Optional<Identity> known = directory.identity();
        // A member that was refused or removed before it took part may since have been added under a new id.
        boolean isBound = settings.reconfiguration().autopilot().enabled()
                || !(settings.peer().existing() && directory.isUnused());
        if (known.isPresent() && isBound) {
            return known.get();
        }
        if (settings.peer().existing()) {
            Identity joined = Joining.join(settings, remote, known);
            if (known.isPresent() && !known.get().equals(joined)) {
                directory.forget();
            }
            directory.found(joined);
            return joined;
        }
        WitnessHook.requireNoLoneFounder(settings);
        Identity identity = MemberWiring.founder(settings);
        directory.found(identity);
        directory.restoredFrom(Lineage.NO_SNAPSHOT);
        return identity;
    }

    private void serve(ApiSettings api, Metrics metrics, List<Front> fronts) {
        certificates.monitor(threads.firstLoop(), member.node().meters().ports());
        var unused = member.node()
                .whenReady()
                .thenRunAsync(() -> metrics.listenToCollector(member.node()), threads.firstLoop()::offload);
        ClientPort.Parts parts = new ClientPort.Parts(metrics, AnswerLoss.NONE, clients.oversight(), fronts);
        CompletionStage<ClientPort> opening = ClientPort.start(threads, api, member.node(), parts);
        opening.whenComplete((open, failure) -> {
            if (failure == null) {
                port.complete(open);
            } else {
                onPortFailed(
                        failure instanceof CompletionException && failure.getCause() != null
                                ? failure.getCause()
                                : failure);
            }
        });
    }

    private void onPortFailed(Throwable cause) {
        port.completeExceptionally(cause);
        if (!stopping.get()) { // a stop during the start closes the port
            fail(termination, ExitCode.STARTUP, "cannot serve clients: " + cause.getMessage());
        }
    }

    private static int exitCode(ExitReason exitReason) {
        return switch (exitReason) {
            case DISK, DAMAGED -> ExitCode.DISK;
            case INVARIANT -> ExitCode.INTERNAL;
            case FAILING -> ExitCode.FAILING;
            case TERMINATED -> ExitCode.TERMINATED;
            case REFUSED, FORGOTTEN, REPLACED -> ExitCode.STARTUP;
            case REMOVED -> ExitCode.STOPPED;
        };
    }

    private static void end(CompletableFuture<Integer> termination, ExitReason exitReason, String reason) {
        if (exitReason != ExitReason.REMOVED) {
            fail(termination, exitCode(exitReason), reason);
        } else if (!termination.isDone()) {
            logRemoval();
            termination.complete(exitCode(exitReason));
        }
    }

    /** In etcd's words. */
    static void logRemoval() {
        ExitLog.logger().atWarn().addKeyValue("error", ExitReason.REMOVAL).log("server error");
        ExitLog.logger().warn("data-dir used by this member must be removed");
    }

    private static void fail(CompletableFuture<Integer> termination, int exitCode, String reason) {
        if (!termination.isDone()) {
            try {
                ExitLog.fatal().log("the member cannot go on: " + reason);
            } finally {
                termination.complete(exitCode);
            }
        }
    }

    @Override
    public List<ClusterNode> cluster() {
        return member.cluster();
    }

    @Override
    public void reloadCertificates() {
        certificates.reload();
    }

    /** The running member, for tests that inject faults. */
    public MemberSystem system() {
        return member;
    }

    @Override
    public long memberId() {
        return memberId;
    }

    @Override
    public CompletionStage<Void> ready() {
        return CompletableFuture.allOf(
                port, member.node().whenReady(), member.node().clientHold().settled());
    }

    @Override
    public CompletionStage<Optional<EtcdUrl>> page() {
        return page.url();
    }

    @Override
    public CompletionStage<Integer> termination() {
        return termination;
    }

    @Override
    public CompletionStage<Disqualification> disqualification() {
        return disqualification;
    }

    @Override
    public void founded(Map<String, Long> nonces) {
        member.node().admissions().founded(nonces);
    }

    @Override
    public boolean mayBeLoneFounder() {
        return member.mayBeLoneFounder();
    }

    @Override
    public void obeySummons(Set<Long> dismissed, Consumer<Supersession> stop) {
        member.node().admissions().summonses().obey(dismissed, stop);
    }

    @Override
    public Optional<LastWrites> lastWrites() {
        return Optional.of(member.lastWrites());
    }

    /** The port may not be open yet, or may have failed to open. */
    private CompletionStage<Void> ifPortIsOpen(Function<ClientPort, CompletionStage<Void>> step) {
        return port.isDone() && !port.isCompletedExceptionally()
                ? step.apply(port.join())
                : CompletableFuture.completedStage(null);
    }

    @Override
    public void stop() {
        if (!stopping.compareAndSet(false, true)) {
            return;
        }
        member.lastWrites().stopBegins();
        CompletableFuture<Void> left = member.node().leavePair();
        boolean hasFailed = termination.isDone() || disqualification.isDone();
        if (left.isDone() || hasFailed) {
            drainAndStop(!hasFailed);
        } else {
            var unused = left.orTimeout(TAKEOVER_MILLIS_MAX, TimeUnit.MILLISECONDS)
                    .whenCompleteAsync((done, late) -> drainAndStop(late == null), new FreshThread("akkad-drain"));
        }
    }

    private void drainAndStop(boolean isOrderly) {
        long millisMax = isOrderly && member.hasLeader() ? PATIENT_MILLIS : HASTY_MILLIS;
        CompletionStage<Void> drained = ifPortIsOpen(open -> open.drain(millisMax));
        CompletionStage<Long> drainedNanos = drained.handle((done, failure) -> System.nanoTime());
        var unused = drained.thenCompose(done -> member.stop(millisMax)).whenComplete((done, failure) -> {
            if (failure != null) {
                LOG.warn("did not stop cleanly", failure);
            }
            closeExtras.run();
            ifPortIsOpen(ClientPort::close)
                    .thenCompose(closed -> threads.close())
                    .thenCompose(closed -> drainedNanos.thenCompose(clients::stopTracing))
                    .thenRun(() -> termination.complete(ExitCode.STOPPED));
        });
    }
}
