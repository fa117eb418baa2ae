package dev.akkad.sim.engine.worlds;

import dev.akkad.embed.internal.Wire;
import dev.akkad.sim.engine.threads.Life;
import dev.akkad.sim.engine.threads.Pools;
import dev.akkad.sim.engine.threads.Scheduler;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Takes the place of one of Vert.x's event loops under jetcd. */
final class ClientEventLoop implements Wire.EventLoop {
    /** Time passes only while threads wait, so any task that lasts this long is blocked. */
    private static final long BLOCKED_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Executor executor = Pools.newSingleThreadExecutor();
    private final Life life;
    private final Scheduler scheduler;
    private final Story story;
    private @Nullable Thread running;
    private long submitted;
    private long completed;

    ClientEventLoop(Life life, Scheduler scheduler, Story story) {
        this.life = life;
        this.scheduler = scheduler;
        this.story = story;
    }

    @Override
    public void execute(Runnable task) {
        long number = submitted++;
        executor.execute(() -> {
            Thread thread = Thread.currentThread();
            running = thread;
            scheduler.onLoop(() -> reportIfBlocked(number, thread));
            try {
                task.run();
            } finally {
                running = null;
                completed++;
            }
        });
    }

    private void reportIfBlocked(long task, Thread thread) {
        if (completed == task) {
            life.after(BLOCKED_NANOS, () -> {
                if (completed == task) {
                    story.blocksEventLoop(life.name(), thread.getStackTrace());
                }
            });
        }
    }

    @Override
    public boolean isIdle() {
        return completed == submitted;
    }

    @Override
    public boolean isCurrentThread() {
        return Thread.currentThread().equals(running);
    }
}
