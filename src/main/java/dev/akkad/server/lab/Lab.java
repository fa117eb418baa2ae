package dev.akkad.server.lab;

import dev.akkad.base.DaemonThreads;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.PortDecorator;
import dev.akkad.member.client.FaultApi;
import dev.akkad.member.client.calls.Inspection;
import dev.akkad.member.peer.remote.PeerTransport;
import dev.akkad.member.runtime.environment.MemberPorts;
import dev.akkad.member.runtime.supervision.ActorKiller;
import dev.akkad.member.runtime.supervision.ActorKind;
import dev.akkad.member.runtime.time.Clock;
import dev.akkad.store.journal.JournalLog;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The faults of one member, and the port decorators that inject them. */
public final class Lab implements PortDecorator, Closeable {
    /** The exit code of a Go panic, which is how gofail crashes etcd. */
    public static final int CRASHED = 2;

    private static final Logger LOG = LoggerFactory.getLogger(Lab.class);

    private final String name;
    private final RandomGenerator random = new Random();
    private final Points points = new Points(random, Lab::end);
    private final Links links = new Links();
    private final SentMessages sent = new SentMessages(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    private final Pauses pauses = new Pauses(System::nanoTime);
    private final ActorKiller killer = new ActorKiller(ActorKiller.Plan.NONE);
    private final Map<DiskFile, DiskFault> disks = new EnumMap<>(DiskFile.class);
    private final AtomicLong aheadMillis = new AtomicLong();
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("akkad-lab"));
    private final List<LabServer> servers = new ArrayList<>();
    private volatile boolean leads;
    private volatile @Nullable Inspection inspection;

    /**
     * @param name the member's name
     * @param listen the address of the fault API; port 0 = any free port
     * @param gofail a second address that serves only gofail's protocol; null = none
     * @param failpoints the points set from the start, as {@code name=terms;name=terms}
     */
    public record Settings(
            String name, InetSocketAddress listen, @Nullable InetSocketAddress gofail, String failpoints) {}

    private Lab(String name) {
        this.name = name;
        for (DiskFile file : DiskFile.values()) {
            disks.put(file, new DiskFault());
        }
    }

    /**
     * Starts listening. The member is attached later ({@link #attach}).
     *
     * @throws IOException if it cannot listen
     * @throws IllegalArgumentException if the failpoints are invalid
     */
    public static Lab open(Settings settings) throws IOException {
        Lab lab = new Lab(settings.name());
        try {
            lab.points.enableAll(settings.failpoints());
            lab.servers.add(LabServer.start(settings.listen(), lab.points, new LabApi(lab)));
            if (settings.gofail() != null) {
                lab.servers.add(LabServer.start(settings.gofail(), lab.points, null));
            }
        } catch (IOException | IllegalArgumentException e) {
            lab.close();
            throw e;
        }
        return lab;
    }

    /** Where the fault API listens, such as {@code http://127.0.0.1:40123}. */
    public String url() {
        return servers.get(0).url();
    }

    /** For requests that come another way than by the lab's port. */
    public FaultApi api() {
        return new LabApi(this);
    }

    /** The URL of the gofail-only listener, for tests. */
    String gofailUrl() {
        return servers.get(1).url();
    }

    /** Attaches the started member, which is needed to resolve peers by name. */
    public void attach(Inspection started) {
        started.member().meters().actors().bindPaused(pauses::inForce);
        inspection = started;
    }

    /** Empty before {@link #attach}. */
    Optional<Inspection> inspection() {
        return Optional.ofNullable(inspection);
    }

    SentMessages sent() {
        return sent;
    }

    @Override
    public Clock clock(Clock real) {
        return new LabClock(real, aheadMillis);
    }

    @Override
    public JournalLog journal(JournalLog real) {
        return new LabJournal(real, disk(DiskFile.JOURNAL), points, pauses);
    }

    @Override
    public PeerTransport transport(PeerTransport real) {
        return new LabTransport(real, links, points, sent, () -> leads, new OnLabThread(), random);
    }

    @Override
    public MemberPorts ports(MemberPorts real) {
        return LabPorts.around(
                real, points, disk(DiskFile.STORE), new LabActors(killer, pauses), leading -> leads = leading);
    }

    String name() {
        return name;
    }

    Points points() {
        return points;
    }

    Links links() {
        return links;
    }

    DiskFault disk(DiskFile file) {
        DiskFault fault = disks.get(file);
        if (fault == null) {
            throw new AssertionError("no disk " + file);
        }
        return fault;
    }

    long aheadMillis() {
        return aheadMillis.get();
    }

    void jump(long millis) {
        aheadMillis.addAndGet(millis);
    }

    /** The cluster's members; empty before {@link #attach}. */
    List<MemberRecord> members() {
        return inspection().map(started -> started.member().members()).orElse(List.of());
    }

    /** 0 before {@link #attach}. */
    long memberId() {
        return inspection().map(started -> started.settings().memberId()).orElse(0L);
    }

    boolean hasActors() {
        return killer.hasActors();
    }

    void kill(ActorKind victim) {
        killer.kill(victim);
    }

    void pause(ActorKind kind, long nanos) {
        pauses.hold(kind, nanos);
    }

    long pausedNanos(ActorKind kind) {
        return pauses.leftNanos(kind);
    }

    /** Clears all faults. Messages that were dropped stay lost. */
    void heal() {
        points.disableAll();
        links.heal();
        pauses.heal();
        disks.values().forEach(DiskFault::heal);
        aheadMillis.set(0);
    }

    private static void end(String reason) {
        LOG.error("{}: the process ends here, as requested through the lab or gofail", reason);
        Runtime.getRuntime().halt(CRASHED);
    }

    @Override
    public void close() {
        servers.forEach(LabServer::close);
        thread.shutdownNow();
    }

    private final class OnLabThread implements Later {
        @Override
        public long nanoTime() {
            return System.nanoTime();
        }

        @Override
        public void after(long nanos, Runnable work) {
            var unused = thread.schedule(() -> guarded(work), nanos, TimeUnit.NANOSECONDS);
        }

        /** Logs a failure, which the executor would swallow. */
        private void guarded(Runnable work) {
            try {
                work.run();
            } catch (RuntimeException e) {
                LOG.warn("lab: a delayed message was not delivered", e);
            }
        }
    }
}
