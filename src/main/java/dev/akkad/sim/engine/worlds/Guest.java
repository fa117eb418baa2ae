package dev.akkad.sim.engine.worlds;

import dev.akkad.embed.internal.Wire;
import dev.akkad.embed.sim.Etcd;
import dev.akkad.embed.sim.WorldProcess;
import dev.akkad.sim.engine.threads.ElasticExecutor;
import dev.akkad.sim.engine.threads.Life;
import dev.akkad.sim.engine.threads.Waits;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.random.RandomGenerator;

/** One life of a user's process, as its program sees it. */
final class Guest implements WorldProcess, Wire {
    private final Life life;
    private final Calls calls;
    private final CompletableFuture<?> healed;
    private final Etcd etcd = new SmallClient(this);
    private final ScheduledExecutorService executor = new ElasticExecutor();

    Guest(Life life, Calls calls, CompletableFuture<?> healed) {
        this.life = life;
        this.calls = calls;
        this.healed = healed;
    }

    /** For the waits of the API, which declare no exception. */
    static CancellationException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        CancellationException cancelled = new CancellationException("the thread was interrupted");
        cancelled.initCause(cause);
        return cancelled;
    }

    @Override
    public Etcd etcd() {
        return etcd;
    }

    @Override
    public void sleep(Duration duration) {
        try {
            Waits.sleep(duration);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    @Override
    public InstantSource clock() {
        return () -> Instant.ofEpochMilli(life.clock().wallMillis());
    }

    @Override
    public RandomGenerator random() {
        return life.random();
    }

    @Override
    public ScheduledExecutorService executor() {
        return executor;
    }

    @Override
    public Thread start(Runnable more) {
        return life.start(more);
    }

    @Override
    public boolean isHealed() {
        return healed.isDone();
    }

    @Override
    public void awaitHealed() {
        try {
            healed.get();
        } catch (InterruptedException e) {
            throw interrupted(e);
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public Call open(Head head, Listener listener) {
        life.requireOwnThread();
        return calls.open(life, head, listener);
    }

    @Override
    public EventLoop newEventLoop() {
        return new ClientEventLoop(life, calls.scheduler(), calls.story());
    }

    @Override
    public Runnable withSourceLine(Runnable task) {
        return calls.story().sites().carry(task);
    }

    @Override
    public void offerVertx(Object standIn) {
        life.vertxOffered().add(standIn);
    }
}
