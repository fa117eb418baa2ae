package dev.akkad.sim.engine;

import akka.actor.typed.ActorSystem;
import dev.akkad.api.ClientPort;
import dev.akkad.api.call.AnswerLoss;
import dev.akkad.api.call.ApiSettings;
import dev.akkad.api.call.Oversight;
import dev.akkad.api.metrics.Metrics;
import dev.akkad.api.port.PortThreads;
import dev.akkad.embed.AkkadException;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.HostedMember;
import dev.akkad.member.LastWrites;
import dev.akkad.member.client.calls.MemberNode;
import dev.akkad.member.runtime.environment.MemberPorts;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.member.runtime.supervision.ExitReason;
import dev.akkad.member.runtime.system.Mailboxes;
import dev.akkad.member.runtime.system.Secrets;
import dev.akkad.member.runtime.system.SpareThreads;
import dev.akkad.server.Certificates;
import dev.akkad.server.MemberWiring;
import dev.akkad.server.config.ServerSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a process is to a server: one member's actors and client port, from a start to the next kill. */
final class Incarnation {
    private static final Logger LOG = LoggerFactory.getLogger(Incarnation.class);
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration BARRIER_LIMIT = Duration.ofSeconds(2);
    private static final long POLL_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

    private static final MemberPorts.ClusterView NO_GOSSIP = new MemberPorts.ClusterView() {
        @Override
        public void leaderChanged(long leader, boolean selfLeads) {}

        @Override
        public void membersChanged(List<MemberRecord> members) {}
    };

    private final EngineThreads threads;
    private final Volume.Opened volume;
    private final Pause pause = new Pause();
    private final LocalNetwork.Link link;
    private final ExecutorService codecThread;
    private @Nullable ActorSystem<GuardianCommand> system;
    private @Nullable PortThreads portThreads;
    private Runnable closeMetrics = () -> {};
    private volatile boolean isKilled;
    private volatile boolean isLoopHeld;

    Incarnation(EngineThreads threads, Volume.Opened volume, LocalNetwork network) {
        this.threads = threads;
        this.volume = volume;
        this.link = network.connect(node().status().memberId(), node().meters().peers().drops, threads, pause);
        this.codecThread = SpareThreads.inOrder(threads.factory("codec"));
        volume.hosted().codecThread(codecThread);
    }

    /**
     * If this fails, {@link #kill} must follow.
     *
     * @param fatal called when the member cannot go on, on one of its own threads
     * @return the port at which it listens
     */
    int start(ServerSettings settings, AnswerLoss answerLoss, BiConsumer<ExitReason, String> fatal) {
        ApiSettings api = MemberWiring.api(
                        settings, Certificates.open(settings.security()).client())
                .withEventLoops(1);
        Metrics metrics = MemberWiring.metrics(settings);
        closeMetrics = metrics::close;
        PortThreads loops = new PortThreads(threads.name() + "-client", 1);
        portThreads = loops;
        ClientPort.Parts parts = new ClientPort.Parts(metrics, answerLoss, Oversight.topOnly(), List.of());
        node().clientHold().begin(settings.timing().waitsForLeader(), loops.firstLoop()::schedule);
        // Beside the actors: in a young JVM each half loads a thousand classes or two.
        CompletableFuture<ClientPort> port = threads.begin(() -> await(ClientPort.start(loops, api, node(), parts)));
        ActorSystem<GuardianCommand> actors = LocalSystems.create(threads.name());
        system = actors;
        MemberPorts ports =
                new MemberPorts(volume.incoming(), volume.stores(), volume.upkeep(), NO_GOSSIP, fatal, pause);
        volume.hosted().start(actors, volume.journal(), link, ports, Secrets.random());
        metrics.bindMailboxes(Mailboxes.of(actors)::waiting);
        watch(actors, fatal);
        return EngineThreads.join(port).ports().get(0);
    }

    /** What the actors cannot report themselves: that they are gone. */
    private void watch(ActorSystem<?> actors, BiConsumer<ExitReason, String> fatal) {
        Runnable terminated = () -> {
            if (!isKilled) {
                fatal.accept(ExitReason.INVARIANT, "the actor system terminated unexpectedly");
            }
        };
        // Scala's thenRun would start the JDK's common pool.
        var unused = actors.getWhenTerminated().thenRunAsync(terminated, Runnable::run);
    }

    HostedMember hosted() {
        return volume.hosted();
    }

    MemberNode node() {
        return volume.hosted().node();
    }

    boolean isPaused() {
        return pause.isOn();
    }

    void campaign() {
        Objects.requireNonNull(system).tell(GuardianCommand.Campaign.INSTANCE);
    }

    /** Returns once the client port stands still too. */
    void pause(Duration duration) {
        pause.hold(duration);
        Objects.requireNonNull(portThreads).firstLoop().execute(() -> {
            isLoopHeld = true;
            pause.pass();
            isLoopHeld = false;
        });
        while (!isLoopHeld && pause.isOn()) {
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    void resume() {
        pause.end();
    }

    /**
     * Call before the {@link #kill} of a member that has not failed. Unlike a process, it can record what it has
     * applied, so that its restart serves without a majority.
     */
    void writeBarrier() {
        silence();
        CompletableFuture<Void> written = node().writeBarrierBeforeStop();
        LastWrites lastWrites = hosted().lastWrites();
        Duration limit = lastWrites.needsTime() ? LastWrites.JOURNAL_WAIT_MAX : BARRIER_LIMIT;
        long deadline = System.nanoTime() + limit.toNanos();
        while (!written.isDone() && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(POLL_NANOS);
        }
        long ahead = lastWrites.entriesAhead();
        if (ahead > 0) {
            LOG.warn("the member stops, but {}", LastWrites.leftBehind(ahead));
        } else if (!written.isDone()) {
            LOG.warn(
                    "no apply barrier within {} s; after a restart this member may need a majority to serve",
                    limit.toSeconds());
        }
    }

    private void silence() {
        isKilled = true;
        link.close();
        codecThread.shutdown();
        volume.hosted().stopServing();
        pause.end();
    }

    /** The clients' connections must be broken first. Nothing is handed over, and nothing more is said to anybody. */
    void kill() {
        silence();
        CompletionStage<?> portClosed =
                portThreads == null ? CompletableFuture.completedStage(null) : portThreads.close();
        try {
            if (system != null) {
                system.terminate();
                await(system.getWhenTerminated());
            }
            await(portClosed);
        } finally {
            release();
        }
    }

    private void release() {
        closeMetrics.run();
        try {
            volume.release().close();
        } catch (IOException e) {
            LOG.warn("cannot close the data directory", e);
        }
    }

    private static <T> T await(CompletionStage<T> step) {
        try {
            return step.toCompletableFuture().get(LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException | InterruptedException e) {
            throw new AkkadException("a member could not start or stop: " + e, e);
        }
    }
}
