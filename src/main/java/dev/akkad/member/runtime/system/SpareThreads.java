package dev.akkad.member.runtime.system;

import dev.akkad.base.DaemonThreads;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Threads for occasional blocking work, which exist only while there is some. */
public final class SpareThreads {
    private static final long IDLE_SECONDS_MAX = 5;

    private SpareThreads() {}

    /** @param waitingMax further tasks are rejected */
    public static ExecutorService of(String name, int threadsMax, int waitingMax) {
        return pool(DaemonThreads.factory(name), threadsMax, waitingMax);
    }

    /** One thread that takes any number of tasks, as an actor does, and discards those that come after its shutdown. */
    public static ExecutorService inOrder(ThreadFactory threads) {
        ThreadPoolExecutor pool = pool(threads, 1, Integer.MAX_VALUE);
        pool.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
        return pool;
    }

    public static ExecutorService inOrder(String name) {
        return inOrder(DaemonThreads.factory(name));
    }

    private static ThreadPoolExecutor pool(ThreadFactory threads, int threadsMax, int waitingMax) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threadsMax, threadsMax, IDLE_SECONDS_MAX, TimeUnit.SECONDS, new LinkedBlockingQueue<>(waitingMax));
        pool.allowCoreThreadTimeOut(true);
        pool.setThreadFactory(threads);
        return pool;
    }
}
