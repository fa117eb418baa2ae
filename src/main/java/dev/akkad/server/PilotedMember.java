package dev.akkad.server;

import dev.akkad.member.LastWrites;
import dev.akkad.member.membership.join.JoinHandler;
import dev.akkad.member.membership.join.JoinTransport;
import dev.akkad.member.membership.join.Pilot;
import dev.akkad.member.peer.port.Inquiry;
import dev.akkad.member.peer.port.PeerPort;
import dev.akkad.member.peer.remote.ClusterNode;
import dev.akkad.member.runtime.supervision.ExitReason;
import dev.akkad.member.runtime.system.Secrets;
import dev.akkad.member.runtime.system.SystemClock;
import dev.akkad.server.config.BackupLocation;
import dev.akkad.server.config.PeerSettings;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.server.flags.ExitCode;
import dev.akkad.server.flags.StartupException;
import dev.akkad.server.log.ExitLog;
import dev.akkad.store.directory.RebuildFiles;
import dev.akkad.store.level.DamagedException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * A member with {@code --autopilot}, or a lone founder: gives its {@link Pilot} a thread, the peer port and the real
 * member.
 */
final class PilotedMember implements RunningMember, Pilot.Host {
    private static final long STOP_SECONDS_MAX = 20;

    private final ServerSettings settings;
    private final MemberFactory factory;
    private final Pilot pilot;
    private final Optional<Pilot.Backup> backup;
    private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(
            1, task -> new Thread(task, "akkad-autopilot"), new ThreadPoolExecutor.DiscardPolicy());
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final CompletableFuture<Optional<EtcdUrl>> page = new CompletableFuture<>();
    private final CompletableFuture<Integer> termination = new CompletableFuture<>();
    private volatile Optional<RunningMember> current = Optional.empty();
    private volatile boolean isStopping;
    private Optional<PeerPort> port = Optional.empty();
    /** What follows if the current member stops cleanly; empty = the exit. */
    private Optional<Pilot.Task> afterStop = Optional.empty();

    private PilotedMember(ServerSettings settings, MemberFactory factory) {
        this.settings = settings;
        this.factory = factory;
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        Pilot.Flags flags = new Pilot.Flags(
                settings.name(),
                settings.peer().ids().clusterId(),
                settings.peer().existing(),
                settings.reconfiguration().alone(),
                settings.reconfiguration().autopilot(),
                Optional.ofNullable(settings.backup()).map(BackupLocation::member));
        this.backup = Optional.ofNullable(settings.backup())
                .filter(location -> location.isReadBy(settings.name()))
                .map(location -> new BackupInquiry(settings, location.file()));
        this.pilot = new Pilot(flags, new PilotFiles(settings), this, new SystemClock(), Secrets.random());
    }

    static RunningMember start(ServerSettings settings, MemberFactory factory) {
        PilotedMember member = new PilotedMember(settings, factory);
        member.later(Duration.ZERO, member.pilot::start);
        return member;
    }

    /** For a member that was started without autopilot. */
    static RunningMember around(RunningMember started, ServerSettings settings, MemberFactory factory) {
        PilotedMember member = new PilotedMember(settings, factory);
        member.current = Optional.of(started);
        member.submit(() -> member.watch(started));
        return member;
    }

    @Override
    public void later(Duration delay, Pilot.Task task) {
        Pilot.Task unlessStopping = () -> {
            if (!isStopping) {
                task.run();
            }
        };
        var unused = thread.schedule(() -> run(unlessStopping), delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void submit(Pilot.Task task) {
        thread.execute(() -> run(task));
    }

    private void run(Pilot.Task task) {
        try {
            if (!termination.isDone()) {
                task.run();
            }
        } catch (IOException e) {
            refuse(StartupException.directory(e));
        } catch (StartupException e) {
            refuse(e);
        } catch (RuntimeException | Error e) {
            termination.completeExceptionally(e);
            thread.shutdown();
        }
    }

    private void refuse(StartupException refusal) {
        LoggingEventBuilder line = ExitLog.fatal().addKeyValue("error", refusal.text());
        Remedies.of(refusal.text(), Remedies.user())
                .map(text -> line.addKeyValue("remedy", text))
                .orElse(line)
                .log("cannot start");
        exit(refusal.exitCode());
    }

    private void exit(int exitCode) {
        stopListening();
        thread.shutdown();
        termination.complete(exitCode);
    }

    @Override
    public JoinTransport listen(JoinHandler handler) throws IOException {
        PeerSettings peer = settings.peer();
        boolean isFounder = settings.reconfiguration().autopilot().founders().containsKey(settings.name());
        if (isFounder || !peer.isAddressNamed()) {
            peer.verifyBootstrap(settings.name());
        }
        PeerPort opened = Inquiry.open(MemberWiring.remote(settings, Certificates.open(settings.security())));
        port = Optional.of(opened);
        opened.answerJoins(handler);
        opened.accept();
        return opened::askToJoin;
    }

    @Override
    public Optional<Pilot.Backup> backup() {
        return backup;
    }

    @Override
    public void stopListening() {
        port.ifPresent(PeerPort::close);
        port = Optional.empty();
    }

    @Override
    public void startMember(Map<String, Long> nonces) throws IOException {
        new Recovery(settings).unmark();
        RunningMember member;
        try {
            member = factory.start(settings);
        } catch (StartupException e) {
            if (e.exitCode() == ExitCode.DISK) {
                throw new DamagedException(e.text(), e);
            }
            throw e;
        }
        current = Optional.of(member);
        member.founded(nonces);
        watch(member);
    }

    private void watch(RunningMember member) throws IOException {
        member.obeySummons(
                new RebuildFiles(settings.dataDir()).dismissed(),
                supersession -> later(Duration.ZERO, () -> pilot.onSuperseded(supersession)));
        member.page().thenAccept(page::complete);
        member.ready()
                .thenRun(() -> later(Duration.ZERO, () -> {
                    RebuildFiles files = new RebuildFiles(settings.dataDir());
                    if (settings.reconfiguration().alone()
                            && current.equals(Optional.of(member))
                            && afterStop.isEmpty()
                            && files.isMarked()) {
                        files.unmark(); // only now, because a forcing may be refused
                    }
                    pilot.onReady();
                    ready.complete(null);
                }));
        member.disqualification()
                .thenAccept(end -> later(Duration.ZERO, () -> {
                    if (end.why() == ExitReason.DAMAGED) {
                        pilot.onDamaged(end.reason(), end.history());
                    } else {
                        pilot.onRemoved(end.history());
                    }
                }));
        member.termination().thenAccept(exitCode -> submit(() -> ended(member, exitCode)));
    }

    @Override
    public void stopMember(Pilot.Task then) {
        RunningMember member = current.orElseThrow();
        afterStop = Optional.of(then);
        member.stop();
        later(Duration.ofSeconds(STOP_SECONDS_MAX), () -> ended(member, ExitCode.DISK));
    }

    private void ended(RunningMember member, int exitCode) throws IOException {
        if (!current.equals(Optional.of(member))) {
            return;
        }
        Optional<Pilot.Task> next = afterStop.filter(task -> exitCode == ExitCode.STOPPED && !isStopping);
        current = Optional.empty();
        afterStop = Optional.empty();
        next.orElse(() -> exit(exitCode)).run();
    }

    @Override
    public void exitAsRemoved() {
        ActorMember.logRemoval();
        exit(ExitCode.STOPPED);
    }

    /** 0 until it has one. */
    @Override
    public long memberId() {
        return current.map(RunningMember::memberId).orElse(0L);
    }

    @Override
    public CompletionStage<Void> ready() {
        return ready;
    }

    @Override
    public CompletionStage<Optional<EtcdUrl>> page() {
        return page;
    }

    @Override
    public List<ClusterNode> cluster() {
        return current.map(RunningMember::cluster).orElse(List.of());
    }

    @Override
    public void reloadCertificates() {
        current.ifPresent(RunningMember::reloadCertificates);
    }

    @Override
    public CompletionStage<Integer> termination() {
        return termination;
    }

    @Override
    public Optional<LastWrites> lastWrites() {
        return current.flatMap(RunningMember::lastWrites);
    }

    @Override
    public void stop() {
        isStopping = true;
        current.ifPresent(RunningMember::stop);
        // Again on the thread, which may be starting a member.
        submit(() -> current.ifPresentOrElse(RunningMember::stop, () -> exit(ExitCode.STOPPED)));
    }
}
