package dev.akkad.sim.engine;

import dev.akkad.api.call.AnswerLoss;
import dev.akkad.embed.AkkadException;
import dev.akkad.member.runtime.supervision.ExitReason;
import dev.akkad.server.MemberWiring;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.flags.StartupException;
import dev.akkad.store.directory.Identity;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One member for as long as its cluster lives: its settings, volume and port, and the current incarnation. */
final class EmbeddedMember {
    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedMember.class);

    private final EngineThreads threads;
    private final ServerSettings settings;
    private final long id;
    private final StablePort port;
    private final LocalNetwork network;
    private final AnswerLoss answerLoss;
    private volatile @Nullable Incarnation running;
    /** Why the last incarnation ended by itself. */
    private volatile @Nullable ExitReason exitReason;
    /** Null once the cluster is closed, which frees the data in memory. */
    private @Nullable Volume volume;

    EmbeddedMember(
            EngineThreads threads,
            ServerSettings settings,
            boolean isInMemory,
            StablePort port,
            LocalNetwork network,
            LostAnswers lost) {
        Identity identity = MemberWiring.founder(settings);
        this.threads = threads;
        this.settings = settings;
        this.id = identity.memberId();
        this.port = port;
        this.network = network;
        this.answerLoss = lost.at(port);
        this.volume = isInMemory
                ? new MemoryVolume(MemberWiring.settings(settings, identity))
                : new DirectoryVolume(settings, identity);
    }

    long id() {
        return id;
    }

    String name() {
        return settings.name();
    }

    List<String> peerUrls() {
        return settings.peer().advertiseUrls().stream().map(Object::toString).toList();
    }

    Duration electionTimeout() {
        return Duration.ofMillis(settings.timing().electionMillis());
    }

    /** Null while it is dead. */
    @Nullable
    Incarnation running() {
        return running;
    }

    /** Whether it has ended by itself since its last start. */
    boolean hasFailed() {
        return exitReason != null;
    }

    boolean isRemoved() {
        return exitReason == ExitReason.REMOVED;
    }

    /** Returns when its port is open; does nothing if it runs. */
    void start() {
        threads.run(this::startHere);
    }

    private synchronized void startHere() {
        if (volume == null || isRemoved()) {
            throw new AkkadException(name() + (volume == null ? " is closed" : " was removed from the cluster"), null);
        }
        if (running != null) {
            return;
        }
        exitReason = null;
        Incarnation next = new Incarnation(threads, open(volume), network);
        try {
            port.relayTo(next.start(settings, answerLoss, (why, reason) -> ended(next, why, reason)));
        } catch (StartupException e) {
            next.kill();
            throw new AkkadException(e.text(), e);
        } catch (RuntimeException | Error e) {
            next.kill();
            throw e;
        }
        running = next;
        LOG.debug("flags: {}", settings.flags());
        LOG.info("started as member {}", Long.toHexString(id));
    }

    private Volume.Opened open(Volume closed) {
        try {
            return closed.open();
        } catch (IOException e) {
            throw new AkkadException(
                    "cannot start " + name() + ": "
                            + StartupException.directory(e).text(),
                    e);
        }
    }

    /** A server's process would exit now. */
    private void ended(Incarnation ending, ExitReason why, String reason) {
        var unused = threads.begin(() -> endHere(ending, why, reason));
    }

    private synchronized boolean endHere(Incarnation ending, ExitReason why, String reason) {
        if (running != ending) {
            return false;
        }
        LOG.error("the member cannot go on: {}", reason);
        if (why != ExitReason.REMOVED) {
            ClusterLog.warnHost("akkad's member " + name() + " cannot go on: " + reason);
        }
        exitReason = why;
        killHere();
        return true;
    }

    void kill() {
        threads.run(this::killHere);
    }

    private synchronized void killHere() {
        Incarnation last = running;
        if (last != null) {
            LOG.info("killed");
            running = null;
            port.refuse();
            if (exitReason == null) {
                last.writeBarrier();
            }
            last.kill();
        }
    }

    void pause(Duration duration) {
        threads.run(() -> pauseHere(duration));
    }

    private synchronized void pauseHere(Duration duration) {
        if (running != null) {
            LOG.info("paused for {}", duration);
            running.pause(duration);
        }
    }

    /** Kills it for good. */
    CompletableFuture<Boolean> close() {
        return threads.begin(() -> {
            synchronized (this) {
                volume = null;
                killHere();
                return true;
            }
        });
    }
}
